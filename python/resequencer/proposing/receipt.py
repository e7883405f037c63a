"""Recognizes the fields that describe how a record was received. They differ between copies of a message."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import Any

from resequencer.proposing.fields import Field
from resequencer.proposing.numbering import Numbering

RECEIVED = (
    "(?:received?|recv|arrived|arrival|ingest(?:ed|ion)?|enqueued?|landed|loaded)"
    "(?: ?(?:at|on|date|time|timestamp|ts|utc|epoch|millis|[mun]?s))*"
)
_PLACE = "(?:source |raw |file )?(?:line|row|record)(?: ?(?:number|num|no|nr|index))?|offset"
_NEARLY_ALL = 0.95
_ENOUGH = 10
"""Fewer copies or records are no evidence for a field whose name says nothing."""

Copies = Sequence[tuple[int, int]]
"""The places of two successive records with the same sequence and number."""


def copies_of(numbering: Numbering) -> Copies:
    """Return the copies in the sample."""
    places = defaultdict(list)
    for place, number in numbering.number.numbers.items():
        places[numbering.sequence.values.get(place) if numbering.sequence else "", number].append(place)
    return [pair for same in places.values() for pair in pairwise(same)]


def is_of_receipt(field: Field, copies: Copies) -> bool:
    """Whether a field is a time of receipt, a load or a place in a file."""
    if field.is_load or (field.unit and field.ends_in(RECEIVED)):
        return True
    differing = sum(field.values.get(one) != field.values.get(other) for one, other in copies)
    always_differs = differing >= max(1, _NEARLY_ALL * len(copies))
    # The lines of an order have such names too, but they are equal in copies and often start again.
    if field.numbers and field.ends_in(_PLACE):
        return always_differs or (not copies and _counts_records(field))
    return always_differs and len(copies) >= _ENOUGH and bool(field.unit or _counts_records(field))


def differing_names(
    records: Sequence[Mapping[str, Any]], copies: Copies, left_out: Sequence[Field]
) -> list[str]:
    """Return the top-level fields that differ between some copies, apart from `left_out`."""
    paths = {one.path for one in left_out}

    def rest(value: Any, path: tuple[str, ...]) -> Any:
        if not isinstance(value, Mapping):
            return value
        return {name: rest(one, (*path, name)) for name, one in value.items() if (*path, name) not in paths}

    pairs = ((rest(records[one], ()), rest(records[other], ())) for one, other in copies)
    return list({name: None for a, b in pairs for name in a | b if a.get(name) != b.get(name)})


def _counts_records(field: Field) -> bool:
    steps = [after - before for before, after in pairwise(field.numbers.values())]
    return len(steps) >= _ENOUGH and steps.count(1) >= _NEARLY_ALL * len(steps)
