"""The rule of final verdicts without ``strict_bake_time``: a run sorts all that it has, and then ends the timers.

So a message is late only if an earlier run has released a higher one. The bake time is the shortest wait.
``edits.py`` has the further rules for stray numbers, bad rows and edits of the input.
"""

from collections.abc import Sequence

from .baking import BakingBuffer, OrderedBuffer
from .buffer import Landed, Message
from .numbered import NumberedBuffer


class WholeRunBuffer(BakingBuffer):
    """A buffer that sees all arrivals of a run at once."""

    is_sorting = False

    def accept_run(self, arrivals: Sequence[Landed]) -> None:
        """Judges the arrivals up to a run's clock, in event order. No timer ends meanwhile.

        The run knows the last number from the start. So a higher number is ``after_last``, unless an earlier run
        has released it.
        """
        for message in map(self.message_of, arrivals):
            declared = self.declared_lasts(message)
            if self.last_number is None and len(declared) == 1 and self.rejection(message) is None:
                self.declare_last(declared.pop(), message.effective_us)
        self.is_sorting = True
        for landed in arrivals:
            self.accept(landed)
        self.is_sorting = False

    def fire_timers(self, until_us: int) -> None:
        if not self.is_sorting:
            super().fire_timers(until_us)

    def release(self, message: Message, now_us: int) -> None:
        """A timer may have ended before a message or its predecessor arrived. The release then waits for both."""
        before_us = [release.due_us for release in self.releases[-1:]]
        super().release(message, max(now_us, message.effective_us, *before_us))


class NumberedRunBuffer(WholeRunBuffer, NumberedBuffer):
    """Consecutive numbers."""


class OrderedRunBuffer(WholeRunBuffer, OrderedBuffer):
    """Sort keys."""
