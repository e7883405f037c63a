"""The histogram of lateness per time slice."""

from typing import Any

from pyspark.sql import DataFrame, SparkSession

from resequencer.advice.on_spark.lateness import lateness_by_slice
from resequencer.advice.on_spark.of_ledger import ledger_arrivals


def model(dbt: Any, session: SparkSession) -> DataFrame:
    """The histogram over the whole ledger."""
    dbt.config(materialized="table")
    slice_us = dbt.ref("int_resequencer__policies").first()["slice_us"]
    return lateness_by_slice(ledger_arrivals(dbt.ref("resequencer__ledger")), slice_us)
