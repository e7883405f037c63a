"""The same runs on stock dbt-spark and on the bundled adapter. Each has a warm Spark of its own, with 2 GB."""

from __future__ import annotations

import os
from concurrent.futures import ProcessPoolExecutor
from functools import cache, partial
from multiprocessing import get_context
from pathlib import Path

from bench.arrivals import generate
from bench.lake import ROOT, Lake
from bench.measures import AS_OF, RULESETS, Measure, arrivals_table, in_rounds

ROWS = ("d-plain", "d-rewrite", "a-plain")


def against_bundled(home: Path, rows: list[str], count: int, rounds: int) -> list[Measure]:
    """a-plain, d-plain: the stock profile only enables Delta. d-rewrite: the adapter without its SQL rewriting."""
    with (
        ProcessPoolExecutor(1, get_context("spawn")) as stock,
        ProcessPoolExecutor(1, get_context("spawn")) as own,
    ):

        def run(side: str, size: int) -> float:
            return (stock if side == "plain" else own).submit(_run, home, side, size).result()

        measures = []
        for kind, size, targets in (("d", 0, {"plain": 2.0, "rewrite": 1.1}), ("a", count, {"plain": 1.5})):
            sides = [side for side in targets if f"{kind}-{side}" in rows]
            runs = {side: partial(run, side, size) for side in (*sides, "bundled")}
            times = list(in_rounds(runs, rounds, 1 if size else 2)) if sides else []
            for side in sides:
                what = f"{size or 1000:,} new arrivals {'on dbt-spark' if side == 'plain' else 'without rewriting'}"
                pairs = [(one[side], one["bundled"]) for one in times]
                measures.append(Measure(f"{kind}-{side}", what, "our adapter", targets[side], pairs))
        return measures


@cache
def _lake(home: Path, is_stock: bool) -> Lake:
    folder = home / ("stock" if is_stock else "bundled")
    folder.mkdir()
    os.chdir(folder)
    os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
    return Lake(folder, ROOT / "integration_tests" if is_stock else ROOT)


def _run(home: Path, side: str, size: int) -> float:
    """A first run over `size` arrivals. With size 0, the next run over 1,000."""
    lake = _lake(home, side == "plain")
    os.environ["RESEQUENCER_REWRITE_SQL"] = str(side != "rewrite")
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
