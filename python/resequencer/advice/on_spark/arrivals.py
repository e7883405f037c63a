"""Plain arrivals, the input of the advice. `of_ledger` and `of_model` supply them."""

from collections.abc import Iterable, Iterator

import numpy as np
import pyarrow as pa
from pyspark.sql import DataFrame
from pyspark.sql import functions as sf
from pyspark.sql.types import BooleanType, StructField, StructType

from resequencer.advice.on_spark.columns import array, coded
from resequencer.advice.restarts import follows_restart

SEQUENCE = ("order_group", "sequence_id", "epoch")
"""The columns that identify a sequence."""

_OPTIONAL = {
    # The advice has one row per ruleset. The rulesets of an order group share their sequences.
    "ruleset": "''",
    "order_group": "''",
    "epoch": "0L",
    "sequence_class": "''",
    # Whether the row took part in the ordering. Copies and rejected rows have no lateness.
    "is_ordered": "true",
    # Whether the row was bypassed as late.
    "is_late": "false",
    # Whether `arrival_us` is the clock of an earlier run, and not the row's own time.
    "landed_late": "false",
    # Whether `number` comes from the sender, so that it can show a restart.
    "may_restart": "true",
    # The replay reads the rest. `what_if.Arrivals` and `columns.remembered` describe them.
    "intake": "0L",
    "place": "0L",
    "message": "0L",
    "is_last": "false",
    "total": "0L",
    "release_position": "0L",
    "is_stand_in": "false",
}
"""The optional columns of arrivals, with SQL for their defaults."""


def plain_arrivals(rows: DataFrame) -> DataFrame:
    """Complete the columns of arrivals, and flag those that follow a probable restart as `follows_restart`.

    Args:
        rows: one row per arrival, copies included: `sequence_id` (text), `number` (a bigint that counts up),
            `arrival_us` (microseconds since 1970), and any columns of _OPTIONAL. Others are dropped.
    """
    optional = (
        sf.coalesce(*([name] if name in rows.columns else []), sf.expr(default)).alias(name)
        for name, default in _OPTIONAL.items()
    )
    plain = rows.select("sequence_id", "number", "arrival_us", *optional)
    schema = StructType([*plain.schema, StructField("follows_restart", BooleanType())])
    return plain.repartition("order_group", "sequence_id").mapInArrow(_flagged, schema)


def _flagged(batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
    """Add `follows_restart` to a partition, which contains whole sequences."""
    several = [batch for batch in batches if batch.num_rows]
    if not several:
        return
    table = pa.Table.from_batches(several)
    may_restart = array(table, "may_restart")
    counted = table.select([*SEQUENCE, "number", "arrival_us"]).filter(may_restart)
    sequence = np.zeros(len(counted), dtype=np.int64)
    for name in SEQUENCE:
        codes, values = coded(counted, name)
        sequence = np.unique(sequence * len(values) + codes, return_inverse=True)[1]
    flags = np.zeros(len(table), dtype=np.bool_)
    flags[may_restart] = follows_restart(sequence, array(counted, "number"), array(counted, "arrival_us"))
    yield from table.append_column("follows_restart", pa.array(flags)).to_batches()
