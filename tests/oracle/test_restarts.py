"""Senders that restart: examples of the rules, and two real streams."""

import csv
import gzip
import json
from collections import Counter, defaultdict

import pytest
from tests.support.outside import SHARED, needs_outside_data

from .contract import Arrival, Drop, Result, Ruleset, Run
from .simulator import simulate

DATA = SHARED / "data"
UPLINKS = DATA / "lorawan_uplinks.ndjson.gz"
FRAMES = DATA / "mavlink_frames.csv.gz"
MINUTE_US = 60_000_000
NEVER_US = 10_000_000_000_000_000


def one_run(
    ruleset: Ruleset, *arrivals: tuple[int, int] | tuple[int, int, str], clock: int = NEVER_US
) -> Result:
    """Each arrival is (number, time) or (number, time, body)."""
    landed = [Arrival(f"{n}", a[0], a[1], a[2] if len(a) > 2 else None) for n, a in enumerate(arrivals)]
    return simulate(ruleset, [Run(clock, tuple(landed))])


def summary(result: Result) -> list[str]:
    """The epoch, verdict and event time of each arrival."""
    return [
        f"{epoch or '-'} {verdict.reason or verdict.outcome}"
        + ("" if verdict.event_time_us is None else f" @{verdict.event_time_us}")
        for verdict, epoch in zip(result.verdicts, result.final.epochs, strict=True)
    ]


BACKWARD = Ruleset(start="auto", bake_time_us=5, restart_backward=3)


def test_a_number_far_behind_opens_an_epoch_once_its_successor_arrives() -> None:
    result = one_run(BACKWARD, (48, 1), (49, 2), (52, 3), (0, 4), (1, 6), (2, 7))
    assert summary(result) == [
        "1 released @6", "1 released @6", "1 released @6", "2 released @6", "2 released @6", "2 released @7",
    ]  # fmt: skip
    assert result.final.earlier[0].closed_by == "restart"
    assert result.final.earlier[0].closed_at_us == 6
    assert [(r.range_start, r.range_end, r.status) for r in result.final.earlier[0].missing_ranges] == [
        (50, 51, "skipped")
    ]


def test_a_number_below_the_first_of_an_epoch_is_late_or_before_start() -> None:
    assert summary(one_run(BACKWARD, (48, 1), (5, 10), (6, 11), (4, 12)))[3] == "2 late @12"
    fixed = Ruleset(start=1, restart_backward=3)
    assert summary(one_run(fixed, (1, 1), (2, 2), (3, 3), (4, 4), (5, 5), (6, 6), (2, 7), (3, 8), (1, 9)))[6:] == [
        "2 released @8", "2 released @8", "2 before_start @9",
    ]  # fmt: skip


def test_an_unconfirmed_candidate_is_judged_just_before_the_next_arrival() -> None:
    result = one_run(BACKWARD, (48, 1), (10, 10), (49, 12), (60, 13), clock=100)
    assert summary(result) == ["1 released @6", "1 late @12", "1 released @12", "1 released @18"]
    assert summary(one_run(BACKWARD, (48, 1), (10, 10), clock=100))[1] == "- awaiting_confirmation"


def test_a_candidate_waits_until_within_passes_or_its_epoch_ends() -> None:
    ruleset = Ruleset(start="auto", bake_time_us=5, restart_backward=3, restart_within_us=4)
    assert summary(one_run(ruleset, (48, 1), (10, 10), (11, 13)))[1:] == ["2 released @13", "2 released @13"]
    assert summary(one_run(ruleset, (48, 1), (10, 10), (11, 14)))[1] == "1 late @14"


def test_inactivity_and_a_conflicting_duplicate_restart_at_once() -> None:
    silent = Ruleset(start="auto", bake_time_us=2, restart_silence_us=10)
    assert summary(one_run(silent, (5, 1), (6, 2), (3, 12), (4, 13))) == [
        "1 released @3", "1 released @3", "2 released @12", "2 released @13",
    ]  # fmt: skip
    repeat = Ruleset(hold="whole_sequence", restart_repeat=True)
    assert summary(one_run(repeat, (1, 1, "a"), (1, 2, "a"), (1, 3, "b"), clock=9)) == [
        "1 expired @1", "1 duplicate @2", "2 waiting_for_predecessor",
    ]  # fmt: skip


