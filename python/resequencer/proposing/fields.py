"""The fields of the sampled records, with their values."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from resequencer.proposing.dates import date_pattern
from resequencer.proposing.model import ProposalError
from resequencer.proposing.values import time_unit, whole_number
from resequencer.reading.model import plain_name

MOST = 2 / 3
"""This share of the values decides what a field is. The rest may be bad records."""
_MAX_DEPTH = 5
_MAX_NAMED = 12
_LOAD = "(?:load|ingest|ingestion|import) ?(?:id|number|num|no|nr)|(?:source|input|raw) file(?: ?name)?"
_CANONICAL = {
    plain_name(name): name for name in ("message_id", "sequence_id", "sequence_number", "arrived_at")
}


@dataclass(eq=False)
class Field:
    """A field with single values, at any depth."""

    path: tuple[str, ...]
    values: dict[int, str] = field(default_factory=dict)
    """The text in each record that has one, by the record's place."""

    def __str__(self) -> str:
        return ".".join(self.path)

    def ends_in(self, words: str) -> bool:
        """Return whether the last words of the name, in lower case and with blanks, match a pattern."""
        name = re.sub(r"[\W_]+|(?<=[a-z])(?=[A-Z])", " ", str(self)).strip().lower()
        return bool(re.search(rf"\b(?:{words})$", name))

    @property
    def is_load(self) -> bool:
        """Whether the name is that of a load or of its file."""
        return self.ends_in(_LOAD)

    @cached_property
    def canonical(self) -> str | None:
        """The canonical column that the name stands for."""
        return _CANONICAL.get(plain_name(str(self)))

    @cached_property
    def numbers(self) -> dict[int, int]:
        """The whole numbers by place, or nothing if most values are not whole numbers."""
        parsed = {text: whole_number(text) for text in set(self.values.values())}
        found = {place: one for place, text in self.values.items() if (one := parsed[text]) is not None}
        return found if len(found) >= MOST * len(self.values) else {}

    @cached_property
    def pattern(self) -> str | None:
        """The pattern that most values need to be read as times."""
        return date_pattern(list(self.values.values()), MOST)

    @cached_property
    def unit(self) -> str | None:
        """The `time_unit` of most values."""
        if self.pattern:
            return "text"
        texts = list(self.values.values())[:: 1 + len(self.values) // 500]
        units = Counter(map(time_unit, texts))
        return next((unit for unit, count in units.items() if count >= MOST * len(texts)), None)


def fields_of(records: Sequence[dict[str, Any]]) -> list[Field]:
    """Return the fields. Spellings that a run treats as one name are one field."""
    fields: dict[tuple[str, ...], Field] = {}
    spelled: dict[tuple[str, ...], Field] = {}
    for place, record in enumerate(records):
        for path, text in _leaves(record, ()):
            if path not in spelled:
                new = Field(path)
                alike = fields.setdefault(
                    (new.canonical,) if new.canonical else tuple(map(str.lower, path)), new
                )
                spelled[path] = new if place in alike.values else alike
            spelled[path].values[place] = text
    return list(dict.fromkeys(spelled.values()))


def _leaves(record: dict[str, Any], above: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], str]]:
    for name, value in record.items():
        if name and isinstance(value, dict) and len(above) < _MAX_DEPTH:
            yield from _leaves(value, (*above, name))
        elif name and value not in (None, "") and not isinstance(value, dict | list):
            yield (*above, name), str(value)


def field_for(column: str, fields: Sequence[Field], given: str | None, flag: str) -> Field | None:
    """Return the field that a flag names. Without the flag, return the one with the canonical name."""
    if given is None:
        found = [one for one in fields if one.canonical == column]
    else:
        found = [one for one in fields if plain_name(str(one)) in map(plain_name, _unquoted(given))]
        if not found:
            raise ProposalError(f"{flag}: no record has a value for {given}. Fields: {listed(fields)}.")
    found = [one for one in found if str(one) == (given or column)] or found
    if len(found) > 1:
        raise undecided(f"is {given or column}", found, flag)
    return found[0] if found else None


def _unquoted(name: str) -> tuple[str, str]:
    return name, name.replace("`", "")


def listed(fields: Iterable[Field]) -> str:
    """Return the names for a message."""
    names = list(dict.fromkeys(map(str, fields)))
    more = f" and {len(names) - _MAX_NAMED} more" if len(names) > _MAX_NAMED else ""
    return (", ".join(names[:_MAX_NAMED]) or "none") + more


def undecided(what: str, candidates: Iterable[Field], flag: str) -> ProposalError:
    """Return the error that asks the user to choose."""
    return ProposalError(f"Cannot tell which field {what}. Candidates: {listed(candidates)}. Give {flag}.")
