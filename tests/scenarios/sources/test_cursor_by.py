"""A table whose cursor grows per partition only (resequencer__arrivals_cursor_by), as over a topic."""

from __future__ import annotations

import math
import random
from collections import Counter
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

import pytest
from tests.oracle.examples import TIMES
from tests.support.following import check_for_input
from tests.support.partitioned_source import (
    AFTER,
    COLUMNS,
    change_a_row,
    copied,
    create,
    ingest,
    insert,
    read,
    row,
)
from tests.support.project import Project

DAY_ONE = datetime(2026, 1, 1, tzinfo=UTC)
HOUR = timedelta(hours=1)
Place = tuple[int | None, int]  # partition, offset


@pytest.mark.long(part="sources")
def test_each_row_is_read_once(project: Project) -> None:
    create(project)
    # One partition lags far behind the other.
    insert(project, row(0, 1001), row(0, 1000), row(1, 5))
    project.run_for("released", "pending", as_of=AFTER)
    # What arrived at one moment stands in the order of the cursor.
    released = project.query(
        "select message_id from {s}.resequencer__released where sequence_id = 's0' order by release_position"
    )
    assert [one["message_id"] for one in released] == ["0-1000", "0-1001"]
    expected = Counter(["0-1000", "0-1001", "1-5"])
    assert read(project) == expected
    ingest(project)
    assert len(project.query("select 1 from {s}.resequencer__arrivals where kind = 'file'")) == 2

    # A run reads a row of the lagging partition, although partition 0 has higher offsets. It also reads a copy and a
    # different row at the newest offset of partition 0, and the rows of four new partitions.
    # A row without an offset causes a warning.
    insert(
        project, row(1, 6), row(0, 1001), row(0, 1001, "tie"), row(-1, 1), row(7, 3), row(None, 3), row(2, 0)
    )
    project.query("insert into {s}.events (partition, message_id) values (0, 'nowhere')")
    with project.captured_logs() as told:
        ingest(project)
    assert any("1 rows of" in line and "is null, so a run cannot tell" in line for line in told)
    expected += Counter(["1-6", "0-1001", "tie", "-1-1", "7-3", "None-3", "2-0"])
    assert copied(project) == expected
    # In the partition of null, and at a cursor of zero beside a new partition.
    insert(project, row(None, 3), row(None, 4), row(2, 0, "at zero"), row(3, 1))
    project.run_again(as_of=AFTER)
    expected += Counter(["None-3", "None-4", "at zero", "3-1"])
    assert read(project) == expected
    with project.captured_logs() as told:
        assert project.invoke("run-operation", "why", "--args", "{message_id: 7-3}").success
    assert any(f"in partition 7 of {project.schema}.events" in line for line in told)
    places = project.query(
        "select file_path, place, count(*) from {s}.resequencer__arrivals where kind = 'record' group by 1, 2 having count(*) > 1"
    )
    assert not places
    before = check_for_input(project, as_of=AFTER)
    assert check_for_input(project, as_of=AFTER).since(before.marks) == []

    # A row below the newest offset is read, and a full refresh does not read it again.
    insert(project, row(0, 999, "below"))
    assert check_for_input(project, as_of=AFTER).since(before.marks) == ["arrivals landed"]
    ingest(project)
    expected += Counter(["below"])
    assert copied(project) == expected
    project.run_again("--full-refresh", as_of=AFTER)
    ingest(project)
    assert read(project) == copied(project) == expected


@dataclass
class Model:
    """Which rows are read by when: one run after the other, each with all rows that are there by then."""

    span: float
    newest: dict[int | None, int] = field(default_factory=dict)
    read: Counter[tuple[Place, str]] = field(default_factory=Counter)

    def run(self, there: Counter[tuple[Place, str]], rebuilds: bool = False) -> None:
        for one in (there - self.read).elements():
            (partition, offset), _ = one
            below = self.newest.get(partition, offset) - offset
            if below <= self.span or rebuilds:
                self.read[one] += 1
        for (partition, offset), _ in there:
            self.newest[partition] = max(self.newest.get(partition, offset), offset)


