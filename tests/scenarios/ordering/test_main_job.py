"""Real arrivals in, ordered tables out."""

from __future__ import annotations

import gzip
import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import UTC
from itertools import chain
from typing import Any

import pytest
from pyspark.sql import Row
from tests.support.outside import UPLINKS, needs_outside_data
from tests.support.project import Project
from tests.support.records import message
from tests.support.tables import OUTLETS, TABLES, contents

COLUMNS = {
    "sequence_id": "concat(dev_eui, '/', devaddr)",
    "sequence_number": "fcnt",
    "arrived_at": "timestamp_millis(_timestamp)",
    "properties": "map('way', way)",
}
# The three rows of the README beside the data, counted by an independent event-by-event program: a ruleset, its verdicts
# and how long released messages waited in all, in milliseconds.
WAYS: dict[str, tuple[dict[str, Any], dict[str, int], int]] = {
    "next-expected": (
        {"key_type": "sequence", "start": 1},
        {"released": 1561, "bypass/duplicate": 6412, "pending/waiting_for_predecessor": 8981}, 0,
    ),
    "sequence-60s": (
        {"key_type": "sequence", "start": 1, "bake_time": "60s"},
        {"released": 10533, "bypass/duplicate": 6412, "bypass/late": 9}, 43_953_767,
    ),
    "long-60s": (
        {"key_type": "long", "bake_time": "60s"},
        {"released": 16914, "bypass/late": 40}, 905_318_470,
    ),
}  # fmt: skip


def views(*names: str) -> tuple[str, ...]:
    """The arguments of a run of these public views."""
    return ("--select", *(f"+resequencer__{name}" for name in names))


def waited(project: Project, ruleset: str) -> int:
    total: int = project.query(
        f"select coalesce(sum(waited_ms), 0) as ms from {{s}}.resequencer__released where ruleset = '{ruleset}'"
    )[0]["ms"]
    return total


AFTER_ALL = "2100-01-01T00:00:00Z"


def uplinks_settings() -> dict[str, Any]:
    rulesets = [
        {"name": way, "match": {"properties": [{"way": f"^{way}$"}]}, **fields}
        for way, (fields, _, _) in WAYS.items()
    ]
    return {"columns": COLUMNS, "rulesets": rulesets}


def three_ways(landed: list[str]) -> list[dict[str, Any] | str]:
    return [json.loads(line) | {"way": way} for way in WAYS for line in landed]


def is_as_counted(project: Project, line_count: int) -> None:
    for way, (_, counts, waited_ms) in WAYS.items():
        assert project.verdict_counts(way) == counts
        assert waited(project, way) == waited_ms
    # And nothing besides, of no ruleset either.
    assert sum(project.verdict_counts().values()) == len(WAYS) * line_count
    assert project.query("select count(*) as n from {s}.resequencer__failure")[0]["n"] == 0
    assert project.query("select count(*) as n from {s}.resequencer__nohit")[0]["n"] == 0


@pytest.mark.long(part="variants")
@needs_outside_data
def test_real_arrivals_in_one_run(project: Project) -> None:
    lines = gzip.decompress(UPLINKS.read_bytes()).decode().splitlines()
    project.land("uplinks.ndjson.gz", three_ways(lines))
    project.run(*views(*OUTLETS, "next_expected"), **uplinks_settings(), as_of=AFTER_ALL)
    is_as_counted(project, len(lines))
    sequences = project.query(
        "select ruleset, count(distinct sequence_id) as n from {s}.resequencer__next_expected group by ruleset"
    )
    assert {row["ruleset"]: row["n"] for row in sequences} == dict.fromkeys(WAYS, 58)


@needs_outside_data
@pytest.mark.long(part="inputs")
def test_real_arrivals_cut_in_five(new_project: Callable[[], Project]) -> None:
    lines = gzip.decompress(UPLINKS.read_bytes()).decode().splitlines()
    whole, cut = new_project(), new_project()
    whole.land("uplinks.ndjson.gz", three_ways(lines))
    whole.run(**uplinks_settings(), as_of=AFTER_ALL)
    size = len(lines) // 5 + 1
    for part in range(5):
        landed = lines[part * size : (part + 1) * size]
        cut.land(f"uplinks-{part}.ndjson", three_ways(landed))
        last = json.loads(landed[-1])["_date"]
        run = cut.run_again if part else cut.run
        run(**uplinks_settings(), as_of=AFTER_ALL if part == 4 else last)
    is_as_counted(cut, len(lines))
    for table in TABLES:
        # The default message id is a hash of record and place, and places differ between the two.
        assert without_ids(contents(whole, table)) == without_ids(contents(cut, table)), table

    cut.run_again("--full-refresh", **uplinks_settings(), as_of=AFTER_ALL)
    for table in TABLES:
        assert without_ids(contents(whole, table)) == without_ids(contents(cut, table)), table