def test_a_declared_restart_needs_no_confirmation_and_its_copy_opens_no_epoch() -> None:
    sent = [(1, "boot a"), (2, "x"), (4, "y"), (1, "boot b"), (1, "boot b"), (2, "z"), (1, "boot a")]
    times = [0, 1, 2, 3, 4, 5, 8]
    arrivals = (
        Arrival(str(at), number, at, body, declares_restart="boot" in body)
        for at, (number, body) in zip(times, sent, strict=True)
    )
    assert summary(simulate(Ruleset(restart_declared=True, restart_silence_us=2), [Run(9, tuple(arrivals))])) == [
        "1 released @0", "1 released @1", "1 released @3", "2 released @3", "2 duplicate @4", "2 released @5", "2 duplicate @8",
    ]  # fmt: skip


def test_a_candidate_confirmed_after_inactivity_opens_the_epoch() -> None:
    ruleset = Ruleset(start="auto", bake_time_us=2, restart_backward=3, restart_silence_us=10)
    assert summary(one_run(ruleset, (50, 1), (1, 5), (2, 15), (3, 16)))[1:] == [
        "2 released @15", "2 released @15", "2 released @16",
    ]  # fmt: skip


def test_extended_numbers_of_an_epoch_begin_at_its_counter() -> None:
    ruleset = Ruleset(start="auto", bake_time_us=2, wrap_at=256, restart_backward=20, restart_forward=200)
    result = one_run(ruleset, (254, 1), (255, 2), (0, 3), (150, 4), (100, 50), (101, 51))
    assert result.final.numbers == (254, 255, 256, 406, 100, 101)
    assert result.final.epochs == (1, 1, 1, 1, 2, 2)


def test_a_number_too_far_ahead_has_no_effect() -> None:
    ruleset = Ruleset(max_gap=10, bake_time_us=5)
    reasons = [
        v.reason or v.outcome for v in one_run(ruleset, (1, 1), (99, 2), (2, 3), (12, 4), (13, 5)).verdicts
    ]
    assert reasons == ["released", "too_far_ahead", "released", "released", "released"]
    assert one_run(ruleset, (12, 1)).verdicts[0].reason == "too_far_ahead"


def test_a_number_too_far_ahead_opens_an_epoch_if_its_successor_confirms_it() -> None:
    ruleset = Ruleset(max_gap=10, restart_forward=10)
    assert summary(one_run(ruleset, (1, 1), (99, 2), (2, 3), (50, 4), (51, 5))) == [
        "1 released @1", "1 too_far_ahead @3", "1 released @3", "2 released @5", "2 released @5",
    ]  # fmt: skip


def test_a_dropped_number_is_no_longer_the_highest() -> None:
    arrivals = (Arrival("a", 1, 1), Arrival("b", 3, 2), Arrival("c", 9, 3), Arrival("d", 15, 10))

    def last(*drops: Drop) -> list[str]:
        return summary(simulate(Ruleset(max_gap=10), [Run(20, arrivals, drops=drops)]))[2:]

    assert last() == ["1 waiting_for_predecessor", "1 waiting_for_predecessor"]
    assert last(Drop(9, 9, 5)) == ["1 dropped @5", "1 too_far_ahead @10"]
    assert last(Drop(3, 3, 5)) == last()


def test_a_drop_leaves_a_candidate_waiting() -> None:
    arrivals = (Arrival("a", 3, 1), Arrival("b", 50, 2), Arrival("c", 51, 9))
    result = simulate(Ruleset(restart_forward=10), [Run(20, arrivals, drops=(Drop(1, 99, 5),))])
    assert summary(result) == ["1 dropped @5", "2 released @9", "2 released @9"]


def test_a_span_is_confirmed_by_the_span_that_starts_after_its_end() -> None:
    def spans(*covered: tuple[int, int]) -> list[str]:
        arrivals = [Arrival(f"{n}", first, n, span_to=last) for n, (first, last) in enumerate(covered)]
        return summary(simulate(Ruleset(link="span_to", restart_backward=20), [Run(100, tuple(arrivals))]))

    assert spans((1, 100), (110, 120), (5, 9), (10, 12)) == [
        "1 released @0", "1 released @3", "2 released @3", "2 released @3",
    ]  # fmt: skip
    assert spans((1, 100), (5, 9), (6, 12))[1] == "1 duplicate @2"
    # It is compared with the highest number that was covered, not with the highest key.
    assert spans((1, 100), (79, 85))[1] == "- awaiting_confirmation"
    assert spans((1, 100), (80, 85))[1] == "1 duplicate @1"


