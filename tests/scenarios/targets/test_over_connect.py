"""The whole project over a Spark Connect server, and two runs at once on one lake (G5)."""

from __future__ import annotations

import json
import os
import shutil
import signal
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES
from tests.support.endless_run import ENDLESS, ended, started
from tests.support.hostile import landing
from tests.support.hostile_settings import SETTINGS
from tests.support.process import ProcessProject
from tests.support.project import LEFT_OUT, ROOT, Project
from tests.support.records import message
from tests.support.small_project import small_project
from tests.support.spark_home import Server, connect_server
from tests.support.tables import stored_differences, table_contents

AFTER = "2100-01-01T00:00:00Z"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A server with a lake of its own, in another time zone than the tests."""
    with connect_server(tmp_path_factory.mktemp("server"), TZ="America/New_York") as running:
        yield running


@pytest.fixture
def remote(server: Server) -> str:
    return server.address


def contents(project: Project) -> dict[str, list[str]]:
    return table_contents(SparkSession.active().sql, project.schema)


def in_the_servers_zone(remote: str, schema: str, project: Project, *arguments: str) -> ProcessProject:
    """Lands the sample and times around daylight saving, and runs over the server with a profile that names no time zone."""
    for file in (ROOT / "seeds" / "landing").iterdir():
        shutil.copy(file, project.landing)
    # Of those without a zone, none and two are the same hour in the server's.
    times = ["2026-03-08 02:30:00", "2026-03-08T03:10:00", "2026-11-01 01:30:00", "2026-11-01T01:30:00-05:00"]
    # An array, so the server's workers read it with the project's Python.
    timed = [message(n, 0, "times", arrived_at=time) for n, time in enumerate(times, 1)]
    project.land("times.json", [json.dumps(timed)])
    project.variables |= {"as_of": AFTER, "rulesets": [{"name": "all", "bake_time": "10m"}]}
    profile = (ROOT / "profiles.yml").read_text()
    unpinned = profile.replace("spark.sql.session.timeZone: UTC", "")
    assert unpinned != profile
    (project.landing.parent / "profiles.yml").write_text(unpinned)
    over_connect = ProcessProject.on_server(remote, schema, project.landing)
    over_connect.run("--profiles-dir", str(project.landing.parent), *arguments, **project.variables)
    return over_connect


@pytest.mark.long(part="targets")
def test_the_same_tables_as_embedded(server: Server, project: Project) -> None:
    models = ("--select", "+resequencer__released")
    in_the_servers_zone(server.address, "stored", project, *models)
    project.run(*models)
    assert project.query("select 1 from {s}.resequencer__released limit 1")
    assert stored_differences(SparkSession.active().sql, project.schema, server.warehouse / "stored.db") == []


@pytest.mark.long(part="servers")
def test_the_same_views_and_advice_as_embedded(remote: str, project: Project) -> None:
    project.variables = {"advice": True, "policies": [{"name": "hasty", "bake_time": "1m"}]}
    project.excluded = []
    found = in_the_servers_zone(remote, "whole", project).contents()
    project.run()
    assert all(found[table] for table in ("released", "bake_time_advice", "what_if"))
    assert found == contents(project)


@pytest.mark.long(part="servers")
def test_hostile_values_are_judged_as_embedded(remote: str, project: Project) -> None:
    lines, _ = landing(1)
    project.land("part-1.json", lines[::3])
    over_connect = ProcessProject.on_server(remote, "hostile", project.landing)
    over_connect.run("--exclude", *LEFT_OUT, as_of=AFTER, **SETTINGS)
    project.run(as_of=AFTER, **SETTINGS)
    found = over_connect.contents()
    assert found["failure"]
    # With two of three left out there are gaps, and most good ones wait.
    good = [row for row in found["released"] + found["pending"] if '"good-1-' in row]
    assert len(good) == sum('"good-1-' in line for line in lines[::3])
    assert found == contents(project)


# The first round is two first runs on an empty lake.
@pytest.mark.long(part="servers")
def test_two_runs_at_once(remote: str, new_project: Callable[[], Project]) -> None:
    rounds = 3 * TIMES
    alone = new_project()
    both = ProcessProject.on_server(remote, f"both_{rounds}", alone.landing)
    for number in range(rounds):
        # Gaps and held messages, so that there is something to carry, and to lose.
        for sequence in range(20):
            records = [
                message(n, number, f"s{sequence}") for n in (3 * number + 1, 3 * number + 2, 3 * number + 5)
            ]
            alone.land(f"{number}-{sequence}.json", list(records))
        clock = f"2026-03-01T11:{number:02d}:00Z"
        alone.run(as_of=clock)
        processes = [both.start("--exclude", *LEFT_OUT, name=f"run-{which}", as_of=clock) for which in "ab"]
        outputs = [process.communicate(timeout=1200)[0] for process in processes]
        codes = [process.returncode for process in processes]
        # One does all there is to do; the other does nothing, or has had nothing left to do.
        assert 0 in codes, "\n".join(outputs)
        for code, output in zip(codes, outputs, strict=True):
            if code != 0:
                assert "Another run wrote to this table at the same time" in output, output
                assert "run again" in output
            assert "Traceback" not in output, output
    assert both.contents() == contents(alone)


@pytest.mark.long(part="targets")
def test_a_signal_and_a_dying_server_end_a_run(server: Server, tmp_path: Path) -> None:
    """It kills the server, so it is the last test of this file."""
    project = small_project(tmp_path / "project", {"spark.remote": server.address}, ENDLESS)
    process = started(project)
    process.send_signal(signal.SIGTERM)
    assert "The run was interrupted (Ctrl-C or SIGTERM)" in ended(process)
    process = started(project)
    os.killpg(server.group, signal.SIGKILL)
    output = ended(process)
    assert f"The Spark Connect server at {server.address} cannot be reached (it went away)" in output
    assert "run again: nothing is lost" in output
