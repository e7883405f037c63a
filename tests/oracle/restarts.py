"""Senders that restart under the same id (``restart``), numbers too far ahead (``max_gap``), and ``reopen_after``."""

from collections.abc import Callable, Iterable
from copy import copy, deepcopy
from dataclasses import replace

from .buffer import Buffer, Landed, Message
from .contract import Arrival, Drop, Ruleset, Snapshot, Verdict
from .epochs import EpochBuffer
from .numbered import NumberedBuffer
from .numbering import WindowNumbering

REMEMBERED_DECLARATIONS = 100


class RestartBuffer(EpochBuffer):
    """One buffer per epoch. A restart or ``reopen`` starts the next epoch.

    ``candidate`` is a message outside the current epoch's window. It waits until its epoch is known.
    """

    def __init__(self, new_buffer: Callable[[], Buffer], ruleset: Ruleset) -> None:
        super().__init__(new_buffer)
        self.ruleset = ruleset
        self.candidate: Landed | None = None
        self.arrived_us: int | None = None
        self.declarations: list[tuple[int | None, str]] = []

    @property
    def newest(self) -> NumberedBuffer:
        newest = self.epochs[-1]
        assert isinstance(newest, NumberedBuffer)
        return newest

    # -- events

    def accept(self, landed: Landed) -> None:
        """Judges one arrival.

        * If it confirms the candidate, an epoch opens at its arrival and contains both. Otherwise the
          candidate is judged just before it.
        * It then opens an epoch if it declares a restart, ends a period of inactivity, or duplicates a number
          with a different body. The first message of a sequence has no epoch to end.
        * If it is outside the epoch's window, it becomes the next candidate.
        * A copy of a declaration does neither.
        * A message with an ``invalid_key`` is not part of the sequence. It confirms nothing and ends nothing.
        """
        assert isinstance(landed.arrival, Arrival)
        self.fire_timers(landed.effective_us)
        if not self.newest.has_key(landed.arrival):
            self.judge(landed)
            return
        inactive_since_us, self.arrived_us = self.arrived_us, landed.effective_us
        declaration = self.declaration_of(landed.arrival)
        is_copy = declaration in self.declarations
        if declaration and not is_copy:
            self.declarations = [*self.declarations, declaration][-REMEMBERED_DECLARATIONS:]
        declares = declaration is not None and inactive_since_us is not None
        candidate, self.candidate = self.candidate, None
        if candidate is not None and self.confirms(candidate, landed):
            self.restart(candidate, landed.effective_us)
            self.judge(self.moved(candidate, landed.effective_us))
            self.judge(landed)
            return
        if candidate is not None:
            self.judge_candidate(candidate, landed.effective_us)
            # Without a bake time it is ready at once, and may have ended the epoch.
            self.newest.fire_timers(landed.effective_us)
        begins = (
            declares or self.ends_inactivity(inactive_since_us, landed) or self.conflicts_with_held(landed)
        )
        if begins and not is_copy and self.can_restart(landed):
            self.restart(landed, landed.effective_us)
            self.judge(landed)
            return
        if self.is_outside(landed) and not is_copy and self.can_restart(landed):
            self.candidate = landed
            return
        self.reopen_or_judge(landed)

    def fire_timers(self, until_us: int) -> None:
        """Fires bake timers in time order. A candidate waits until ``within`` has passed or its epoch ends."""
        while self.candidate is not None:
            due_us = self.candidate_due_us()
            baked_us = self.next_baked_us()
            if baked_us is not None and baked_us <= until_us and (due_us is None or baked_us < due_us):
                trial = deepcopy(self.newest)
                was_closed = trial.closed_at_us(baked_us) is not None
                trial.fire_timers(baked_us)
                if was_closed or trial.closed_at_us(baked_us) is None:
                    self.newest.fire_timers(baked_us)
                    continue
                due_us = baked_us
            if due_us is None or due_us > until_us:
                break
            candidate, self.candidate = self.candidate, None
            self.judge_candidate(candidate, due_us, precedes_timers=True)
        self.newest.fire_timers(until_us)

    def candidate_due_us(self) -> int | None:
        within_us = self.ruleset.restart_within_us
        assert self.candidate is not None
        return None if within_us is None else self.candidate.effective_us + within_us

    def next_baked_us(self) -> int | None:
        newest = self.newest
        if newest.bake_time_us is None or not newest.unbaked:
            return None
        return min(message.effective_us for message in newest.unbaked) + newest.bake_time_us

    def drop(self, drop: Drop, now_us: int) -> bool:
        """Drops messages of the newest epoch. A candidate has no epoch, so it keeps waiting.

        A drop does not apply if numbers are compared and a gap can exceed ``max_stand_ins``
        (docs/decisions/0025).
        """
        if self.ruleset.compares and self.ruleset.on_gap == "stand_in":
            return False
        self.fire_timers(now_us)
        return self.newest.drop(drop, now_us)

    # -- classifying an arrival

    def confirms(self, candidate: Landed, landed: Landed) -> bool:
        """Whether it is the candidate's successor."""
        assert isinstance(candidate.arrival, Arrival)
        assert isinstance(landed.arrival, Arrival)
        return self.newest.is_successor(candidate.arrival, landed.arrival)

    def declaration_of(self, arrival: Arrival) -> tuple[int | None, str] | None:
        """The restart that it declares. A copy has the same number and body, or without a body the same id."""
        if not (self.ruleset.restart_declared and arrival.declares_restart):
            return None
        return arrival.key, arrival.message_id if arrival.body is None else arrival.body

    def ends_inactivity(self, since_us: int | None, landed: Landed) -> bool:
        silence_us = self.ruleset.restart_silence_us
        return (
            silence_us is not None and since_us is not None and landed.effective_us >= since_us + silence_us
        )

    def conflicts_with_held(self, landed: Landed) -> bool:
        """Whether a held message has the same number and a different body."""
        message = self.as_message(landed)
        first = self.newest.first_copies.get(message.number)
        return (
            self.ruleset.restart_repeat
            and first is not None
            and first in self.newest.held
            and first.arrival.body != message.arrival.body
        )

    def is_outside(self, landed: Landed) -> bool:
        """Whether it is outside the window around the epoch's highest number, or initially around the expected number."""
        newest = self.newest
        reference = self.reference
        if not self.ruleset.restarts or reference is None:
            return False
        backward, forward = self.ruleset.window
        assert landed.arrival.key is not None
        if self.ruleset.wrap_at is not None:
            assert backward is not None
            assert forward is not None
            range_of_numbers = self.ruleset.wrap_at - self.ruleset.wrap_to
            ahead = (landed.arrival.key - reference) % range_of_numbers
            return ahead > forward and range_of_numbers - ahead > backward
        distance = newest.numbering.number_of(landed.arrival.key) - reference
        return (forward is not None and distance > forward) or (backward is not None and -distance > backward)

    @property
    def reference(self) -> int | None:
        newest = self.newest
        return newest.start if newest.highest is None else newest.highest

    def can_restart(self, landed: Landed) -> bool:
        """Whether it could start an epoch. It must declare at most one last number, and not lie beyond it."""
        empty = self.buffer_from(landed)
        message = empty.message_of(landed)
        declared = empty.declared_lasts(message)
        return len(declared) < 2 and all(empty.reach(message) <= last for last in declared)

    # -- epochs

    def buffer_from(self, landed: Landed) -> NumberedBuffer:
        """An empty buffer that expects the number of this message first; extended numbers begin at its counter."""
        buffer = self.new_buffer()
        assert isinstance(buffer, NumberedBuffer)
        assert landed.arrival.key is not None
        number = buffer.numbering.sign * landed.arrival.key
        if isinstance(buffer.numbering, WindowNumbering):
            buffer.numbering.current = number
        buffer.begin_at(number)
        return buffer

    def restart(self, first: Landed, now_us: int) -> None:
        """Closes the current epoch if it is open, and starts a new one."""
        self.newest.fire_timers(now_us)
        if self.newest.closed_at_us(now_us) is None:
            self.newest.close_for_restart(now_us)
        self.epochs.append(self.buffer_from(first))

    def judge_candidate(self, candidate: Landed, now_us: int, precedes_timers: bool = False) -> None:
        """Judges an unconfirmed candidate in the old epoch as if it arrived now.

        Later numbers are not compared with it.
        """
        self.reopen_or_judge(self.moved(candidate, now_us, precedes_timers, counts=False))

    def moved(
        self, landed: Landed, now_us: int, precedes_timers: bool = False, counts: bool = True
    ) -> Landed:
        return replace(landed, effective_us=now_us, precedes_timers=precedes_timers, counts=counts)

    def reopen_or_judge(self, landed: Landed) -> None:
        """``reopen``: an arrival after the end opens an epoch, unless it is a duplicate within ``reopen_after``."""
        if not landed.precedes_timers:
            self.newest.fire_timers(landed.effective_us)
        closed_us = self.newest.closed_at_us(landed.effective_us)
        if self.ruleset.reopen and closed_us is not None and self.can_reopen(landed):
            after_us = self.ruleset.reopen_after_us
            number = self.as_message(landed).number
            is_duplicate = (
                after_us is not None
                and landed.effective_us < closed_us + after_us
                and number in self.newest.first_copies
                and self.newest.is_within_sequence(number)
            )
            if not is_duplicate:
                self.epochs.append(self.new_buffer())
                landed = replace(landed, counts=True)
        self.judge(landed)

    def can_reopen(self, landed: Landed) -> bool:
        empty = self.new_buffer()
        return super().can_reopen(landed) and not empty.is_too_far_ahead(empty.message_of(landed))

    def judge(self, landed: Landed) -> None:
        self.epoch_of[landed.position] = len(self.epochs)
        self.newest.accept(self.numbered(landed))

    def as_message(self, landed: Landed) -> Message:
        """The message as the newest epoch would number it. The epoch is not changed."""
        numbered = self.numbered(landed)
        trial = copy(self.newest)
        trial.numbering = deepcopy(trial.numbering)
        return trial.message_of(numbered)

    def numbered(self, landed: Landed) -> Landed:
        """Prepares to extend its counter from the epoch's highest number."""
        numbering = self.newest.numbering
        if isinstance(numbering, WindowNumbering):
            numbering.current = self.reference
        return landed

    def snapshot(self, clock_us: int, landed: Iterable[Landed]) -> Snapshot:
        landed = list(landed)
        snapshot = super().snapshot(clock_us, landed)
        if self.candidate is None:
            return snapshot
        waits = Verdict("pending", "awaiting_confirmation", None)
        verdicts = [
            waits if one.position == self.candidate.position else verdict
            for one, verdict in zip(landed, snapshot.verdicts, strict=True)
        ]
        return replace(snapshot, verdicts=tuple(verdicts))
