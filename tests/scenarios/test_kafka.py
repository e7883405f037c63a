"""Topics of a real Kafka broker as a landing place (resequencer__landing: {format: kafka})."""

from __future__ import annotations

import os
import random
import signal
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from pyspark.sql import SparkSession
from tests.scenarios.broker import Broker, broker_in
from tests.scenarios.process import ProcessProject, left_running, wait_for
from tests.scenarios.project import Project, failure_text
from tests.scenarios.test_processors import wait_until

AFTER = "2100-01-01T00:00:00Z"


@pytest.fixture(scope="module")
def broker(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Broker]:
    with broker_in(tmp_path_factory.mktemp("kafka")) as running:
        yield running


def read(project: Project) -> list[tuple[str, int]]:
    """The records that have been taken in: partition and offset, in order."""
    rows = project.query(
        "select file_path, place from {s}.resequencer__arrivals where kind = 'record' order by 1, 2"
    )
    return [(row["file_path"], row["place"]) for row in rows]


@pytest.mark.usefixtures("verdicts_only")
def test_each_record_is_read_once(project: Project, broker: Broker, monkeypatch: pytest.MonkeyPatch) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    broker.create("orders", 2)
    monkeypatch.setenv("ORDERS_TOPIC", "orders")  # as secrets are given
    project.variables |= {
        "landing": broker.landing(subscribe="{{ env_var('ORDERS_TOPIC') }}"),
        "rulesets": [{"name": "orders", "start": 1}],
        "columns": {"message_id": "concat(topic, '-', partition, '-', offset)"},
    }
    # The offsets of one partition run ahead of the other's: 1, 2 and 4 of a are there, 3 comes later.
    broker.send("orders", *((0, "a", f'{{"sequence_number": {n}, "amount": 2.50}}') for n in (1, 2, 4)))
    broker.send("orders", (1, "b", '{"sequence_number": 1, "sequence_id": "own"}'))
    project.run(as_of=AFTER)
    assert read(project) == [("orders-0", 0), ("orders-0", 1), ("orders-0", 2), ("orders-1", 0)]
    assert project.verdict_counts("orders") == {"released": 3, "pending/waiting_for_predecessor": 1}
    broker.send(
        "orders", (0, "a", '{"sequence_number": 3}'), (1, "b", '{"sequence_number": 2, "sequence_id": "own"}')
    )
    project.run_again(as_of=AFTER)
    project.run_again(as_of=AFTER)
    assert len(read(project)) == 6
    released = project.query(
        "select sequence_id, sequence_number, message_id from {s}.resequencer__released order by 1, 2"
    )
    assert [tuple(row) for row in released] == [
        ("a", 1, "orders-0-0"), ("a", 2, "orders-0-1"), ("a", 3, "orders-0-3"), ("a", 4, "orders-0-2"),
        ("own", 1, "orders-1-0"), ("own", 2, "orders-1-1"),
    ]  # fmt: skip


