"""How the cost of a run grows with the length of one sequence or convoy, and that of a view with history."""

from functools import partial
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from bench.arrivals import BAKE_TIME, generate, messages
from bench.lake import BOX, LEDGER, Lake, seconds
from bench.measures import AS_OF, SEQUENCES, Measure, arrivals_table, fresh_run, in_pairs, in_rounds

OPTIONS: dict[str, dict[str, Any]] = {
    "grow-span": {"span_to": "##sequence_number##"},
    "grow-previous": {"previous": "##before##"},
    "grow-restart": {"restart": {"backward": 10**9}},
}
IN_LINE = "int_resequencer__in_line"
ROWS = [*OPTIONS, "grow-convoy", "grow-actions", "grow-view"]


def one_sequence(lake: Lake, count: int, rounds: int) -> Measure:
    """grow-single: all arrivals in one sequence, compared with many sequences."""
    sequences = min(SEQUENCES, count // 100)
    one, many = arrivals_table(lake, count, 1), arrivals_table(lake, count, sequences)
    pairs = in_pairs(fresh_run(lake, one), fresh_run(lake, many), rounds)
    return Measure("grow-single", f"{count:,} arrivals in one sequence", f"the same in {sequences:,}", pairs)


def growth(lake: Lake, row: str, count: int, rounds: int) -> Measure:
    """The cost of `count` messages, compared with a tenth as many."""
    lake.spark.sql("create database if not exists source")
    runs: dict[str, partial[float]] = {
        **{name: partial(_sequence, lake, options) for name, options in OPTIONS.items()},
        "grow-convoy": partial(_convoy, lake, "deliveries"),
        "grow-actions": partial(_convoy, lake, "actions"),
        "grow-view": partial(_view, lake),
    }
    run = runs[row]
    what = "the processors' view after" if row == "grow-view" else "a run over one sequence of"
    measure = Measure(row, f"{what} {count:,} messages", f"{count // 10:,} messages")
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


def _convoy(lake: Lake, kind: str, size: int) -> float:
    """Seconds for one convoy. All its messages are queued, and then each has an outcome or an action."""
    table, path = f"source.convoy_of_{size}", str(lake.home / f"convoy_{kind}")
    lake.spark.sql(f"create table if not exists {table} using delta as {messages(0, size)}")
    settings: dict[str, Any] = {kind: {"format": "parquet", "path": path}}
    columns = "message_id, 'delivered' as outcome"
    if kind == "actions":
        settings["message_identity"] = "message_id"
        instance = _uid("instance", f"{_uid('message', 'm0')}/{_uid('subscription', 'convoy')}")
        columns = (
            "message_id as action_id, if(position % 2 = 0, 'begin', 'dehydrate') as action,"
            f" 'host' as process_id, '{instance}' as instance_uid"
        )
    inputs = lake.spark.sql(f"select {columns}, arrived_at + interval 30 days as at from {table}")
    inputs.write.mode("overwrite").parquet(path)
    lake.drop("grown")
    convoy = {"name": "convoy", "match": "all", "correlate": ["is_last"], "delivery": "acknowledged"}
    lake.run(table, "grown", "--select", f"+{BOX}", as_of=AS_OF, subscriptions=[convoy], **settings)
    box = lake.spark.table(f"grown.{BOX}")
    applied = box.where("(disposition = 'change' and queue = 'done') or disposition = 'applied'").count()
    if applied != size:
        raise SystemExit(f"only {applied:,} of {size:,} {kind} are applied")
    return lake.elapsed()


def _uid(kind: str, name: str) -> UUID:
    return uuid5(uuid5(uuid5(NAMESPACE_URL, "resequencer/messagebox"), kind), name)


def _view(lake: Lake, size: int) -> float:
    """Seconds to read the messages in flight, after `size` messages in closed sequences of ten."""
    schema, table = f"closed_{size}", f"source.closed_{size}"
    if not lake.spark.catalog.tableExists(table):
        for first, count, day in ((0, size, "2026-01-01"), (size, 100, "2026-01-02")):
            rows = lake.spark.range(first, first + count).selectExpr(
                "id as position", "string(id) as message_id", "string(id div 10) as sequence_id",
                "id % 10 + 1 as sequence_number", "id % 10 = 9 as is_last", f"timestamp '{day}' as arrived_at",
            )  # fmt: skip
            rows.write.format("delta").mode("append").saveAsTable(table)
            if not first:
                outcomes = rows.selectExpr("message_id", "'delivered' as outcome", f"'{day}T01:00:00Z' as at")
                outcomes.write.parquet(str(lake.home / schema))
            lake.run(
                table, schema, "--select", f"+{IN_LINE}", as_of=f"{day}T12:00:00Z",
                rulesets=[{"name": "bench", "delivery": "acknowledged"}],
                deliveries={"format": "parquet", "path": str(lake.home / schema)},
            )  # fmt: skip
        closed = lake.spark.table(f"{schema}.{LEDGER}").where("disposition = 'closed'").count()
        if (closed, lake.spark.table(f"{schema}.{IN_LINE}").count()) != (size // 10, 100):
            raise SystemExit("the old sequences are not closed, or the new messages are not in line")
    return seconds(lambda: lake.spark.table(f"{schema}.{IN_LINE}").collect())
