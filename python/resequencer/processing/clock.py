"""The database's clock. All processors use it, so the clocks of their machines do not matter."""

import time
from datetime import UTC, datetime, timedelta

from pyspark.sql import SparkSession

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class Clock:
    """Reads the database's clock, and estimates it between readings."""

    def __init__(self, spark: SparkSession) -> None:
        self._spark = spark
        # The last reading, and the local monotonic times of its request and its answer. They change together,
        # because the thread that renews leases reads them.
        self._reading = (0, 0.0, 0.0)

    @property
    def read_us(self) -> int:
        """The last reading, in microseconds since 1970."""
        return self._reading[0]

    def read(self) -> int:
        """Query the clock, and return microseconds since 1970."""
        # Use a separate query. The clock is read when a query starts, so a slow query would return a stale
        # time. `from values` avoids a Spark job. A job would wait for a free core.
        asked_at = time.monotonic()
        ((now_us,),) = self._spark.sql("select unix_micros(current_timestamp()) from values (1)").collect()
        self._reading = now_us, asked_at, time.monotonic()
        return self.read_us

    def estimate(self) -> tuple[int, float]:
        """Estimate the database's clock without a query, never ahead of it.

        Also return the earliest local time at which the database's clock could have shown that value.
        """
        read_us, asked_at, answered_at = self._reading
        passed = time.monotonic() - answered_at
        return read_us + int(passed * 1_000_000), asked_at + passed

    def now(self) -> datetime:
        """The estimated time (UTC)."""
        return time_of(self.estimate()[0])


def time_of(us: int) -> datetime:
    """Convert microseconds since 1970 to a time in UTC."""
    return _EPOCH + timedelta(microseconds=us)


def time_text(time: datetime) -> str:
    """Format a time in UTC as ISO 8601."""
    return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ")