@pytest.mark.usefixtures("verdicts_only")
def test_what_a_record_is(project: Project, broker: Broker) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    broker.create("kinds", 1)
    project.variables |= {
        "landing": broker.landing(subscribePattern="kind.*"),
        "rulesets": [{"name": "all", "key_type": "arrival"}],
        "columns": {
            "message_id": "offset",
            "message_type": "coalesce(key_base64, value_base64, headers[0].value, `timestamp`)",
        },
    }
    headers = [("kind", b"first"), ("trace", None), ("kind", b"last")]
    broker.send("kinds", (0, "k0", '{"sequence_id": "own", "body": "b", "Value": 7}'), headers=headers)
    broker.send(
        "kinds",
        (0, "k1", None),  # a tombstone
        (0, "k2", "plain"),
        (0, "k3", " \n{ }\n"),
        (0, "k4", '{"a": 1} {"a": 2}'),
        (0, "k5", "[1]"),
        (0, b"\xff", b"k6"),
        (0, "k7", b"\xfe\x00"),
        (0, None, "k8"),
        (0, "k9", '{"topic": "t", "offset": 99, "body": null, "properties": {"kind": "own"}}'),
    )
    project.run(as_of=AFTER)
    rows = project.query(
        "select message_id, sequence_id, body, properties, message_type, arrived_at from {s}.resequencer__ledger"
        " where disposition = 'released' order by message_id"
    )
    found = {
        row["message_id"]: (row["sequence_id"], row["body"], row["properties"] and dict(row["properties"]))
        for row in rows
    }
    assert found == {
        "0": ("own", "b", {"kind": "last", "trace": None}),
        "1": ("k1", None, None),
        "2": ("k2", "plain", None),
        "3": ("k3", " \n{ }\n", None),
        "5": ("k5", "[1]", None),
        "7": ("k7", None, None),
        "99": ("k9", None, {"kind": "own"}),
    }
    types = {row["message_id"]: row["message_type"] for row in rows}
    assert (types["0"], types["7"]) == ("first", "/gA=")
    assert all(row["arrived_at"] is not None for row in rows)
    failed = project.query("select reason, raw_record from {s}.resequencer__failure order by raw_record")
    assert [(row["reason"], '"offset":' + row["raw_record"].split('"offset":')[1][:1]) for row in failed] == [
        ("undecodable", '"offset":4'), ("missing_sequence_id", '"offset":6'), ("missing_sequence_id", '"offset":8'),
    ]  # fmt: skip


@pytest.mark.usefixtures("verdicts_only")
def test_offsets_that_are_gone_are_told(project: Project, broker: Broker) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    broker.create("short", 1)
    project.variables |= {"landing": broker.landing(assign='{"short": [0]}'), "rulesets": [{"name": "all"}]}
    numbers = [(0, "a", f'{{"sequence_number": {n}}}') for n in range(1, 10)]
    broker.send("short", *numbers[:3])
    project.run(as_of=AFTER)
    broker.send("short", *numbers[3:6])
    broker.delete_before("short", 0, 5)
    with project.heard() as told:
        failed = project.invoke("run", as_of=AFTER)
    assert "Some data may have been lost" in failure_text(failed)
    assert any("of short-0 the offsets 3 to 4 are not there" in line for line in told)
    said = broker.landing(assign='{"short": [0]}', failondataloss="true")
    assert "Some data may have been lost" in failure_text(project.invoke("run", as_of=AFTER, landing=said))
    assert len(read(project)) == 3

    # A partition more is read from its beginning on.
    broker.tool("TopicCommand", "--alter", "--topic", "short", "--partitions", "2")
    broker.send("short", (1, "b", '{"sequence_number": 1}'))
    project.run_again(as_of=AFTER, landing=broker.landing(subscribe="short", failOnDataLoss="false"))
    assert read(project) == [*(("short-0", offset) for offset in (0, 1, 2, 5)), ("short-1", 0)]
    assert project.verdict_counts("all") == {"released": 4, "pending/waiting_for_predecessor": 1}

    # A topic that was made again counts from 0 again.
    broker.tool("TopicCommand", "--delete", "--topic", "short")
    broker.create("short", 2)
    again = project.invoke("run", as_of=AFTER, landing=broker.landing(subscribe="short"))
    assert "greater than the resolved end offset" in failure_text(again)


