"""Turn rows of the backlog into messages with their contents."""

from collections.abc import Callable, Sequence
from typing import Any

from pyspark.sql import DataFrame, Row

from resequencer.processing.attempts import OpenAttempts
from resequencer.processing.backlog import Backlog
from resequencer.processing.clock import Clock, time_of
from resequencer.processing.contents import NO_CONTENTS, Contents
from resequencer.processing.errors import ProcessorError
from resequencer.processing.handover import Line, Place
from resequencer.processing.holding import HeldLeases
from resequencer.processing.leases import Session
from resequencer.processing.messages import LineKey, Message, MessageKey, attempt_key, message_key

_READS = 12
"""The retry limit when a run releases held messages before their contents are read."""


class MessageReader:
    """Reads the messages of the held sessions."""

    def __init__(
        self, backlog: Backlog, contents: Contents, held: HeldLeases, attempts: OpenAttempts, clock: Clock
    ) -> None:
        self._backlog = backlog
        self._contents = contents
        self._held = held
        self._attempts = attempts
        self._clock = clock

    def deliverable(self, limit: int) -> list[Message]:
        """Read the messages that can be delivered now, whatever the other outcomes are."""
        if not self._held.tokens:
            return []
        _, messages = self._with_contents(lambda: self._backlog.deliverable(limit))
        return messages

    def lines(self, limit: int) -> dict[LineKey, Line[Message]]:
        """Read the lines from their beginning, with the contents of this processor's messages."""
        sessions = len(self._held.tokens)
        if not sessions:
            return {}
        length = max(limit // sessions, 1)
        rows, own = self._with_contents(lambda: self._backlog.beginnings(length))
        messages = {attempt_key(message): message for message in own}
        places: dict[LineKey, list[Place[Message]]] = {}
        for row in rows:
            place = Place(
                release_position=row["release_position"],
                attempt=row["attempt"],
                waits_for=row["waits_for"],
                failure_stops=row["failure_stops"],
                is_failed=row["is_failed"],
                outcome=row["outcome"],
                message=messages.get(attempt_key(row)),
            )
            places.setdefault((row["order_group"], row["sequence_id"]), []).append(place)
        return {key: Line(found) for key, found in places.items()}

    def _with_contents(self, look: Callable[[], DataFrame]) -> tuple[list[Row], list[Message]]:
        """Run `look`, and return its rows and the messages that this processor must deliver.

        If a run releases held messages before their contents are read, the query is repeated.

        Raises:
            ProcessorError: a run interfered with every try.
        """
        for _ in range(_READS):
            rows = look().collect()
            own = [row for row in rows if row["token"] and row["attempt"] and not row["outcome"]]
            contents = self._contents.read(own)
            if all(message_key(row) in contents for row in own if row["verdict"] == "pending"):
                return rows, self._as_messages(own, contents)
        raise ProcessorError(
            f"The held messages changed {_READS} times in a row before their contents were read. Run dbt "
            "less often."
        )

    def _as_messages(self, rows: Sequence[Row], contents: dict[MessageKey, dict[str, Any]]) -> list[Message]:
        now = self._clock.now()
        found = [
            Message(
                ruleset=row["ruleset"],
                sequence_id=row["sequence_id"],
                message_id=row["message_id"],
                sequence_number=row["sequence_number"],
                release_position=row["release_position"],
                attempt=row["attempt"],
                # A held message counts as sent when the processor delivers it.
                sent_at=now if row["verdict"] == "pending" else time_of(row["waiting_us"]),
                lease_token=row["token"],
                redelivered=self._attempts.is_in_doubt(
                    Session(row["ruleset"], row["sequence_id"]), row["release_position"]
                ),
                # Retention may have deleted the contents. The attempt must still be settled.
                **contents.get(message_key(row), NO_CONTENTS),
            )
            for row in rows
        ]
        return [message for message in found if message.lease_token == self._held.tokens.get(message.session)]
