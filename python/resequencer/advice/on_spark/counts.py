"""Add up the counts of all partitions of a replay.

A replay counts about three values per message and policy. They travel between partitions as packed arrays,
because Spark takes several times as long to shuffle and sort them as rows.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa
from pyspark.sql import Column, DataFrame, Window
from pyspark.sql import functions as sf

from resequencer.advice.history import Floats, Integers
from resequencer.advice.what_if import Measure, Verdict

_FIGURES_BY = ("policy", "ruleset", "sequence_class")
_KEY = (*_FIGURES_BY, "measure", "part")
_KEY_COLUMNS = "policy bigint, ruleset bigint, sequence_class string, measure bigint, part bigint"
PACKED = f"{_KEY_COLUMNS}, values binary, counts binary"
_SUMMARY = f"{_KEY_COLUMNS}, count double, sum double, peak double, span double, p95 bigint, p99 bigint"
_ARROW = {"bigint": pa.int64(), "double": pa.float64(), "string": pa.string(), "binary": pa.binary()}

_PERIOD_US = 86_400_000_000
"""Changes of the buffer are added up day by day, so that a long history need not fit into one worker."""
_LARGEST_SUM = 2.0**63 - 1024
"""The largest bigint that a double can represent."""


def packed(counted: pd.DataFrame, policy: int, classes: Sequence[str]) -> pa.RecordBatch:
    """Pack the rows of `Counter.counts` into rows of PACKED. Their `ruleset` also encodes the class."""
    ruleset, measure, value = (counted[name].to_numpy(np.int64) for name in ("ruleset", "measure", "value"))
    count = counted["count"].to_numpy(np.float64)
    part = np.select([measure == Measure.VERDICT, measure == Measure.HELD], [value, value // _PERIOD_US], 0)
    changes = np.flatnonzero(np.diff(ruleset) | np.diff(measure) | np.diff(part)) + 1
    rows = []
    for first, end in pairwise([0, *changes, len(value)] if len(value) else []):
        of_ruleset, of_class = divmod(int(ruleset[first]), len(classes))
        key = policy, of_ruleset, classes[of_class], measure[first], part[first]
        rows.append((*key, value[first:end].tobytes(), count[first:end].tobytes()))
    return _batch(rows, PACKED)


def summed(counts: DataFrame) -> DataFrame:
    """Turn rows of PACKED into figures, with one row per policy, ruleset and class."""
    count = sf.col("count")
    up_to_this = Window.partitionBy(*_FIGURES_BY).orderBy("part")
    held_before = sf.sum(_of(Measure.HELD, count)).over(up_to_this) - count
    parts = counts.repartition(*_KEY).mapInArrow(_summaries, _SUMMARY).withColumn("held_before", held_before)
    held_for_ms = sf.coalesce(_figure(Measure.HELD_FOR_MS, "count"), sf.lit(0.0))
    most_held = sf.max(_of(Measure.HELD, sf.col("held_before") + sf.col("peak")))
    return parts.groupBy(*_FIGURES_BY).agg(
        _total(Measure.VERDICT, count).alias("message_count"),
        *(
            _total(Measure.VERDICT, sf.when(sf.col("part") == int(one), count)).alias(
                f"{one.name.lower()}_count"
            )
            for one in Verdict
        ),
        _total(Measure.WAIT_MS, sf.col("sum")).alias("total_wait_ms"),
        _mean(Measure.WAIT_MS).alias("mean_wait_ms"),
        _figure(Measure.WAIT_MS, "p95").alias("p95_wait_ms"),
        _figure(Measure.WAIT_MS, "p99").alias("p99_wait_ms"),
        sf.try_divide(held_for_ms, _figure(Measure.MOMENT_US, "span") / 1000).alias("mean_buffered"),
        sf.coalesce(most_held.cast("bigint"), sf.lit(0)).alias("max_buffered"),
        _mean(Measure.COMPLETED_MS).alias("mean_completed_ms"),
        _figure(Measure.COMPLETED_MS, "p95").alias("p95_completed_ms"),
    )


def _summaries(batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
    values: dict[tuple[Any, ...], bytearray] = defaultdict(bytearray)
    counts: dict[tuple[Any, ...], bytearray] = defaultdict(bytearray)
    for batch in batches:
        for row in batch.to_pylist():
            key = tuple(row[name] for name in _KEY)
            values[key] += row["values"]
            counts[key] += row["counts"]
    rows = [
        (*key, *_summary(np.frombuffer(values[key], np.int64), np.frombuffer(counts[key]))) for key in values
    ]
    yield _batch(rows, _SUMMARY)


def _summary(value: Integers, count: Floats) -> tuple[Any, ...]:
    """The count, the sum, the highest running count, the span and two discrete percentiles."""
    order = np.argsort(value, kind="stable")
    value, count = value[order], count[order]
    so_far = np.cumsum(count)
    peak = so_far[np.append(value[1:] != value[:-1], True)].max()
    percentiles = (value[np.argmax(so_far * 100 >= so_far[-1] * percent)] for percent in (95, 99))
    return so_far[-1], (value * count).sum(), peak, float(value[-1] - value[0]), *percentiles


def _batch(rows: Sequence[tuple[Any, ...]], columns: str) -> pa.RecordBatch:
    schema = pa.schema((name, _ARROW[kind]) for name, kind in map(str.split, columns.split(",")))
    return pa.RecordBatch.from_pylist([dict(zip(schema.names, row, strict=True)) for row in rows], schema)


def _of(measure: Measure, column: Column) -> Column:
    return sf.when(sf.col("measure") == int(measure), column)


def _figure(measure: Measure, name: str) -> Column:
    """A column of the summary of a measure that has only one part."""
    return sf.max(_of(measure, sf.col(name)))


def _total(measure: Measure, column: Column) -> Column:
    # Waits that began in 1970 can overflow a bigint when summed, so cap the sum.
    total = sf.coalesce(sf.sum(_of(measure, column)), sf.lit(0.0))
    return sf.least(total, sf.lit(_LARGEST_SUM)).cast("bigint")


def _mean(measure: Measure) -> Column:
    return sf.try_divide(_figure(measure, "sum"), _figure(measure, "count"))
