"""The cost of `resequence` with `loaded_at`, beside the streaming job and the lean ledger."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from uuid import uuid4

from bench.arrivals import BAKE_TIME, COLUMNS, generate
from bench.lake import ROOT, Lake
from bench.macro import model_seconds, stock_process_seconds, user_project
from bench.measures import AS_OF, AS_OF_US, RULESETS, Measure, arrivals_table, in_rounds
from bench.peers import LEDGER_VERDICTS, check_against_job, job_seconds

SMALL = 1_000
_MODEL = f"""
{{{{ config(
    materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='_row_key',
    partition_by='verdict', incremental_predicates=["DBT_INTERNAL_DEST.verdict = 'pending'"]
) }}}}
{{{{ resequencer.resequence(
    '%s', 'sequence_id', 'sequence_number', 'arrived_at', bake_time='{BAKE_TIME}', tiebreak='position', as_of='{AS_OF}', loaded_at='load'
) }}}}
"""
_VERDICTS = "select position, verdict, unix_micros(settled_at) from %s where verdict <> 'pending'"


class _Stream:
    """An input of 10,000 sequences, and its model. A small load continues 100 of the sequences."""

    def __init__(self, lake: Lake, name: str, count: int) -> None:
        self._lake, self._name, self._load, self._sent = lake, name, 0, count // 10_000
        self.table = f"source.{name}_input"
        self._project = user_project(lake.home / name, _MODEL % self.table)
        first = arrivals_table(lake, count, 10_000)
        lake.spark.sql(f"create table {self.table} using delta as select *, 0 as load from {first}")

    def build(self) -> float:
        self._lake.spark.sql(f"drop table if exists macro.{self._name}")
        return self.run()

    def run(self) -> float:
        return model_seconds(self._lake, self._project)

    def land(self) -> None:
        spark, self._load = self._lake.spark, self._load + 1
        spark.sql("drop table if exists source.next_load")
        generate(spark, "source.next_load", 100, SMALL // 100, first=self._sent + 1)
        self._sent += SMALL // 100
        spark.table("source.next_load").selectExpr(
            f"position + {self._load * 10**12} as position", "* except (position)", f"{self._load} as load"
        ).coalesce(1).write.format("delta").mode("append").saveAsTable(self.table)

    def land_and_run(self) -> float:
        self.land()
        return self.run()


def against_peers(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """final-first, final-after-large, final-small, final-growth. The job and the ledger must give the same verdicts."""
    stream, folders = _Stream(lake, "final", count), []

    def job() -> float:
        folders.append(lake.home / uuid4().hex)
        return job_seconds(lake, stream.table, folders[-1], AS_OF_US)

    def ledger() -> float:
        lake.run(stream.table, "lean", rulesets=RULESETS, as_of=AS_OF, lean=True)
        return lake.elapsed()

    times = list(in_rounds({"model": stream.build, "job": job}, rounds))
    check_against_job(lake, _VERDICTS % "macro.final", folders[-1])
    pairs = [(one["model"], one["job"]) for one in times]
    yield Measure("final-first", f"a first {count:,} rows", "the streaming job", pairs)

    ledger()
    pairs = [(stream.land_and_run(), ledger())]
    yield Measure("final-after-large", f"{SMALL:,} rows directly after that load", "the lean ledger", pairs)

    longer = _Stream(lake, "longer", 10 * count)
    longer.land()
    longer.build()
    times = list(
        in_rounds({"model": stream.land_and_run, "ledger": ledger, "longer": longer.land_and_run}, rounds)
    )
    _check_against_ledger(lake, "macro.final", "lean")
    pairs = [(one["model"], one["ledger"]) for one in times]
    yield Measure("final-small", f"{SMALL:,} more rows", "the lean ledger", pairs)
    pairs = [(one["longer"], one["model"]) for one in times]
    yield Measure("final-growth", f"{SMALL:,} more rows after {10 * count:,}", f"after {count:,}", pairs)


def whole_processes(lake: Lake, rounds: int) -> Measure:
    """final-process: `dbt run` processes on stock dbt-spark over 1,000 new rows, with the parse and Spark's start."""
    folder, table, sent = lake.home / "process_input", "default.process_input", 0
    model = user_project(lake.home / "process_model", _MODEL % table)
    ledger = user_project(lake.home / "process_ledger", "{{ config(enabled=false) }}", None)
    settings = {
        "rulesets": RULESETS,
        "as_of": AS_OF,
        "lean": True,
        "arrivals_relation": table,
        "arrivals_cursor": "position",
    }
    variables = json.dumps({f"resequencer__{name}": value for name, value in settings.items()})

    # Each project has a metastore of its own.
    create = f"create table {table} using delta location '{folder}'"
    lake.spark.sql(f"create table delta.`{folder}` ({COLUMNS}, load int) using delta")
    for project in (model, ledger):
        stock_process_seconds(project, "show", "--limit", "-1", "--inline", create)
    (ledger / "dbt_packages/resequencer").symlink_to(ROOT)

    def land_and_run() -> float:
        nonlocal sent
        generate(lake.spark, "default.process_rows", 100, SMALL // 100, first=sent + 1)
        rows = lake.spark.table("default.process_rows").where(f"sequence_number > {sent}")
        rows.selectExpr("*", f"{sent} as load").write.format("delta").mode("append").save(str(folder))
        sent += SMALL // 100
        return stock_process_seconds(model, "run")

    run_ledger = partial(stock_process_seconds, ledger, "run", "--vars", variables)
    times = in_rounds({"model": land_and_run, "ledger": run_ledger}, rounds)
    pairs = [(one["model"], one["ledger"]) for one in times]

    lake.spark.sql("create database processes")
    for project, name in ((model, model.name), (ledger, "resequencer__ledger")):
        (location,) = project.glob(f"spark-warehouse/*.db/{name}")
        lake.spark.sql(f"create table processes.{name} using delta location '{location}'")
    _check_against_ledger(lake, f"processes.{model.name}", "processes")
    return Measure(
        "final-process", f"a process over {SMALL:,} new rows on dbt-spark", "the lean ledger", pairs
    )


def _check_against_ledger(lake: Lake, model: str, schema: str) -> None:
    own, other = lake.spark.sql(_VERDICTS % model), lake.spark.sql(LEDGER_VERDICTS.format(schema=schema))
    if own.isEmpty() or own.count() != other.count() or not own.exceptAll(other).isEmpty():
        raise SystemExit(f"The ledger disagrees: {own.exceptAll(other).take(3)}")
