"""A message as a processor delivers it, and the keys that identify it."""

from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from pyspark.sql import Row

from resequencer.processing.clock import time_text
from resequencer.processing.deliveries import Delivery
from resequencer.processing.leases import Session

LineKey = tuple[str, str]
"""The key of a line: order group and sequence."""

MessageKey = tuple[str, str, str, int]
"""The key of a message: ruleset, sequence, message id and release position."""

AttemptKey = tuple[str, str, str, int, int]
"""The key of an attempt: the key of its message, and the attempt number."""


@dataclass(frozen=True)
class Message:
    """One attempt to deliver a message."""

    ruleset: str
    sequence_id: str
    message_id: str
    sequence_number: int | None
    release_position: int
    attempt: int
    sent_at: datetime
    message_type: str | None
    properties: dict[str, str] | None
    body: str | None
    lease_token: int
    redelivered: bool = False
    """Whether a processor may have delivered it before without writing an outcome."""

    @property
    def session(self) -> Session:
        """The session it belongs to."""
        return Session(self.ruleset, self.sequence_id)

    def as_json(self) -> dict[str, Any]:
        """The message as the consumer receives it."""
        return {**asdict(self), "sent_at": time_text(self.sent_at)}


def message_key(row: Row) -> MessageKey:
    """The key of a row's message."""
    return row.ruleset, row.sequence_id, row.message_id, row.release_position


def attempt_key(one: Message | Delivery | Row) -> AttemptKey:
    """The key of the attempt that a message, outcome or row belongs to."""
    return one.ruleset, one.sequence_id, one.message_id, one.release_position, one.attempt
