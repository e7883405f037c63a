"""How the cost of a fold grows with the length of one sequence."""

from __future__ import annotations

from functools import partial
from typing import Any

from bench.arrivals import BAKE_TIME, generate
from bench.lake import Lake
from bench.measures import AS_OF, Measure, in_rounds

FOLDS: dict[str, dict[str, Any]] = {
    "grow-span": {"span_to": "##sequence_number##"},
    "grow-previous": {"previous": "##before##"},
    "grow-restart": {"restart": {"backward": 1000}},
}


def of_one_sequence(lake: Lake, row: str, count: int, rounds: int) -> Measure:
    """A first run over one sequence of `count` messages, compared with a tenth as many."""
    lake.spark.sql("create database if not exists source")
    rulesets = [{"name": "bench", "bake_time": BAKE_TIME, **FOLDS[row]}]
    columns = {"properties": "map('before', string(sequence_number - 1))"}

    def run(size: int) -> float:
        table = f"source.one_of_{size}"
        if not lake.spark.catalog.tableExists(table):
            # One of two sequences sends a message every ten seconds, so few are held at a time.
            generate(lake.spark, table, 2, size)
            lake.spark.sql(f"delete from {table} where sequence_id <> 's0'")
        lake.drop("grown")
        lake.run(
            table,
            "grown",
            "--select",
            "+resequencer__released",
            rulesets=rulesets,
            columns=columns,
            as_of=AS_OF,
        )
        released = lake.spark.table("grown.resequencer__released").count()
        if released < 0.97 * size:
            raise SystemExit(f"only {released:,} of {size:,} messages are released")
        return lake.elapsed()

    measure = Measure(row, f"a run over one sequence of {count:,} messages", f"of {count // 10:,}", 12)
    sides = {"long": partial(run, count), "short": partial(run, count // 10)}
    measure.pairs.extend((one["long"], one["short"]) for one in in_rounds(sides, rounds))
    return measure
