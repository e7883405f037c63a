"""Dynamic sessions: hold everything, release it sorted (QBroker's SessionTimeout)."""

from dataclasses import dataclass, field

from .buffer import Buffer, Message
from .contract import Outcome, Reason, Verdict


@dataclass
class SessionBuffer(Buffer):
    """The only timer is the end of the session. Keys are sorted, and no threshold carries over to the next session."""

    session_timeout_us: int = 0
    ends_us: int | None = None
    seen: set[tuple[int, str]] = field(default_factory=set)

    def fire_timers(self, until_us: int) -> None:
        """When a session ends, its messages are released in key order, and equal keys in arrival order."""
        if self.ends_us is not None and self.ends_us <= until_us:
            for message in sorted(self.held, key=lambda m: m.release_order):
                self.release(message, self.ends_us)
            self.ends_us = None
            self.seen.clear()

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        """Numbers need not be contiguous, so none is off the grid or before the start."""
        return None

    def declared_lasts(self, message: Message) -> set[int]:
        """Last flags and totals are ignored."""
        return set()

    def judge(self, message: Message) -> None:
        """A second copy within a session is a duplicate. Like any arrival, it extends a sliding session.

        It is never a ``conflicting_duplicate``, which the documentation defines only for contiguous numbers.
        """
        if self.ends_us is None or self.ruleset.session_window == "sliding":
            self.ends_us = message.effective_us + self.session_timeout_us
        identity = self.identity(message)
        if identity in self.seen:
            self.reject(message, "bypass", "duplicate")
        else:
            self.seen.add(identity)
            self.held.append(message)

    def identity(self, message: Message) -> tuple[int, str]:
        """The number for key type ``sequence``. The key and the message id for other key types."""
        return message.number, "" if self.ruleset.key_type == "sequence" else self.identity_of(message)

    def force_release(self, message: Message, now_us: int) -> None:
        self.release(message, now_us)

    def forget(self, message: Message) -> None:
        self.seen.discard(self.identity(message))
        if not self.seen:
            self.ends_us = None

    def published_threshold(self, clock_us: int) -> int | None:
        """Sessions have no threshold: the next session may start with a lower key."""
        return None

    def pending_verdict(self, clock_us: int) -> Verdict:
        return Verdict("pending", "session_open", None)
