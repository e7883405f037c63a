"""Lakes that the real code of earlier releases wrote continue under this code, with a plain `dbt run`."""

from __future__ import annotations

import json
import shutil

import pytest
from tests.support.process import ProcessProject, kill_while_writing, tables_of
from tests.support.project import failure_text
from tests.support.releases import (
    FORMAT_1,
    FORMAT_2,
    NEWEST,
    RELEASE_0_3,
    RELEASE_0_4,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    Step,
    write_lake,
)

# The second run forgets the first batch. The third, under this code, forgets nothing.
RETENTION = {"retain": "1h", "tidy_every": 2}
FIRST, SECOND, THIRD = "2026-03-01T08:30:00Z", "2026-03-01T10:30:00Z", "2026-03-01T11:00:00Z"


def at(time_of_day):
    return f"2026-03-01T{time_of_day}:00Z"


def message(message_id, time_of_day, **fields):
    sequence_id, number = message_id.split("-")[:2]
    return {
        "message_id": message_id, "sequence_id": sequence_id, "sequence_number": int(number), "arrived_at": at(time_of_day),
        "body": f"body of {sequence_id}-{number}", **fields,
    }  # fmt: skip


def outcome(message_id, time_of_day, what="delivered", **fields):
    return {"message_id": message_id, "outcome": what, "at": at(time_of_day), **fields}


def action(what, sequence_id, time_of_day, **fields):
    named = {"action_id": f"{what} {sequence_id}", "ruleset": "orders", "sequence_id": sequence_id}
    return {**named, "action": what, "at": at(time_of_day), **fields}


def tick(message_id, time_of_day, seconds):
    return message(message_id, time_of_day, properties={"time": f"2026-01-01T00:00:{seconds}Z"})


def shown(project, view):
    rows = project.query(f"select to_json(struct(*)) from {{s}}.resequencer__{view}")
    return [json.loads(row[0]) for row in rows]


def assert_still_shown(project, before):
    """Every row that the old release showed is there, with every value that it had."""
    for view, old_rows in before.items():
        rows = shown(project, view)
        assert old_rows, view
        assert [old for old in old_rows if not any(old.items() <= row.items() for row in rows)] == [], view


def by_id(project, view, *columns):
    return {row["message_id"]: tuple(row.get(column) for column in columns) for row in shown(project, view)}


@pytest.mark.parametrize(
    "release",
    [
        NEWEST,
        *(
            pytest.param(one, marks=pytest.mark.long(part="releases"))
            for one in (RELEASE_0_3, RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7)
        ),
    ],
)
def test_a_lake_of_a_recent_release_continues_with_its_files_in_another_place(project, tmp_path, release):
    before = write_lake(
        release, project, [Step(FIRST, [message("a-1", "08:00"), message("a-3", "08:01")])], ["released"]
    )
    project.landing = shutil.copytree(
        project.landing, tmp_path / "moved" / "landing", copy_function=shutil.copy
    )
    Step(SECOND, [message("a-2", "10:00")]).land(project)
    project.run(as_of=SECOND)
    assert_still_shown(project, before)
    assert by_id(project, "released", "batch_id", "release_position") == {
        "a-1": (1, 1),
        "a-2": (2, 2),
        "a-3": (2, 3),
    }
    assert shown(project, "bypass") == []


FORMAT_1_STEPS = [
    Step(FIRST, [message("old-1", "08:00"), message("old-3", "08:01")], [outcome("old-1", "08:02")]),
    Step(
        SECOND,
        [
            *(message(f"{name}-{number}", "10:00") for name in ("sent", "failed", "ended") for number in (1, 2)),
            message("done-1", "10:00", is_last=True), message("done-1-again", "10:01"), message("filled-3", "10:00"),
            tick("clock-1", "10:00", "01.000000700"), tick("clock-3", "10:25", "03"), "not json",
        ],
        [outcome("failed-1", "10:05", "failed", detail="refused"), outcome("done-1", "10:05")],
        [action("terminate", "ended", "10:10"), action("gap_fill", "filled", "10:10", from_number=2)],
    ),
]  # fmt: skip
AFTER_FORMAT_1 = Step(
    THIRD,
    [
        message("old-2", "10:40"), message("old-1-again", "10:41"), message("done-2", "10:40"), message("ended-3", "10:40"),
        message("filled-1", "10:40"), tick("clock-2", "10:35", "02"), tick("clock-0", "10:35", "01.000000300"),
    ],
    [outcome("old-2", "10:45"), outcome("sent-1", "10:45"), outcome("failed-1", "10:50"), outcome("filled-1", "10:45")],
    [action("resume", "failed", "10:45")],
)  # fmt: skip


