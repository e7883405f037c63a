"""Rows of an existing table that turn up at or below the newest cursor (resequencer__arrivals_lookback)."""

from __future__ import annotations

import json
import math
import random
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES
from tests.support.project import Project, failure_text
from tests.support.tables import table_contents

DAY_ONE = datetime(2026, 1, 1, tzinfo=UTC)
HOUR = timedelta(hours=1)
RULESETS = [{"name": "ev", "bake_time": "10m"}]
MESSAGES = (
    "select message_id, effective_arrived_at from {s}.resequencer__ledger where"
    " disposition in ('released', 'bypass', 'failure', 'nohit') or (disposition = 'pending' and batch_group ="
    " (select batch.number from {s}.resequencer__ledger where disposition = 'current'))"
)


@dataclass(frozen=True)
class Kind:
    """A kind of cursor: its type, a position as a literal, and of how many positions a lookback of two is."""

    type: str
    literal: Callable[[int], str]
    lookback: Any
    span: int


def day(at: int) -> date:
    return date(2026, 1, 1) + timedelta(days=at)


def minute(at: int) -> datetime:
    return DAY_ONE + timedelta(minutes=at)


KINDS = {
    "numbers": Kind("bigint", str, 2, 2),
    "dates": Kind("date", lambda at: f"date'{day(at)}'", "25h", 2),
    "timestamps": Kind(
        "timestamp", lambda at: f"timestamp'{minute(at):%Y-%m-%dT%H:%M:%SZ}'", "2m", 2
    ),
}  # fmt: skip


@dataclass
class Model:
    """Which rows count when: one run after the other, each with all rows that are there by then.

    A row is (position, message); rows that are equal are counted, not told apart.
    """

    span: float
    newest: int | None = None
    clock: datetime | None = None
    read: Counter[tuple[int, str]] = field(default_factory=Counter)
    counts_from: dict[str, list[datetime]] = field(default_factory=dict)

    def run(
        self,
        there: Counter[tuple[int, str]],
        arrived: dict[str, datetime],
        clock: datetime,
        rebuilds: bool = False,
    ) -> None:
        for row in (there - self.read).elements():
            position, name = row
            below = 0 if self.newest is None else self.newest - position
            if below <= self.span or rebuilds:
                self.read[row] += 1
                self.counts_from.setdefault(name, []).append(max(arrived[name], self.clock or arrived[name]))
        self.newest = max([position for position, _ in there] + [self.newest or 0])
        self.clock = clock


def create(project: Project, type_of_cursor: str, **settings: Any) -> None:
    project.variables |= {
        "landing": None, "arrivals_relation": f"{project.schema}.events", "arrivals_cursor": "position", "rulesets": RULESETS, **settings,
    }  # fmt: skip
    project.query("create schema if not exists {s}")
    project.query(
        f"create table {{s}}.events (position {type_of_cursor}, message_id string, sequence_id string, sequence_number bigint,"
        " arrived_at timestamp) using delta"
    )


def insert(project: Project, *rows: tuple[str, str, int, datetime]) -> None:
    """Rows by the literal of their cursor, message, number and arrival."""
    values = ", ".join(
        f"({position}, '{name}', 's', {number}, timestamp'{arrived:%Y-%m-%dT%H:%M:%SZ}')"
        for position, name, number, arrived in rows
    )
    project.query(f"insert into {{s}}.events values {values}")


def said(clock: datetime) -> str:
    return f"{clock:%Y-%m-%dT%H:%M:%SZ}"


def messages(project: Project) -> dict[str, list[datetime]]:
    found: dict[str, list[datetime]] = {}
    for row in project.query(MESSAGES):
        found.setdefault(row["message_id"], []).append(row["effective_arrived_at"].astimezone(UTC))
    return {name: sorted(times) for name, times in found.items()}


def contents(project: Project) -> dict[str, list[str]]:
    return table_contents(SparkSession.active().sql, project.schema)


