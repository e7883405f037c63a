"""The rules that all algorithms share: held messages, timers, the threshold, the last number and snapshots."""

from abc import ABC, abstractmethod
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import Literal

from .contract import (
    Arrival,
    Claim,
    Drop,
    MissingRange,
    Moment,
    Outcome,
    Reason,
    Ruleset,
    SequenceStatus,
    Snapshot,
    StandIn,
    Verdict,
)
from .numbering import Numbering, numbering_of


class BufferOverflowError(Exception):
    """``on_overflow: fail``: the run stops and writes nothing."""


@dataclass(frozen=True)
class Landed:
    """A message or claim with its ingest position and its effective arrival."""

    position: int
    effective_us: int
    arrival: Arrival | Claim
    event_order: Moment
    """The event order that defines "before" everywhere."""

    precedes_timers: bool = False
    """Whether it is judged just before the timers due at its time. This applies to a candidate whose wait has ended."""

    counts: bool = True
    """Whether later numbers are compared with it."""


@dataclass(frozen=True)
class Message:
    """A message that has arrived, with the number it is ordered by."""

    position: int
    effective_us: int
    arrival: Arrival
    number: int
    event_order: Moment
    baking_since_us: int
    """When its number began to bake: at its own arrival, or at that of the first copy if it replaced one."""

    @property
    def release_order(self) -> tuple[int, Moment]:
        """The release order: by number, and equal numbers in order of arrival."""
        return self.number, self.event_order


@dataclass(frozen=True)
class Release:
    """The release of a message or a stand-in.

    ``due_us`` is when it became ready, and ``released_us`` is when it is released. They differ only with a
    heartbeat.
    """

    position: int | None
    number: int
    due_us: int
    released_us: int
    release_position: int


