"""The same runs on stock dbt-spark and on the bundled adapter. Each has a warm Spark of its own, with 2 GB."""

import os
import sys
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from functools import cache, partial
from multiprocessing import get_context
from pathlib import Path

import yaml

from bench.arrivals import generate
from bench.lake import ROOT, Lake
from bench.measures import AS_OF, RULESETS, Measure, arrivals_table, in_pairs


def against_bundled(home: Path, count: int, rounds: int) -> Iterator[Measure]:
    """stock-small, stock-large: the stock profile only enables Delta."""
    with (
        ProcessPoolExecutor(1, get_context("spawn")) as stock,
        ProcessPoolExecutor(1, get_context("spawn")) as own,
    ):

        def run(side: str, size: int) -> float:
            return (stock if side == "plain" else own).submit(_run, home, side, size).result()

        for row, size, warm_up in (("stock-small", 0, 2), ("stock-large", count, 1)):
            pairs = in_pairs(partial(run, "plain", size), partial(run, "bundled", size), rounds, warm_up)
            yield Measure(row, f"{size or 1000:,} new arrivals on dbt-spark", "the bundled adapter", pairs)


def stock_lake(folder: Path) -> Lake:
    """A lake on stock dbt-spark. Its Spark keeps its files in the working directory, so this changes that."""
    os.chdir(folder)
    os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
    # The workers of the Python job import pyarrow and `bench`.
    os.environ.update(PYSPARK_PYTHON=sys.executable, PYTHONPATH=str(ROOT))
    return Lake(folder, ROOT / "integration_tests")


def tune_for_small_tables() -> None:
    """Start Spark with as few partitions as the example's profile. A job's own session then has them, too."""
    profile = yaml.safe_load((ROOT / "standalone/example/profiles.yml").read_text())
    settings = profile["example"]["outputs"]["local"]["server_side_parameters"]
    names = ("spark.sql.shuffle.partitions", "spark.databricks.delta.snapshotPartitions")
    os.environ["SPARK_SUBMIT_OPTS"] = " ".join(f"-D{name}={settings[name]}" for name in names)


@cache
def _lake(home: Path, is_stock: bool) -> Lake:
    folder = home / ("stock" if is_stock else "bundled")
    folder.mkdir()
    os.chdir(folder)
    return stock_lake(folder) if is_stock else Lake(folder)


def _run(home: Path, side: str, size: int) -> float:
    """A first run over `size` arrivals. With size 0, the next run over 1,000."""
    lake = _lake(home, side == "plain")
    if size:
        lake.drop(side)
        table = arrivals_table(lake, size, size // 100)
    else:
        table, spark = f"default.{side}", lake.spark
        sent = (
            spark.sql(f"select max(sequence_number) from {table}").head()[0]
            if spark.catalog.tableExists(table)
            else 0
        )
        generate(spark, table, 100, 10, first=sent + 1)
    lake.run(table, side, rulesets=RULESETS, as_of=AS_OF)
    return lake.elapsed()
