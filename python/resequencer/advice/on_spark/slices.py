"""Choose the length of time slices from the data."""

from collections.abc import Sequence

from pyspark.sql import DataFrame
from pyspark.sql import functions as sf

_MINUTE_US = 60_000_000

LENGTHS_US = tuple(minutes * _MINUTE_US for minutes in (1, 5, 15, 60, 360, 1440))
"""The possible lengths, ascending. Each is a multiple of the previous one."""


def longest_slice(
    moments: DataFrame, fewest: int, lengths_us: Sequence[int] = LENGTHS_US, by: Sequence[str] = ()
) -> DataFrame:
    """Choose the longest slice length that gives enough non-empty slices, or else the shortest length.

    Empty slices are not counted, so a pause or a single wrong timestamp does not make slices too long.

    Args:
        moments: `at_us` (microseconds since 1970) and the columns of `by`.
        fewest: the number of non-empty slices that is enough.
        lengths_us: the possible lengths, ascending. Each is a multiple of the first.
        by: grouping columns. Each group gets its own length.

    Returns:
        The columns of `by`, and `slice_us`. The result is empty if `moments` is empty.
    """
    shortest = lengths_us[0]
    # Reduce the rows to the distinct shortest slices first, which are few.
    met = moments.select(*by, sf.floor(sf.col("at_us") / shortest).alias("shortest")).distinct()
    counted = met.groupBy(*by).agg(
        sf.count("*").alias("all"),
        *(
            sf.count_distinct(sf.floor(sf.col("shortest") / (length // shortest))).alias(f"of_{length}")
            for length in lengths_us
        ),
    )
    enough = (sf.when(sf.col(f"of_{length}") >= fewest, length) for length in reversed(lengths_us))
    chosen = sf.coalesce(*enough, sf.lit(shortest)).cast("bigint").alias("slice_us")
    return counted.where(sf.col("all") > 0).select(*by, chosen)
