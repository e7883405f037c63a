"""Overwrites partitions of a Delta table with files that lack some of its columns.

SQL's `insert` writes every column, and each null field costs time. Delta's DataFrame writer takes fewer
columns, and leaves the table's schema as it is.
"""

import re
from collections.abc import Sequence

from pyspark.sql import SparkSession

# The statement of the macro insert_batch.
REPLACES_PARTITIONS = re.compile(
    r"\s*insert into (?P<table>\S+) replace where (?P<condition>[^\n]*)\n\s*(?P<query>select \* from \(.*)",
    re.DOTALL,
)


def overwrite_without(
    session: SparkSession, table: str, condition: str, query: str, omitted: Sequence[str]
) -> None:
    """Replaces the partitions that meet the condition, in one commit. Omitted columns read as null."""
    described = session.sql(f"describe extended {table}").collect()
    location = {row[0]: row[1] for row in described}["Location"]
    rows = session.sql(query).drop(*omitted)
    rows.write.format("delta").mode("overwrite").option("replaceWhere", condition).save(location)
