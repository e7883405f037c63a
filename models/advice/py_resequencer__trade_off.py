"""The late rate and wait of each bake time."""

from typing import Any

from pyspark.sql import DataFrame, SparkSession

from resequencer.advice.on_spark.bake_times import trade_off
from resequencer.advice.on_spark.of_ledger import ledger_arrivals


def model(dbt: Any, session: SparkSession) -> DataFrame:
    """The curves over the whole ledger."""
    dbt.config(materialized="table")
    policies = dbt.ref("int_resequencer__policies")
    arrivals = ledger_arrivals(dbt.ref("resequencer__ledger"), policies.first()["sequence_class"])
    return trade_off(arrivals, dbt.ref("py_resequencer__lateness_by_slice"), policies)
