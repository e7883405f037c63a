"""The cost of the macro `resequence`, in a project that has only `standalone/`."""

import os
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from uuid import uuid4

from bench.arrivals import BAKE_TIME, generate
from bench.lake import ROOT, Lake, seconds
from bench.measures import AS_OF, Measure, arrivals_table, in_rounds

_TABLE = "{{ config(materialized='table', file_format='delta') }}"
_MERGED = "{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='_row_key') }}"
_TEN_ROWS = "(select id as position, 1 as sequence_id, 10 - id as sequence_number, timestamp_seconds(id) as arrived_at from range(10))"


def _call(relation: str) -> str:
    return (
        f"{{{{ resequencer.resequence('{relation}', 'sequence_id', 'sequence_number', 'arrived_at',"
        f" bake_time='{BAKE_TIME}', tiebreak='position', as_of='{AS_OF}') }}}}"
    )


def user_project(folder: Path, model: str, checkout: Path | None = ROOT) -> Path:
    """Write a project with the macros of a checkout. Its only model has the folder's name."""
    for part in ("models", "dbt_packages"):
        (folder / part).mkdir(parents=True)
    if checkout:
        (folder / "dbt_packages/resequencer").symlink_to(checkout / "standalone")
        (folder / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    (folder / "dbt_project.yml").write_text(
        "{name: user, profile: resequencer, flags: {send_anonymous_usage_stats: false}}"
    )
    (folder / f"models/{folder.name}.sql").write_text(model)
    return folder


def model_seconds(lake: Lake, project: Path) -> float:
    """Run a `user_project`. Return the seconds in which dbt compiles and executes its model."""
    lake.dbt("run", schema="macro", project=project)
    return lake.execution(project.name, "compile", "execute", project=project)


def stock_process_seconds(
    project: Path, *arguments: str, profiles: Path = ROOT / "integration_tests"
) -> float:
    """The seconds of a whole dbt process on stock dbt-spark."""
    command = [sys.executable, "-m", "dbt.cli.main", *arguments, "--profiles-dir", str(profiles)]
    plain = {name: value for name, value in os.environ.items() if "SPARK" not in name}
    return seconds(partial(subprocess.run, command, cwd=project, env=plain, check=True, capture_output=True))


def table_run(lake: Lake, name: str, arrivals: str) -> partial[float]:
    """A run of `resequence` as the table `macro.<name>`."""
    return partial(model_seconds, lake, user_project(lake.home / name, _TABLE + _call(arrivals)))


def growth(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """macro-tenfold, macro-single, macro-merge: more rows, one sequence, and an incremental run."""
    generate(lake.spark, "default.growing", count // 100, 100)
    merged, sent = user_project(lake.home / "merged", _MERGED + _call("default.growing")), 100
    model_seconds(lake, merged)

    def merge() -> float:
        nonlocal sent
        generate(lake.spark, "default.growing", 100, 10, first=sent + 1)
        sent += 10
        return model_seconds(lake, merged)

    sides = {
        "base": table_run(lake, "base", arrivals_table(lake, count, count // 100)),
        "tenfold": table_run(lake, "tenfold", arrivals_table(lake, 10 * count, count // 10)),
        "single": table_run(lake, "single", arrivals_table(lake, count, 1)),
    }
    times = list(in_rounds({**sides, "merge": merge}, rounds, warm_up=0))
    for side, what in (
        ("tenfold", f"{10 * count:,} rows"),
        ("single", f"one sequence of {count:,} rows"),
        ("merge", f"1,000 new rows after {count:,}"),
    ):
        yield Measure(
            f"macro-{side}",
            what,
            f"a table of {count:,} rows",
            [(one[side], one["base"]) for one in times],
        )


def whole_process(lake: Lake, rounds: int, baseline: Path) -> Iterator[Measure]:
    """macro-process: a first `dbt run` process on stock dbt-spark, with its parse and Spark's start.

    With a baseline, row macro-baseline compares it with that checkout's macro.
    """
    # The macro would skip its check of the input for a subquery.
    lake.spark.sql(_TEN_ROWS).coalesce(1).write.parquet(str(lake.home / "ten_rows"))
    rows = f"parquet.`{lake.home}/ten_rows`"

    def run(model: str, checkout: Path | None) -> float:
        project = user_project(lake.home / uuid4().hex / "ten", _TABLE + model, checkout)
        return stock_process_seconds(project, "run")

    sides = {"macro": partial(run, _call(rows), ROOT), "process": partial(run, f"select * from {rows}", None)}
    if baseline != ROOT:
        sides["baseline"] = partial(run, _call(rows), baseline)
    times = list(in_rounds(sides, rounds, warm_up=0))
    for side, against in (("process", "select * without the package"), ("baseline", "the baseline")):
        if side in sides:
            pairs = [(one["macro"], one[side]) for one in times]
            yield Measure(f"macro-{side}", "a process over ten rows", against, pairs)
