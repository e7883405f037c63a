"""A run that stays (`make follow`): it runs when something has landed or is due, and goes on after errors and kills."""

from __future__ import annotations

import gzip
import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from pyspark.sql import SparkSession
from tests.support.following import check_for_input
from tests.support.process import ProcessProject, left_running, wait_for
from tests.support.project import Project

from resequencer.cli.follow import Follower, FollowError, News, seconds_of, wait_after
from resequencer.landing import land


def land_message(folder: Path, number: int) -> None:
    """One message of one sequence, which arrives now."""
    at = datetime.now(tz=UTC).isoformat()
    message = {"sequence_id": "s", "sequence_number": number, "message_id": f"m{number}", "arrived_at": at}
    land(folder, f"{number}.json", [message])


def files(home: Path) -> dict[Path, int]:
    """Everything that the lake's tables are made of, and when it was written."""
    return {path: path.stat().st_mtime_ns for path in (home / "warehouse").rglob("*") if path.is_file()}


@contextmanager
def following(project: ProcessProject, *arguments: str, **settings: Any) -> Iterator[subprocess.Popen[str]]:
    """A run that stays, with a look each second, which says all that it is at; killed with its Java where it has not ended."""
    process = project.follow("1s", *arguments, progress_after="0s", **settings)
    try:
        yield process
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
        process.communicate()
        assert not left_running(process.pid)


@pytest.mark.parametrize(
    ("models", "table", "rows"),
    [
        pytest.param(
            "resequencer__arrivals",
            "resequencer__arrivals",
            "kind = 'record'",
            marks=pytest.mark.long(part="targets"),
        ),
        pytest.param(
            "+resequencer__ledger",
            "resequencer__ledger",
            "disposition = 'released'",
            marks=pytest.mark.long(part="kills"),
        ),
    ],
)
def test_it_runs_when_something_is_new_and_goes_on_after_errors_and_kills(
    models: str, table: str, rows: str, project: Project, tmp_path: Path
) -> None:
    home, landing = tmp_path / "home", tmp_path / "landed"
    landing.mkdir()
    lake = ProcessProject.in_lake(home, landing)
    land_message(landing, 1)
    with following(lake, "--select", models) as process:
        assert "first run" in wait_for(process, "done in")
        before = files(home)
        time.sleep(3)  # some looks
        assert files(home) == before
        # What cannot be read now may be there again later.
        landing.rename(tmp_path / "away")
        assert "retrying in 2 s" in wait_for(process, "failed (1 in a row)")
        assert "retrying in 4 s" in wait_for(process, "failed (2 in a row)")
        (tmp_path / "away").rename(landing)
        # A file that its storage does not hand out is tried again, though nothing else lands.
        checksum = landing / ".2.json.gz.crc"
        checksum.write_bytes(b"crc\0\0\0\2\0abcd")
        land_message(tmp_path, 2)
        (tmp_path / "2.json.gz").write_bytes(gzip.compress((tmp_path / "2.json").read_bytes()))
        (tmp_path / "2.json.gz").rename(landing / "2.json.gz")
        assert "2.json.gz" in wait_for(process, "tried again in the next run")
        checksum.unlink()
        assert "1 files to load" in wait_for(process, "to load")
        # In the middle of it, and its Java with it.
        os.killpg(process.pid, signal.SIGKILL)
    with following(lake, "--select", models) as process:
        wait_for(process, "done in")
        time.sleep(1.2)  # amidst the next look
        process.send_signal(signal.SIGTERM)
        said = process.communicate(timeout=30)[0]
        assert "ended" in said
        assert "Traceback" not in said
        assert process.returncode == 0
    project.start_spark()
    stored = SparkSession.active().sql(f"select 1 from delta.`{lake.warehouse()}/{table}` where {rows}")
    assert stored.count() == 2


@pytest.mark.long(part="kills")
def test_it_gives_the_tables_of_dbt_run_whatever_ends_it(project: Project, tmp_path: Path) -> None:
    lake = ProcessProject.in_lake(tmp_path / "home", project.landing)
    settings: dict[str, Any] = {"rulesets": [{"name": "all", "bake_time": "30s"}]}
    land_message(project.landing, 1)
    with following(lake, **settings) as process:
        assert "first run; batch 1: 1 arrived: 1 released" in wait_for(process, "done in")
        land_message(project.landing, 3)
        assert re.search(
            "arrivals landed; batch 2: 1 arrived: 0 released.* 1 held", wait_for(process, "done in")
        )
        assert "something is due; batch 3: 0 arrived: 1 released" in wait_for(process, "done in")
        (java,) = subprocess.check_output(["pgrep", "-g", str(process.pid), "java"]).split()
        os.kill(int(java), signal.SIGKILL)
        assert "restarting" in wait_for(process, "restarting")
        assert "first run" in wait_for(process, "done in")
        land_message(project.landing, 4)
        wait_for(process, "to decide")
        os.killpg(process.pid, signal.SIGINT)  # as a terminal sends Ctrl-C
        assert "ended" in process.communicate(timeout=60)[0]
        assert process.returncode == 0
    with following(lake, **settings) as process:
        wait_for(process, "done in")
        land_message(project.landing, 2)
        wait_for(process, "to decide")
        process.send_signal(signal.SIGTERM)
        assert "ended" in process.communicate(timeout=60)[0]
        assert process.returncode == 0
    with following(lake, **settings) as process:
        wait_for(process, "done in")
    project.run(**settings)
    decided = "select message_id, disposition, reason, release_position from {} where disposition in ('released', 'bypass') order by 1"
    followed = project.query(decided.format(f"delta.`{lake.warehouse()}/resequencer__ledger`"))
    assert followed == project.query(decided.format("{s}.resequencer__ledger"))
    assert [row["reason"] for row in followed] == [None, "late", None, None]


