"""An input that grows load by load, with its models of final verdicts and its job on the JVM."""

from __future__ import annotations

from pathlib import Path
from uuid import uuid4

from pyspark.sql import DataFrame

from bench.arrivals import BAKE_TIME
from bench.jvm_job import jvm_job_seconds
from bench.lake import Lake
from bench.macro import model_seconds, user_project
from bench.measures import arrivals_table
from bench.peers import check_against_job

SMALL = 1_000
LOAD_SIZE = 10_000
# The column `load`, as SQL. `first` is the first position of the rows that land together.
ONE_LOAD = "bigint({first})"
MANY_LOADS = f"position div {LOAD_SIZE}"
TIME_PER_ROW = "timestamp_millis(1767225600000 + position * 5)"
_MODEL = """
{{ config(
    materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='_row_key',
    partition_by='verdict', incremental_predicates=["DBT_INTERNAL_DEST.verdict = 'pending'"]
) }}
{{ resequencer.resequence(
    '%s', sequence='sequence_id', number='sequence_number', arrived_at='arrived_at', bake_time='%s',
    tiebreak='position', loaded_at='load', as_of='newest'%s
) }}
"""


class LoadedInput:
    """A Delta table of generated arrivals. A small load continues 100 of its sequences.

    Each load arrives after the one before it. So the verdicts do not depend on when a model or the job runs.
    """

    def __init__(self, lake: Lake, name: str, count: int, sequences: int, load: str) -> None:
        self.lake, self.table, self._load = lake, f"source.{name}_input", load
        self._small_load = _numbered(lake, arrivals_table(lake, SMALL, 100))
        self._small_span_us = _span_us(self._small_load)
        first = _numbered(lake, arrivals_table(lake, count, sequences))
        self._write(first, 0)
        self._start = (count // sequences, _after(first.count()), _span_us(first)[1])
        self._sent, self._position, self.clock_us = self._start
        self.job_folder = lake.home / uuid4().hex
        self.model = Model(self, name)

    def restart(self) -> None:
        """Remove the later loads, the model and the job's state."""
        if self._position > self._start[1]:
            self.lake.spark.sql(f"delete from {self.table} where position >= {self._start[1]}")
        self.lake.spark.sql(f"drop table if exists {self.model.table}")
        self._sent, self._position, self.clock_us = self._start
        self.job_folder = self.lake.home / uuid4().hex

    def land(self) -> None:
        """Append a small load."""
        rows = self._small_load.selectExpr(
            "* except (sequence_number)", f"sequence_number + {self._sent} as sequence_number"
        )
        self._sent += SMALL // 100
        self.append(rows.coalesce(1), 2 * SMALL, self._small_span_us)

    def append(self, rows: DataFrame, count: int, span_us: tuple[int, int]) -> None:
        """Append rows with positions below `count` and times within the span. Both move behind the stored rows."""
        shift_us = self.clock_us + 1_000_000 - span_us[0]
        moved = rows.selectExpr(
            "* except (position, arrived_at)",
            f"position + {self._position} as position",
            f"timestamp_micros(unix_micros(arrived_at) + {shift_us}) as arrived_at",
        )
        self._write(moved, self._position)
        self._position, self.clock_us = _after(self._position + count), span_us[1] + shift_us

    def run_job(self) -> float:
        """Let the JVM job order the rows that it has not read. Return its seconds."""
        return jvm_job_seconds(self.lake, self.table, self.job_folder, self.clock_us)

    def check(self, *models: Model) -> None:
        """Stop unless the models have the verdicts and times of the JVM job."""
        self.run_job()
        for model in models:
            check_against_job(self.lake, model.verdicts, self.job_folder)

    def _write(self, rows: DataFrame, first: int) -> None:
        loaded = rows.selectExpr("*", f"{self._load.format(first=first)} as load")
        loaded.write.format("delta").mode("append").saveAsTable(self.table)


class Model:
    """The README's model over an input. `arguments` continues its call."""

    def __init__(self, source: LoadedInput, name: str, arguments: str = "") -> None:
        self._source, self._lake, self.table = source, source.lake, f"macro.{name}"
        self.project: Path = user_project(
            self._lake.home / name, _MODEL % (source.table, BAKE_TIME, arguments)
        )
        self.verdicts = (
            f"select position, verdict, unix_micros(settled_at) from {self.table} where verdict <> 'pending'"
        )

    def run(self) -> float:
        """The seconds in which dbt compiles and executes the model."""
        return model_seconds(self._lake, self.project)

    def with_all_loads(self) -> Model:
        """A clone that continues with `lookback='all'`."""
        clone = Model(self._source, f"{self.project.name}_all", ", lookback='all'")
        self._lake.spark.sql(f"create table {clone.table} shallow clone {self.table}")
        return clone


def _numbered(lake: Lake, arrivals: str) -> DataFrame:
    """The arrivals with positions 0, 1, 2, … Generated positions have their partition in the upper bits."""
    rows, cases, before = lake.spark.table(arrivals), "", 0
    parts = rows.selectExpr("shiftright(position, 33) as part").groupBy("part").count().collect()
    for part, count in sorted(parts):
        cases += f" when {part} then {before - (part << 33)}"
        before += count
    return rows.selectExpr(
        f"position + case shiftright(position, 33){cases} end as position", "* except (position)"
    )


def _span_us(rows: DataFrame) -> tuple[int, int]:
    ((oldest, newest),) = rows.selectExpr(
        "unix_micros(min(arrived_at))", "unix_micros(max(arrived_at))"
    ).collect()
    return oldest, newest


def _after(position: int) -> int:
    """The first position of the next load."""
    return (position // LOAD_SIZE + 1) * LOAD_SIZE