@pytest.mark.parametrize(
    ("by", "runs", "seed"),
    [
        ("partition", 3, 1),
        *(pytest.param(["sequence_id", "partition"], 8, seed, marks=pytest.mark.long(part="histories")) for seed in range(2, 2 + TIMES)),
    ],
)  # fmt: skip
def test_rows_at_below_and_above_the_cursor_are_read_as_they_should(
    project: Project, by: str | list[str], runs: int, seed: int
) -> None:
    draw = random.Random(f"{by} {seed}")
    lookback = 2 if seed % 2 == 0 else None
    create(project, arrivals_lookback=lookback, arrivals_cursor_by=by)
    model = Model(lookback or math.inf)
    there: Counter[tuple[Place, str]] = Counter()
    for number in range(runs):
        rebuilds = number == runs - 2
        rows = []
        for one in range(12):
            partition = draw.choice([0, 1, 2, 5, None] if number else [0, 1])
            newest = model.newest.get(partition, 40 + 20 * (partition or 3))
            offset = newest + draw.choice([2, 1, 1, 0, 0, -1, -2, -3, -7, -25])
            copies = draw.choice([1, 1, 1, 2])
            there[(partition, offset), f"m-{number}-{one}"] += copies
            rows += [row(partition, offset, f"m-{number}-{one}")] * copies
        # Once more what is there already.
        for (partition, offset), name in draw.sample(sorted(there, key=str), 3):
            there[(partition, offset), name] += 1
            rows.append(row(partition, offset, name))
        insert(project, *rows)
        arguments = ("--full-refresh",) if rebuilds else ()
        ingest(project, *arguments)
        model.run(there, rebuilds)
        assert copied(project) == Counter(name for _, name in model.read.elements())


TYPES = (
    "partition int, offset bigint, sequence_id varchar(20), sequence_number decimal(20, 0), sequence_total double, is_last boolean,"
    " arrived_at timestamp, properties map<string, string>, `body` struct<a: int, `b c`: array<double>>, value binary, local timestamp_ntz,"
    " day date, amount decimal(38, 10), ratio float, headers array<struct<key: string, value: binary>>, lists map<string, array<date>>,"
    " any variant"
)  # fmt: skip
# What expressions make of them.
DECODER = {
    "message_id": "concat_ws('/', partition, offset)",
    "message_type": "concat_ws(' ', hex(value), cast(local as string), date_add(day, 1), amount * 2, ratio, headers[0].key, hex(headers[1].value),"
    " lists['a'][0], array_contains(lists['a'], day), variant_get(any, '$.x', 'int'), body.`b c`[1], typeof(struct(value, local, amount, ratio)),"
    " get_json_object(_raw, '$.properties.k'))",
}  # fmt: skip
VALUES = [
    "0, 1, 'a', 1, 7.0, false, timestamp'2026-01-01T00:00:00.123456Z', map('k', 'v', 'n', null), named_struct('a', 1, 'b c', array(1.5D, double('NaN'))),"
    " X'00ff', timestamp_ntz'2026-03-29 02:30:00.123456', date'2026-02-28', 12345678901234567890.1234567891BD, 1.1F,"
    " array(named_struct('key', 'h', 'value', X'01'), named_struct('key', null, 'value', X'fe00')), map('a', array(date'2026-02-28', null)),"
    " parse_json('{\"x\": 7}')",
    "0, 2, 'a', 2, 1e30, true, timestamp'1969-12-31T23:59:59.999999Z', map(), null, X'', null, date'0001-01-01', 0.1BD, float('Infinity'), array(), map(), parse_json('null')",
    "1, 1, 'a', 3, null, null, null, null, named_struct('a', null, 'b c', null), null, null, null, null, null, null, null, null",
    "1, 2, 'b\\n\"/\u00e9', 1, null, null, timestamp_micros(253402300800000000), null, null, null, null, null, null, null, null, null, null",
    "1, 3, null, null, null, null, timestamp'2026-01-01T00:00:00Z', null, null, null, null, null, null, null, null, null, null",
]  # fmt: skip


