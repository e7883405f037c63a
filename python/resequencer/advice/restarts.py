"""Find the arrivals that follow a probable restart of a sender's counter.

Such an arrival looks as late as the counter was old, but no bake time is meant to wait for it.
A *rise* is an arrival that raises the highest number of its sequence, and a *stretch* is the arrivals between
two rises. After a restart, one stretch counts through the old numbers again. A backlog differs, because it
fills one gap with new numbers. A resend differs, because it is fast.
"""

from dataclasses import dataclass

import numpy as np
import pandas as pd

from resequencer.advice.history import Booleans, Floats, Integers

FEWEST_RISES = 3
"""The highest number must have risen this often before, so that the counter has a usual pace."""
FEWEST_NUMBERS = 3
"""Different numbers in a stretch. Fewer are stray messages."""
FEWEST_REUSED, FEWEST_REUSED_AMID_DISORDER = 2, 8
"""Numbers of the stretch that had arrived before it. Where messages are often delayed, so are copies."""
LEAST_REUSED_SHARE = 0.25
"""Their share of the stretch. It is low, because the first count had losses."""
FEWEST_UNUSED = 10
"""New low numbers that no higher one has followed. They are the evidence until old numbers are reused."""
MOST_SPEED_UP = 8
"""A stretch that counts more than this many times as fast as usual is a resend."""
FEWEST_PASSED = 20
"""Numbers that a counter must have passed before a repeat of its first one is more than a delayed copy."""
_MIXED_ARRIVALS = 10
"""Delayed messages of the old count can end a stretch, so a restart may lie this many arrivals before one."""


def follows_restart(sequence: Integers, number: Integers, arrival_us: Integers) -> Booleans:
    """Flag the arrivals from each probable restart until the counter passes its old highest number.

    Args:
        sequence: which sequence each arrival belongs to. The rows may be in any order, and include copies.
        number: its number; numbers count up.
        arrival_us: its time, in microseconds.
    """
    order = np.lexsort((number, arrival_us, sequence))
    flagged = np.zeros(len(order), dtype=np.bool_)
    if not len(order):
        return flagged
    rows = _Rows(sequence[order], number[order], arrival_us[order])
    for stretch in rows.suspects():
        if stretch.is_restart():
            # The new count can still be out of order where it passes the old one.
            after = slice(stretch.restart(), stretch.sequence_end)
            flagged[order[after]] |= rows.number[after] <= rows.highest[stretch.rise]
    return flagged


class _Rows:
    """Arrivals in order of sequence and time. Each attribute has one value per arrival."""

    def __init__(self, sequence: Integers, number: Integers, arrival_us: Integers) -> None:
        self.number, self.arrival_us = number, arrival_us
        self.is_first = _changes(sequence)
        by_sequence = pd.Series(number).groupby(sequence)
        self.lowest, self.highest = by_sequence.cummin().to_numpy(), by_sequence.cummax().to_numpy()
        self.is_low = number < self.lowest / 2 + self.highest / 2
        """Whether the number is in the lower half of those so far."""
        self.is_rise = self.is_first | _changes(self.highest)
        self.stretch = np.cumsum(self.is_rise) - 1
        by_number = np.lexsort((number, sequence))
        is_new = _changes(sequence[by_number]) | _changes(number[by_number])
        self.is_new, self.is_reused = np.empty_like(is_new), np.empty_like(is_new)
        """Whether it is the first arrival of its number, or else the first one in a later stretch."""
        self.is_new[by_number] = is_new
        self.is_reused[by_number] = ~is_new & _changes(self.stretch[by_number])

    def suspects(self) -> list[_Stretch]:
        """The stretches that go far back, and are long enough to be judged or repeat the lowest number."""
        rises = np.flatnonzero(self.is_rise)
        ends = np.append(rises[1:], len(self.number))
        is_first = self.is_first[rises]
        sequence = np.cumsum(is_first) - 1
        firsts = np.flatnonzero(is_first)
        rises_before = np.arange(len(rises)) - firsts[sequence]

        def count(which: Booleans) -> Integers:
            return np.bincount(self.stretch[which & ~self.is_rise], minlength=len(rises))

        new, reused = count(self.is_new), count(self.is_reused)
        is_long = (rises_before >= FEWEST_RISES) & (new + reused >= FEWEST_NUMBERS)
        may_begin_again = (new > 0) & (count(self.is_reused & (self.number == self.lowest)) > 0)
        is_suspect = (is_long | may_begin_again) & (count(self.is_low) > 0)
        paces_us = np.append(np.nan, _paces_us(self.number[rises], self.arrival_us[rises]))
        steps = np.append(0, np.diff(self.number[rises]))
        facts = pd.DataFrame({"pace_us": paces_us, "is_step": steps == 1}, dtype=np.float64)
        facts[is_first] = np.nan
        usual_us = facts["pace_us"].groupby(sequence).median().to_numpy()
        step_share = facts["is_step"].groupby(sequence).mean().to_numpy()
        delayed_before = np.cumsum(new + reused) - new - reused
        delayed_before -= delayed_before[firsts][sequence]
        bounds = np.append(rises[firsts], len(self.number))
        return [
            _Stretch(
                self,
                rise=int(rises[one]),
                end=int(ends[one]),
                sequence_begin=int(bounds[sequence[one]]),
                sequence_end=int(bounds[sequence[one] + 1]),
                usual_pace_us=usual_us[sequence[one]],
                is_counter=step_share[sequence[one]] >= 0.25,
                was_in_order=delayed_before[one] * 20 <= rises_before[one],
                is_long=bool(is_long[one]),
            )
            for one in np.flatnonzero(is_suspect)
        ]


