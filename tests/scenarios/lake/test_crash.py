"""G3: a run is killed at any moment; the next one leaves what an undisturbed one would have left.

Some sequences wait for outcomes of deliveries, are stopped by failures and go on as operators say.
"""

from __future__ import annotations

import os
import random
import shutil
import signal
import subprocess
import time
from pathlib import Path
from threading import Timer
from typing import Any

import pytest
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES
from tests.support import records
from tests.support.process import ProcessProject, kill_while_writing, left_running, wait_for
from tests.support.project import LEFT_OUT, Project
from tests.support.tables import STORED, stored_differences

RULESETS = [
    {"name": "short", "match": {"properties": [{"kind": "^short$"}]}, "bake_time": "90s"},
    {
        "name": "delivered",
        "match": {"properties": [{"kind": "^delivered$"}]},
        "bake_time": "20s",
        "delivery": "acknowledged",
    },
    {"name": "waits"},
]
LEDGER = ("--select", "+resequencer__ledger")
KINDS = ("long", "short", "delivered")
# By what dbt prints when they begin, in this order. Clean-up follows every second batch of the ledger.
PHASES = {
    "start": "Concurrency:",
    "ingest": "START sql resequencer_state model {schema}.resequencer__arrivals",
    "ledger": "START sql resequencer_state model {schema}.resequencer__ledger",
    "clean-up": "delete from {schema}.resequencer__ledger",
    "outlets": "START sql resequencer_view model {schema}.resequencer__released",
}
# How long a phase may take of which no run has told yet.
UNKNOWN_SECONDS = 20.0


def land_same(project: Project, number: int, draw: random.Random) -> None:
    """One file: sequences with gaps, repeats, late ones, and one record that cannot be read."""
    records: list[dict[str, Any] | str] = ["not json"]
    for sequence in range(6):
        for place in range(5):
            if draw.random() < 0.2:
                continue
            n = 5 * number + place + 1 - (draw.choice([0, 0, 0, 7]) if number else 0)
            records.append(
                {"sequence_id": f"s{sequence}", "sequence_number": n, "body": f"{number}.{place}",
                 "message_id": f"s{sequence}-{number}.{place}", "properties": {"kind": KINDS[sequence % 3]},
                 "is_last": n == 40, "arrived_at": at(number, draw)}
            )  # fmt: skip
    project.land(f"{number:03}.json", records)


def report_same(project: Project, number: int, draw: random.Random) -> None:
    """One file each: outcomes of what came a run ago, of some twice and of some never, and what an operator does."""
    about = max(number - 1, 0)
    delivered = [sequence for sequence in range(6) if KINDS[sequence % 3] == "delivered"]
    deliveries: list[dict[str, str]] = [
        {"message_id": f"s{sequence}-{about}.{place}", "at": at(number, draw),
         "outcome": draw.choices(["delivered", "failed"], [9, 1])[0]}
        for sequence in delivered for place in range(5) for _ in range(draw.choice([0, 1, 1, 1, 1, 2]))
    ]  # fmt: skip
    actions: list[dict[str, Any]] = [
        {"action_id": f"s{sequence}-{number}", "action": draw.choice(["resume", "skip", "resend", "gap_fill"]),
         "ruleset": "delivered", "sequence_id": f"s{sequence}", "from_number": 5 * about + 1, "to_number": 5 * about + 5,
         "by": "me", "at": at(number, draw)}
        for sequence in delivered
    ]  # fmt: skip
    for name, rows in (("deliveries", deliveries), ("actions", actions)):
        project.report(name, f"{number:03}.json", rows)


def at(minute: int, draw: random.Random) -> str:
    return f"2026-05-01T00:{minute:02}:{draw.randrange(60):02}Z"


def start(project: ProcessProject, **settings: Any) -> subprocess.Popen[str]:
    """A run that says each statement; of the same models as that of the project that is not disturbed."""
    return project.start("--log-level", "debug", "--exclude", *LEFT_OUT, **settings)


def kill(project: ProcessProject, phase: str, delay: float, **settings: Any) -> bool:
    """Kill a run, its Java too, so many seconds after a phase began; whether it had not ended by itself."""
    process = start(project, **settings)
    wait_for(process, PHASES[phase].format(schema=project.schema))
    # What it says meanwhile is read, or it would wait for that.
    end = Timer(delay, os.killpg, (process.pid, signal.SIGKILL))
    end.start()
    process.communicate(timeout=600)
    end.cancel()
    assert not left_running(process.pid)
    return process.returncode == -signal.SIGKILL


def run_timed(project: ProcessProject, **settings: Any) -> dict[str, float]:
    """A run that must succeed; how many seconds each phase of it took."""
    process = start(project, **settings)
    begun: dict[str, float] = {}
    lines = []
    assert process.stdout is not None
    for line in process.stdout:
        lines.append(line)
        for phase, text in PHASES.items():
            if text.format(schema=project.schema) in line:
                begun.setdefault(phase, time.monotonic())
    assert process.wait() == 0, "".join(lines[-200:])
    ends = [*list(begun.values())[1:], time.monotonic()]
    return {phase: end - at for (phase, at), end in zip(begun.items(), ends, strict=True)}