@pytest.mark.long(part="sources")
def test_columns_of_all_types_are_read_as_in_the_table(project: Project) -> None:
    create(project, TYPES, columns=DECODER, rulesets=[{"name": "all", "bake_time": "1h"}])
    project.query(
        "insert into {s}.events values "
        + ", ".join(f"({one})" for one in VALUES).replace("{", "{{").replace("}", "}}")
    )
    # But for where a row stands, it is decoded as in the same table that is read where it is.
    contents = "to_json(struct(* except (intake_cursor, intake, place))), reason"
    in_place = Project(
        f"{project.schema}_in_place", project.landing, project.variables | {"arrivals_cursor_by": None}
    )
    there = sorted(in_place.ingest(contents))
    assert len(there) == len(VALUES)
    assert {row["reason"] for row in there} > {None}
    assert sorted(project.ingest(contents)) == there
    # A column more, and one of a wider type, make nothing new of what has been read.
    project.query("alter table {s}.events add columns (later int)")
    project.query("alter table {s}.events set tblproperties ('delta.enableTypeWidening' = 'true')")
    project.query("alter table {s}.events alter column partition type bigint")
    assert sorted(project.ingest(contents)) == there


@pytest.mark.long(part="histories")
def test_partitions_of_several_columns_and_cursors_of_time(project: Project) -> None:
    create(project, "topic string, part string, at timestamp_ntz, message_id string", arrivals_cursor="at", arrivals_cursor_by=["topic", "part"],
           arrivals_lookback="10m", columns={"arrived_at": "at", "sequence_id": "_raw_file"})  # fmt: skip

    def put(*rows: tuple[str | None, str | None, str, str]) -> None:
        shown = [", ".join("null" if text is None else f"'{text}'" for text in (topic, part)) + f", timestamp_ntz'2026-01-01 {at}', '{name}'"
                 for topic, part, at, name in rows]  # fmt: skip
        project.query("insert into {s}.events values " + ", ".join(f"({one})" for one in shown))

    put(
        ("a", "1", "12:00:00", "first"),
        ("a", None, "08:00:00", "null"),
        ("a", "/null", "07:00:00", "text"),
        ("1e2", "2026-01-01", "07:00:00", "looks"),
    )
    ingest(project)
    put(("a", "1", "11:50:00", "within"), ("a", "1", "11:49:59", "below"), ("a", "1", "10:19:59", "far below"),
        ("a", None, "07:55:00", "null again"), ("a", "/null", "07:00:00.000001", "text again"), ("a", "", "01:00:00", "empty"),
        ("1e2", "2026-01-01", "06:59:59.999999", "looks again"))  # fmt: skip
    ingest(project)
    ingest(project)
    expected = Counter(
        ["first", "null", "text", "looks", "within", "null again", "text again", "empty", "looks again"]
    )
    assert copied(project) == expected
    paths = project.query("select distinct file_path from {s}.resequencer__arrivals")
    assert {row["file_path"] for row in paths} == {
        "topic=a/part=1", "topic=a/part=/null", "topic=a/part=%2Fnull", "topic=1e2/part=2026-01-01", "topic=a/part=",
    }  # fmt: skip

    # A full refresh reads the rows below the lookback.
    ingest(project, "--full-refresh")
    expected += Counter(["below", "far below"])
    assert copied(project) == expected
    put(("a", "1", "11:49:59", "below"))
    ingest(project)
    assert copied(project) == expected


def test_rows_that_have_changed_are_not_read_twice(project: Project) -> None:
    change_a_row(project)
    # One cursor value has an edited row and a new one. Another loses a row and gains one.
    project.query("delete from {s}.events where message_id = '0-3'")
    other = "(0, 3, 'other', 's0', 3, timestamp'2026-01-02T00:00:00Z')"
    insert(project, row(0, 2, "beside", 2), other)
    expected = Counter(["0-1", "0-2", "0-3", "beside", "other"])
    for arguments in ((), (), ("--full-refresh",)):
        ingest(project, *arguments)
        assert copied(project) == expected