@dataclass
class Buffer(ABC):
    """The state of one sequence.

    A run judges each arrival after the timers due by then. It then fires the remaining timers, enforces
    ``session_size`` and takes a snapshot.
    """

    ruleset: Ruleset
    held: list[Message] = field(default_factory=list)
    final_verdicts: dict[int, Verdict] = field(default_factory=dict)
    releases: list[Release] = field(default_factory=list)
    judged: dict[int, Message] = field(default_factory=dict)
    claims: list[tuple[int, int]] = field(default_factory=list)
    whole_at_us: int | None = None
    newcomers: list[Message] = field(default_factory=list)
    accepted: list[Message] = field(default_factory=list)
    highest_received: int | None = None
    threshold: int | None = None
    threshold_due_us: int | None = None
    last_number: int | None = None
    last_declared_us: int = 0
    earliest_us: int | None = None
    closed_by: Literal["completion", "expiration", "restart"] = "completion"
    highest: int | None = None
    restarted_us: int | None = None

    def __post_init__(self) -> None:
        self.numbering: Numbering = numbering_of(self.ruleset)

    # -- rules that differ between algorithms

    @abstractmethod
    def fire_timers(self, until_us: int) -> None:
        """Fires all timers that are due by ``until_us``, in time order."""

    @abstractmethod
    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        """The verdict of a message whose key alone rules it out."""

    @abstractmethod
    def declared_lasts(self, message: Message) -> set[int]:
        """The last numbers this message declares: none, one, or two that contradict each other."""

    @abstractmethod
    def judge(self, message: Message) -> None:
        """Holds, releases or bypasses an eligible message."""

    @abstractmethod
    def force_release(self, message: Message, now_us: int) -> None:
        """Releases a message despite any gap below it, along with the messages that waited only for it."""

    @abstractmethod
    def pending_verdict(self, clock_us: int) -> Verdict:
        """Why a held message is held."""

    @abstractmethod
    def forget(self, message: Message) -> None:
        """Treats a message that overflowed or was dropped as if it had never arrived."""

    @property
    def waiting(self) -> list[Message]:
        """The held messages that are not ready."""
        return self.held

    def begin_at(self, number: int) -> None:
        """Expects this number first, regardless of the ruleset's ``start``."""
        raise ValueError("only contiguous numbers have a start")

    def close_for_restart(self, now_us: int) -> None:
        """The sender restarts: held messages are released, or fail."""
        self.restarted_us, self.closed_by = now_us, "restart"

    def is_too_far_ahead(self, message: Message) -> bool:
        """Whether a message is beyond ``max_gap``."""
        return False

    def is_claimed(self, message: Message) -> bool:
        """Whether a claim of the message's id is remembered."""
        return False

    def accept_claim(self, claim: Claim, now_us: int) -> None:
        """Applies a claim, which marks a point in the key order."""
        raise ValueError("this mode does not support claims")

    def next_expected(self, threshold: int | None) -> int | None:
        """The number expected after a threshold, if numbers are contiguous."""
        return None

    def is_suspended(self, clock_us: int) -> bool:
        """Whether the held messages wait for an operator to resolve a gap."""
        return False

    def missing_ranges(self, threshold: int | None) -> tuple[MissingRange, ...]:
        """The numbers that never arrived. ``threshold`` is the highest released number."""
        return ()

    # -- events

    def change_bake_time(self, bake_time_us: int, from_us: int | None) -> None:
        """Changes the bake time. A timer that has already run for the new duration is due at ``from_us``."""
        self.ruleset = replace(self.ruleset, bake_time_us=bake_time_us)
        self.earliest_us = from_us

    def accept(self, landed: Landed) -> None:
        """Judges one message or claim at its effective arrival.

        * Timers due at or before that time fire first. So a message is late if a higher key bakes at the same
          time (``late(k)`` holds for ``a >= T + ...``). A claim misses a message that bakes at the same time.
          A message that arrives as a session ends starts the next session.
        * With ``T = 0``, a message's own timer fires before the next arrival. So ties in ``a`` are judged by
          ingest position.
        * The checks run in this order: invalid key, before start, claimed, last conflict, after last,
          duplicate, late.
        * A message that fails one check takes no part in the later ones. With an invalid key, or before the
          start, it declares no last number. With a last conflict, it neither occupies its number nor starts a
          timer.
        * The first last flag or total to arrive wins, even if its message is a duplicate, late, claimed, or
          above the last number that it declares.
        """
        self.fire_timers(landed.effective_us - (1 if landed.precedes_timers else 0))
        if isinstance(landed.arrival, Claim):
            self.accept_claim(landed.arrival, landed.effective_us)
            missing_id = Verdict("failure", "missing_key", landed.effective_us)
            self.final_verdicts[landed.position] = (
                missing_id if landed.arrival.identity is None else Verdict("nohit", None, None)
            )
            return
        message = self.message_of(landed)
        self.judged[message.position] = message
        rejected = self.rejection(message)
        if rejected is not None:
            self.reject(message, *rejected)
            return
        declared = self.declared_lasts(message)
        known = set() if self.last_number is None else {self.last_number}
        contradicts = len(declared) > 1 or bool(declared and known and declared != known)
        too_far_ahead = self.is_too_far_ahead(message)
        if declared and not known and not contradicts and not too_far_ahead:
            self.declare_last(declared.pop(), message.effective_us)
        if self.is_claimed(message):
            self.reject(message, "bypass", "claimed")
        elif contradicts:
            self.reject(message, "failure", "last_conflict")
        elif self.is_after_end(message):
            self.reject(message, "bypass", "after_last")
        elif too_far_ahead:
            self.reject(message, "bypass", "too_far_ahead")
        else:
            reach = self.reach(message)
            if landed.counts:
                self.highest = reach if self.highest is None else max(self.highest, reach)
            highest = self.highest_received
            self.highest_received = reach if highest is None else max(highest, reach)
            self.newcomers.append(message)
            self.accepted.append(message)
            self.judge(message)

    def is_after_end(self, message: Message) -> bool:
        """Whether the message lies beyond the end of its sequence."""
        return self.last_number is not None and self.reach(message) > self.last_number

    def reach(self, message: Message) -> int:
        """The highest number that a message covers. This is its own number, unless it spans several."""
        return message.number

    def message_of(self, landed: Landed) -> Message:
        """The message that has landed, with the number it is ordered by."""
        assert isinstance(landed.arrival, Arrival)
        number = self.numbering.number_of(landed.arrival.key)
        return Message(
            landed.position,
            landed.effective_us,
            landed.arrival,
            number,
            landed.event_order,
            baking_since_us=landed.effective_us,
        )

    def identity_of(self, message: Message) -> str:
        """The id that makes a message with the same key a duplicate. There is none if duplicates are kept."""
        identity = message.arrival.message_id
        return identity if self.ruleset.duplicates == "bypass" else f"{identity} {message.position}"

    def declare_last(self, last_number: int, now_us: int) -> None:
        """Records the last number. Held messages above it are bypassed as ``after_last``.

        Their timers are cancelled, so they no longer bake lower numbers. Their ``bypassed_at`` is their own
        effective arrival. Released messages stay released.
        """
        self.last_number = last_number
        self.last_declared_us = now_us
        self.highest = None if self.highest is None else min(self.highest, last_number)
        for message in [held for held in self.held if self.reach(held) > last_number]:
            self.held.remove(message)
            self.reject(message, "bypass", "after_last")

    def drop(self, drop: Drop, now_us: int) -> bool:
        """Drops the waiting messages in a range. Returns whether there were any.

        Timers that are due fire first. A ready message is not dropped, even if it still waits for a heartbeat
        or for the rest of its sequence. Skipped ranges and late verdicts do not change. A dropped number may
        arrive again, and no longer counts as the highest received.
        """
        self.fire_timers(now_us)
        numbers = sorted(map(self.numbering.published, (drop.from_number, drop.to_number)))
        dropped = [message for message in self.waiting if numbers[0] <= message.number <= numbers[1]]
        for message in dropped:
            self.held.remove(message)
            self.forget(message)
            self.final_verdicts[message.position] = Verdict("failure", "dropped", now_us)
        rejections = ("dropped", "duplicate", "conflicting_duplicate", "replaced", "overflow")
        if dropped:
            self.highest_received = max(
                (
                    self.reach(message)
                    for message in self.accepted
                    if message.position not in self.final_verdicts
                    or self.final_verdicts[message.position].reason not in rejections
                ),
                default=None,
            )
        return bool(dropped)

    def enforce_session_size(self, clock_us: int) -> None:
        """Enforces ``session_size`` on the messages that are held at the end of a run.

        * ``release``: the lowest are released at the run's clock until the rest fit. As in any release,
          messages that waited only for them are released too.
        * ``bypass``: the newest messages that this run judged are bypassed. A message after the clock has not
          been judged yet.
        """
        size = self.ruleset.session_size
        newcomers = sorted(
            (message for message in self.newcomers if message in self.held), key=lambda m: m.event_order
        )
        self.newcomers.clear()
        if size is None:
            return
        if self.ruleset.on_overflow == "fail" and len(self.held) > size:
            raise BufferOverflowError(f"session_size is {size}, but {len(self.held)} messages would be held")
        while len(self.held) > size and self.ruleset.on_overflow == "release":
            self.force_release(min(self.held, key=lambda m: m.release_order), clock_us)
        while len(self.held) > size and newcomers:
            message = newcomers.pop()
            self.held.remove(message)
            self.forget(message)
            self.reject(message, "bypass", "overflow")

    # -- verdicts

    def reject(self, message: Message, outcome: Outcome, reason: Reason) -> None:
        """Records a bypass or a failure at the message's effective arrival.

        ``late_by`` counts from when the threshold reached its current value, ignoring the heartbeat. A later
        release of an equal key does not reset it. It is None if nothing has been released (``hold``).
        """
        late_by_us = None
        if reason == "late" and self.threshold_due_us is not None:
            late_by_us = message.effective_us - self.threshold_due_us
        self.final_verdicts[message.position] = Verdict(
            outcome, reason, message.effective_us, late_by_us=late_by_us
        )

    def release(self, message: Message, now_us: int) -> None:
        """Releases a message and raises the threshold."""
        if message in self.held:
            self.held.remove(message)
        self.record_release(message.position, self.reach(message), now_us)
        self.raise_threshold(self.reach(message), now_us)

    def record_release(self, position: int | None, number: int, now_us: int) -> None:
        """Assigns the next release position. The release takes effect at the next tick of the heartbeat."""
        self.releases.append(Release(position, number, now_us, self.tick(now_us), len(self.releases) + 1))

    def tick(self, now_us: int) -> int:
        """Rounds a time up to a tick of the heartbeat, if there is one."""
        tick_us = self.ruleset.heartbeat_us or 1
        return -(-now_us // tick_us) * tick_us

    def raise_threshold(self, number: int, now_us: int) -> None:
        """Raises the threshold. Only numbers above it can still be released in order."""
        if self.threshold is None or number > self.threshold:
            self.threshold = number
            self.threshold_due_us = now_us

    # -- published state

    def published_threshold(self, clock_us: int) -> int | None:
        """The highest number released by the clock."""
        return max((r.number for r in self.releases if r.released_us <= clock_us), default=None)

    def closed_at_us(self, clock_us: int) -> int | None:
        """A sequence completes once its last number is known, and that number or a higher one has been released.

        If the last number is below the first, there is nothing to wait for. A claim of the last number also
        completes the sequence, at its tick. A closed sequence stays closed, even if an equal key arrives
        later.
        """
        if self.restarted_us is not None:
            return self.restarted_us if self.restarted_us <= clock_us else None
        if self.last_number is None:
            return None
        completion_times = [
            release.released_us for release in self.releases if release.number >= self.last_number
        ]
        completion_times += [self.tick(at_us) for at_us, number in self.claims if number >= self.last_number]
        if self.whole_at_us is not None and not completion_times:
            completion_times.append(self.whole_at_us)
        first = self.next_expected(None)
        if first is not None and first > self.last_number:
            completion_times.append(self.last_declared_us)
        closed_us = max(min(completion_times), self.last_declared_us) if completion_times else None
        return closed_us if closed_us is not None and closed_us <= clock_us else None

    def snapshot(self, clock_us: int, landed: Iterable[Landed]) -> Snapshot:
        """The published state at a run's clock.

        A heartbeat changes no decision, but a ready message stays pending until its tick.
        """
        verdicts = dict(self.final_verdicts)
        for message in self.held:
            verdicts[message.position] = self.pending_verdict(clock_us)
        stand_ins: list[StandIn] = []
        for release in self.releases:
            is_released = release.released_us <= clock_us
            if release.position is not None:
                verdicts[release.position] = (
                    Verdict("released", None, release.released_us, release.release_position)
                    if is_released
                    else Verdict("pending", "baking", None)
                )
            elif is_released:
                number = self.numbering.published(release.number)
                stand_ins.append(StandIn(number, release.released_us, release.release_position))
        after_clock = Verdict("pending", "after_clock", None)
        threshold = self.published_threshold(clock_us)
        closed_at_us = self.closed_at_us(clock_us)
        status: SequenceStatus = (
            "closed" if closed_at_us is not None else "suspended" if self.is_suspended(clock_us) else "open"
        )
        numbers = [
            self.judged[one.position].number if one.position in self.judged else None for one in landed
        ]
        # A closed sequence releases nothing more, so a gap above its threshold gets no stand-in.
        gaps = [
            MissingRange(gap.range_start, gap.range_end, "skipped")
            if gap.status == "stood_in"
            and status == "closed"
            and (threshold is None or gap.range_start > threshold)
            else gap
            for gap in self.missing_ranges(threshold)
        ]
        return Snapshot(
            clock_us=clock_us,
            verdicts=tuple(verdicts.get(one.position, after_clock) for one in landed),
            numbers=tuple(self.published(number) for number in numbers),
            stand_ins=tuple(stand_ins),
            next_expected=self.published(self.next_expected(threshold)),
            highest_released=self.published(threshold),
            highest_received=self.published(self.highest_received),
            last_number=self.published(self.last_number),
            status=status,
            missing_ranges=tuple(map(self.published_range, gaps)),
            closed_at_us=closed_at_us,
            closed_by=None if closed_at_us is None else self.closed_by,
        )

    def published(self, number: int | None) -> int | None:
        return None if number is None else self.numbering.published(number)

    def published_range(self, gap: MissingRange) -> MissingRange:
        ends = self.numbering.published(gap.range_start), self.numbering.published(gap.range_end)
        return MissingRange(min(ends), max(ends), gap.status)
