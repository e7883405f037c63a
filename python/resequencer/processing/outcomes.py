"""Collect reported outcomes, and write those whose leases are still held."""

from datetime import datetime

from pyspark.sql import SparkSession

from resequencer.processing.clock import Clock, time_of, time_text
from resequencer.processing.deliveries import Deliveries, Delivery
from resequencer.processing.holding import HeldLeases
from resequencer.processing.leases import LeaseLostError, Session
from resequencer.processing.messages import LineKey, Message

REDELIVERED = "redelivered: it may have been handed on before, and no outcome was written"
"""Added to the `detail` of an outcome if the same attempt may have been delivered before."""


class Outcomes:
    """The outcomes that a processor has not written yet."""

    def __init__(
        self, spark: SparkSession, deliveries: Deliveries, held: HeldLeases, clock: Clock, processor: str
    ) -> None:
        self._spark = spark
        self._deliveries = deliveries
        self._held = held
        self._clock = clock
        self._processor = processor
        self._unwritten: list[Delivery] = []
        self._unwritten_lines: set[LineKey] = set()
        self._reported_us = 0

    def add(
        self,
        message: Message,
        outcome: str,
        detail: str | None,
        begun_at: datetime | None,
        line: LineKey | None,
    ) -> None:
        """Timestamp an outcome, and keep it for `flush`. `line` is the message's line, if it has one."""
        if line is not None:
            self._unwritten_lines.add(line)
        if message.redelivered:
            detail = f"{detail} ({REDELIVERED})" if detail else REDELIVERED
        # Keep timestamps in report order, even if the clock was read again in between.
        self._reported_us = max(self._reported_us + 1, self._clock.estimate()[0])
        self._unwritten.append(
            Delivery(
                message_id=message.message_id,
                outcome=outcome,
                detail=detail,
                at=time_text(time_of(self._reported_us)),
                ruleset=message.ruleset,
                sequence_id=message.sequence_id,
                release_position=message.release_position,
                attempt=message.attempt,
                lease_token=message.lease_token,
                consumer=self._processor,
                begun_at=None if begun_at is None else time_text(begun_at),
            )
        )

    def has_line(self, line: LineKey) -> bool:
        """Whether a line has an unwritten outcome."""
        return line in self._unwritten_lines

    def has_session(self, session: Session) -> bool:
        """Whether a session has an unwritten outcome."""
        return any((delivery.ruleset, delivery.sequence_id) == session for delivery in self._unwritten)

    def flush(self) -> None:
        """Write the reported outcomes as one file or one commit.

        Raises:
            LeaseLostError: some outcomes came too late. The rest are written.
        """
        if not self._unwritten:
            return
        sessions = {Session(delivery.ruleset, delivery.sequence_id) for delivery in self._unwritten}
        living = self._held.living(sessions)
        kept, lost = [], set()
        for delivery in self._unwritten:
            session = Session(delivery.ruleset, delivery.sequence_id)
            if living.get(session) == delivery.lease_token:
                kept.append(delivery)
            else:
                lost.add(session)
        if kept:
            self._deliveries.write(self._spark, kept)
        self._unwritten, self._unwritten_lines = [], set()
        self._held.forget(lost)
        if lost:
            raise LeaseLostError(lost)
