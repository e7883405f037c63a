"""The lateness distribution of each ruleset."""

from typing import Any

from pyspark.sql import DataFrame, SparkSession

from resequencer.advice.on_spark.lateness import lateness_by_ruleset
from resequencer.advice.on_spark.of_ledger import ledger_arrivals


def model(dbt: Any, session: SparkSession) -> DataFrame:
    """The distribution over the whole ledger."""
    dbt.config(materialized="table")
    sequence_class = dbt.ref("int_resequencer__policies").first()["sequence_class"]
    arrivals = ledger_arrivals(dbt.ref("resequencer__ledger"), sequence_class)
    return lateness_by_ruleset(arrivals, by_class=sequence_class is not None)
