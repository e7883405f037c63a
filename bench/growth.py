"""How the cost of a run grows with the length of one sequence or convoy."""

from __future__ import annotations

from functools import partial
from typing import Any

from bench.arrivals import BAKE_TIME, generate
from bench.lake import Lake
from bench.measures import AS_OF, Measure, in_rounds
from bench.messagebox import BOX, messages

OPTIONS: dict[str, dict[str, Any]] = {
    "grow-span": {"span_to": "##sequence_number##"},
    "grow-previous": {"previous": "##before##"},
    "grow-restart": {"restart": {"backward": 10**9}},
}
ROWS = [*OPTIONS, "grow-convoy"]


def growth(lake: Lake, row: str, count: int, rounds: int) -> Measure:
    """A first run over `count` messages, compared with a tenth as many."""
    lake.spark.sql("create database if not exists source")
    run = partial(_sequence, lake, OPTIONS[row]) if row in OPTIONS else partial(_convoy, lake)
    measure = Measure(row, f"a run over one sequence of {count:,} messages", f"of {count // 10:,}", 12)
    sides = {"short": partial(run, count // 10), "long": partial(run, count)}
    measure.pairs.extend((one["long"], one["short"]) for one in in_rounds(sides, rounds))
    return measure


def _sequence(lake: Lake, options: dict[str, Any], size: int) -> float:
    """Seconds for one sequence. It sends 5,000 messages a second, so nearly all wait behind the first gap."""
    table = f"source.one_of_{size}"
    if not lake.spark.catalog.tableExists(table):
        generate(lake.spark, table, 1, size)
    lake.drop("grown")
    lake.run(
        table, "grown", "--select", "+resequencer__released", as_of=AS_OF,
        rulesets=[{"name": "bench", "bake_time": BAKE_TIME, **options}],
        columns={"properties": "map('before', string(sequence_number - 1))"},
    )  # fmt: skip
    released = lake.spark.table("grown.resequencer__released").count()
    if released < 0.97 * size:
        raise SystemExit(f"only {released:,} of {size:,} messages are released")
    return lake.elapsed()


def _convoy(lake: Lake, size: int) -> float:
    """Seconds for one convoy. All its messages are queued before the first is delivered."""
    table, outcomes = f"source.convoy_of_{size}", lake.home / f"convoy_of_{size}"
    if not lake.spark.catalog.tableExists(table):
        lake.spark.sql(f"create table {table} using delta as {messages(0, size)}")
        lake.spark.sql(
            f"select message_id, 'delivered' as outcome, arrived_at + interval 30 days as at from {table}"
        ).write.parquet(str(outcomes))
    lake.drop("grown")
    lake.run(
        table, "grown", "--select", f"+{BOX}", as_of=AS_OF,
        subscriptions=[{"name": "convoy", "match": "all", "correlate": ["is_last"], "delivery": "acknowledged"}],
        deliveries={"format": "parquet", "path": str(outcomes)},
    )  # fmt: skip
    done = lake.spark.table(f"grown.{BOX}").where("disposition = 'change' and queue = 'done'").count()
    if done != size:
        raise SystemExit(f"only {done:,} of {size:,} messages are delivered")
    return lake.elapsed()
