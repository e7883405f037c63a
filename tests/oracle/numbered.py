"""``key_type: sequence``: numbers are contiguous by ``step``, so the next expected number is known."""

from dataclasses import dataclass, field, replace

from .baking import BakingBuffer
from .buffer import Landed, Message
from .contract import Arrival, Drop, GapStatus, MissingRange, Outcome, Reason, Verdict

HIGHEST = 2**63 - 1


@dataclass
class NumberedBuffer(BakingBuffer):
    """How ``on_gap`` handles a gap, and whether a sequence is released number by number or as a whole.

    All missing numbers below ``highest_ready`` have been skipped. Without ``hold``, a ready message is
    released, and ``highest_ready`` equals ``threshold``. With ``hold``, it stays held until the last number
    is ready.
    """

    first_copies: dict[int, Message] = field(default_factory=dict)
    highest_ready: int | None = None
    oversized_gap_below: int | None = None
    partial_us: int | None = None
    has_ended: bool = False
    begins_at: int | None = None

    # -- ready messages

    @property
    def start(self) -> int | None:
        """The first number, converted for ordering. It is None for ``auto``."""
        start = self.ruleset.start
        if start == "auto":
            return None
        return self.numbering.published(start) if self.begins_at is None else self.begins_at

    def begin_at(self, number: int) -> None:
        """With ``auto``, all lower numbers count as skipped, so they are late."""
        if self.ruleset.start == "auto":
            self.highest_ready = number - self.ruleset.step
        else:
            self.begins_at = number

    def close_for_restart(self, now_us: int) -> None:
        """Releases the held messages in order and skips their gaps. With ``hold``, they fail instead."""
        for message in sorted(self.held, key=lambda m: m.release_order):
            if self.ruleset.hold is None:
                self.make_ready(message, now_us)
            else:
                self.highest_ready = (
                    message.number if self.highest_ready is None else max(self.highest_ready, message.number)
                )
                self.reject(message, "failure", "expired")
        self.held.clear()
        super().close_for_restart(now_us)

    def is_too_far_ahead(self, message: Message) -> bool:
        """Whether it is more than ``max_gap`` above the highest number, or above the start if there is none yet.

        With ``auto``, the first message always passes.
        """
        reference = self.start if self.highest is None else self.highest
        max_gap = self.ruleset.max_gap
        return max_gap is not None and reference is not None and message.number - reference > max_gap

    @property
    def awaited_number(self) -> int | None:
        """The number that the sequence waits for."""
        return self.next_expected(self.highest_ready)

    def next_expected(self, threshold: int | None) -> int | None:
        """One step above the threshold. Before the first release it is the start, or None for ``auto``.

        A known last number does not limit it: after completion it is last + step.
        """
        return self.start if threshold is None else threshold + self.ruleset.step

    @property
    def bake_time_us(self) -> int | None:
        """None means waiting indefinitely for the next number. That includes waiting for an operator."""
        waits = self.ruleset.on_gap == "suspend" or self.has_oversized_gap
        return None if waits else self.ruleset.bake_time_us

    @property
    def has_oversized_gap(self) -> bool:
        """Whether a gap larger than ``max_stand_ins`` lies below a baked message (``oversized_gap_below``)."""
        return self.oversized_gap_below is not None

    @property
    def waiting(self) -> list[Message]:
        return self.unbaked

    @property
    def waits_for_start(self) -> bool:
        """``start_after``: whether the first number is still unknown. A release on overflow also sets the start."""
        return self.ruleset.start_after_us is not None and self.highest_ready is None

    def start_by(self, until_us: int) -> None:
        """The lowest number received becomes ready ``start_after`` after the first arrival.

        Nothing is released earlier, and earlier deadlines move to that time. A message that arrives at
        exactly that time is judged afterwards. As with a bake time, the timer belongs to the earliest held
        message. A message that is later bypassed as ``after_last`` does not count.
        """
        if not self.unbaked:
            return
        begins_us = min(message.effective_us for message in self.unbaked) + (self.ruleset.start_after_us or 0)
        if begins_us > until_us:
            return
        self.earliest_us = begins_us if self.earliest_us is None else max(begins_us, self.earliest_us)
        self.make_ready(min(self.unbaked, key=lambda m: m.number), begins_us)
        self.advance(begins_us)

    @property
    def unbaked(self) -> list[Message]:
        return [
            message
            for message in self.held
            if self.highest_ready is None or message.number > self.highest_ready
        ]

    def fire_timers(self, until_us: int) -> None:
        """Also releases the held messages ``partial_after`` after the first arrival, before other events at that time."""
        if self.waits_for_start:
            self.start_by(until_us)
            if self.waits_for_start:
                return
        if self.partial_us is not None and self.partial_us <= until_us and not self.has_ended:
            super().fire_timers(self.partial_us - 1)
            if self.closed_at_us(self.partial_us - 1) is None:
                self.release_partial(self.partial_us)
        if not self.has_ended:
            super().fire_timers(until_us)

    def release_partial(self, now_us: int) -> None:
        """Skips the gaps up to a known last number and ends the epoch. Later messages arrive after its end."""
        for message in sorted(self.held, key=lambda m: m.number):
            self.highest_ready = (
                message.number if self.highest_ready is None else max(self.highest_ready, message.number)
            )
            super().release(message, now_us)
        if self.last_number is not None:
            self.highest_ready = (
                self.last_number if self.highest_ready is None else max(self.highest_ready, self.last_number)
            )
        self.has_ended, self.closed_by = True, "expiration"

    def closed_at_us(self, clock_us: int) -> int | None:
        if self.has_ended:
            return self.partial_us
        return super().closed_at_us(clock_us)

    def published_threshold(self, clock_us: int) -> int | None:
        """After a partial release, the threshold also includes a skipped last number."""
        return self.highest_ready if self.has_ended else super().published_threshold(clock_us)

    def accept(self, landed: Landed) -> None:
        super().accept(landed)
        has_key = (
            landed.position not in self.final_verdicts
            or self.final_verdicts[landed.position].reason != "invalid_key"
        )
        if self.partial_us is None and self.ruleset.partial_after_us is not None and has_key:
            self.partial_us = landed.effective_us + self.ruleset.partial_after_us
        if self.is_oversized_gap_after_last:
            self.resume_timers(landed.effective_us)

    @property
    def is_oversized_gap_after_last(self) -> bool:
        """Whether the message above an oversized gap turned out to be after the last number, which cancels the gap."""
        return (
            self.oversized_gap_below is not None
            and self.last_number is not None
            and self.oversized_gap_below > self.last_number
        )

    def bake(self, up_to: int, now_us: int) -> None:
        """Skips the gaps below a baked message.

        A gap larger than ``max_stand_ins`` blocks until it is completely filled.
        """
        for message in sorted(self.unbaked, key=lambda m: m.number):
            if message.number > up_to:
                break
            if self.ruleset.on_gap == "stand_in" and self.missing_below(message) > self.ruleset.max_stand_ins:
                self.oversized_gap_below = message.number
                break
            self.make_ready(message, now_us)
        self.advance(now_us)

    def missing_below(self, message: Message) -> int:
        """How many numbers are awaited below a message. With ``auto``, none are until a message is ready."""
        return (
            0 if self.awaited_number is None else (message.number - self.awaited_number) // self.ruleset.step
        )

    def make_ready(self, message: Message, now_us: int) -> None:
        self.highest_ready = message.number
        if self.ruleset.hold is None:
            self.release(message, now_us)

    def advance(self, now_us: int) -> None:
        """A held message becomes ready once its predecessor is ready."""
        held_by_number = {message.number: message for message in self.unbaked}
        while self.awaited_number is not None and self.awaited_number in held_by_number:
            self.make_ready(held_by_number[self.awaited_number], now_us)
        self.release_if_complete(now_us)
        if (
            self.oversized_gap_below is not None
            and self.highest_ready is not None
            and self.highest_ready >= self.oversized_gap_below
        ):
            self.resume_timers(now_us)

    def resume_timers(self, now_us: int) -> None:
        """The oversized gap is resolved. Overdue timers above it fire now."""
        self.oversized_gap_below = None
        self.earliest_us = now_us
        self.fire_timers(now_us)

    def release_if_complete(self, now_us: int) -> None:
        """``hold``: all held messages are released once the last number is known and ready."""
        if self.ruleset.hold is None or self.last_number is None or self.highest_ready is None:
            return
        if self.highest_ready >= self.last_number:
            self.whole_at_us = now_us if self.whole_at_us is None else self.whole_at_us
            for message in sorted(self.held, key=lambda m: m.number):
                self.release(message, now_us)

    def force_release(self, message: Message, now_us: int) -> None:
        """An overflow releases the message even with ``hold``."""
        self.highest_ready = (
            message.number if self.highest_ready is None else max(self.highest_ready, message.number)
        )
        self.release(message, now_us)
        self.advance(now_us)

    def release(self, message: Message, now_us: int) -> None:
        """With ``stand_in``, first releases a stand-in for each missing number below the message, at the same time."""
        missing = self.next_expected(self.threshold)
        if self.ruleset.on_gap == "stand_in" and missing is not None:
            for number in range(missing, message.number, self.ruleset.step):
                self.record_release(None, number, now_us)
        super().release(message, now_us)

    # -- arrivals

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        """A number off the grid of ``step`` is an ``invalid_key``. This is checked before the start.

        With a fixed start, the grid passes through it. With ``auto``, the first message judged fixes the
        grid, so every message can be judged on arrival. ``auto`` expects nothing before the first release, so
        it never gives ``before_start``.
        """
        origin = next(iter(self.first_copies), None) if self.start is None else self.start
        if origin is not None and (message.number - origin) % self.ruleset.step != 0:
            return "failure", "invalid_key"
        if self.start is not None and message.number < self.start:
            return "bypass", "before_start"
        return None

    def has_key(self, arrival: Arrival) -> bool:
        """Whether its key is valid for the sequence (see ``invalid_key``), regardless of earlier messages."""
        start = self.ruleset.start
        return start == "auto" or (arrival.key - start) % self.ruleset.step == 0

    def is_within_sequence(self, number: int) -> bool:
        """False if the number turned out to be after the last number before it became ready."""
        return (
            self.last_number is None
            or number <= self.last_number
            or (self.highest_ready is not None and number <= self.highest_ready)
        )

    def is_successor(self, before: Arrival, arrival: Arrival) -> bool:
        """Whether the sender sent this message directly after the other one."""
        return arrival.key == self.key_after(before.key)

    def key_after(self, key: int) -> int:
        if key + 1 == self.ruleset.wrap_at:
            return self.ruleset.wrap_to
        return key + self.numbering.sign * self.ruleset.step

    def declared_lasts(self, message: Message) -> set[int]:
        """A last flag declares the message's own number. A total declares ``start + (total - 1) * step``.

        A total of 0 is unknown. A total is ignored if the result exceeds 64 bits, or with
        ``start: auto``, where the first number is unknown.
        """
        declared: set[int] = set()
        total = message.arrival.sequence_total
        if message.arrival.is_last:
            declared.add(message.number)
        if total and self.start is not None:
            last_number = self.start + (total - 1) * self.ruleset.step
            if last_number <= HIGHEST:
                declared.add(last_number)
        return declared

    def declare_last(self, last_number: int, now_us: int) -> None:
        """The last number may already be ready when it is declared."""
        super().declare_last(last_number, now_us)
        self.release_if_complete(now_us)

    def judge(self, message: Message) -> None:
        """A message is a duplicate, or else late, or else held until its predecessors are ready.

        * A second copy of a number is a duplicate, whether the first is held, released or late.
        * It is a ``conflicting_duplicate`` if the bodies differ (null counts as a body) and the first is
          still held at the duplicate's effective arrival. Event order decides ties: the first is still held
          if the arrival that releases it has the same time but a later ingest position.
          With ``compares_every_copy``, the first need not be held.
        * With ``duplicates: replace``, it replaces a copy that is not ready.
        * A new number up to ``highest_ready`` was skipped or, with ``auto``, is below the first release. Its
          first copy is late, and further copies are duplicates.
        """
        first = self.first_copies.setdefault(message.number, message)
        if first is not message and self.ruleset.duplicates == "replace" and first in self.unbaked:
            self.replace_copy(first, message)
        elif first is not message:
            is_compared = self.ruleset.compares_every_copy or first in self.held
            conflicting = is_compared and first.arrival.body != message.arrival.body
            self.reject(message, "bypass", "conflicting_duplicate" if conflicting else "duplicate")
        elif self.highest_ready is not None and message.number <= self.highest_ready:
            self.reject(message, "bypass", "late")
        else:
            self.held.append(message)
            self.advance(message.effective_us)

    def replace_copy(self, older: Message, newest: Message) -> None:
        """``duplicates: replace``: until a number is ready, its newest copy replaces the older one.

        The older copy is bypassed as ``replaced`` when the newest arrives. The number keeps its deadline.
        """
        newest = replace(newest, baking_since_us=older.baking_since_us)
        self.held[self.held.index(older)] = newest
        self.first_copies[newest.number] = newest
        self.final_verdicts[older.position] = Verdict("bypass", "replaced", newest.effective_us)

    def drop(self, drop: Drop, now_us: int) -> bool:
        """Dropping the messages above an oversized gap resolves the gap. Overdue timers then fire.

        If the highest number is dropped, later numbers are compared with the next lower number that is held
        or ready.
        """
        self.fire_timers(now_us)
        was_held = any(message.number == self.highest for message in self.unbaked)
        is_applied = super().drop(drop, now_us)
        if was_held and self.highest is not None:
            below = [message.number for message in self.unbaked if message.number <= self.highest]
            self.highest = max(below, default=self.highest_ready)
        if is_applied and self.has_oversized_gap:
            self.resume_timers(now_us)
        return is_applied

    def is_after_end(self, message: Message) -> bool:
        """After a partial release, the end is the highest number that was released or skipped."""
        is_above = self.highest_ready is None or message.number > self.highest_ready
        return super().is_after_end(message) or (self.has_ended and is_above)

    def forget(self, message: Message) -> None:
        """Its number counts as not received, as after a last conflict."""
        del self.first_copies[message.number]

    # -- published state

    def is_suspended(self, clock_us: int) -> bool:
        """Whether a message has baked above a gap that ``on_gap`` does not skip.

        The suspension lasts until the gap is filled. The next gap then bakes as usual.
        """
        needs_operator = self.ruleset.on_gap == "suspend" or self.has_oversized_gap
        bake_time_us = self.ruleset.bake_time_us
        if not needs_operator or bake_time_us is None or self.awaited_number is None:
            return False
        return any(message.baking_since_us + bake_time_us <= clock_us for message in self.unbaked)

    def pending_verdict(self, clock_us: int) -> Verdict:
        """The reason is ``waiting_for_predecessor``, whatever the bake time.

        The awaited number blocks every held message. It need not be the nearest missing number below the
        message, and with ``hold`` it may be higher. With ``auto``, nothing is expected before the first
        release, so the reason is ``baking``. In a suspended sequence, the reason is ``suspended``.
        """
        is_suspended = self.is_suspended(clock_us)
        if not is_suspended and self.next_expected(self.published_threshold(clock_us)) is None:
            return Verdict("pending", "baking", None)
        reason: Reason = "suspended" if is_suspended else "waiting_for_predecessor"
        return Verdict("pending", reason, None, blocked_by=self.published(self.awaited_number))

    def missing_ranges(self, threshold: int | None) -> tuple[MissingRange, ...]:
        """The gaps from the start to the last number or, if that is unknown, to the highest received.

        Gaps up to ``highest_ready`` are skipped, and the others are open. A late number has arrived, so it
        splits its range. With ``auto``, the first release is the start, and there are no ranges until then.
        """
        step = self.ruleset.step
        low = self.releases[0].number if self.start is None and threshold is not None else self.start
        high = max(self.first_copies, default=None) if self.last_number is None else self.last_number
        if low is None or high is None or self.awaited_number is None:
            return ()
        skipped_status: GapStatus = "stood_in" if self.ruleset.on_gap == "stand_in" else "skipped"
        received = sorted(number for number in self.first_copies if low <= number <= high)
        gaps: list[MissingRange] = []
        expected = low
        for number in [*received, high + step]:
            if number > expected:
                has_ended = self.has_ended or self.restarted_us is not None
                is_skipped = has_ended or expected < self.awaited_number
                status = skipped_status if is_skipped else "open"
                gaps.append(MissingRange(expected, number - step, status))
            expected = number + step
        return tuple(gaps)