# In CI two runs for one kind of cursor, without a rebuild.
@pytest.mark.parametrize(
    ("name", "runs", "seed"),
    [
        pytest.param("numbers", 2, 1, marks=pytest.mark.long(part="histories")),
        pytest.param("timestamps", 3, 1, marks=pytest.mark.long(part="histories")),
        pytest.param("dates", 2, 2, marks=pytest.mark.long(part="histories")),
        pytest.param("numbers", 5, 2, marks=pytest.mark.long(part="histories")),
        *(
            pytest.param(name, 8, seed, marks=pytest.mark.long(part="histories"))
            for name in KINDS
            for seed in range(3, 2 + TIMES)
        ),
    ],
)
def test_rows_at_below_and_above_the_cursor_count_as_they_should(
    project: Project, name: str, runs: int, seed: int
) -> None:
    kind = KINDS[name]
    draw = random.Random(f"{name} {seed}")
    is_limited = seed % 2 == 0
    create(project, kind.type, arrivals_lookback=kind.lookback if is_limited else None)
    model = Model(kind.span if is_limited else math.inf)
    there: Counter[tuple[int, str]] = Counter()
    arrived: dict[str, datetime] = {}
    texts = {}
    for number in range(runs):
        newest = model.newest or 40
        clock = DAY_ONE + (number + 1) * HOUR
        rows = []
        for one in range(9):
            # Above, at, just below, too far and much too far below what was read.
            position = (
                newest + draw.choice([2, 1, 1, 0, 0, -1, -2, -3, -7, -25]) if number else newest - one % 3
            )
            message = f"m-{number}-{one}"
            arrived[message] = clock - timedelta(minutes=draw.randrange(1, 90), seconds=one)
            row = (kind.literal(position), message, draw.randrange(1, 15), arrived[message])
            copies = draw.choice([1, 1, 1, 2])
            rows += [row] * copies
            there[position, message] += copies
            texts[position, message] = row
        # Once more what is there already, with the same cursor: a row equal to one that was read.
        for position, message in draw.sample(sorted(texts), 2) if number else []:
            rows.append(texts[position, message])
            there[position, message] += 1
        insert(project, *rows)
        (project.run_again if number else project.run)(as_of=said(clock))
        model.run(there, arrived, clock)
        assert messages(project) == {name: sorted(times) for name, times in model.counts_from.items()}
    if runs == 2:
        return

    # In a rebuild each row counts as it did, and it reads the rows below the lookback: what had been decided stands.
    decided = contents(project)
    clock += HOUR
    project.run_again("--full-refresh", as_of=said(clock))
    model.run(there, arrived, clock, rebuilds=True)
    assert messages(project) == {name: sorted(times) for name, times in model.counts_from.items()}
    rebuilt = contents(project)
    for outlet in ("released", "bypass", "failure"):
        assert Counter(decided[outlet]) <= Counter(rebuilt[outlet])
    arguments = ("test", "--select", "resequencer__ledger", "--exclude", "test_type:unit")
    tested = project.invoke(*arguments, as_of=said(clock))
    assert tested.success, failure_text(tested)

    # A second rebuild knows what the first one has found.
    if runs > 3:
        project.run_again("--full-refresh", as_of=said(clock))
        assert contents(project) == rebuilt


@pytest.mark.long(part="histories")
def test_rows_that_have_changed_are_not_read_twice(
    project: Project, capsys: pytest.CaptureFixture[str]
) -> None:
    create(project, "bigint", arrivals_lookback=5)
    refused = project.invoke("run", "--select", "resequencer__ledger", arrivals_lookback="1h")
    assert (
        "resequencer__arrivals_lookback is 1h, but position is a whole number. Fix: use a whole number"
        in failure_text(refused)
    )
    insert(project, *((str(at), f"m-{at}", at, DAY_ONE) for at in (1, 2, 3)))
    project.run(as_of=said(DAY_ONE + HOUR))

    # A load has an edited row and a new one.
    project.query("update {s}.events set sequence_number = 7 where message_id = 'm-2'")
    insert(project, ("2", "beside", 4, DAY_ONE), ("3", "found", 5, DAY_ONE))
    project.run_again(as_of=said(DAY_ONE + 2 * HOUR))
    expected = {name: [DAY_ONE] for name in ("m-1", "m-2", "m-3")}
    expected |= {name: [DAY_ONE + HOUR] for name in ("beside", "found")}
    assert messages(project) == expected
    assert taken_in(project, capsys, 2) == {"beside", "found"}

    # Another decoder changes every row. A late row makes the run compare them.
    decoder = {"message_id": "upper(message_id)"}
    project.query("update {s}.events set sequence_number = 2 where message_id = 'm-2'")
    insert(project, ("1", "LATE", 6, DAY_ONE))
    project.run_again(as_of=said(DAY_ONE + 3 * HOUR), columns=decoder)
    expected["LATE"] = [DAY_ONE + 2 * HOUR]
    assert messages(project) == expected
    project.run_again("--full-refresh", as_of=said(DAY_ONE + 3 * HOUR), columns=decoder)
    assert messages(project) == {name.upper(): times for name, times in expected.items()}


@pytest.mark.parametrize("format", ["delta", pytest.param("parquet", marks=pytest.mark.long(part="sources"))])
def test_a_load_that_loses_and_gains_rows_loses_no_message(project: Project, format: str) -> None:
    project.variables |= {
        "landing": None, "arrivals_relation": f"{project.schema}.events", "arrivals_cursor": "load", "rulesets": RULESETS,
    }  # fmt: skip
    project.query("create schema if not exists {s}")
    project.query(
        f"create table {{s}}.events (load int, sequence_id string, sequence_number int, arrived_at timestamp) using {format}"
    )

    def write(how: str, *rows: tuple[int, str, int, int]) -> None:
        values = (
            f"({load}, '{name}', {number}, timestamp'{said(minute(at))}')" for load, name, number, at in rows
        )
        project.query(f"insert {how} {{s}}.events values {', '.join(values)}")

    def run() -> tuple[list[str], bool]:
        """The released messages, and whether the run has compared the table with the ledger."""
        with project.captured_logs() as told:
            project.run_for("ledger", as_of=said(DAY_ONE + HOUR))
        rows = project.query(
            "select concat(sequence_id, sequence_number), disposition from {s}.resequencer__ledger"
            " where disposition in ('released', 'bypass', 'failure', 'pending')"
        )
        assert {row[1] for row in rows} == {"released"}
        return sorted(row[0] for row in rows), any("1 row of the table differs" in line for line in told)

    kept = [(2, "K", 1, 2), (3, "R", 1, 3)]
    write("into", (1, "A", 1, 0), (1, "A", 2, 1), (2, "gone", 1, 2), (3, "e", 1, 4), *kept)
    first = ["A1", "A2", "K1", "R1", "e1", "gone1"]
    assert run() == (first, False)

    # Load 1 has expired, and its number comes again. Load 2 loses one row and gains one. A sequence in load 3 is edited.
    write("overwrite", (1, "N", 1, 6), (1, "N", 2, 7), (2, "K", 2, 6), (3, "E", 1, 4), *kept)
    second = sorted([*first, "N1", "N2", "K2"])
    assert run() == (second, True)

    # The stored proof shows that the old rows are as they were.
    write("into", (4, "K", 3, 8))
    assert run() == (sorted([*second, "K3"]), False)


