"""Write delivery outcomes to the folder or table that `resequencer__deliveries` names."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Protocol
from uuid import uuid4

from pyspark.errors import AnalysisException
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql import functions as sf

from resequencer.landing import land, local_folder
from resequencer.processing.errors import ProcessorError
from resequencer.processing.leases import table

# How far file modification times may lag behind the clock that timestamps the attempts.
_SKEW = timedelta(hours=1)
_TYPES = (
    "message_id string, outcome string, detail string, at string, ruleset string, sequence_id string,"
    " release_position bigint, attempt bigint, lease_token bigint, consumer string, begun_at string"
)

ATTEMPT = ["ruleset", "sequence_id", "message_id", "release_position", "attempt"]
"""The key of an attempt.

Two messages of a session can share a message_id or, one after the other, a position.
"""


@dataclass(frozen=True)
class Delivery:
    """The outcome of one attempt."""

    message_id: str
    outcome: str
    detail: str | None
    at: str
    """UTC."""
    ruleset: str
    sequence_id: str
    release_position: int
    attempt: int
    lease_token: int
    """The token of the lease. If it is older than the session's newest token, the outcome came too late."""
    consumer: str
    """The processor's name."""
    begun_at: str | None
    """When the processor began the attempt (UTC), or None if unknown."""


class Deliveries(Protocol):
    """Stores outcomes, and lists those that no run may have ingested yet."""

    def write(self, spark: SparkSession, deliveries: Sequence[Delivery]) -> None:
        """Write outcomes atomically."""
        ...

    def reported(self, spark: SparkSession, since: datetime | None) -> DataFrame:
        """Return the attempts that have an outcome: the columns of `ATTEMPT`, and `outcome`.

        Args:
            spark: the session.
            since: older outcomes may be left out (UTC). None requires all outcomes.
        """
        ...


class Folder:
    """A folder of JSON lines files. The processor and Spark must see it under the same path."""

    def __init__(self, path: str | Path) -> None:
        """Create the folder if it does not exist.

        Raises:
            ProcessorError: the path is not a local folder.
        """
        folder = local_folder(path)
        if folder is None:
            raise ProcessorError(
                f"{path} is not a local folder, so files cannot be written to it atomically.\n"
                f"Use a mounted folder, or a table ({{relation: …}} in resequencer__deliveries)."
            )
        self._path = folder

    def write(self, spark: SparkSession, deliveries: Sequence[Delivery]) -> None:
        """Write one file atomically."""
        land(self._path, f"processor-{uuid4().hex}.json", (asdict(delivery) for delivery in deliveries))

    def reported(self, spark: SparkSession, since: datetime | None) -> DataFrame:
        """Read the outcomes from files written after `since`.

        Raises:
            ProcessorError: Spark does not see the folder.
        """
        # Files from other writers do not identify attempts. They take effect once a run has read them.
        reader = spark.read.schema(_TYPES).option("pathGlobFilter", "processor-*.json")
        if since is not None:
            after = (since - _SKEW).astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S")
            reader = reader.option("modifiedAfter", after).option("timeZone", "UTC")
        try:
            reported = reader.json(str(self._path)).select(*ATTEMPT, "outcome")
            _ = reported.columns  # Spark Connect resolves the path lazily
        except AnalysisException as error:
            raise ProcessorError(
                f"Spark does not see the folder {self._path}, in which this processor writes outcomes.\n"
                f"Mount it on the Spark server under the same path, or use a table ({{relation: …}} in "
                "resequencer__deliveries)."
            ) from error
        return reported


class Relation:
    """A table that outcomes are appended to."""

    def __init__(self, name: str) -> None:
        self._name = name

    def write(self, spark: SparkSession, deliveries: Sequence[Delivery]) -> None:
        """Appends rows, in one commit.

        Raises:
            ProcessorError: the table does not exist, or lacks a column.
        """
        there = {field.name: field.dataType for field in self._table(spark).schema.fields}
        rows = spark.createDataFrame([asdict(delivery) for delivery in deliveries], _TYPES)
        typed = [sf.col(name).cast(there[name]).alias(name) for name in rows.columns]
        rows.select(*typed).writeTo(self._name).append()

    def reported(self, spark: SparkSession, since: datetime | None) -> DataFrame:
        """Read the outcomes from the table.

        Raises:
            ProcessorError: the table does not exist, or lacks a column.
        """
        # This filter lets Delta skip older files.
        is_recent = sf.lit(True) if since is None else sf.col("at").cast("timestamp") >= sf.lit(since - _SKEW)
        return self._table(spark).where(sf.col("attempt").isNotNull() & is_recent).select(*ATTEMPT, "outcome")

    def _table(self, spark: SparkSession) -> DataFrame:
        found = table(spark, self._name)
        missing = [column for column in _TYPES.split(", ") if column.split()[0] not in found.columns]
        if missing:
            raise ProcessorError(
                f"{self._name} lacks columns that a processor writes.\n"
                f"Add them: alter table {self._name} add columns ({', '.join(missing)})"
            )
        return found
