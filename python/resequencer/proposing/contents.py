"""Proposes the id and the body of a message."""

from __future__ import annotations

from collections.abc import Sequence

from resequencer.proposing.fields import Field
from resequencer.proposing.model import Proposal
from resequencer.proposing.numbering import Numbering
from resequencer.proposing.quoting import TEMPLATE, sql_name
from resequencer.proposing.sampling import Sample

_ID_NAMES = ("(?:message|msg|event) ?(?:id|uuid)", "^(?:id|uuid|guid)")


def message_id_of(fields: Sequence[Field], numbering: Numbering) -> Field | None:
    """Return the field that clearly identifies a message, by its name and its values."""
    if canonical := next((one for one in fields if one.canonical == "message_id"), None):
        return canonical
    messages = numbering.unique * len(numbering.number.numbers)
    others = [one for one in fields if one not in (numbering.sequence, numbering.number)]
    for name in _ID_NAMES:
        found = [one for one in others if one.ends_in(name) and len({*one.values.values()}) > 0.95 * messages]
        if found:
            return found[0] if len(found) == 1 else None
    return None


def add_body(proposal: Proposal, sample: Sample) -> None:
    """Keep the whole record as the body, unless records have their own."""
    with_body = sum("body" in map(str.lower, record) for record in sample.records)
    if 2 * with_body >= len(sample.records) or "body" in map(str.lower, sample.names):
        packed = [
            name
            for name, value in sample.records[0].items()
            if name.lower() == "body" and isinstance(value, bytes)
        ]
        if packed and proposal.landing["format"] == "avro":
            proposal.columns["body"] = f"cast({packed[0]} as string)"
        proposal.reasons.append("The body is the field body.")
    elif sample.names and not any(map(_is_unusable, sample.names)):
        names = list({name.lower(): sql_name(name) for name in sample.names}.values())
        # Inferred types would turn 007 into 7, and a later value of another type into null.
        proposal.landing["schema"] = ", ".join(f"{name} string" for name in names)
        proposal.columns["body"] = f"to_json(struct({', '.join(names)}))"
        proposal.reasons.append(
            f"The body is the row's {len(names)} columns as JSON, since none is named body."
        )
    else:
        proposal.columns["body"] = "_raw"
        proposal.reasons.append("The body is the whole record.")


def _is_unusable(name: str) -> bool:
    """Whether an expression cannot refer to the column."""
    is_garbled = "\ufffd" in name or not name.isprintable()
    return bool(TEMPLATE.search(name)) or is_garbled or name.startswith("_raw") or name.endswith(".")
