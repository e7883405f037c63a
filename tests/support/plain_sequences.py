"""Seeded random sequences for the macros of `standalone/`. Times are seconds since 1970."""

import random
from collections import Counter
from typing import NamedTuple

from tests.oracle.contract import Arrival

RULES = {
    "forever": {"start": 1},
    "baked": {"bake_time": "3s", "start": 1},
    "flag": {"bake_time": "4s", "start": 0, "is_last": "is_last"},
    "total": {"start": 2, "total": "total"},
    "both": {"bake_time": "2s", "start": 1, "is_last": "is_last", "total": "total"},
    "zero": {"bake_time": "0s", "start": 1, "is_last": "is_last", "total": "total"},
    "auto": {"bake_time": "9s", "start": "auto", "is_last": "is_last", "total": "total"},
}
COLUMNS = "place int, id string, n bigint, second int, is_last boolean, total int"
CLOCK = 20
ARGUMENTS = {
    "sequence": "id",
    "number": "n",
    "arrived_at": "timestamp_seconds(second)",
    "tiebreak": "place",
    "as_of": f"1970-01-01T00:00:{CLOCK}Z",
}
SHOWN = {
    "resequence": "place, verdict, reason, unix_seconds(settled_at), release_position",
    "missing_numbers": "id, range_start, range_end, status",
    "sequence_status": "id, next_expected, released_count, pending_count, bypass_count, failure_count,"
    " missing_count, last_number, is_complete, unix_seconds(closed_at)",
}


class Event(NamedTuple):
    place: int
    id: str
    n: int
    second: int
    is_last: bool
    total: int | None


def draw_events(rule, count):
    """Sequences with gaps, copies, equal times, conflicting last numbers and rows after the clock."""
    draw, events = random.Random(rule), []
    for sequence in range(count):
        length, begin, spread = draw.randint(1, 8), draw.randrange(16), draw.choice([1, 4, 12])
        numbers = [n for n in range(length + 1) for _ in range(draw.choice([0, 1, 1, 1, 1, 2]))]
        draw.shuffle(numbers)
        for n in numbers:
            is_last = "is_last" in RULES[rule] and draw.random() < (0.5 if n == length else 0.1)
            has_total = "total" in RULES[rule] and draw.random() < 0.15
            total = draw.choice([length, draw.randint(0, 9)]) if has_total else None
            second = begin + n // 2 + draw.randrange(spread)
            events.append(Event(len(events), f"s{sequence}", n, second, is_last, total))
    return events


def arrival_of(row, unit_us=1):
    """The oracle's arrival. Two copies can differ only in their flag and their total."""
    return Arrival(str(row[0]), row[2], row[3] * unit_us, str(row[4:6]), *row[4:6])


def tables_of(name, events, snapshot, start):
    """The oracle's snapshot of one sequence, in the columns of SHOWN. The events are in the order of landing."""
    verdicts = list(zip((Event(*one[:6]) for one in events), snapshot.verdicts, strict=True))
    gaps = [(name, gap.range_start, gap.range_end, gap.status) for gap in snapshot.missing_ranges]
    counts = Counter(one.outcome for one in snapshot.verdicts)
    is_complete = not gaps and None not in (snapshot.last_number, snapshot.next_expected)
    if is_complete and start == "auto":
        is_complete = has_announced_parts(verdicts, snapshot.last_number)
    return {
        "resequence": [
            (event.place, one.outcome, one.reason, one.event_time_us, one.release_position) for event, one in verdicts
        ],
        "missing_numbers": gaps,
        "sequence_status": [(
            name, snapshot.next_expected, *(counts[one] for one in ("released", "pending", "bypass", "failure")),
            sum(end - start + 1 for _, start, end, _ in gaps), snapshot.last_number, is_complete, snapshot.closed_at_us,
        )],
    }  # fmt: skip


def has_announced_parts(verdicts, last_number):
    """Whether as many numbers have arrived as any valid row up to the last number has announced."""
    valid = [
        event
        for event, one in verdicts
        if event.n <= last_number and one.outcome != "failure" and one.reason != "after_clock"
    ]
    return len({event.n for event in valid}) >= max((event.total or 0 for event in valid), default=0)
