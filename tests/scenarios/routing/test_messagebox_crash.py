"""M5 (G3 of the MessageBox): a run is killed between its commits; the next one leaves what an undisturbed lake has."""

from __future__ import annotations

import os
import random
import signal
from collections.abc import Sequence
from pathlib import Path
from threading import Timer
from typing import Any

import pytest
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES
from tests.oracle.messagebox import Run, rebuilt
from tests.support.messagebox import SEEN, Box, differences, expected, moment, random_population
from tests.support.messagebox_history import HISTORY, land_invalid_records
from tests.support.process import ProcessProject, left_running, wait_for
from tests.support.project import Project
from tests.support.tables import stored_differences

SELECTED = ("--select", "+resequencer__messagebox", "+resequencer__ledger")
# By what dbt prints: where a commit begins, all before it are done. A `backfill` makes a second batch of one run.
BEGINNINGS = {
    "A": "START sql resequencer_state model {schema}.resequencer__arrivals",
    "B": "START sql resequencer_state model {schema}.resequencer__inputs",
    "C": "START sql resequencer_state model {schema}.resequencer__subscription_versions",
    "D": "START sql resequencer_state model {schema}.resequencer__messagebox",
    "D written": "insert into {schema}.resequencer__messagebox replace where",
    "E": "START sql resequencer_state model {schema}.resequencer__ledger",
}


def kill(victim: ProcessProject, beginning: str, times: int, delay: float, **settings: Any) -> None:
    """Kill a run, its Java too, so many seconds after it has said this so often."""
    process = victim.start("--log-level", "debug", *SELECTED, **settings)
    line = BEGINNINGS[beginning].format(schema=victim.schema)
    for _ in range(times):
        assert line in wait_for(process, line), "the run has ended before it was killed"
    # What it says meanwhile is read, or it would wait for that.
    end = Timer(delay, os.killpg, (process.pid, signal.SIGKILL))
    end.start()
    process.communicate(timeout=600)
    end.cancel()
    assert not left_running(process.pid)


def at_random(seed: int) -> list[tuple[int, str, int, float]]:
    """Each run is killed in each of its commits."""
    draw = random.Random(seed)
    return [(number, beginning, 1, draw.random() * 4) for number in range(2) for beginning in BEGINNINGS]


# Run, where it is killed, after how many times, and how many seconds later.
BETWEEN_COMMITS = [(0, "D", 1, 0.0), (0, "E", 1, 0.0), (1, "D written", 2, 0.0)]


@pytest.mark.long(part="kills")
@pytest.mark.parametrize(
    "kills", [[*random.Random(0).sample(at_random(0), 2), *BETWEEN_COMMITS], *map(at_random, range(1, TIMES))]
)
def test_m5_killed_runs_leave_what_undisturbed_ones_do(
    project: Project, tmp_path: Path, kills: list[tuple[int, str, int, float]]
) -> None:
    """M5: with an ordered subscription, acknowledged ones, a convoy, settings that change, and messages that are routed again."""
    box = Box(project)
    land_invalid_records(box)
    check_kills(box, HISTORY, tmp_path, kills)


@pytest.mark.long(part="kills")
def test_m5_random_cases_under_kills(project: Project, tmp_path: Path) -> None:
    """Before the MessageBox's commit, while it is written, and between the batches of a run."""
    box, runs = Box(project, in_a_file=True), random_population(5000, 100 * TIMES, (20.0, 40.0))
    check_kills(box, runs, tmp_path, [(0, "D", 1, 0.0), (1, "D written", 1, 2.0), (1, "D written", 2, 0.0)])
    project.run("--select", *SEEN, as_of=moment(runs[-1].clock))
    assert not differences(box.seen(), expected(rebuilt(runs)))


def check_kills(
    box: Box, runs: Sequence[Run], folder: Path, kills: list[tuple[int, str, int, float]]
) -> None:
    """After each run a lake whose runs were killed has what the box has."""
    project = box.project
    victim = ProcessProject.in_lake(folder / "victim", project.landing)
    # A run that is killed late has committed its earlier phases, and the next run does not repeat them.
    kills = sorted(kills, key=lambda one: list(BEGINNINGS).index(one[1]))
    for number, run in enumerate(runs):
        box.land(run)
        box.subscribe(run)
        settings = {**project.variables, "as_of": moment(run.clock)}
        for _, beginning, times, delay in (one for one in kills if one[0] == number):
            kill(victim, beginning, times, delay, **settings)
        victim.run(*SELECTED, **settings)
        project.run(*SELECTED, as_of=moment(run.clock))
        found = stored_differences(SparkSession.active().sql, project.schema, victim.warehouse())
        assert not found, f"after run {number}: {found[:3]}"
