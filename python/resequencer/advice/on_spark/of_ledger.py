"""Read the ledger's messages for the advice."""

import json
from typing import Any

from pyspark.sql import Column, DataFrame, Window
from pyspark.sql import functions as sf

from resequencer.advice.on_spark.arrivals import SEQUENCE, plain_arrivals


def ledger_arrivals(ledger: DataFrame, sequence_class: str | None = None) -> DataFrame:
    """Select the messages and stand-ins that have arrived by the clock, as plain arrivals.

    Args:
        ledger: `resequencer__ledger`.
        sequence_class: a SQL expression over the ledger's columns that gives a sequence's class.
    """
    has_order = ~sf.col("is_stand_in") & ~_is_in_session(ledger)
    found = arrived_messages(ledger, stand_ins=True).where(~sf.col("reason").eqNullSafe("after_clock"))
    columns = {
        "is_ordered": has_order & _took_part(),
        "is_late": sf.col("reason").eqNullSafe("late"),
        "landed_late": landed_late(),
        "may_restart": has_order & sf.col("sequence_number").isNotNull(),
    }
    return plain_arrivals(found.withColumns(replay_columns(sequence_class) | columns))


def arrived_messages(ledger: DataFrame, *, stand_ins: bool = False) -> DataFrame:
    """Select the ledger's messages that were meant to be ordered, whatever their verdict.

    Args:
        ledger: `resequencer__ledger`.
        stand_ins: include stand-ins, as if they had arrived at their release time.

    Returns:
        One row per message. Failures are left out, except `last_conflict` and `expired`. The rows have the
        ledger's columns and `number`, a bigint that sorts as the ruleset sorts the sequence's keys.
        `is_stand_in` is never null.
    """
    disposition, reason = sf.col("disposition"), sf.col("reason")
    is_stand_in = sf.coalesce("is_stand_in", sf.lit(False))
    released = (disposition == "released") & (sf.lit(stand_ins) | ~is_stand_in)
    bypassed = (disposition == "bypass") & (reason != "preferred_outlink")
    settled = ledger.where(released | bypassed | reason.isin("last_conflict", "expired"))
    # Pending rows of older batches are copies of the same messages.
    newest = ledger.where(disposition == "current").select(sf.col("batch.number").alias("newest_batch"))
    held = ledger.where((disposition == "pending") & sf.col("rejection_outlet").isNull()).join(
        sf.broadcast(newest), sf.col("batch_id") == sf.col("newest_batch"), "left_semi"
    )
    came = {"effective_arrived_at": "settled_at", "arrived_at": "settled_at"}
    columns = {name: sf.coalesce(name, sf.when(is_stand_in, sf.col(other))) for name, other in came.items()}
    columns |= {name: sf.coalesce(name, sf.lit(0)) for name in ("intake", "place")}
    found = settled.unionByName(held).withColumns({**columns, "is_stand_in": is_stand_in})
    return found.withColumn("number", _number(_order_groups(ledger)))


def ordered_messages(ledger: DataFrame, *, stand_ins: bool = False) -> DataFrame:
    """Select the arrived messages that took part in ordering: released, late, held or expired.

    Session windows are left out, because each window has its own order.
    """
    found = arrived_messages(ledger, stand_ins=stand_ins)
    return found.where(_took_part() & ~_is_in_session(ledger))


def replay_columns(sequence_class: str | None) -> dict[str, Column]:
    """The columns of plain arrivals that a replay reads and that `arrived_messages` lacks or leaves null."""
    return {
        "sequence_class": sf.lit("") if sequence_class is None else tried_class(sequence_class),
        "arrival_us": sf.unix_micros("effective_arrived_at"),
        # Only equality matters, and a hash is cheaper to shuffle than the id.
        "message": sf.xxhash64("message_id"),
        "is_last": sf.coalesce("is_last", sf.lit(False)),
        "total": sf.coalesce("sequence_total", sf.lit(0)),
        "release_position": sf.coalesce("release_position", sf.lit(0)),
    }


def _took_part() -> Column:
    disposition, reason = sf.col("disposition"), sf.col("reason")
    held = (disposition == "pending") & (reason != "after_clock")
    expired = (disposition == "failure") & (reason == "expired")
    late = (disposition == "bypass") & (reason == "late")
    return sf.coalesce((disposition == "released") | held | expired | late, sf.lit(False))


def _is_in_session(ledger: DataFrame) -> Column:
    groups = _order_groups(ledger)
    return sf.col("order_group").isin([name for name in groups if groups[name].get("session_us") is not None])


def _order_groups(ledger: DataFrame) -> dict[str, dict[str, Any]]:
    """The settings of the order groups in the newest batch, by name."""
    newest = ledger.where(sf.col("disposition") == "current").select("batch.order_groups").first()
    groups: dict[str, dict[str, Any]] = json.loads(newest["order_groups"]) if newest else {}
    return groups


def _number(groups: dict[str, dict[str, Any]]) -> Column:
    number = sf.col("sequence_number")
    if any(group["is_ranked"] for group in groups.values()):
        # For non-integer keys the ledger stores values, so rank them.
        by_value = Window.partitionBy(*SEQUENCE).orderBy("key_value")
        rank = sf.dense_rank().over(by_value)
        both_ways = [name for name, group in groups.items() if group.get("differs_in_order")]
        if both_ways:
            by_parts = Window.partitionBy(*SEQUENCE).orderBy("key_value.first", sf.desc("key_value.second"))
            is_both_ways = sf.col("order_group").isin(both_ways)
            rank = sf.when(is_both_ways, sf.dense_rank().over(by_parts)).otherwise(rank)
        number = sf.coalesce(number, rank)
    descending = [name for name, group in groups.items() if group["is_descending"]]
    if descending:
        # ~number counts down, at the extremes of bigint too.
        number = sf.when(sf.col("order_group").isin(descending), sf.bitwise_not(number)).otherwise(number)
    return number


def landed_late() -> Column:
    """Whether a message landed after a run's clock had passed its arrival time.

    That clock is then its effective arrival. Its lateness reflects how files were loaded, not how messages
    arrive, so the advice ignores it.
    """
    return sf.coalesce(sf.col("effective_arrived_at") > sf.col("arrived_at"), sf.lit(False))


def tried_class(sequence_class: str) -> Column:
    """The class of a message's sequence as text. It is '' if the expression is null or fails.

    Args:
        sequence_class: SQL over the ledger's columns.
    """
    tried = sf.try_to_binary(sf.expr(sequence_class).cast("string"), sf.lit("utf-8")).cast("string")
    return sf.coalesce(tried, sf.lit(""))