def taken_in(project: Project, capsys: pytest.CaptureFixture[str], batch: int) -> set[str]:
    """The messages that a batch of before took in."""
    query = "select message_id from {{ ref('int_resequencer__new_messages') }}"
    capsys.readouterr()
    shown = project.invoke("show", "--output", "json", "--limit", "50", "--inline", query, batch=batch)
    assert shown.success, shown.exception
    printed = capsys.readouterr().out
    return {row["message_id"] for row in json.loads(printed[printed.index("{\n") :])["show"]}


@pytest.mark.long(part="sources")
def test_a_row_far_below_the_cursor_is_read_once(project: Project) -> None:
    create(project, "bigint")
    insert(project, *((str(at), f"m-{at}", at, DAY_ONE) for at in (1, 100)), ("null", "nowhere", 2, DAY_ONE))
    with project.captured_logs() as first:
        project.run_for("ledger", as_of=said(DAY_ONE + HOUR))
    insert(project, ("50", "late", 50, DAY_ONE), ("50", "late", 50, DAY_ONE), ("102", "m-102", 102, DAY_ONE))
    with project.captured_logs() as told:
        project.run_again(as_of=said(DAY_ONE + 3 * HOUR))
    # Every run tells of a row without a cursor.
    for lines in (first, told):
        assert any("1 rows of" in line and "position is null" in line for line in lines)
    # The next run reads neither these rows again, nor the rows of rewritten files.
    project.query("update {s}.events set sequence_number = 7 where message_id = 'm-1'")
    project.query("optimize {s}.events")
    insert(project, ("103", "m-103", 103, DAY_ONE))
    project.run_again(as_of=said(DAY_ONE + 4 * HOUR))
    counts = {name: len(times) for name, times in messages(project).items()}
    assert counts == {"m-1": 1, "m-100": 1, "late": 2, "m-102": 1, "m-103": 1}


@pytest.mark.parametrize(
    "by",
    [
        pytest.param(None, marks=pytest.mark.long(part="sources")),
        pytest.param("sequence_id", marks=pytest.mark.long(part="histories")),
    ],
)
def test_times_that_no_run_could_count_are_rows_without_a_cursor(project: Project, by: str | None) -> None:
    """Spark holds times beyond the years 1 to 9999; such a row would be new for ever, or a repeat of itself."""
    create(project, "timestamp")
    if by is not None:
        project.variables["arrivals_cursor_by"] = by
    insert(project, ("timestamp'2026-01-01 00:00:00'", "m-1", 1, DAY_ONE))
    for micros, name in ((253402300800000000, "after"), (-62135596800000001, "before")):
        insert(project, (f"timestamp_micros({micros})", name, 2, DAY_ONE))
    for run in (1, 2):
        with project.captured_logs() as told:
            project.run_for("ledger", as_of=said(DAY_ONE + run * HOUR))
        assert any("2 rows of" in line and "outside of the years 1 to 9999" in line for line in told)
        assert set(messages(project)) == {"m-1"}


@pytest.mark.long(part="sources")
def test_a_cursor_without_a_time_zone(project):
    create(project, "timestamp_ntz")
    insert(project, ("timestamp_ntz'2026-01-01 00:00:00'", "m-1", 1, DAY_ONE))
    project.run_for("ledger", as_of=said(DAY_ONE + HOUR))
    assert messages(project) == {"m-1": [DAY_ONE]}


def test_each_command_of_a_process_sees_new_files_of_a_parquet_table(project, tmp_path):
    (folder := tmp_path / "rows").mkdir()
    pq.write_table(pa.table({"id": [1]}), folder / "a.parquet")
    project.query("create schema if not exists {s}")
    project.query(f"create table {{s}}.outside using parquet location '{folder}'")
    assert len(project.query("select * from {s}.outside")) == 1
    pq.write_table(pa.table({"id": [2]}), folder / "b.parquet")
    assert project.invoke("show", "--inline", "select 1").success
    assert len(project.query("select * from {s}.outside")) == 2
