"""The rule of final verdicts without strict timers."""

import random
from dataclasses import replace

import pytest

from .contract import Arrival, Ruleset, Run
from .simulator import simulate

NUMBERS = Ruleset(bake_time_us=10, strict_bake_time=False)
KEYS = replace(NUMBERS, key_type="long")


def verdicts(ruleset, *runs):
    """Each run is its clock, and then its arrivals as (key, time) or (key, time, is_last)."""
    steps = [
        Run(clock, tuple(Arrival(f"{key}@{at}", key, at, None, *more) for key, at, *more in arrivals))
        for clock, *arrivals in runs
    ]
    return [(one.reason or one.outcome, one.event_time_us) for one in simulate(ruleset, steps).verdicts]


def test_one_run_orders_a_message_that_came_after_the_bake_time():
    assert verdicts(NUMBERS, (30, (1, 0), (3, 1), (2, 25))) == [
        ("released", 0),
        ("released", 25),
        ("released", 25),
    ]
    assert verdicts(KEYS, (30, (30, 1), (20, 25))) == [("released", 25), ("released", 25)]


def test_a_message_is_late_only_after_a_run_has_released_a_higher_one():
    assert verdicts(NUMBERS, (11, (2, 1)), (30, (1, 25))) == [("released", 11), ("late", 25)]
    assert verdicts(NUMBERS, (10, (2, 1)), (30, (1, 25))) == [("released", 25), ("released", 25)]


def test_the_timer_of_a_higher_number_still_skips_a_gap():
    assert verdicts(NUMBERS, (25, (4, 1), (2, 25))) == [("released", 25), ("released", 25)]


def test_a_number_above_the_last_one_starts_no_timer():
    assert verdicts(NUMBERS, (25, (7, 1), (2, 20, True))) == [
        ("after_last", 1),
        ("waiting_for_predecessor", None),
    ]


@pytest.mark.parametrize("is_strict", [False, True])
def test_a_time_key_in_the_future_makes_no_message_late(is_strict):
    runs, keys = [(20, (900, 0)), (40, (22, 25))], replace(KEYS, strict_bake_time=is_strict)
    assert verdicts(keys, *runs) == [("released", 10), ("late", 25)]
    assert verdicts(replace(keys, has_time_keys=True), *runs) == [("baking", None), ("released", 35)]


def test_the_model_compares_a_copy_with_a_released_message():
    copies = tuple(Arrival(str(at), 1, at, body) for at, body in enumerate("aab"))
    result = simulate(replace(NUMBERS, compares_every_copy=True), [Run(9, copies)])
    assert [one.reason for one in result.verdicts] == [None, "duplicate", "conflicting_duplicate"]


@pytest.mark.parametrize(
    "ruleset", [NUMBERS, KEYS, replace(NUMBERS, start="auto")], ids=["numbers", "keys", "auto"]
)
def test_random_runs_keep_every_message_that_they_can(ruleset):
    draw, saved, unchanged = random.Random(1), 0, 0
    for _ in range(400):
        spread = draw.choice([5, 40])
        arrivals = [
            Arrival(str(key), key, 2 * key + draw.randrange(spread)) for key in draw.sample(range(1, 12), 8)
        ]
        runs = [
            Run(end, tuple(one for one in arrivals if end - 20 < one.arrived_at_us <= end))
            for end in (20, 40, 60, 80)
        ]
        result, strict = simulate(ruleset, runs), simulate(replace(ruleset, strict_bake_time=True), runs)

        landed, highest = [(run, one.key) for run, step in enumerate(runs) for one in step.arrivals], [0]
        highest += [snapshot.highest_released or 0 for snapshot in result.snapshots]
        late = [one.reason == "late" for one in result.verdicts]
        assert late == [key < highest[run] for run, key in landed]
        released = [landed[index][1] for index in result.released_indexes()]
        assert released == sorted(released)
        assert len(released) + sum(late) == len(arrivals)

        late_if_strict = [one.reason == "late" for one in strict.verdicts]
        assert all(other for one, other in zip(late, late_if_strict, strict=True) if one)
        saved += sum(late_if_strict) - sum(late)
        if not any(late_if_strict):
            unchanged += 1
            assert result.verdicts == strict.verdicts
    assert min(saved, unchanged) > 50