@dataclass(frozen=True)
class _Stretch:
    """The rows after `rise` and before `end`, with facts about their sequence."""

    rows: _Rows
    rise: int
    end: int
    sequence_begin: int
    sequence_end: int
    usual_pace_us: float
    """The median time per number."""
    is_counter: bool
    """Whether its numbers often rise by 1, which times do not."""
    was_in_order: bool
    """Whether at most one in 20 of its earlier numbers was delayed."""
    is_long: bool
    """Whether it has FEWEST_NUMBERS, and follows FEWEST_RISES."""

    @property
    def own(self) -> slice:
        return slice(self.rise + 1, self.end)

    def is_restart(self) -> bool:
        """A short stretch counts only if it begins again."""
        if self.is_long and self.counts_up() and self.keeps_pace() and self.is_no_backlog():
            return True
        return self.begins_again() and self.keeps_pace()

    def begins_again(self) -> bool:
        """Whether it repeats the first number of an orderly sender, and then only rises, with a new loss."""
        rows, own = self.rows, self.own
        numbers = rows.number[own][rows.is_new[own] | rows.is_reused[own]]
        first, high = int(rows.number[self.sequence_begin]), int(numbers.max())
        # A backlog leaves no number out.
        known = np.unique(rows.number[self.sequence_begin : self.end])
        return bool(
            self.was_in_order
            and int(rows.highest[self.rise]) - first >= FEWEST_PASSED
            and numbers[0] == first
            and (numbers[1:] > numbers[:-1]).all()
            and (known <= high).sum() <= high - first
        )

    def counts_up(self) -> bool:
        """Shuffled messages fall as often as they rise, and jump through the whole range."""
        steps = np.diff(self.rows.number[self.own]).astype(np.float64)
        up, down = (steps > 0).sum(), (steps < 0).sum()
        if up >= 4 * down:
            return True
        span = float(self.rows.highest[self.rise]) - float(self.rows.lowest[self.end - 1])
        is_local = np.median(abs(steps[steps != 0])) <= span / 10
        return bool((up >= 10 and up >= 2 * down) or (up >= 20 and is_local))

    def keeps_pace(self) -> bool:
        """Whether it counts about as slowly as the sender usually does."""
        number, arrival_us = self.rows.number[self.own], self.rows.arrival_us[self.own]
        paces = [_paces_us(number, arrival_us)]
        # Reordering shortens the time between neighbours, so also measure the rises of the new count.
        is_low = self.rows.is_low[self.own]
        is_rise = _changes(np.maximum.accumulate(number[is_low]))
        if is_rise.sum() > FEWEST_RISES:
            paces.append(_paces_us(number[is_low][is_rise], arrival_us[is_low][is_rise]))
        slowest_us = max((np.nanmedian(one) for one in paces if not np.isnan(one).all()), default=0)
        return bool(slowest_us > 0 and slowest_us * MOST_SPEED_UP >= self.usual_pace_us)

    def is_no_backlog(self) -> bool:
        """Whether its numbers are other than the missing ones."""
        rows, own = self.rows, self.own
        new, reused = (rows.number[own][which[own]] for which in (rows.is_new, rows.is_reused))
        lowest, highest = int(rows.lowest[self.rise]), int(rows.highest[self.rise])
        below, is_newest = (new < lowest).sum(), self.end == self.sequence_end
        fewest = FEWEST_REUSED if self.was_in_order else FEWEST_REUSED_AMID_DISORDER
        if len(reused) >= max(fewest, LEAST_REUSED_SHARE * (len(reused) + len(new) - below)):
            return True
        if is_newest and below >= FEWEST_UNUSED:
            return True
        # The rest covers a first count that lost most of its numbers, so that few can be reused.
        low, high = int(rows.number[own].min()), int(rows.number[own].max())
        if not self.was_in_order or not len(new) or 10 * (low - lowest) > highest - lowest:
            return False
        before = slice(self.sequence_begin, self.rise + 1)
        old = rows.number[before][rows.is_new[before]]
        # A backlog skips the numbers that have arrived, and a restart does not.
        met, hit = (int(((numbers > new.min()) & (numbers <= high)).sum()) for numbers in (old, reused))
        if hit >= max(FEWEST_REUSED, met / 2):
            return True
        # A backlog begins where its gap does, and closes it. The sender then goes on above it.
        if not self.is_counter or (low not in old and low - 1 in old):
            return False
        leaves_gaps = met > 0 and 2 * (met + len(new)) < high - low
        is_from_lowest = low == lowest and len(new) >= FEWEST_REUSED
        return leaves_gaps or (is_newest and (is_from_lowest or len(new) >= FEWEST_UNUSED))

    def restart(self) -> int:
        """The first row of the new count."""
        earliest = max(self.rise - _MIXED_ARRIVALS, self.sequence_begin)
        return earliest + int(np.argmax(self.rows.is_low[earliest : self.end]))


def _changes(values: Integers) -> Booleans:
    """Whether each value differs from the one before. The first one does."""
    return np.append(True, values[1:] != values[:-1])


def _paces_us(number: Integers, arrival_us: Integers) -> Floats:
    """The time per number between neighbouring arrivals. It is nan unless the number rises."""
    steps = np.diff(number).astype(np.float64)
    return np.asarray(np.diff(arrival_us) / np.where(steps > 0, steps, np.nan), dtype=np.float64)