@pytest.mark.long(part="targets")
def test_each_kind_of_input_is_looked_at(project: Project) -> None:
    spark = project.query
    project.start_spark()
    spark("create database if not exists {s}")
    spark(
        "create table {s}.acts (action_id string, action string, ruleset string, sequence_id string, at string) using delta"
    )
    spark("create table {s}.sent (message_id string, outcome string, at string) using parquet")
    spark("create view {s}.outcomes as select * from {s}.sent")
    spark("create table {s}.subscribers (name string, match string) using delta")
    settings: dict[str, Any] = {
        "subscriptions": {"relation": f"{project.schema}.subscribers"},
        "actions": {"relation": f"{project.schema}.acts"},
        "deliveries": {"relation": f"{project.schema}.outcomes"},
    }
    before = check_for_input(project, **settings)
    project.land("1.json", ["{}"])
    spark("insert into {s}.acts values ('a', 'resume', 'all', 's', '2026-05-01T00:00:00Z')")
    spark("insert into {s}.sent values ('m', 'delivered', '2026-05-01T00:00:00Z')")
    spark("insert into {s}.subscribers values ('all', 'all')")
    landed = ["actions landed", "arrivals landed", "deliveries landed", "subscriptions landed"]
    assert check_for_input(project, **settings).since(before.marks) == landed


@pytest.mark.parametrize("name", ["source", pytest.param("above", marks=pytest.mark.long(part="targets"))])
def test_a_poll_sees_the_new_files_of_a_parquet_table(project: Project, call_macro, name: str) -> None:
    """No command starts between the polls, so the session keeps its listings, as over Spark Connect."""
    with call_macro.connected():
        project.query("create schema {s}")
        project.query(
            f"create table {{s}}.source using parquet location '{project.landing}' as select 1 as n"
        )
        project.query("create view {s}.above as select * from {s}.source")
        table = {"relation": f"{project.schema}.{name}"}
        assert call_macro("_input_fingerprint", input=table) == "rows 1"
        (file,) = project.landing.glob("*.parquet")
        (project.landing / "new.parquet").write_bytes(file.read_bytes())
        assert call_macro("_input_fingerprint", input=table) == "rows 2"


def test_what_waits_by_a_clock_of_then_is_due_by_that_of_now(project: Project) -> None:
    settings: dict[str, Any] = {"rulesets": [{"name": "all", "bake_time": "60s"}]}
    message = {"sequence_id": "s", "sequence_number": 2, "arrived_at": "2026-05-01T00:00:00Z"}
    project.land("1.json", [message])
    project.run("--select", "+resequencer__ledger", as_of="2026-05-01T00:00:30Z", **settings)
    assert check_for_input(project, **settings).is_due
    # It moves with what lands, and nothing has.
    assert not check_for_input(project, as_of="newest", **settings).is_due


def test_what_is_new_is_what_differs_from_the_last_run() -> None:
    news = News({"arrivals": "files 2 7", "actions": "version 3"}, is_due=False)
    assert news.since(None) == ["first run"]
    assert news.since({"arrivals": "files 2 7", "actions": "version 3"}) == []
    assert news.since({"arrivals": "files 1 9", "actions": "version 3"}) == ["arrivals landed"]
    assert News(news.marks, is_due=True).since(news.marks) == ["something is due"]


def test_the_wait_doubles_up_to_five_minutes_and_is_never_shorter_than_asked_for() -> None:
    assert [wait_after(failures, 10.0) for failures in (0, 1, 2, 5)] == [10.0, 20.0, 40.0, 300.0]
    assert wait_after(10_000, 10.0) == 300.0
    assert wait_after(3, 3600.0) == 3600.0


@pytest.mark.parametrize(
    ("text", "seconds"), [("10s", 10.0), ("500ms", 0.5), ("2m", 120.0), ("1.5h", 5400.0)]
)
def test_durations(text: str, seconds: float) -> None:
    assert seconds_of(text) == seconds


def test_a_look_that_fails_does_not_prevent_the_first_run(monkeypatch):
    """With a new catalog a look at Kafka can fail until a run has registered the tables."""
    commands = []

    def invoke(self, *arguments, callbacks=()):
        commands.extend(word for word in arguments if word in ("run-operation", "run"))
        if "run-operation" in arguments:
            raise FollowError

    monkeypatch.setattr(Follower, "invoke", invoke)
    follower = Follower([])
    follower.turn()
    with pytest.raises(FollowError):
        follower.turn()
    assert commands == ["run-operation", "run", "run-operation"]
