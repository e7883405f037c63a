"""The leases that one processor holds, and when they must be renewed."""

import time
from collections.abc import Callable, Collection, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event, Lock

from pyspark.sql import Column, DataFrame
from pyspark.sql import functions as sf

from resequencer.processing.leases import Change, Leases, Session
from resequencer.processing.messages import Message

_RENEWALS = 3
"""Renewals per lease duration. A renewal may be late by the rest of the lease."""


class HeldLeases:
    """A processor's lease tokens and their deadlines by the local clock."""

    def __init__(self, leases: Leases, processor: str) -> None:
        self._leases = leases
        self._processor = processor
        self.tokens: dict[Session, int] = {}
        self.seconds = 0.0
        """How long a lease lasts unless it is renewed."""
        self._renew_at = self._ends_at = 0.0
        # After Ctrl-C a renewal may still be committing. It must not revive the leases that are given back.
        self._changing = Lock()

    @property
    def renewal_interval(self) -> float:
        """The seconds between two renewals."""
        return self.seconds / _RENEWALS

    @property
    def seconds_to_renewal(self) -> float:
        """After how many seconds the leases should be renewed."""
        return self._renew_at - time.monotonic()

    @property
    def has_ended(self) -> bool:
        """Whether the leases have expired without renewal, by the local clock."""
        return bool(self.tokens) and time.monotonic() >= self._ends_at

    def holds(self, message: Message) -> bool:
        """Whether the processor still holds the message's lease, by the local clock."""
        return self.tokens.get(message.session) == message.lease_token and time.monotonic() < self._ends_at

    def expiry(self, now_us: int) -> int:
        """The end time of a lease that is taken or renewed now."""
        return now_us + int(self.seconds * 1_000_000)

    def change(self, changes: Collection[Change], now_us: int, since: float) -> None:
        """Apply changes to the lease table, and hold the leases that result.

        Args:
            changes: one for each lease to take, renew or give back.
            now_us: the database's clock.
            since: the earliest local time at which the clock could have shown `now_us`.

        Raises:
            ProcessorError: lease updates keep conflicting.
        """
        with self._changing:
            # After a slow reading of the clock, `since` lags so far that a renewal would always be due.
            earliest = time.monotonic() + self.renewal_interval / 2
            self.tokens = self._leases.change(changes, now_us)
            # Count from when the clock was read, not from the commit.
            self._renew_at = max(since + self.renewal_interval, earliest)
            self._ends_at = since + self.seconds

    @contextmanager
    def kept_alive(self, renew: Callable[[], object]) -> Iterator[None]:
        """Call `renew` in a thread whenever a renewal is due, until the block ends.

        A query on a busy Spark can take longer than a lease. The block must not change the leases, and
        `tokens` may be replaced while it runs.
        """
        done = Event()

        def keep() -> None:
            while self.tokens and not self.has_ended and not done.wait(self.seconds_to_renewal):
                renew()

        with ThreadPoolExecutor(1, "resequencer-leases") as pool:
            try:
                renewals = pool.submit(keep)
                yield
            finally:
                done.set()
        renewals.result()

    def living(self, sessions: Collection[Session]) -> dict[Session, int]:
        """Look up which of these sessions are still held, and return their tokens."""
        ours = {session: token for session, token in self.tokens.items() if session in sessions}
        return self._leases.living(ours)

    def forget(self, sessions: Iterable[Session]) -> None:
        """Drop the tokens of lost leases."""
        for session in sessions:
            self.tokens.pop(session, None)

    def rows(self, now_us: int) -> DataFrame:
        """The sessions and tokens of the held leases that have not expired at `now_us`."""
        # The query may run much later. current_timestamp() would then hide a lease that is being renewed.
        leased = self._leases.rows().where(self.is_ours() & (sf.unix_micros("expires_at") > now_us))
        return leased.select("ruleset", "sequence_id", "token")

    def is_ours(self) -> Column:
        """Whether a row of the lease table is one of the held leases."""
        return (sf.col("processor") == self._processor) & sf.col("token").isin(
            sorted(set(self.tokens.values()))
        )
