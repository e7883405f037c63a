"""``previous`` and ``span_to``: messages that name their predecessor, or that cover a range of numbers."""

from copy import copy
from dataclasses import dataclass, field

from .buffer import Landed, Message
from .contract import Arrival, GapStatus, MissingRange, Outcome, Reason
from .numbered import HIGHEST, NumberedBuffer

Range = tuple[int, int]
LOWEST = -(2**63)


def without(ranges: list[Range], first: int, last: int) -> list[Range]:
    """The ranges, less the numbers from first to last."""
    remaining: list[Range] = []
    for low, high in ranges:
        remaining += [(low, min(high, first - 1)), (max(low, last + 1), high)]
    return [(low, high) for low, high in remaining if low <= high]


@dataclass
class LinkedBuffer(NumberedBuffer):
    """The rules shared by both kinds of link. Skipped numbers are stored as ranges, as not every number has a message.

    ``skipped`` has the skipped numbers that have not arrived since. With ``start: auto``, the numbers below
    the first release also count as skipped, though they were never awaited (``below_start``).
    """

    skipped: list[Range] = field(default_factory=list)
    below_start: list[Range] = field(default_factory=list)

    def was_skipped(self, first: int, last: int) -> bool:
        return any(low <= last and first <= high for low, high in self.skipped + self.below_start)

    def mark_received(self, first: int, last: int) -> None:
        """Numbers that have arrived are no longer missing."""
        self.skipped = without(self.skipped, first, last)
        self.below_start = without(self.below_start, first, last)

    def bake(self, up_to: int, now_us: int) -> None:
        """Skips all missing numbers below the message that has baked."""
        for message in sorted(self.unbaked, key=lambda m: m.release_order):
            if message.number <= up_to:
                self.make_ready(message, now_us)
        self.advance(now_us)

    def skip_through(self, last: int) -> None:
        """Skips from the expected number to ``last``. With ``auto``, nothing is skipped until a message is ready."""
        if self.awaited_number is not None and self.awaited_number <= last:
            self.skipped.append((self.awaited_number, last))

    def begin(self, first: int) -> None:
        """With ``auto``, the first ready message sets the start of the sequence."""
        if self.highest_ready is None and self.start is None:
            self.below_start.append((LOWEST, first - 1))

    def begin_at(self, number: int) -> None:
        self.begin(number)
        super().begin_at(number)

    def missing(self) -> list[Range]:
        """The missing ranges below the held messages."""
        return []

    def missing_ranges(self, threshold: int | None) -> tuple[MissingRange, ...]:
        """The skipped ranges, the gaps below held messages, and the gap up to a known last number.

        No range extends above the last number.
        """
        if self.awaited_number is None:
            return ()
        open_ranges = self.missing()
        highest = max([self.awaited_number - 1, *map(self.reach, self.unbaked)])
        if self.last_number is not None and highest < self.last_number:
            open_ranges.append((highest + 1, self.last_number))
        last = highest if self.last_number is None else self.last_number
        gaps = [MissingRange(low, min(high, last), "skipped") for low, high in self.skipped if low <= last]
        status: GapStatus = "open" if self.restarted_us is None else "skipped"
        return tuple(gaps + [MissingRange(low, high, status) for low, high in open_ranges])


@dataclass
class PointingBuffer(LinkedBuffer):
    """``previous``: keys are not contiguous, and each message names its predecessor's key."""

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        if self.has_invalid_previous(message.arrival):
            return "failure", "invalid_key"
        return super().rejection(message)

    def has_key(self, arrival: Arrival) -> bool:
        return not self.has_invalid_previous(arrival)

    def is_successor(self, before: Arrival, arrival: Arrival) -> bool:
        """A successor names the other message as its predecessor."""
        return arrival.previous == before.key

    def has_invalid_previous(self, arrival: Arrival) -> bool:
        """Whether ``previous`` is invalid because it does not precede the message's own key."""
        previous = arrival.previous
        return previous is not None and self.numbering.published(previous) >= self.numbering.published(
            arrival.key
        )

    def previous_of(self, message: Message) -> int | None:
        previous = message.arrival.previous
        return None if previous is None else self.numbering.published(previous)

    def declared_lasts(self, message: Message) -> set[int]:
        """Only the last flag applies. A total counts messages, and these keys are not contiguous."""
        return {message.number} if message.arrival.is_last else set()

    def needs_no_predecessor(self, message: Message) -> bool:
        """Whether its predecessor was released or skipped, it names no predecessor, or its key is the start."""
        previous = self.previous_of(message)
        if previous is None or message.number == self.start:
            return True
        return self.awaited_number is not None and previous < self.awaited_number

    def make_ready(self, message: Message, now_us: int) -> None:
        previous = self.previous_of(message)
        if not self.needs_no_predecessor(message) and previous is not None:
            self.skip_through(previous)
        self.begin(message.number)
        super().make_ready(message, now_us)

    def advance(self, now_us: int) -> None:
        """Releases each message that needs no predecessor. Held messages below it go first, as if they had baked."""
        while following := [message for message in self.unbaked if self.needs_no_predecessor(message)]:
            first = min(following, key=lambda m: m.number)
            for message in sorted(self.unbaked, key=lambda m: m.number):
                if message.number <= first.number:
                    self.make_ready(message, now_us)

    def judge(self, message: Message) -> None:
        """A new key at or below the latest released key is late if its number was skipped."""
        number = message.number
        if number in self.first_copies or self.highest_ready is None or number > self.highest_ready:
            super().judge(message)
            return
        was_skipped = self.was_skipped(number, number)
        self.first_copies[number] = message
        self.mark_received(number, number)
        self.reject(message, "bypass", "late" if was_skipped else "duplicate")

    def missing(self) -> list[Range]:
        below = None if self.awaited_number is None else self.awaited_number - 1
        found: list[Range] = []
        for message in sorted(self.unbaked, key=lambda m: m.number):
            previous = self.previous_of(message)
            if below is not None and previous is not None and below < previous:
                found.append((below + 1, previous))
            below = message.number
        return found


