"""Overwrites partitions of a Delta table with files that lack some of its columns.

SQL's `insert` writes every column, and each null field costs time. Delta's DataFrame writer takes fewer
columns, and leaves the table's schema as it is.
"""

import re
from collections.abc import Sequence

from pyspark.sql import SparkSession

# The statement by which this package's models replace the partitions of one batch.
OVERWRITES_PARTITIONS = re.compile(
    r"\s*insert overwrite table (?P<table>\S+)\s+partition \([^)]*\)(?P<query>.*)", re.DOTALL
)


def overwrite_without(session: SparkSession, table: str, query: str, omitted: Sequence[str]) -> None:
    """Replaces the partitions that the query has rows for, in one commit. Omitted columns read as null."""
    described = session.sql(f"describe extended {table}").collect()
    location = {row[0]: row[1] for row in described}["Location"]
    rows = session.sql(query).drop(*omitted)
    rows.write.format("delta").mode("overwrite").option("partitionOverwriteMode", "dynamic").save(location)
