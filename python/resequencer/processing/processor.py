"""The processor: leases sessions, gives out their messages and takes the outcomes.

Each session is leased to one processor at a time.
See docs/optional/processors.md for the guarantees of a lease.
"""

import os
import socket
import time
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from itertools import islice
from threading import Event
from uuid import uuid4

from pyspark.sql import SparkSession

from resequencer.processing.attempts import OpenAttempts
from resequencer.processing.backlog import Backlog
from resequencer.processing.clock import Clock
from resequencer.processing.consumer import OUTCOMES
from resequencer.processing.contents import Contents
from resequencer.processing.deliveries import Deliveries
from resequencer.processing.errors import ProcessorError
from resequencer.processing.holding import HeldLeases
from resequencer.processing.leases import Change, LeaseLostError, Leases, Session
from resequencer.processing.messages import Message
from resequencer.processing.outcomes import Outcomes
from resequencer.processing.reader import MessageReader
from resequencer.relations import Relations

_PLANS = 12
"""The retry limit when leases change during the search, such as when others take the free sessions first."""


class Processor:
    """Delivers released messages alongside other processors, and gives its leases back on exit.

    It renews its leases while it searches or reads, and between messages. It is not thread-safe.
    """

    def __init__(
        self,
        spark: SparkSession,
        deliveries: Deliveries,
        *,
        schema: str = "resequencer",
        name: str | None = None,
        relations: Mapping[str, str] | None = None,
    ) -> None:
        """Create a processor without leases.

        Args:
            spark: the session. All processors should use the same database, because its clock decides.
            deliveries: the destination of outcomes, as named by `resequencer__deliveries`.
            schema: the schema of the project's tables.
            name: its name in `resequencer__leases`. The default is the host, process id and a random part.
            relations: the full name of each model that has another schema or an alias.
        """
        self.name = name or f"{socket.gethostname()}-{os.getpid()}-{uuid4().hex[:6]}"
        names = Relations(schema, relations or {})
        leases = Leases(spark, names["resequencer__leases"], self.name)
        self._clock = Clock(spark)
        self._held = HeldLeases(leases, self.name)
        self._attempts = OpenAttempts()
        self._backlog = Backlog(spark, names, deliveries, leases, self._held, self._clock)
        self._reader = MessageReader(
            self._backlog, Contents(spark, names), self._held, self._attempts, self._clock
        )
        self._outcomes = Outcomes(spark, deliveries, self._held, self._clock, self.name)
        self._search_seconds = 0.0

    def __enter__(self) -> Processor:
        """The processor itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Write the reported outcomes, and give all leases back."""
        self.release()

    @property
    def sessions(self) -> frozenset[Session]:
        """The leased sessions. A lease may have expired since the last check."""
        return frozenset(self._held.tokens)

    @property
    def seconds_to_renewal(self) -> float:
        """After how many seconds the leases should be renewed."""
        return self._held.seconds_to_renewal

    @property
    def has_ended(self) -> bool:
        """Whether its leases have expired without renewal, by the local clock."""
        return self._held.has_ended

    def lease(self, sessions: int = 10, seconds: float = 60) -> frozenset[Session]:
        """Lease sessions that have messages to process, longest waiting first.

        Existing leases are kept while they have messages, and renewed after a third of their duration. The
        others are given back.

        Args:
            sessions: the maximum number of sessions.
            seconds: how long a lease lasts unless it is renewed.

        Returns:
            The sessions leased now.

        Raises:
            LeaseLostError: some reported outcomes came too late. The leases are unchanged.
            ProcessorError: the tables do not exist, or lease updates keep conflicting.
        """
        if sessions < 1 or seconds <= 0:
            raise ProcessorError(f"sessions is {sessions} and seconds is {seconds}: both must be above zero.")
        self.flush()
        is_same_length = seconds == self._held.seconds
        self._held.seconds = seconds
        for _ in range(_PLANS):
            before, began = self.sessions, time.monotonic()
            with self._held.kept_alive(self.renew):
                searched_us = self._backlog.refresh()
                found, free = self._backlog.waiting_sessions(searched_us, sessions)
            self._search_seconds = time.monotonic() - began
            if self.sessions != before:
                # The search may have missed the sessions that were lost meanwhile.
                continue
            # A lease looks expired to the search while a late renewal commits.
            for session in self._held.living(free):
                found.append(session)
                del free[session]
            ours = set(found[:sessions])
            taken = dict(islice(free.items(), max(sessions - len(ours), 0)))
            if is_same_length and self.seconds_to_renewal > 0 and not taken and ours == self.sessions:
                return self.sessions
            now_us, since = self._clock.estimate()
            changes = {
                session: Change(
                    *session,
                    token,
                    token,
                    self._held.expiry(now_us) if session in ours else self._end(session, now_us),
                )
                for session, token in self._held.tokens.items()
            }
            for session, last in taken.items():
                # The token grows even if the last lease was deleted. The expired lease may be ours.
                token = now_us if last["token"] is None else max(last["token"] + 1, now_us)
                changes[session] = Change(
                    *session, last["token"], token, self._held.expiry(now_us), searched_us
                )
                if last["in_doubt_up_to"] is not None:
                    self._attempts.inherit(session, last["in_doubt_up_to"])
            self._change(list(changes.values()), now_us, since)
            if self._held.tokens or not (ours or taken):
                break
        return self.sessions

    def renew(self) -> frozenset[Session]:
        """Extend all leases from now, and return the sessions whose leases were lost.

        Raises:
            ProcessorError: lease updates keep conflicting.
        """
        before = self.sessions
        now_us, since = self._clock.estimate()
        changes = [
            Change(*session, token, token, self._held.expiry(now_us))
            for session, token in self._held.tokens.items()
        ]
        self._change(changes, now_us, since)
        return before - self.sessions

    def messages(self, limit: int = 1000) -> list[Message]:
        """Return the messages of its sessions that can be delivered now, whatever the other outcomes are.

        With acknowledgements, that is one message per session. `hand_on` continues beyond those.

        Args:
            limit: the maximum number of messages.

        Returns:
            In order of ruleset, sequence_id and release_position.

        Raises:
            LeaseLostError: some reported outcomes came too late.
            ProcessorError: lease updates keep conflicting.
        """
        self.flush()
        with self._held.kept_alive(self.renew):
            messages = self._reader.deliverable(limit)
        messages = [message for message in messages if self.holds(message)]
        self._attempts.begin(messages)
        return messages

    def hand_on(self, limit: int = 1000, *, stop: Event | None = None) -> Iterator[Message]:
        """Yield the deliverable messages of its sessions one at a time.

        A message is yielded as soon as the outcomes reported before it allow, without waiting for a run.
        Iteration ends when no message can be delivered, or when it is time to call `lease` again.

        Args:
            limit: the maximum number of messages to read over all sessions.
            stop: no further message is yielded once this is set.

        Yields:
            The next message. Report its outcome before asking for another.

        Raises:
            LeaseLostError: some reported outcomes came too late.
            ProcessorError: lease updates keep conflicting.
        """
        self.flush()
        began = time.monotonic()
        with self._held.kept_alive(self.renew):
            lines = self._reader.lines(limit)
        # On a slow Spark, deliver for at least as long as the next search and read would take.
        query_seconds = self._search_seconds + time.monotonic() - began
        until = time.monotonic() + max(self._held.renewal_interval, query_seconds)
        found = True
        while found:
            found = False
            # Round-robin over the lines, so that one write unblocks all of them.
            for key, line in lines.items():
                place = next((one for one in line.free() if self._is_at_hand(one.message)), None)
                if place is None:
                    continue
                if time.monotonic() > until:
                    return
                if self.seconds_to_renewal <= 0:
                    self.renew()
                    self.flush()
                # With acknowledgements, write the previous outcome first. If this process is killed, no
                # message is then redelivered after its successor.
                if place.waits_for == "deliveries" and self._outcomes.has_line(key):
                    self.flush()
                if stop is not None and stop.is_set():
                    return
                message, place.message = place.message, None
                if message is not None and self.holds(message):
                    found = True
                    yield self._attempts.begin_in_line(message, key, line, place)

    def holds(self, message: Message) -> bool:
        """Whether this processor still holds the message's lease, by the local clock."""
        return self._held.holds(message)

    def now(self) -> datetime:
        """The database's clock (UTC), which timestamps attempts."""
        return self._clock.now()

    def report(
        self, message: Message, outcome: str, detail: str | None = None, *, begun_at: datetime | None = None
    ) -> None:
        """Record the outcome of a message. `flush`, `lease` and `release` write it.

        Args:
            message: a message from `messages` or `hand_on`.
            outcome: `delivered` or `failed`.
            detail: anything, such as the error.
            begun_at: `now()` at the start of the attempt. The throughput baseline takes the duration from it.

        Raises:
            LeaseLostError: its lease is known to be lost.
            ProcessorError: the outcome is invalid.
        """
        if outcome not in OUTCOMES:
            raise ProcessorError(f"{outcome!r} is not a valid outcome. Use {' or '.join(OUTCOMES)}.")
        if not self.holds(message):
            raise LeaseLostError([message.session])
        line = self._attempts.settle(message, outcome)
        self._outcomes.add(message, outcome, detail, begun_at, line)

    def flush(self) -> None:
        """Write the reported outcomes as one file or one commit.

        Raises:
            LeaseLostError: some outcomes came too late. The rest are written.
        """
        self._outcomes.flush()

    def release(self) -> None:
        """Write the reported outcomes and give all leases back. Others can take them at once.

        Raises:
            LeaseLostError: some outcomes came too late. The leases are still given back.
        """
        try:
            self.flush()
        finally:
            now_us, _ = self._clock.estimate()
            changes = [
                Change(*session, token, token, self._end(session, now_us))
                for session, token in self._held.tokens.items()
            ]
            self._change(changes, now_us, time.monotonic())

    def _change(self, changes: Sequence[Change], now_us: int, since: float) -> None:
        self._held.change(changes, now_us, since)
        self._attempts.keep_only(self.sessions)

    def _end(self, session: Session, now_us: int) -> int:
        """The end time of a lease that is given back.

        It is now. If an outcome is unknown, it is just before now, so that the lease looks expired.
        """
        is_unknown = self._attempts.has_any(session) or self._outcomes.has_session(session)
        return now_us - 1 if is_unknown else now_us

    def _is_at_hand(self, message: Message | None) -> bool:
        """Whether a message belongs to this processor and has not been yielded yet."""
        return message is not None and self.holds(message)