def data_files(warehouse: Path) -> dict[str, int]:
    """How many files each table has that runs decide something in."""
    return {
        table: sum("_delta_log" not in path.parts for path in (warehouse / table).rglob("*.parquet"))
        for table in STORED
    }


def land_run(project: Project, number: int, draw: random.Random) -> dict[str, Any]:
    """Lands the files of a run. Returns its settings."""
    if not number:
        project.add_inputs("deliveries", "actions")
    land_same(project, number, draw)
    report_same(project, number, draw)
    clock = f"2026-05-01T00:{number + 1:02}:00Z"
    return project.variables | {"rulesets": RULESETS, "as_of": clock, "tidy_every": 2, "keep_versions": "0s"}


def age_files(*warehouses: Path) -> None:
    """A clean-up leaves the files of the last hour alone."""
    for warehouse in warehouses:
        for file in warehouse.glob("*/*/*/*.parquet"):
            os.utime(file, (0, 0))


def kill_in_ledger(victim: ProcessProject, settings: dict[str, Any]) -> set[Path]:
    """Kills a run while it writes the ledger. Returns the files that no commit names."""
    begins = PHASES["ledger"].format(schema=victim.schema)
    orphans = kill_while_writing(
        victim.start(*LEDGER, **settings), begins, victim.warehouse() / "resequencer__ledger"
    )
    assert orphans
    return orphans


def test_a_run_that_is_killed_while_it_writes_loses_and_doubles_nothing(project, tmp_path):
    victim = ProcessProject.in_lake(tmp_path / "victim", project.landing)
    project.land("a.json", [records.message(number, 0) for number in (2, 1, 4)])
    ledger = victim.warehouse() / "resequencer__ledger"
    assert kill_while_writing(
        victim.start(*LEDGER), "resequencer_state model lake.resequencer__ledger", ledger
    )
    victim.continue_in(project)
    project.land("b.json", [records.message(3, 1)])
    project.run(*LEDGER)
    assert project.query(
        "select sequence_number, release_position from {s}.resequencer__ledger where disposition in ('released', 'bypass') order by 1"
    ) == [(1, 1), (2, 2), (3, 3), (4, 4)]


@pytest.mark.long(part="kills")
def test_a_first_run_and_one_with_carried_state_are_killed_while_they_write(new_project, tmp_path):
    draw, undisturbed, files = random.Random(1), new_project(), None
    for number in range(2):
        victim = ProcessProject.in_lake(tmp_path / f"victim_{number}", undisturbed.landing)
        if files:
            shutil.copytree(files, victim.warehouse())
        settings = land_run(undisturbed, number, draw)
        orphans = kill_in_ledger(victim, settings)
        recovered = new_project()
        files = victim.continue_in(recovered)
        age_files(files)
        for project in (undisturbed, recovered):
            project.run(*LEDGER, **settings)
        assert stored_differences(SparkSession.active().sql, undisturbed.schema, files) == []
        assert recovered.query("select 1 from {s}.resequencer__ledger where disposition = 'pending'")
    left = [file for file in orphans if (files / file.relative_to(victim.warehouse())).exists()]
    assert left == [], "the clean-up removes the files of the killed run"


@pytest.mark.long(part="kills")
def test_killed_runs_leave_what_undisturbed_ones_do(project: Project, lake: Path, tmp_path: Path) -> None:
    """Each run is killed in each phase before it is left to do its work. Every second run cleans up."""
    draw = random.Random(TIMES)
    victim = ProcessProject.in_lake(tmp_path / "victim", project.landing)
    undisturbed = lake / "warehouse" / f"{project.schema}.db"
    killed: list[str] = []
    seconds: dict[str, float] = {}
    for number in range(2 * TIMES + 2):
        settings = land_run(project, number, draw)
        age_files(victim.warehouse(), undisturbed)
        project.run(**settings)
        # The last two runs are undisturbed, so that a clean-up finds all that killed runs have left.
        for phase in PHASES if number < 2 * TIMES else ():
            delay = draw.random() * seconds.get(phase, UNKNOWN_SECONDS)
            if (number % 2 or phase != "clean-up") and kill(victim, phase, delay, **settings):
                killed.append(f"{delay:.1f} s into {phase} of run {number}")
        for phase, took in run_timed(victim, **settings).items():
            seconds[phase] = max(took, seconds.get(phase, 0.0))
        differences = stored_differences(SparkSession.active().sql, project.schema, victim.warehouse())
        assert not differences, f"after {killed}: {differences[:3]}"
    assert len(killed) >= 4 * TIMES, killed
    assert data_files(victim.warehouse()) == data_files(undisturbed), killed