def without_ids(rows: list[str]) -> list[str]:
    return sorted(
        json.dumps({k: v for k, v in json.loads(row).items() if k != "message_id"}, sort_keys=True)
        for row in rows
    )


MALFORMED: list[dict[str, Any] | str] = [
    '{"message_id": "broken", "sequence_id": "mixed"',
    '{"message_id": "two", "sequence_id": "a"}, "message_id": "three"}',
    '[1, 2, 3]', 'true', '42', 'just words', '{"message_id": "tail"} tail',
    message(6, 6, message_id="no-sequence", sequence_id=None),
    message(6, 6, message_id="empty-sequence", sequence_id=""),
    message(6, 6, "mixed", message_id="no-number", sequence_number=None),
    message(6, 6, "mixed", message_id="words", sequence_number="six"),
    message(6, 6, "mixed", message_id="fraction", sequence_number=6.5),
    message(6, 6, "mixed", message_id="object", sequence_number={"n": 6}),
    message(6, 6, "mixed", message_id="beyond", sequence_number=2**63),
    message(6, 6, "mixed", message_id="far-beyond", sequence_number=10**30),
    message(6, 6, "mixed", message_id="no-time", arrived_at=None),
    message(6, 6, "mixed", message_id="no-such-time", arrived_at="01/02/2026 10:00"),
    message(6, 6, "mixed", message_id="flag", is_last="perhaps"),
    message(6, 6, "mixed", message_id="total", sequence_total="many"),
    message(6, 6, "mixed", message_id="properties", properties="none"),
    "", "   ",
]  # fmt: skip
RULESETS: list[dict[str, Any]] = [
    {"name": "zero", "match": {"properties": [{"sequence_id": "^zero$"}]}},
    {"name": "silent", "match": {"properties": [{"sequence_id": "^silent$"}]}, "expire_after": "70m", "bake_time": None},
    {"name": "rest", "bake_time": None},
]  # fmt: skip


@dataclass
class History:
    project: Project
    # The rows of public tables, by the time of day of the run that they were read after.
    after: dict[str, dict[str, list[Row]]]

    def rows(self, clock: str, table: str, sequence: str, *columns: str) -> list[tuple[Any, ...]]:
        found = (row for row in self.after[clock][table] if row.sequence_id == sequence)
        return sorted(tuple(row[column] for column in columns) for row in found)

    def released(self, clock: str, sequence: str) -> list[tuple[int, str]]:
        rows = self.rows(clock, "released", sequence, "sequence_number", "released_at")
        return [(number, f"{at.astimezone(UTC):%H:%M}") for number, at in rows]


@pytest.fixture(scope="module")
def history(lake, tmp_path_factory) -> History:
    """Five runs on one lake. Only the first and the third find a new file."""
    project = Project.in_folder(tmp_path_factory.mktemp("main_job"))
    project.variables = {"rulesets": RULESETS, "ruleset_defaults": {"bake_time": "0s"}}
    after = {}

    def run(clock: str, *tables: str, **settings: Any) -> None:
        project.run(*views(*tables), as_of=f"2026-03-01T{clock}:00Z", **settings)
        after[clock] = {table: project.query(f"select * from {{s}}.resequencer__{table}") for table in tables}

    project.land("a.json", [
        message(1, 0), message(3, 1), message(2, 50), message(2, 0, "zero"), message(1, 1, "zero"), message(2, 0, "silent"),
        message(2, 0, "held"),
    ])  # fmt: skip
    good = [message(number, number, "mixed") for number in range(1, 6)]
    project.land("mixed.json", [*chain(*zip(MALFORMED, good, strict=False)), *MALFORMED[len(good) :]])
    project.land("extremes.json.gz", [message(2**63 - 1, 8, "max"), message(2**53 + 1, 9, "beyond-double")])
    run("10:30", *TABLES)
    run("10:40", *TABLES)
    project.land("b.json", [message(4, 31)])
    run("11:00", "released")
    run("11:20", "failure", "pending")
    run("11:30", "released", rulesets=[*RULESETS[:2], RULESETS[2] | {"session_size": 0}])
    return History(project, after)


@pytest.mark.long(part="variants")
def test_a_bake_time_of_zero(history: History) -> None:
    """No ruleset has keys of which only the order is known. A bake time of zero must not ask for their columns."""
    assert history.released("10:30", "zero") == [(2, "10:00")]
    assert history.rows("10:30", "bypass", "zero", "sequence_number", "reason") == [(1, "late")]


@pytest.mark.long(part="variants")
def test_a_run_with_nothing_new_changes_nothing_but_its_clock_counts(history: History) -> None:
    for table in TABLES:
        first, second = (sorted(map(str, history.after[clock][table])) for clock in ("10:30", "10:40"))
        assert first == second, table
    assert history.released("11:00", "example") == [(1, "10:00"), (2, "10:50"), (3, "10:50"), (4, "10:50")]
    counts_from = "select date_format(effective_arrived_at, 'HH:mm') from {s}.resequencer__ledger where message_id = 'example-4'"
    assert set(history.project.query(counts_from)) == {("10:40",)}


