"""Chooses the field that says when a message was received."""

from collections.abc import Sequence

from resequencer.proposing.fields import MOST, Field, field_for, undecided
from resequencer.proposing.model import ProposalError
from resequencer.proposing.quoting import sql_name
from resequencer.proposing.receipt import RECEIVED
from resequencer.proposing.values import time_unit

_TIME = "(?:time|timestamp|datetime|ts|at|sent|created|updated|epoch)(?: (?:utc|millis|[mun]?s))?"
_EXPRESSIONS = {
    "seconds": "timestamp_seconds(cast({} as decimal(16, 6)))",
    "milliseconds": "timestamp_millis(cast({} as bigint))",
    "microseconds": "timestamp_micros(cast({} as bigint))",
    "nanoseconds": "timestamp_micros(cast({} as bigint) div 1000)",
}
_FLAG = '--arrived-at FIELD, or --arrived-at "" for the modification time of the file'


def arrival_of(fields: Sequence[Field], count: int, given: str | None) -> Field | None:
    """Return the field among those of `count` records, or None if the time of the file is to be used."""
    if given == "":
        return None
    field = field_for("arrived_at", fields, given, "--arrived-at") or _likeliest(fields, count)
    if field and not field.unit:
        example = min(field.values.values(), key=lambda text: time_unit(text) is not None)
        raise ProposalError(
            f"{field} has values like {example[:40]!r}, which are not unambiguous times of one kind."
            f" Write them like 2026-01-31 12:00:00, or give {_FLAG}."
        )
    return field


def time_expression(field: Field) -> str:
    """Return the SQL that reads the field as a time."""
    if field.pattern:
        return f"try_to_timestamp(concat({sql_name(*field.path)}, 'Z'), '{field.pattern}X')"
    return _EXPRESSIONS.get(field.unit or "", "{}").format(sql_name(*field.path))


def _likeliest(fields: Sequence[Field], count: int) -> Field | None:
    usual = [one for one in fields if len(one.values) >= MOST * count]
    times = [one for one in usual if _may_be_arrival(one)]
    found = [one for one in usual if one.ends_in(RECEIVED)] or times
    found = [one for one in found if one.unit] or found
    if len(found) > 1:
        raise undecided("is the time of arrival", found, _FLAG)
    return found[0] if found else None


def _may_be_arrival(field: Field) -> bool:
    """A large number may be an id, and a date alone a birthday. So these need the name of a time."""
    has_clock = field.unit == "text" and any(":" in text for text in field.values.values())
    return has_clock or field.ends_in(_TIME)
