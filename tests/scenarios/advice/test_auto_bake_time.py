"""`bake_time: auto`: what is advised comes into force with the next batch, and a rebuild replays it."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from tests.support.population import (
    ADVISED,
    BAKE_TIMES_IN_FORCE,
    advise,
    draw_sequences,
    land,
    moment,
    rulesets,
)
from tests.support.project import Project

DAY_BEGINS = datetime(2026, 3, 1, tzinfo=UTC)
BOUNDS = {"initial_us": 1000, "from_us": 1, "to_us": 10**12}


@pytest.fixture
def follow(call_macro: Callable[..., Any]) -> Callable[..., list[int]]:
    """The bake times of batches, each with what is advised before it."""

    def follow(advised: list[int | None], **bounds: int) -> list[int]:
        before: dict[str, int] | None = None
        bake_times = []
        for one in advised:
            before = call_macro("next_bake_time", auto=BOUNDS | bounds, before=before, advised_us=one)
            assert before is not None
            bake_times.append(before["bake_us"])
        return bake_times

    return follow


@pytest.mark.parametrize(
    ("advised", "taken"),
    [
        ([1000, 1040, 1060, 700, 700, 700, 700], [1000, 1000, 1060, 1060, 1060, 700, 700]),
        # A calm batch in between begins the count again; so does one for which nothing is advised.
        ([1000, 500, 500, 900, 500, 500, None, 500, 500, 500], [1000] * 9 + [500]),
        # The first that is advised is taken whatever it is; what comes after that has to be lower for a while.
        ([None, 700, 690, 500, 500, None], [1000, 700, 700, 700, 700, 700]),
        ([990, 1030], [990, 990]),
        ([1040, 1080], [1040, 1040]),
        (ADVISED, BAKE_TIMES_IN_FORCE),
    ],
)
def test_it_is_raised_at_once_and_lowered_only_after_a_while(
    follow: Callable[..., list[int]], advised: list[int | None], taken: list[int]
) -> None:
    assert follow(advised, initial_us=taken[0]) == taken


def test_it_stays_within_its_bounds(follow: Callable[..., list[int]]) -> None:
    assert follow([5_000, 1, 1, 1, None], initial_us=100, from_us=50, to_us=200) == [200, 200, 200, 50, 50]


def test_advice_that_wavers_within_the_hysteresis_changes_nothing(follow: Callable[..., list[int]]) -> None:
    chance = random.Random(1)
    assert set(follow([1000, *(chance.randint(751, 1049) for _ in range(60))])) == {1000}


def test_a_bake_time_that_was_set_is_where_auto_begins(call_macro: Callable[..., Any]) -> None:
    taken = call_macro("next_bake_time", auto=BOUNDS, before={"bake_us": 7_000}, advised_us=None)
    assert taken["bake_us"] == 7_000
    never = call_macro("next_bake_time", auto=BOUNDS, before={"bake_us": None}, advised_us=None)
    assert never["bake_us"] == 1_000


@pytest.mark.parametrize(("advised_us", "bake_us"), [(None, 1_000), (100, 1_000), (5_000, 5_000)])
def test_too_few_outages_let_other_rulesets_only_raise_it(call_macro, advised_us, bake_us):
    taken = call_macro(
        "next_bake_time", auto=BOUNDS, before=None, advised_us=advised_us, has_too_few_outages=True
    )
    assert taken["bake_us"] == bake_us


def clock(second: float) -> str:
    return (DAY_BEGINS + timedelta(seconds=second)).isoformat()


# The first bake time of each ruleset, in seconds. One is above the advice, and one is below it. The last two have
# an outage, and are above and below the advice for their calm history.
INITIAL = {"patient": 1_800, "hasty": 10, "cut": 3_000, "down": 10}


def messages(number: int, second: float) -> list[dict[str, Any]]:
    """The same message for each ruleset."""
    return [
        {
            "sequence_id": "s",
            "sequence_number": number,
            "arrived_at": clock(second),
            "properties": {"rule": name},
        }
        for name in INITIAL
    ]


def in_force(project: Project) -> dict[str, list[int]]:
    """The bake time of each ruleset in each batch, in milliseconds, as it is recorded."""
    rows = project.query(
        "select batch.order_groups as groups from {s}.resequencer__ledger where disposition = 'batch'"
        " order by batch.number"
    )
    return {name: [json.loads(row["groups"])[name]["bake_us"] // 1000 for row in rows] for name in INITIAL}


def test_what_is_advised_by_a_run_holds_for_the_next(project: Project) -> None:
    """The advice is real. In a day of messages, 2 % are late by up to 8 minutes."""
    chance = random.Random(7)
    auto = {"bake_time": "auto", "target_late_rate": 0.01}
    project.variables["advice_slice"] = "1h"
    project.variables["rulesets"] = [
        auto | {"name": name, "match": {"properties": [{"rule": name}]}, "bake_time_initial": f"{seconds}s"}
        for name, seconds in INITIAL.items()
    ]
    records: list[dict[str, Any]] = []
    for number in range(1, 4001):
        second = 20 * number + (chance.uniform(30, 480) if chance.random() < 0.02 else 0)
        records += messages(number, second)
    # This ruleset has advice, and shares its bake time with the one that has too few outages.
    beside = {"name": "beside", "match": {"properties": [{"rule": "beside"}]}, "order_group": "cut"}
    project.variables["rulesets"][2]["order_group"] = "cut"
    project.variables["rulesets"].append(project.variables["rulesets"][2] | beside)
    for record in [record for record in records if record["properties"]["rule"] == "cut"]:
        records.append(record | {"sequence_id": "t", "properties": {"rule": "beside"}})
    for record in records:
        has_outage = record["properties"]["rule"] in ("cut", "down")
        if has_outage and record["sequence_number"] in range(2_000, 2_100, 2):
            record["arrived_at"] = clock(42_100)
    project.land("day.json", records)
    project.run_for("bake_time_advice", "released", "bypass", "pending", advice=True, as_of=clock(90_000))
    advised = dict(project.query("select ruleset, advised_ms from {s}.resequencer__bake_time_advice"))
    assert all(100_000 < advised[name] < 900_000 for name in ("patient", "hasty", "beside"))
    too_few = "select ruleset, advised_ms, outage_count from {s}.resequencer__bake_time_advice where has_too_few_outages"
    assert sorted(project.query(too_few)) == [("cut", None, 1), ("down", None, 1)]
    calm = dict(project.query("select ruleset, calm_advised_ms from {s}.resequencer__bake_time_advice"))
    assert calm["cut"] == calm["down"] == pytest.approx(advised["hasty"], rel=0.25)
    advised["down"] = calm["down"]
    advised = {name: advised[name] or 1_000 * first for name, first in INITIAL.items()}
    count_late = (
        "select ruleset, count(*) from {s}.resequencer__bypass where reason = 'late' group by ruleset"
    )
    late = dict(project.query(count_late))
    assert late.keys() == {"hasty", "down"}
    # This run has no advice, so that of the previous run holds.
    project.land("more.json", [*messages(4001, 90_010), *messages(4003, 90_020)])
    project.run_again(as_of=clock(90_030))
    assert in_force(project) == {name: [1_000 * first, advised[name]] for name, first in INITIAL.items()}
    held = project.query(
        "select ruleset, unix_millis(due_at) - unix_millis(arrived_at) from {s}.resequencer__pending"
    )
    assert sorted(held) == sorted(advised.items())
    released = "select * except (batch_id) from {s}.resequencer__released order by ruleset, release_position"
    before = project.query(released)
    project.run_again("--full-refresh", as_of=clock(90_030))
    assert project.query(released) == before
    assert dict(project.query(count_late)) == late
    assert in_force(project) == {
        name: [1_000 * first, advised[name], advised[name]] for name, first in INITIAL.items()
    }


@pytest.mark.long(part="histories")
def test_nothing_to_do_is_nothing_done(project: Project) -> None:
    """Lower advice is counted by batches; by itself it makes none, but where it comes into force."""
    population = draw_sequences("advised", 5, 7, 4)
    entries = rulesets(population)
    for run in range(3):
        if run == 0:
            land(project, population, run)
        else:
            advise(project, population, 1)
        (project.run_again if run else project.run)(rulesets=entries, as_of=moment(1_000))
    rows = project.query("select count(*) as n from {s}.resequencer__ledger where disposition = 'batch'")
    # The first, and the one with which 9 ms came into force.
    assert rows[0]["n"] == 2
