"""Measure the lateness of plain arrivals, which the bake time has to cover."""

from pyspark.sql import Column, DataFrame, Window
from pyspark.sql import functions as sf

from resequencer.advice.history import SIGNIFICANT_BITS
from resequencer.advice.on_spark.arrivals import SEQUENCE
from resequencer.advice.on_spark.slices import longest_slice

FEWEST_SLICES = 60
"""The number of slices to aim for. Drift detection needs 40, and the backtest needs some more."""

_LARGEST_NUMBER = 2**63 - 1
_PERCENTILES = (50, 90, 95, 99)


def lateness_us() -> Column:
    """Microseconds from the first arrival of a higher number to a message's arrival, or 0 if it is in order.

    lateness = a - min{ a_j : k_j > k, a_j < a }. If any higher number arrived before a, the earliest of all
    higher numbers did. A running minimum from the highest number down is therefore enough.
    Only measured arrivals count as higher numbers.
    """
    number, arrival_us = sf.col("number"), sf.col("arrival_us")
    # The largest bigint is replaced by null, because its window frame would overflow 64 bits.
    is_largest = number == _LARGEST_NUMBER
    higher = (
        Window.partitionBy(*SEQUENCE)
        .orderBy(sf.when(~is_largest, number).desc_nulls_first())
        .rangeBetween(Window.unboundedPreceding, -1)
    )
    above_us = sf.when(~is_largest, sf.min(sf.when(_is_measured(), arrival_us)).over(higher))
    return sf.greatest(arrival_us - above_us, sf.lit(0))


def lateness_by_ruleset(arrivals: DataFrame, *, by_class: bool = False) -> DataFrame:
    """The distribution of lateness over all history, exactly.

    Args:
        arrivals: plain arrivals.
        by_class: add a row for each `sequence_class`.

    Returns:
        One row per ruleset that has ordered messages, with a null sequence_class, plus one row per class (''
        for no class). sample_size counts the messages that landed in time and follow no restart.
        out_of_order_share is the share of them that arrived after a higher number, and late_share the share
        bypassed as late. p50_ms … p99_ms and max_ms describe their lateness, and history_ms is the time from
        the first to the last. landed_late_count and messages_after_restarts count the messages left out.
        The latter includes duplicates, and its messages belong to restarted_sequences sequences.
    """
    classes = [sf.lit(None).cast("string"), *([sf.col("sequence_class")] if by_class else [])]
    is_sampled = _is_measured() & ~sf.col("landed_late")
    # Aggregates ignore nulls.
    late = arrivals.select(
        "ruleset",
        "is_ordered",
        sf.array(*classes).alias("classes"),
        (_is_measured() & sf.col("landed_late")).alias("landed_late"),
        sf.when(is_sampled, sf.col("is_late")).alias("is_late"),
        sf.when(is_sampled, lateness_us()).alias("lateness_us"),
        sf.when(is_sampled, sf.col("arrival_us")).alias("at_us"),
        sf.when(sf.col("follows_restart"), sf.xxhash64(*SEQUENCE)).alias("restarted"),
    )
    return (
        late.withColumn("sequence_class", sf.explode("classes"))
        .groupBy("ruleset", "sequence_class")
        .agg(
            sf.count("lateness_us").alias("sample_size"),
            sf.avg((sf.col("lateness_us") > 0).cast("int")).alias("out_of_order_share"),
            sf.avg(sf.col("is_late").cast("int")).alias("late_share"),
            *(_percentile_ms(percent) for percent in _PERCENTILES),
            (sf.max("lateness_us") / 1000).alias("max_ms"),
            sf.count_if("landed_late").alias("landed_late_count"),
            sf.count_distinct("restarted").alias("restarted_sequences"),
            sf.count("restarted").alias("messages_after_restarts"),
            ((sf.max("at_us") - sf.min("at_us")) / 1000).alias("history_ms"),
            sf.bool_or("is_ordered").alias("has_ordered"),
        )
        .where("has_ordered")
        .drop("has_ordered")
    )


def lateness_by_slice(arrivals: DataFrame, slice_us: int | None = None) -> DataFrame:
    """Count messages by time slice and lateness. All advice is computed from this histogram.

    Args:
        arrivals: plain arrivals. Those that follow a restart are left out.
        slice_us: the length of a slice in microseconds, counted from 1970. None chooses, per ruleset, the
            longest length that gives FEWEST_SLICES slices with messages.

    Returns:
        One row per ruleset, slice and lateness bin, for messages that landed in time: `ruleset`,
        `slice_start`, `lateness_ms` (the lower end of the bin; 0 for messages in order), `message_count` and
        `slice_us`.
    """
    measured = arrivals.where(_is_measured())
    at_us = sf.col("arrival_us").alias("at_us")
    # Drop messages that landed late only after computing lateness, because they can make others late.
    came = (
        measured.select(
            "ruleset", at_us, _bin_start(lateness_us() / 1000).alias("lateness_ms"), "landed_late"
        )
        .where(~sf.col("landed_late"))
        .drop("landed_late")
    )
    if slice_us is None:
        moments = measured.where(~sf.col("landed_late")).select("ruleset", at_us)
        came = came.join(sf.broadcast(longest_slice(moments, FEWEST_SLICES, by=["ruleset"])), "ruleset")
    else:
        came = came.withColumn("slice_us", sf.lit(slice_us).cast("bigint"))
    slice_start = sf.timestamp_micros(sf.col("at_us") - sf.pmod("at_us", "slice_us"))
    return (
        came.withColumn("slice_start", slice_start)
        .groupBy("ruleset", "slice_start", "lateness_ms", "slice_us")
        .agg(sf.count("*").alias("message_count"))
        .select("ruleset", "slice_start", "lateness_ms", "message_count", "slice_us")
    )


def _is_measured() -> Column:
    return sf.col("is_ordered") & ~sf.col("follows_restart")


def _bin_start(lateness_ms: Column) -> Column:
    """The bin of a lateness. It must match resequencer.advice.history.bin_start_ms."""
    whole = sf.floor(lateness_ms)
    dropped = sf.greatest(sf.length(sf.bin(whole)) - SIGNIFICANT_BITS, sf.lit(0))
    # pyspark's shift functions do not accept a column as the shift.
    return sf.call_function("shiftleft", sf.call_function("shiftright", whole, dropped), dropped)


def _percentile_ms(percent: int) -> Column:
    exact = f"percentile_disc({percent / 100}) within group (order by lateness_us)"
    return (sf.expr(exact) / 1000).alias(f"p{percent}_ms")