def test_a_key_is_confirmed_by_the_message_that_names_it() -> None:
    def pointing(*keys: tuple[int, int | None]) -> list[str]:
        arrivals = [Arrival(f"{n}", key, n, previous=previous) for n, (key, previous) in enumerate(keys)]
        return summary(simulate(Ruleset(link="previous", restart_backward=20), [Run(100, tuple(arrivals))]))

    assert pointing((90, None), (7, 3), (40, 7)) == ["1 released @0", "2 released @2", "2 released @2"]
    assert pointing((90, None), (7, 3), (8, 6))[1] == "1 duplicate @2"


def test_a_copy_within_reopen_after_is_a_duplicate() -> None:
    ruleset = Ruleset(reopen=True, reopen_after_us=10)
    whole = Arrival("b", 2, 2, is_last=True)
    arrivals = [Arrival("a", 1, 1), whole, Arrival("a", 1, 5), Arrival("a", 1, 12), Arrival("b", 2, 13)]
    result = simulate(ruleset, [Run(100, tuple(arrivals))])
    assert summary(result)[2:] == ["1 duplicate @5", "2 released @12", "2 released @13"]


def test_unique_ids_counts_from_the_first_copy() -> None:
    ruleset = Ruleset(unique_ids_us=10)
    arrivals = [
        Arrival("x", 1, 0),
        Arrival("x", 2, 5),
        Arrival("x", 2, 10),
        Arrival("x", 3, 19),
        Arrival("x", 3, 20),
    ]
    reasons = [v.reason or v.outcome for v in simulate(ruleset, [Run(100, tuple(arrivals))]).verdicts]
    assert reasons == ["released", "duplicate", "released", "duplicate", "released"]


MAVLINK = [
    Ruleset(start="auto", bake_time_us=1_000_000, wrap_at=256, restart_silence_us=2_000_000),
    Ruleset(start="auto", bake_time_us=1_000_000, wrap_at=256, restart_forward=250, restart_backward=5),
]


@needs_outside_data
@pytest.mark.parametrize("ruleset", MAVLINK, ids=["silence", "forward"])
def test_a_mavlink_stream_is_in_order(ruleset: Ruleset) -> None:
    with gzip.open(FRAMES, "rt", encoding="utf-8", newline="") as lines:
        rows = list(csv.reader(lines))[1:]
    arrivals = [Arrival(str(n), int(row[3]), int(row[0])) for n, row in enumerate(rows)]
    result = simulate(ruleset, [Run(arrivals[-1].arrived_at_us + MINUTE_US, tuple(arrivals))])
    assert Counter(v.outcome for v in result.verdicts) == {"released": 23_894}


@needs_outside_data
def test_lorawan_uplinks_by_device_alone() -> None:
    """No epoch mixes frames of different sessions, and no frame is released twice."""
    grouped: dict[str, list[tuple[Arrival, str]]] = defaultdict(list)
    with gzip.open(UPLINKS, "rt", encoding="utf-8") as lines:
        for line in lines:
            uplink = json.loads(line)
            name = f"{uplink['devaddr']} {uplink['fcnt']}"
            arrival = Arrival(name, uplink["fcnt"], uplink["_timestamp"] * 1_000)
            grouped[uplink["dev_eui"]].append((arrival, uplink["devaddr"]))
    ruleset = Ruleset(
        start="auto",
        bake_time_us=MINUTE_US,
        restart_silence_us=10 * MINUTE_US,
        unique_ids_us=14_400 * MINUTE_US,
    )
    verdicts: Counter[str] = Counter()
    for uplinks in grouped.values():
        result = simulate(ruleset, [Run(NEVER_US, tuple(arrival for arrival, _ in uplinks))])
        verdicts.update(verdict.reason or verdict.outcome for verdict in result.verdicts)
        sessions: dict[int, set[str]] = defaultdict(set)
        released: Counter[str] = Counter()
        for (arrival, session), verdict, epoch in zip(
            uplinks, result.verdicts, result.final.epochs, strict=True
        ):
            if verdict.outcome == "released" and epoch is not None:
                sessions[epoch].add(session)
                released[arrival.message_id] += 1
        assert set(released.values()) == {1}
        assert all(len(those) == 1 for those in sessions.values())
    assert verdicts == {"released": 10_536, "duplicate": 6_412, "late": 6}