def test_holes_are_no_loss_and_a_partition_begins_where_it_was_told_to(
    project: Project, broker: Broker
) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    broker.create("marked", 2)
    broker.create("compact", 1, cleanup_policy="compact", segment_ms="1", min_cleanable_dirty_ratio="0")
    broker.send_in_transactions("marked", "first")
    broker.send("marked", (1, "b", "too early"))
    broker.send("compact", (0, "kept", "1"))
    starts = '{"marked": {"0": 0, "1": 1}, "compact": {"0": 0}}'
    project.variables["landing"] = broker.landing(subscribe="marked,compact", startingOffsets=starts)
    project.run("--select", "resequencer__arrivals")
    broker.send_in_transactions("marked", "second")
    broker.send("marked", (1, "b", "in time"))
    for key in (
        "twice",
        "twice",
        "newest",
    ):  # each in a segment of its own; the newest segment is never compacted
        broker.send("compact", (0, key, "1"))
    wait_until(lambda: broker.read("compact").count() == 3, 60)
    with project.heard() as told:
        project.run("--select", "resequencer__arrivals")
    assert not [line for line in told if "are not there" in line]
    assert read(project) == [
        ("compact-0", 0), ("compact-0", 2), ("compact-0", 3), ("marked-0", 0), ("marked-0", 2), ("marked-1", 1),
    ]  # fmt: skip


@pytest.mark.long
def test_a_partition_without_a_record_since_the_starting_time_waits_for_one(
    project: Project, broker: Broker
) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    broker.create("timed", 2)
    broker.send("timed", (0, "a", "too early"), (1, "b", "too early"))
    since = {
        "startingTimestamp": str(int(time.time() * 1000)),
        "startingOffsetsByTimestampStrategy": "latest",
    }
    project.variables["landing"] = broker.landing(subscribe="timed", **since)
    for partition in (0, 0, 1):
        broker.send("timed", (partition, "a", "in time"))
        project.run("--select", "resequencer__arrivals")
    assert read(project) == [("timed-0", 1), ("timed-0", 2), ("timed-1", 1)]


# In CI one kill while records are taken in; the long form is what the project promises: every other one while they are decided.
@pytest.mark.parametrize(
    ("count", "kills"),
    [(400, 1), pytest.param(1_000_000, 20, marks=[pytest.mark.long, pytest.mark.timeout(3 * 3600)])],
)
def test_killed_runs_lose_and_double_nothing(
    project: Project, broker: Broker, tmp_path: Path, count: int, kills: int
) -> None:
    assert project.invoke("run-operation", "validate_settings").success  # Spark stands
    topic = f"killed-{count}"
    broker.create(topic, 4)
    for_many = (
        {"RESEQUENCER_JAVA_OPTIONS": "-XX:+UseSerialGC", "RESEQUENCER_SHUFFLE_PARTITIONS": "64"}
        if kills > 1
        else {}
    )
    victim = ProcessProject.in_lake(tmp_path / "victim", project.landing, **for_many)
    settings: dict[str, Any] = {
        "landing": broker.landing(subscribe=topic), "rulesets": [{"name": "all"}], "as_of": AFTER,
    }  # fmt: skip
    draw = random.Random(count)
    sent = 0
    for kill in range(kills + 1):
        until = count * (kill + 1) // (kills + 1)
        broker.send_numbers(topic, sent, until)
        sent = until
        if kill < kills:
            process = victim.start(progress_after="0s", **settings)
            step = "step verdicts is computed" if kill % 2 else "partitions to take in"
            assert step in wait_for(process, step)
            time.sleep(draw.random() * (3 if kills == 1 else 12))
            os.killpg(process.pid, signal.SIGKILL)
            said = [line for line in process.communicate()[0].splitlines() if "resequencer, after" in line]
            print(f"kill {kill + 1}, exit code {process.returncode}, after: {[step, *said][-1]}", flush=True)
            assert process.returncode == -signal.SIGKILL
            assert not left_running(process.pid)
    victim.run(**settings)
    spark = SparkSession.active()
    read_in = f"delta.`{victim.warehouse()}/resequencer__arrivals` where kind = 'record'"
    (arrived,) = spark.sql(f"select count(*), count(distinct file_path, place) from {read_in}").collect()
    assert tuple(arrived) == (count, count)
    (released,) = spark.sql(
        "select count(*), count(distinct sequence_id, sequence_number), count(distinct sequence_id)"
        f" from delta.`{victim.warehouse()}/resequencer__ledger` where disposition = 'released'"
    ).collect()
    assert tuple(released) == (count, count, 40)
