"""Query the sessions and messages that wait for delivery."""

from datetime import datetime

from pyspark.sql import DataFrame, Row, SparkSession, Window
from pyspark.sql import functions as sf

from resequencer.processing.clock import Clock, time_of
from resequencer.processing.deliveries import Deliveries
from resequencer.processing.handover import LINE, NEXT
from resequencer.processing.holding import HeldLeases
from resequencer.processing.leases import Leases, Session, table
from resequencer.relations import Relations


class Backlog:
    """The undelivered messages, without their contents. Call `refresh` before the other methods."""

    def __init__(
        self,
        spark: SparkSession,
        relations: Relations,
        deliveries: Deliveries,
        leases: Leases,
        held: HeldLeases,
        clock: Clock,
    ) -> None:
        self._spark = spark
        self._relations = relations
        self._deliveries = deliveries
        self._leases = leases
        self._held = held
        self._clock = clock
        self._since: datetime | None = None

    def refresh(self) -> int:
        """Look up since when the oldest message has waited. Then read the database's clock, and return it."""
        waiting = self._in_line().where("attempt is not null")
        ((oldest_us,),) = waiting.select(sf.unix_micros(sf.min("waiting_since"))).collect()
        now_us = self._clock.read()
        self._since = None if oldest_us is None else time_of(oldest_us)
        return now_us

    def waiting_sessions(self, now_us: int, sessions: int) -> tuple[list[Session], dict[Session, Row]]:
        """Return our sessions and the free sessions that have messages, longest waiting first.

        Each free session has its last `token`. If that lease was not given back, `in_doubt_up_to` is the last
        position that can be delivered now.
        """
        if self._since is None:
            return [], {}
        leases = self._leases.rows().drop("leased_at")
        is_living = sf.coalesce(sf.unix_micros("expires_at") > now_us, sf.lit(False))
        rows = (
            self._asked(NEXT)
            .groupBy("ruleset", "sequence_id")
            .agg(sf.min("waiting_since").alias("waiting_since"), sf.max("release_position").alias("up_to"))
            .join(leases, ["ruleset", "sequence_id"], "left")
            .where(~is_living | self._held.is_ours())
            .orderBy(~is_living, "waiting_since", "ruleset", "sequence_id")
            .limit(sessions + len(self._held.tokens))
            .withColumn("in_doubt_up_to", sf.expr("case when renewed_at <> expires_at then up_to end"))
            .select("ruleset", "sequence_id", "token", "in_doubt_up_to", is_living.alias("is_living"))
            .collect()
        )
        waiting = {Session(row["ruleset"], row["sequence_id"]): row for row in rows}
        living = {session: row["token"] for session, row in waiting.items() if row["is_living"]}
        # Two processors may share a name, so a live lease is ours only if it has our token.
        ours = [session for session, token in living.items() if token == self._held.tokens.get(session)]
        return ours, {session: row for session, row in waiting.items() if session not in living}

    def deliverable(self, limit: int) -> DataFrame:
        """The first `limit` messages of the held sessions that can be delivered now."""
        leased = self._held.rows(self._clock.estimate()[0])
        return (
            self._asked(NEXT)
            .join(leased, ["ruleset", "sequence_id"])
            .orderBy("ruleset", "sequence_id", "release_position")
            .limit(limit)
        )

    def beginnings(self, length: int) -> DataFrame:
        """The first `length` places of each line of the held sessions.

        Other processors' places have no token.
        """
        leased = self._held.rows(self._clock.estimate()[0])
        lines = self._asked(
            LINE + "select * from judged where outcome is null or (outcome = 'failed' and failure_stops)"
        )
        ours = lines.join(leased, ["ruleset", "sequence_id"]).select("order_group", "sequence_id").distinct()
        in_line = Window.partitionBy("order_group", "sequence_id").orderBy("release_position")
        return (
            lines.join(ours, ["order_group", "sequence_id"])
            .withColumn("place", sf.row_number().over(in_line))
            .where(sf.col("place") <= length)
            .join(leased, ["ruleset", "sequence_id"], "left")
            .orderBy("ruleset", "sequence_id", "release_position")
        )

    def _in_line(self) -> DataFrame:
        # The rows of resequencer__handover, without the message contents.
        return table(self._spark, self._relations["int_resequencer__in_line"])

    def _asked(self, query: str) -> DataFrame:
        """Run a handover query against the reported outcomes."""
        assert self._since is not None
        # If a run's clock was set ahead, files are older than the attempts in them.
        since = self._since if self._since <= time_of(self._clock.read_us) else None
        outcomes = self._deliveries.reported(self._spark, since)
        asked = self._spark.sql(query, handover=self._in_line(), outcomes=outcomes)
        return asked.withColumn("waiting_us", sf.unix_micros("waiting_since"))