@pytest.mark.long(part="releases")
def test_a_lake_of_format_1_is_migrated_and_continues(project, tmp_path):
    rulesets = [
        {"name": "ticks", "match": {"properties": [{"time": "."}]}, "key": "##time##", "key_type": "time", "bake_time": "15m"},
        {"name": "orders", "delivery": "acknowledged"},
    ]  # fmt: skip
    project.variables = {**RETENTION, "rulesets": rulesets}
    project.add_inputs("deliveries", "actions")
    views = ["released", "bypass", "failure", "session_history", "actions_applied"]
    before = write_lake(FORMAT_1, project, FORMAT_1_STEPS, views)
    assert {row["batch_id"] for row in before["released"]} == {2}, "retention has forgotten the first batch"

    AFTER_FORMAT_1.land(project)
    project.variables["as_of"] = THIRD
    # The killed process works on the same folder, with a catalog of its own. The next run has the old release's catalog.
    victim = ProcessProject.in_lake(tmp_path / "victim", project.landing)
    victim.warehouse().parent.mkdir(parents=True)
    victim.warehouse().symlink_to(tables_of(project))
    migration = victim.start("--select", "resequencer__ledger", **project.variables)
    assert kill_while_writing(
        migration, "is being migrated from format 1", victim.warehouse() / "resequencer__ledger"
    )

    project.run("--select", *(f"+resequencer__{view}" for view in (*views, "pending", "delivery")))
    assert_still_shown(project, before)
    assert by_id(project, "released", "batch_id", "release_position") == {
        "sent-1": (2, 1), "failed-1": (2, 1), "ended-1": (2, 1), "done-1": (2, 1), "clock-1": (2, 1),
        "old-2": (3, 2), "old-3": (3, 3), "sent-2": (3, 2), "failed-2": (3, 2), "filled-1": (3, 1), "filled-3": (3, 2),
        "clock-2": (3, 2), "clock-3": (3, 3),
    }  # fmt: skip
    assert by_id(project, "bypass", "batch_id", "reason") == {
        "done-1-again": (2, "duplicate"), "old-1-again": (3, "duplicate"), "done-2": (3, "after_last"), "ended-3": (3, "after_last"),
        "clock-0": (3, "late"),
    }  # fmt: skip
    assert shown(project, "pending") == []
    # The advice compares stored keys, so old and new time keys must be stored alike.
    stored = "select distinct sequence_number, key_value is null from {s}.resequencer__ledger where disposition = 'released' and ruleset = 'ticks'"
    assert project.query(stored) == [(None, False)]
    deliveries = by_id(project, "delivery", "status", "attempts")
    assert [deliveries[name] for name in ("sent-1", "failed-1", "sent-2")] == [
        ("delivered", 1), ("delivered", 2), ("sent", 1),
    ]  # fmt: skip
    for table in ("ledger", "arrivals"):
        assert (
            project.query(f"show tblproperties {{s}}.resequencer__{table} ('resequencer.format')")[0][1]
            == "2"
        )
    tested = project.invoke("test", "--select", "resequencer__ledger,test_type:generic", "released_in_order")
    assert tested.success, failure_text(tested)


@pytest.mark.long(part="releases")
@pytest.mark.parametrize("release", [FORMAT_2, RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, NEWEST])
def test_a_lake_of_format_2_with_subscriptions_continues(project, new_project, release):
    subscriptions = [
        {"name": "work", "match": {"sequence_id": "job"}, "delivery": "acknowledged"},
        {"name": "orders", "match": {"sequence_id": ["order", "old"]}, "ordered": {"start": 1}},
    ]
    old = new_project()
    old.variables = {**RETENTION, "subscriptions": subscriptions}
    old.add_inputs("deliveries")
    steps = [
        Step(FIRST, [message("old-1", "08:00"), message("old-3", "08:01")]),
        Step(
            SECOND,
            [message(name, "10:00") for name in ("order-1", "order-3", "job-1", "job-2", "job-3")],
            [outcome("job-1", "10:05", subscription="work")],
        ),
    ]
    before = write_lake(release, old, steps, ["released"])
    assert [row["message_id"] for row in before["released"]] == ["order-1"], "retention has forgotten old-1"

    Step(
        THIRD,
        [message("order-2", "10:40"), message("old-2", "10:40"), message("old-1-again", "10:41")],
        [outcome("job-2", "10:45", subscription="work")],
    ).land(old)
    # The catalog knows none of the copied tables.
    shutil.copytree(tables_of(old), tables_of(project))
    project.landing, project.variables = old.landing, {**old.variables, "as_of": THIRD}
    views = ("released", "bypass", "pending", "host_queue", "spool")
    project.run("--select", *(f"+resequencer__{view}" for view in views))
    assert_still_shown(project, before)
    assert by_id(project, "released", "batch_id", "release_position", "body") == {
        "order-1": (2, 1, "body of order-1"), "order-2": (3, 2, "body of order-2"), "order-3": (3, 3, "body of order-3"),
        "old-2": (3, 2, "body of old-2"), "old-3": (3, 3, "body of old-3"),
    }  # fmt: skip
    assert by_id(project, "bypass", "reason") == {"old-1-again": ("duplicate",)}
    assert shown(project, "pending") == []
    queued = project.query(
        "select message_id from {s}.resequencer__host_queue join {s}.int_resequencer__publications using (message_uid) where subscription = 'work'"
    )
    assert queued == [("job-3",)]
    assert project.query("show tblproperties {s}.resequencer__ledger ('resequencer.format')")[0][1] == "2"

    # Routed again from the start, every message would reach its hosts twice.
    project.query("drop table {s}.resequencer__messagebox")
    shutil.rmtree(tables_of(project) / "resequencer__messagebox")
    refused = project.invoke("run", "--select", "resequencer__messagebox")
    assert "The catalog does not list resequencer__messagebox" in failure_text(refused)
