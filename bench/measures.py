"""Timing in rounds, and the workloads that several rows share."""

import statistics
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field

from bench.arrivals import BAKE_TIME, generate
from bench.lake import Lake, seconds

SEQUENCES = 50_000
RULESETS = [{"name": "bench", "bake_time": BAKE_TIME}]
AS_OF = "2026-03-01T00:00:00Z"
AS_OF_US = 1_772_323_200_000_000


@dataclass
class Measure:
    """Pairs of times: the project's and its baseline's."""

    name: str
    what: str
    against: str
    pairs: list[tuple[float, float]] = field(default_factory=list)

    @property
    def ratio(self) -> float:
        """Median time of the project over median time of the other."""
        return statistics.median(own for own, _ in self.pairs) / statistics.median(
            other for _, other in self.pairs
        )


def in_rounds(
    sides: Mapping[str, Callable[[], float]], rounds: int, warm_up: int = 1
) -> Iterator[dict[str, float]]:
    """Run the sides in turn and yield each round's seconds by side. A single round has no warm-up."""
    warm_up = warm_up if rounds > 1 else 0
    for number in range(rounds + warm_up):
        times = {name: side() for name, side in sides.items()}
        shown = ", ".join(f"{name} {taken:.1f} s" for name, taken in times.items())
        print(f"    {'warm-up' if number < warm_up else 'measured'}: {shown}", flush=True)
        if number >= warm_up:
            yield times


def in_pairs(
    own: Callable[[], float], other: Callable[[], float], rounds: int, warm_up: int = 1
) -> list[tuple[float, float]]:
    """Run two sides in turn, and return each round's seconds."""
    times = in_rounds({"measured": own, "baseline": other}, rounds, warm_up)
    return [(one["measured"], one["baseline"]) for one in times]


def fresh_run(lake: Lake, arrivals: str) -> Callable[[], float]:
    """A first run over a whole table of arrivals, without dbt's parse."""

    def run() -> float:
        lake.drop("fresh")
        lake.run(arrivals, "fresh", rulesets=RULESETS, as_of=AS_OF)
        return lake.elapsed()

    return run


def arrivals_table(lake: Lake, count: int, sequences: int) -> str:
    """A table of generated arrivals, made once."""
    table = f"source.arrivals_{count}_in_{sequences}"
    lake.spark.sql("create database if not exists source")
    if not lake.spark.catalog.tableExists(table):
        generate(lake.spark, table, sequences, count // sequences)
    return table


def plain_sort(lake: Lake, arrivals: str) -> Callable[[], float]:
    """Spark's own read, repartition by sequence, sort, write."""
    partitions = lake.spark.conf.get("spark.sql.shuffle.partitions")

    def sort() -> None:
        lake.spark.sql("drop table if exists source.sorted")
        lake.spark.sql(
            "create table source.sorted using delta as select * from"
            f" (select /*+ repartition({partitions}, sequence_id) */ * from {arrivals})"
            " sort by sequence_id, sequence_number"
        )

    return lambda: seconds(sort)