@pytest.mark.long(part="variants")
def test_a_silence_and_a_changed_setting_are_each_reason_enough_for_a_batch(history: History) -> None:
    assert history.rows("11:20", "failure", "silent", "reason") == [("expired",)]
    assert history.rows("11:20", "pending", "silent", "reason") == []
    assert history.released("11:30", "held") == [(2, "11:30")]


@pytest.mark.long(part="variants")
def test_malformed_records_fail_and_the_good_around_them_pass(history: History) -> None:
    failures = history.after["10:30"]["failure"]
    reasons = {row["message_id"]: row["reason"] for row in failures if len(row["message_id"]) != 32}
    assert reasons == {
        "no-sequence": "missing_sequence_id", "empty-sequence": "missing_sequence_id", "no-number": "missing_key",
        "words": "invalid_key", "fraction": "invalid_key", "object": "invalid_key", "beyond": "invalid_key",
        "far-beyond": "invalid_key", "no-time": "no_arrival_time", "no-such-time": "no_arrival_time",
        "flag": "undecodable", "total": "undecodable", "properties": "undecodable",
    }  # fmt: skip
    unreadable = sorted(row["raw_record"] for row in failures if len(row["message_id"]) == 32)
    assert unreadable == sorted(str(record) for record in MALFORMED[:7])
    assert all(row["raw_record"] and row["detail"].count("/mixed.json") == 1 for row in failures)
    (ambiguous,) = (row["detail"] for row in failures if row["message_id"] == "no-such-time")
    assert "01/02/2026 10:00. Fix: name the order of day and month" in ambiguous
    assert "d.M.yyyy H:mm" in ambiguous
    assert len(failures) == len(MALFORMED) - 2
    assert [number for number, _ in history.released("10:30", "mixed")] == [1, 2, 3, 4, 5]
    assert history.rows("10:30", "pending", "mixed", "sequence_number") == []
    assert history.rows("10:30", "pending", "max", "sequence_number") == [(2**63 - 1,)]
    assert history.rows("10:30", "pending", "beyond-double", "sequence_number") == [(2**53 + 1,)]


@pytest.mark.long(part="variants")
def test_relation_is_read_where_it_lies(project: Project, history: History) -> None:
    project.query("create schema {s}")
    project.query(
        "create table {s}.raw_events using delta as select id as kafka_offset, concat('m', id) as message_id, 's' as sequence_id,"
        " id as sequence_number, timestamp'2026-02-01 00:00:00' + make_interval(0,0,0,0,0,0,id) as arrived_at from range(1, 11)"
    )
    project.query("insert into {s}.raw_events values (0, 'high', 'keys', 10, timestamp'2026-02-01')")
    by_keys = {"match": {"properties": [{"sequence_id": "^keys$"}]}, "key_type": "long", "bake_time": "1m"}
    project.variables = {
        "arrivals_relation": f"{project.schema}.raw_events", "arrivals_cursor": "kafka_offset",
        "rulesets": [{"name": "keys", **by_keys}, {"name": "numbers"}],
    }  # fmt: skip
    project.run(*views(*OUTLETS), as_of="2026-02-02T00:00:00Z")
    assert project.verdict_counts() == {"released": 11}
    project.query(
        "insert into {s}.raw_events select id, concat('m', id), 's', id, timestamp'2026-02-03' from range(11, 13)"
    )
    # Nothing tells equal rows apart, yet each is late by itself.
    project.query(
        "insert into {s}.raw_events select 13, 'low', 'keys', 3, timestamp'2026-02-03 02:00:00' from range(3)"
    )
    project.run(*views("ledger"), as_of="2026-02-04T00:00:00Z")
    assert project.verdict_counts() == {"released": 13, "bypass/late": 3}
    late = project.query("select late_by_ms from {s}.resequencer__bypass")
    assert late == [((50 * 60 - 1) * 60_000,)] * 3
    tables = {row["tableName"] for row in project.query("show tables in {s}")}
    assert "resequencer__arrivals" not in tables

    # Positions in files, in numbers and in time: after one kind, another would find nothing new.
    said = project.start_error(as_of=AFTER_ALL, arrivals_cursor="arrived_at")
    assert "tracked by timestamps, but they were tracked by whole numbers" in said
    said = project.start_error(as_of=AFTER_ALL, arrivals_cursor_by="sequence_id")
    assert "needs a new lake, even with --full-refresh" in said
    said = replace(history.project, variables=project.variables).start_error(as_of=AFTER_ALL)
    assert "tracked by whole numbers, but they were taken from resequencer__landing" in said