@dataclass
class SpanningBuffer(LinkedBuffer):
    """``span_to``: a message covers a range that starts at its key. ``highest_ready`` is the end of such a range."""

    def reach(self, message: Message) -> int:
        end = message.arrival.span_to
        assert end is not None
        if self.ruleset.wrap_at is None:
            return end
        return message.number + (end - message.arrival.key) % (self.ruleset.wrap_at - self.ruleset.wrap_to)

    def message_of(self, landed: Landed) -> Message:
        """Like an invalid key, an invalid span does not move a wrapping counter."""
        if isinstance(landed.arrival, Arrival) and self.has_invalid_span(landed.arrival):
            saved_numbering = copy(self.numbering)
            message = super().message_of(landed)
            self.numbering = saved_numbering
            return message
        return super().message_of(landed)

    def has_key(self, arrival: Arrival) -> bool:
        return not self.has_invalid_span(arrival)

    def is_successor(self, before: Arrival, arrival: Arrival) -> bool:
        """A successor starts directly after the end of the other span."""
        assert before.span_to is not None
        return arrival.key == self.key_after(before.span_to)

    def has_invalid_span(self, arrival: Arrival) -> bool:
        """Whether the end is missing, is below the key, or gives a length that does not fit in 64 bits.

        If counters wrap, the end must be a valid counter value less than half the range ahead.
        """
        end, wrap_at, wrap_to = arrival.span_to, self.ruleset.wrap_at, self.ruleset.wrap_to
        if end is None or wrap_at is None:
            return end is None or not 0 <= end - arrival.key < HIGHEST
        return (
            not wrap_to <= end < wrap_at
            or 2 * ((end - arrival.key) % (wrap_at - wrap_to)) >= wrap_at - wrap_to
        )

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        if self.has_invalid_span(message.arrival):
            return "failure", "invalid_key"
        if self.start is not None and self.reach(message) < self.start:
            return "bypass", "before_start"
        return None

    def declared_lasts(self, message: Message) -> set[int]:
        """A last flag declares the end of the span. A total counts numbers."""
        declared = {self.reach(message)} if message.arrival.is_last else set()
        total = message.arrival.sequence_total
        return declared if not total or self.start is None else declared | {self.start + total - 1}

    def make_ready(self, message: Message, now_us: int) -> None:
        """A span that is now entirely at or below the threshold is a duplicate."""
        if self.highest_ready is not None and self.reach(message) <= self.highest_ready:
            self.held.remove(message)
            self.reject(message, "bypass", "duplicate")
            return
        self.skip_through(message.number - 1)
        self.begin(message.number)
        self.mark_received(message.number, self.reach(message))
        self.highest_ready = self.reach(message)
        self.release(message, now_us)

    def advance(self, now_us: int) -> None:
        """Tries the held messages in key order, and equal keys in arrival order."""
        for message in sorted(self.unbaked, key=lambda m: m.release_order):
            if self.awaited_number is None or message.number > self.awaited_number:
                return
            self.make_ready(message, now_us)

    @property
    def unbaked(self) -> list[Message]:
        return self.held

    def judge(self, message: Message) -> None:
        """A span entirely below the expected number is late or a duplicate. A low key alone does not make it late."""
        if self.highest_ready is None or self.reach(message) > self.highest_ready:
            self.held.append(message)
            self.advance(message.effective_us)
            return
        was_skipped = self.was_skipped(message.number, self.reach(message))
        self.mark_received(message.number, self.reach(message))
        self.reject(message, "bypass", "late" if was_skipped else "duplicate")

    def forget(self, message: Message) -> None:
        """Only ``held`` records the message, so there is nothing to forget."""

    def missing(self) -> list[Range]:
        expected = self.awaited_number
        found: list[Range] = []
        for message in sorted(self.unbaked, key=lambda m: m.release_order):
            if expected is not None and message.number > expected:
                found.append((expected, message.number - 1))
            expected = self.reach(message) + 1 if expected is None else max(expected, self.reach(message) + 1)
        return found