@pytest.mark.usefixtures("verdicts_only")
def test_what_cannot_be_read_so_is_refused(project: Project) -> None:
    create(project, COLUMNS + ", weights map<int, string>, other float")
    insert_one = "insert into {s}.events (partition, offset, message_id) values (0, 1, 'a')"
    project.query(insert_one)

    refused = project.start_error
    assert "resequencer__arrivals_cursor_by names partiton, which is not a column of" in (
        told := refused(arrivals_cursor_by="partiton")
    )
    assert "did you mean partition?" in told
    assert "resequencer__arrivals_cursor names ofset, which is not a column of" in refused(
        arrivals_cursor="ofset"
    )
    assert "resequencer__arrivals_cursor names other, which is float" in refused(arrivals_cursor="other")
    assert "resequencer__arrivals_cursor_by names other, which is float" in refused(
        arrivals_cursor_by=["partition", "other"]
    )
    assert "resequencer__arrivals_relation cannot be read" in refused(arrivals_relation="no.such_table")
    assert "weights is map<int,string>, and JSON supports only strings as map keys" in refused()
    project.query("create view {s}.leaner as select * except (weights, other) from {s}.events")
    project.variables["arrivals_relation"] = f"{project.schema}.leaner"
    assert "resequencer__arrivals_lookback is 1h, but offset is a whole number" in refused(
        arrivals_lookback="1h"
    )
    assert "resequencer__columns.body" in refused(columns={"body": "no_such_column"})

    # A lake keeps to the way in which it began to count.
    project.run("--select", "+resequencer__ledger", as_of=AFTER)
    project.variables["as_of"] = AFTER
    told = refused(arrivals_cursor_by=None)
    assert "tracked by whole numbers, but they were tracked by offset of each partition" in told
    told = refused(arrivals_cursor_by=["partition", "sequence_id"])
    assert "tracked by offset of each partition, sequence_id, but they were" in told
    told = refused(
        landing={"format": "json", "path": str(project.landing)},
        arrivals_relation=None,
        arrivals_cursor=None,
        arrivals_cursor_by=None,
    )
    assert "taken from resequencer__landing, but they were tracked by offset of each partition" in told


@pytest.mark.long(part="histories")
def test_rows_go_to_subscriptions(project: Project) -> None:
    create(project, subscriptions=[{"name": "all", "match": "all"}], rulesets=None)
    insert(project, row(0, 10), row(0, 10), row(1, 1))
    project.run("--select", "+resequencer__spool", as_of=AFTER)
    insert(project, row(0, 10), row(0, 9), row(0, 7), row(1, 2))
    project.run("--select", "+resequencer__spool", as_of=AFTER)
    spool = project.query("select message_id, message_uid from {s}.resequencer__spool")
    assert Counter(one["message_id"] for one in spool) == Counter(
        ["0-10", "0-10", "0-10", "1-1", "0-9", "0-7", "1-2"]
    )
    assert len({one["message_uid"] for one in spool}) == 7


@pytest.mark.long(part="histories")
def test_what_has_been_forgotten_is_not_read_again(project: Project) -> None:
    create(project, arrivals_lookback=5, retain="1d", tidy_every=2)
    insert(project, row(0, 10), row(1, 1))
    for day in range(2, 8):
        project.run_again(as_of=f"2026-01-0{day}T00:00:00Z") if day > 2 else project.run(
            as_of="2026-01-02T00:00:00Z"
        )
        insert(project, row(1, day))
    rows = project.query("select file_path, cursor from {s}.resequencer__arrivals where kind = 'record'")
    assert all(one["file_path"] == "1" for one in rows)
    assert ("1", 1) not in {tuple(one) for one in rows}
    # Of partition 0 nothing is left to compare with: neither is what was read new, nor what turns up at its newest offset.
    insert(project, row(0, 10), row(0, 11))
    project.run_again(as_of="2026-01-08T00:00:00Z")
    rows = project.query(
        "select cursor from {s}.resequencer__arrivals where kind = 'record' and file_path = '0'"
    )
    assert [one["cursor"] for one in rows] == [11]
