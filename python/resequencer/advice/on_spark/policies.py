"""Replay arrivals under other bake times or policies, on Spark."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
from pyspark.sql import Column, DataFrame, Row, Window
from pyspark.sql import functions as sf

from resequencer.advice.on_spark.columns import array, coded, remembered
from resequencer.advice.on_spark.counts import PACKED, packed, summed
from resequencer.advice.on_spark.of_ledger import arrived_messages, replay_columns
from resequencer.advice.what_if import NEVER_US, Arrivals, Counter, Judged, Measure, Policy, Verdict, judge

NamedPolicies = Mapping[str, Sequence[tuple[str, Policy]]]
"""By order group: the policies to try on it, each with its name."""


def figures(
    messages: DataFrame,
    policies: NamedPolicies,
    rulesets: Sequence[str],
    clock_us: int | None,
    *,
    by_class: bool = False,
) -> DataFrame:
    """Compute exact figures for several policies in one pass over plain arrivals.

    If the beginning of a sequence has been deleted, it starts at its first retained released number.

    Args:
        messages: the columns of _REPLAYED, and any of _OF_STRETCH. Messages whose `is_counted` is false take
            part in the ordering, but not in the figures.
        policies: the policies per order group. Messages of other order groups are left out.
        rulesets: the rulesets to count.
        clock_us: the clock, in microseconds since 1970. Messages due later are pending. None means after all
            deadlines.
        by_class: add a row for each `sequence_class`.

    Returns:
        One row per policy and ruleset: `policy`, `ruleset`, `sequence_class` (null; each class adds a row,
        with '' for no class). `message_count` is split into `released_count`, `late_count`,
        `duplicate_count`, `bypassed_count` (for other reasons), `failed_count` and `pending_count`. Released
        messages give `total_wait_ms`, `mean_wait_ms`, `p95_wait_ms` and `p99_wait_ms` (release minus
        effective arrival). The buffer gives `mean_buffered` and `max_buffered` (messages held at once, from
        the first arrival until nothing more is held, or the clock). The time from a sequence's first arrival
        to its last release gives `mean_completed_ms` and `p95_completed_ms`.
    """
    session = messages.sparkSession
    names = sorted({name for several in policies.values() for name, _ in several})
    asked_for = messages.where(sf.col("order_group").isin(list(policies))).select(
        *_REPLAYED, *(name for name in _OF_STRETCH if name in messages.columns)
    )
    counted = asked_for.repartition("order_group", "sequence_id").mapInArrow(
        _counter(policies, names, rulesets, clock_us), PACKED
    )
    of_all = counted.withColumn("sequence_class", sf.lit(None).cast("string"))
    return (
        summed(_twice(counted) if by_class else of_all)
        .join(sf.broadcast(session.createDataFrame(_numbered(names), "policy int, name string")), "policy")
        .join(sf.broadcast(session.createDataFrame(_numbered(rulesets), "ruleset int, of string")), "ruleset")
        .withColumns({"policy": sf.col("name"), "ruleset": sf.col("of")})
        .drop("name", "of")
    )


def _outcome() -> Column:
    """The actual verdict of a message, as a Verdict."""
    reason = sf.col("reason")
    of_bypass = (
        sf.when(reason == "late", int(Verdict.LATE))
        .when(reason.isin("duplicate", "conflicting_duplicate"), int(Verdict.DUPLICATE))
        .otherwise(int(Verdict.BYPASSED))
    )
    return (
        sf.when(sf.col("disposition") == "released", int(Verdict.RELEASED))
        .when(sf.col("disposition") == "bypass", of_bypass)
        .when(sf.col("disposition") == "failure", int(Verdict.FAILED))
        .otherwise(int(Verdict.PENDING))
        .alias("outcome")
    )


def _from(messages: DataFrame, from_us: int) -> DataFrame:
    """Select messages that arrived from `from_us` on, and those held then, which are not counted.

    `left_number` is the sequence's highest number released by then, if there is one (`has_left`).
    """
    of_sequence = Window.partitionBy("order_group", "sequence_id")
    had_left = (sf.col("release_position") > 0) & (sf.col("settled_us") < from_us)
    left_number = sf.max(sf.when(had_left, sf.col("number"))).over(of_sequence)
    came = sf.col("arrival_us") >= from_us
    was_held = sf.coalesce(sf.col("settled_us") >= from_us, sf.lit(True)) & sf.coalesce(
        sf.col("number") > sf.col("left_number"), sf.lit(True)
    )
    return (
        messages.withColumn("left_number", left_number)
        .where(came | was_held)
        .withColumns(
            {
                "is_counted": came,
                "has_left": sf.col("left_number").isNotNull(),
                "left_number": sf.coalesce("left_number", sf.lit(0)),
                "settled_us": sf.coalesce("settled_us", sf.lit(0)),
            }
        )
    )


def _twice(by_class: DataFrame) -> DataFrame:
    """Duplicate each row with a null class for the total, so that Python evaluates it only once."""
    classes = sf.array(sf.col("sequence_class"), sf.lit(None).cast("string"))
    return by_class.withColumn("sequence_class", sf.explode(classes))


def what_if(ledger: DataFrame, policies: DataFrame) -> DataFrame:
    """Replay the ledger's messages under each policy, up to the newest run's clock.

    If the policies name a period, later arrivals are ignored. A sequence continues from its state at the
    period's beginning. Numbers up to the highest one released before then keep their actual verdicts.

    Args:
        ledger: `resequencer__ledger`.
        policies: `int_resequencer__policies`.

    Returns:
        One row per policy and ruleset that the closed form or a buffer limit describes. The columns are those
        of `figures`, without `sequence_class`.
    """
    tried: dict[str, list[tuple[str, Policy]]] = {}
    from_us = to_us = None
    for row in policies.where("is_tried").dropDuplicates(["policy", "order_group"]).collect():
        tried.setdefault(row["order_group"], []).append((row["policy"], policy(row)))
        from_us, to_us = row["from_us"], row["to_us"]
    newest = ledger.where(sf.col("disposition") == "current").select(sf.unix_micros("batch.last_clock"))
    clock = newest.first()
    bounds = [bound for bound in (clock[0] if clock else None, to_us) if bound is not None]
    asked_for = ledger
    if to_us is not None:
        came = sf.unix_micros("effective_arrived_at") <= to_us
        asked_for = ledger.where(came | (sf.col("disposition") == "current"))
    messages = arrived_messages(asked_for, stand_ins=True).withColumns(replay_columns(None))
    if from_us is not None:
        settled_us = sf.unix_micros("settled_at").alias("settled_us")
        messages = _from(messages.select(*_REPLAYED, settled_us, _outcome()), from_us)
    rulesets = sorted(row["ruleset"] for row in asked_for.select("ruleset").distinct().dropna().collect())
    worked_out = figures(messages, tried, rulesets, min(bounds, default=None))
    return worked_out.drop("sequence_class")


def policy(described: Row, **changed: Any) -> Policy:
    """Build a Policy from a row of `int_resequencer__policies`, with optional overrides."""
    fields = {
        "is_sequence": described["is_sequence"],
        "bake_us": described["bake_us"],
        "start": described["start_number"],
        "step": described["step"],
        "heartbeat_us": described["heartbeat_us"],
        "session_size": described["session_size"],
        "bypasses_newest": described["on_overflow"] == "bypass",
        "releases_repeats": described["releases_repeats"],
    }
    return Policy(**fields | changed)


_NUMERIC = (
    "number",
    "arrival_us",
    "intake",
    "place",
    "message",
    "is_last",
    "total",
    "release_position",
    "is_stand_in",
)
_REPLAYED = ("ruleset", "sequence_class", "order_group", "sequence_id", *_NUMERIC)
"""The columns of plain arrivals that every replay reads."""

_OF_STRETCH = ("left_number", "has_left", "is_counted", "settled_us", "outcome")
"""The extra columns that are needed to replay only a period."""


def _numbered(names: Sequence[str]) -> list[tuple[int, str]]:
    return list(enumerate(names)) or [(-1, "")]


def _counter(
    policies: NamedPolicies, names: Sequence[str], rulesets: Sequence[str], clock_us: int | None
) -> Callable[[Iterable[pa.RecordBatch]], Iterator[pa.RecordBatch]]:
    """Return the function that counts one partition. A partition contains whole sequences."""
    number_of = {name: number for number, name in enumerate(names)}

    def count(batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        several = [batch for batch in batches if batch.num_rows]
        if not several:
            return
        columns, group_names, class_names = _columns(pa.Table.from_batches(several), rulesets)
        # Order groups with the same policies are judged together.
        alike: dict[tuple[tuple[str, Policy], ...], list[int]] = {}
        for code, group in enumerate(group_names):
            alike.setdefault(tuple(policies[group]), []).append(code)
        for tried, codes in alike.items():
            is_one = np.isin(columns["group"], codes)
            part = {name: values[is_one] for name, values in columns.items()}
            for name, counted in _tried(part, tried, clock_us):
                yield packed(counted, number_of[name], class_names)

    return count


def _columns(table: pa.Table, rulesets: Sequence[str]) -> tuple[dict[str, Any], list[str], list[str]]:
    """Return the columns as arrays, and the names that the order group and class codes refer to.

    `ruleset` encodes both the ruleset and the class.
    """
    names = (*_NUMERIC, *(name for name in _OF_STRETCH if name in table.column_names))
    groups, group_names = coded(table, "order_group")
    sequences, sequence_names = coded(table, "sequence_id")
    of_ruleset, ruleset_names = coded(table, "ruleset")
    of_class, class_names = coded(table, "sequence_class")
    place_of = {name: place for place, name in enumerate(rulesets)}
    columns = {name: array(table, name) for name in names}
    place = np.array([place_of.get(name, len(rulesets)) for name in ruleset_names], np.int64)[of_ruleset]
    if "is_counted" in columns:
        # Give uncounted messages a dummy ruleset, which the final join drops.
        place = np.where(columns["is_counted"], place, len(rulesets))
    columns |= {
        "group": groups,
        "sequence": groups * len(sequence_names) + sequences,
        "ruleset": place * len(class_names) + of_class,
    }
    return columns, group_names, class_names


def _tried(
    part: Mapping[str, Any], tried: Sequence[tuple[str, Policy]], clock_us: int | None
) -> Iterator[tuple[str, pd.DataFrame]]:
    part = remembered(part)
    if not len(part["number"]):
        return
    is_there = part["arrival_us"] <= (clock_us if clock_us is not None else part["arrival_us"])
    there = {name: values[is_there] for name, values in part.items()}
    there, decided = _apart(there, tried, clock_us)
    arrivals = Arrivals(
        there["sequence"],
        there["number"],
        there["arrival_us"],
        (there["intake"], there["place"]),
        there["message"],
        there["is_last"],
        there["total"],
        there["is_resumed"],
    )
    later = pd.DataFrame({"ruleset": part["ruleset"][~is_there]}).groupby("ruleset").size()
    pending = (
        later.rename("count").reset_index().assign(measure=int(Measure.VERDICT), value=int(Verdict.PENDING))
    )
    counter = Counter(
        *(np.concatenate([there[name], decided[name]]) for name in ("sequence", "arrival_us", "ruleset"))
    )
    for name, policy in tried:
        judged = judge(arrivals, policy, clock_us)
        both = Judged(
            np.concatenate([judged.verdict, decided["verdict"]]),
            np.concatenate([judged.left_us, decided["left_us"]]),
        )
        yield name, pd.concat([counter.counts(both, clock_us), pending], ignore_index=True)


def _apart(
    there: dict[str, Any], tried: Sequence[tuple[str, Policy]], clock_us: int | None
) -> tuple[dict[str, Any], dict[str, Any]]:
    """Split messages into those to replay and those already decided, with `verdict` and `left_us`.

    Numbers up to the highest one released before the period keep their actual verdicts. The sequence
    continues with the next number.
    """
    if "has_left" not in there:
        nothing = {name: values[:0] for name, values in there.items()}
        return there, nothing | {"verdict": np.zeros(0, np.int64), "left_us": np.zeros(0, np.int64)}
    # All policies of an order group that have a step have the same one.
    step = max(policy.step for _, policy in tried)
    is_next = there["has_left"] & (there["number"] - there["left_number"] == step)
    there = there | {"is_resumed": there["is_resumed"] | is_next}
    is_decided = there["has_left"] & (there["number"] <= there["left_number"])
    decided = {name: values[is_decided] for name, values in there.items()}
    verdict, left_us = decided["outcome"].astype(np.int64), decided["settled_us"]
    if clock_us is not None:
        verdict = np.where((verdict == Verdict.RELEASED) & (left_us > clock_us), Verdict.PENDING, verdict)
    left_us = np.where(verdict == Verdict.RELEASED, left_us, NEVER_US)
    apart = {name: values[~is_decided] for name, values in there.items()}
    return apart, decided | {"verdict": verdict, "left_us": left_us}
