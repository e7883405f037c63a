"""Read the type, properties and body of messages."""

from collections.abc import Sequence
from typing import Any

from pyspark.sql import Row, SparkSession
from pyspark.sql import functions as sf

from resequencer.processing.leases import table
from resequencer.processing.messages import MessageKey, message_key
from resequencer.relations import Relations

NO_CONTENTS = {"message_type": None, "properties": None, "body": None}
"""The contents of a released message that retention has deleted."""


class Contents:
    """The contents of a project's released and held messages."""

    def __init__(self, spark: SparkSession, relations: Relations) -> None:
        self._spark = spark
        self._relations = relations

    def read(self, rows: Sequence[Row]) -> dict[MessageKey, dict[str, Any]]:
        """Read the contents of messages, in the output form that their rulesets define."""
        # Filter by literal values instead of joining, so that most files of released messages are skipped.
        has_left = [row for row in rows if row["verdict"] != "pending"]
        held = [row for row in rows if row["verdict"] == "pending"]
        found: list[Row] = []
        for name, some in (("resequencer__released", has_left), ("resequencer__handover", held)):
            if some:
                # Held messages are in the newest batch, which may have changed since.
                batches = sorted({row["batch_id"] for row in some})
                wanted = table(self._spark, self._relations[name]).where(
                    (sf.col("verdict") == "pending" if some is held else sf.col("batch_id").isin(batches))
                    & sf.col("sequence_id").isin(sorted({row["sequence_id"] for row in some}))
                    & sf.col("release_position").isin(sorted({row["release_position"] for row in some}))
                )
                found += wanted.select(
                    "ruleset", "sequence_id", "message_id", "release_position", *NO_CONTENTS
                ).collect()
        return {message_key(row): {name: row[name] for name in NO_CONTENTS} for row in found}
