"""Proposes the id and the body of a message."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from resequencer.proposing.fields import Field, listed
from resequencer.proposing.model import Proposal
from resequencer.proposing.numbering import Numbering
from resequencer.proposing.quoting import TEMPLATE, sql_name
from resequencer.proposing.receipt import copies_of, differing_names, is_of_receipt
from resequencer.proposing.sampling import Sample

_ID_NAMES = ("(?:message|msg|event) ?(?:id|uuid)", "^(?:id|uuid|guid)")
# Such a name needs no escaping in Jinja, in SQL or in a JSON path.
_SIMPLE_NAME = re.compile(r"[\w @-]+")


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


def add_body(
    proposal: Proposal, sample: Sample, fields: Sequence[Field], numbering: Numbering, arrival: Field | None
) -> None:
    """Keep the record as the body, unless records have their own. Copies must get equal bodies."""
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
        return

    copies = copies_of(numbering)
    others = [one for one in fields if one not in (numbering.sequence, numbering.number)]
    # Further fields can leave the body only if the properties are free to take them.
    has_properties = any("properties" in map(str.lower, names) for names in (sample.names, *sample.records))
    left_out = [
        one for one in others if one is arrival or (not has_properties and is_of_receipt(one, copies))
    ]
    if not sample.names:
        left_out = _removable(left_out, sample)
        _add_json_body(proposal, left_out)
    elif any(map(_is_unusable, sample.names)):
        left_out = []
        _add_json_body(proposal, left_out)
    else:
        left_out = [one for one in left_out if one is arrival or _SIMPLE_NAME.fullmatch(str(one))]
        _add_csv_body(proposal, sample, left_out)

    say = proposal.reasons.append
    if left_out:
        say(f"It leaves out {listed(left_out)}, which can differ between copies of a message.")
    if moved := [one for one in left_out if one is not arrival]:
        values = (
            sql_name(*one.path) if sample.names else f"get_json_object(_raw, '$.{one}')" for one in moved
        )
        pairs = (f"'{one}', {value}" for one, value in zip(moved, values, strict=True))
        proposal.columns["properties"] = f"map({', '.join(pairs)})"
        say(f"The properties keep {listed(moved)}.")
    if names := differing_names(sample.records, copies, left_out):
        say(
            f"Some records with the same number still differ in {listed(Field((name,)) for name in names)}."
            " They can be bypassed as conflicting_duplicate instead of duplicate."
            " If those are copies, leave the fields out of resequencer__columns.body."
        )


def _add_csv_body(proposal: Proposal, sample: Sample, left_out: Sequence[Field]) -> None:
    names = {name.lower(): sql_name(name) for name in sample.names}
    # Inferred types would turn 007 into 7, and a later value of another type into null.
    proposal.landing["schema"] = ", ".join(f"{name} string" for name in names.values())
    kept = [name for lower, name in names.items() if lower not in {str(one).lower() for one in left_out}]
    proposal.columns["body"] = f"to_json(struct({', '.join(kept)}))"
    proposal.reasons.append(
        f"The body is {len(kept)} of the row's columns as JSON, since none is named body."
    )


def _add_json_body(proposal: Proposal, left_out: Sequence[Field]) -> None:
    names = [one.path[-1] for one in left_out]
    proposal.columns["body"] = f"{{{{ record_without({names}) }}}}" if names else "_raw"
    proposal.reasons.append("The body is the record." if names else "The body is the whole record.")


def _removable(fields: Sequence[Field], sample: Sample) -> list[Field]:
    """The macro `record_without` removes a name at any depth, so no other field may have that name."""
    paths = {path for record in sample.records for path in _paths(record, ())} if fields else set()
    uses = Counter(path[-1] for path in paths)
    return [one for one in fields if uses[one.path[-1]] == 1 and all(map(_SIMPLE_NAME.fullmatch, one.path))]


def _paths(value: Any, above: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    if isinstance(value, dict):
        for name, inner in value.items():
            yield (*above, name)
            yield from _paths(inner, (*above, name))
    elif isinstance(value, list):
        for inner in value:
            yield from _paths(inner, (*above, "[]"))


def _is_unusable(name: str) -> bool:
    """Whether an expression cannot refer to the column."""
    is_garbled = "\ufffd" in name or not name.isprintable()
    return bool(TEMPLATE.search(name)) or is_garbled or name.startswith("_raw") or name.endswith(".")
