"""``key_type: arrival``: first in, first out. There are no keys, and no message waits."""

from dataclasses import dataclass

from .buffer import Buffer, Message
from .contract import Outcome, Reason, Verdict


@dataclass
class FifoBuffer(Buffer):
    """A queue that releases each message on arrival. No message is late, or a duplicate by its number."""

    def fire_timers(self, until_us: int) -> None:
        """A queue has no timers."""

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        """There is no key that could be wrong."""
        return None

    def declared_lasts(self, message: Message) -> set[int]:
        """Only the last flag applies. The flagged message ends the sequence."""
        return {message.number} if message.arrival.is_last else set()

    def judge(self, message: Message) -> None:
        self.release(message, message.effective_us)

    def force_release(self, message: Message, now_us: int) -> None:
        raise AssertionError("nothing is held")

    def forget(self, message: Message) -> None:
        raise AssertionError("nothing is held")

    def pending_verdict(self, clock_us: int) -> Verdict:
        raise AssertionError("nothing is held")
