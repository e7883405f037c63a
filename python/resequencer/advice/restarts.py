"""Find the arrivals that follow a probable restart of a sender's counter.

Such an arrival looks as late as the counter was old, but no bake time is meant to wait for it.
A *stretch* is the arrivals between two that raise the highest number of their sequence. After a restart, one
stretch counts through the old numbers again. docs/advice.md lists what distinguishes it from a backlog.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
import pandas as pd

from resequencer.advice.history import Booleans, Floats, Integers

FEWEST_RISES = 5
"""The highest number must have risen this often before, so that the counter has a usual pace."""
FEWEST_REUSED, LEAST_REUSED_SHARE = 5, 0.25
"""Numbers of the stretch that had arrived before it. The share is low, because the first count had losses."""
FEWEST_BELOW = 10
"""Numbers below all earlier ones. They are the evidence while the new count has not reached the old one."""
MOST_SPEED_UP = 4
"""A stretch that counts more than this many times as fast as usual is a resend."""
_MIXED_ARRIVALS = 10
"""Delayed messages of the old count can end a stretch, so a restart may lie this many arrivals before one."""


@dataclass(frozen=True)
class _Sorted:
    """Arrivals in order of sequence and time."""

    number: Integers
    arrival_us: Integers
    lowest: Integers
    """The lowest number of the sequence so far."""
    highest: Integers

    def is_low(self, rows: slice) -> Booleans:
        """Whether each number is below the middle of the numbers so far."""
        middle = self.lowest[rows] / 2 + self.highest[rows] / 2
        return np.asarray(self.number[rows] < middle, dtype=np.bool_)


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
    sequence, number, arrival_us = sequence[order], number[order], arrival_us[order]
    by_sequence = pd.Series(number).groupby(sequence)
    rows = _Sorted(number, arrival_us, by_sequence.cummin().to_numpy(), by_sequence.cummax().to_numpy())
    is_first = np.append(True, sequence[1:] != sequence[:-1])
    is_rise = is_first | np.append(True, rows.highest[1:] != rows.highest[:-1])
    # A stretch is numbered by the rise before it.
    rises, stretch = np.flatnonzero(is_rise), np.cumsum(is_rise) - 1
    ends = np.append(rises[1:], len(order))
    of_rise = np.cumsum(is_first[rises]) - 1
    first_rise = np.flatnonzero(is_first[rises])[of_rise]
    is_newest = np.append(is_first[rises][1:], True)

    is_distinct, is_reused = _repeats(sequence, number, stretch)
    is_below = number < rows.lowest[rises][stretch]
    reused, below, within = (
        np.bincount(stretch[which], minlength=len(rises))
        for which in (is_reused, is_distinct & is_below, is_distinct & ~is_below)
    )
    reuses = (reused >= FEWEST_REUSED) & (reused >= LEAST_REUSED_SHARE * within)
    has_pace = np.arange(len(rises)) - first_rise >= FEWEST_RISES
    suspects = np.flatnonzero(has_pace & (reuses | (is_newest & (below >= FEWEST_BELOW))))
    if not len(suspects):
        return flagged

    paces = np.append(np.nan, _paces_us(number[rises], arrival_us[rises]))
    usual_us = pd.Series(np.where(is_first[rises], np.nan, paces)).groupby(of_rise).median().to_numpy()
    for one in suspects:
        rise, end = int(rises[one]), int(ends[one])
        if _counts_again(rows, rise, end, usual_us[of_rise[one]]):
            earliest = max(rise - _MIXED_ARRIVALS, int(rises[first_rise[one]]))
            begin = earliest + int(np.argmax(rows.is_low(slice(earliest, end))))
            # The new count can still be out of order where it passes the old one.
            last = int(ends[np.searchsorted(of_rise, of_rise[one], side="right") - 1])
            flagged[order[begin:last]] |= number[begin:last] <= rows.highest[rise]
    return flagged


def _repeats(sequence: Integers, number: Integers, stretch: Integers) -> tuple[Booleans, Booleans]:
    """Flag the first arrival of each number in each stretch, and those that an earlier stretch had too."""
    order = np.lexsort((stretch, number, sequence))
    is_copy = np.append(False, (np.diff(sequence[order]) == 0) & (np.diff(number[order]) == 0))
    is_later = np.append(True, np.diff(stretch[order]) != 0)
    is_distinct, is_reused = np.empty_like(is_copy), np.empty_like(is_copy)
    is_distinct[order], is_reused[order] = ~is_copy | is_later, is_copy & is_later
    return is_distinct, is_reused


def _paces_us(number: Integers, arrival_us: Integers) -> Floats:
    """The time per number between neighbouring arrivals. It is nan unless the number rises."""
    steps = np.diff(number).astype(np.float64)
    return np.asarray(np.diff(arrival_us) / np.where(steps > 0, steps, np.nan), dtype=np.float64)


def _counts_again(rows: _Sorted, rise: int, end: int, usual_us: float) -> bool:
    """Whether the stretch after the row `rise` goes far back, and counts up from there at the usual pace."""
    own = slice(rise + 1, end)
    number, arrival_us = rows.number[own], rows.arrival_us[own]
    steps = np.diff(number).astype(np.float64)
    if not rows.is_low(own).any() or not (steps > 0).any() or arrival_us[0] == arrival_us[-1]:
        return False
    # Shuffled copies fall as often as they rise, and jump through the whole range.
    span = float(rows.highest[rise]) - float(rows.lowest[end - 1])
    is_orderly = (steps > 0).sum() >= 2 * (steps < 0).sum() or np.median(abs(steps[steps != 0])) <= span / 10
    if not is_orderly:
        return False
    # Copies and reordering shorten the gaps between neighbours, so compare rises with rises.
    highest = np.maximum.accumulate(number)
    is_rise = np.append(True, highest[1:] != highest[:-1])
    paces = [_paces_us(number, arrival_us)]
    if is_rise.sum() > FEWEST_RISES:
        paces.append(_paces_us(number[is_rise], arrival_us[is_rise]))
    return any(np.nanmedian(pace_us) * MOST_SPEED_UP >= usual_us for pace_us in paces)
