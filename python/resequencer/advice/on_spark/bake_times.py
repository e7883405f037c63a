"""Compute bake time advice and the trade-off curve from plain arrivals, on Spark."""

from collections.abc import Iterable

import pandas as pd
from pyspark.sql import DataFrame, Row
from pyspark.sql import functions as sf

from resequencer.advice.bake_time import Settings
from resequencer.advice.on_spark.policies import figures, policy
from resequencer.advice.tables import Asked, bake_time_tables
from resequencer.advice.trade_off import bake_times_ms
from resequencer.advice.what_if import Policy

_ADVICE = (
    "ruleset string, slice_start_us bigint, target_late_rate double, advised_ms bigint, lower_ms bigint,"
    " upper_ms bigint, predicted_late_rate double, predicted_mean_wait_ms double,"
    " predicted_max_buffer bigint, basis string, sample_size bigint, drift boolean, lower_late_rate double,"
    " upper_late_rate double, forget_factor double, message_count bigint, late_count bigint,"
    " late_rate double, is_covered boolean, slice_ms bigint, outage_count bigint,"
    " has_too_few_outages boolean, calm_advised_ms bigint"
)

_MANY_GROUPS, _MANY_IN_FORCE = 32, 16
"""Above this many order groups, all share one list of bake times and are evaluated together.

The list includes the current bake times only if there are at most _MANY_IN_FORCE.
"""


def trade_off(arrivals: DataFrame, lateness: DataFrame, policies: DataFrame) -> DataFrame:
    """Compute the exact late rate and wait for each bake time over the whole history.

    Args:
        arrivals: plain arrivals.
        lateness: lateness_by_slice of them.
        policies: `int_resequencer__policies`.

    Returns:
        One row per bake time and ruleset that can use a bake time, plus one per sequence class. The columns
        are `ruleset`, `bake_time_ms` and those of `policies.figures` after all deadlines have passed.
        Messages that landed late are not counted, and those that follow a restart are left out.
    """
    by_ruleset = lateness.groupBy("ruleset", "lateness_ms").agg(
        sf.sum("message_count").alias("message_count")
    )
    counted = by_ruleset.toPandas()
    as_set = _as_set(policies).collect()
    groups = _by_order_group(row for row in as_set if row["is_closed_form"])
    of_all: list[int] = []
    if len(groups) > _MANY_GROUPS:
        in_force = {bake_ms for rows in groups.values() for bake_ms in _in_force_ms(rows[0])}
        of_all = bake_times_ms(counted, in_force if len(in_force) <= _MANY_IN_FORCE else ())
    tried: dict[str, list[tuple[str, Policy]]] = {}
    for order_group, rulesets in groups.items():
        late = counted[counted["ruleset"].isin([row["ruleset"] for row in rulesets])]
        tried[order_group] = [
            (str(bake_time), policy(rulesets[0], bake_us=bake_time * 1000))
            for bake_time in of_all or bake_times_ms(late, _in_force_ms(rulesets[0]))
        ]
    # This is a project setting, so every row has the same value.
    by_class = bool(as_set) and as_set[0]["sequence_class"] is not None
    messages = arrivals.where(~sf.col("follows_restart")).withColumn("is_counted", ~sf.col("landed_late"))
    names = sorted({*counted["ruleset"], *(row["ruleset"] for row in as_set)})
    worked_out = figures(messages, tried, names, None, by_class=by_class)
    return worked_out.withColumn("bake_time_ms", sf.col("policy").cast("bigint")).drop("policy")


def advice(lateness: DataFrame, curve: DataFrame, policies: DataFrame) -> DataFrame:
    """Advise a bake time before every past slice, and for the next one.

    Args:
        lateness: lateness_by_slice of some arrivals.
        curve: trade_off of them.
        policies: `int_resequencer__policies`.

    Returns:
        One row per ruleset and slice, with the columns of both tables of `bake_time_tables`. The row for the
        next slice is the current advice. Its `slice_start_us` and observations are null.
    """
    asked = {row["ruleset"]: _asked(row) for row in _as_set(policies).collect()}
    slices = lateness.where(sf.col("ruleset").isin(list(asked))).withColumn(
        "slice_start", sf.unix_micros("slice_start")
    )
    waits = curve.where("sequence_class is null").select(
        "ruleset", "bake_time_ms", "mean_wait_ms", "max_buffered"
    )

    def of_ruleset(lateness: pd.DataFrame, waits: pd.DataFrame) -> pd.DataFrame:
        advised, tested = bake_time_tables(lateness, waits, asked)
        rows = pd.concat(
            [advised, tested.rename(columns={"slice_start": "slice_start_us"})], ignore_index=True
        )
        return rows.reindex(columns=[field.split()[0] for field in _ADVICE.split(", ")])

    return slices.groupBy("ruleset").cogroup(waits.groupBy("ruleset")).applyInPandas(of_ruleset, _ADVICE)


def _as_set(policies: DataFrame) -> DataFrame:
    return policies.where(sf.col("policy") == "as_set")


def _in_force_ms(row: Row) -> list[int]:
    """A ruleset's bake time, unless it waits for ever, and the free bake time of a model."""
    own = [] if row["bake_us"] is None else [int(row["bake_us"] // 1000)]
    return [*own, _free_ms(row)] if _free_ms(row) else own


def _free_ms(row: Row) -> int:
    return int(row.asDict().get("free_ms") or 0)


def _by_order_group(rows: Iterable[Row]) -> dict[str, list[Row]]:
    groups: dict[str, list[Row]] = {}
    for row in rows:
        groups.setdefault(row["order_group"], []).append(row)
    return groups


def _asked(row: Row) -> Asked:
    if row["late_cost"] is not None:
        return Asked(late_cost=row["late_cost"], wait_cost=row["wait_cost"], free_ms=_free_ms(row))
    settings = Settings(target_late_rate=row["target_late_rate"], confidence=row["target_confidence"])
    return Asked(settings, free_ms=_free_ms(row))
