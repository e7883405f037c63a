"""Find the outages of a history, and a bake time that allows for a worse one.

A few long outages cause most late messages. A history that has missed them looks both good and steady, so
its own variance gives too narrow a bound.
"""

from dataclasses import dataclass, replace

import numpy as np
from scipy import special

from resequencer.advice.history import Booleans, Floats, Integers, LatenessHistory, bin_end_ms, bin_start_ms
from resequencer.advice.late_rate import LateRate

FEWEST_OUTAGES = 3
"""Fewer outages give no advice, unless they are harmless."""

HARMLESS = 1.25
"""Outages are harmless if allowing for them takes at most this multiple of the ideal bake time."""

USUAL_QUANTILE = 0.75
"""The usual late rate is this quantile of the slices. With the median, every busy hour would be an outage."""

TIMES_USUAL, BY_CHANCE = 3, 1e-5
"""Even at this multiple of the usual late rate, an outage has at most this probability."""

LASTING_SLICES = 5
"""This many bad slices at either end of a history are a lasting change, not an outage."""

NEGLIGIBLE = 0.1
"""Below this share of the worst outage, an outage is no evidence. Nor is such a part of a mean slice."""

_TESTED_BAKE_TIMES = 48


@dataclass(frozen=True)
class Outages:
    """A history, split into its outages and the rest."""

    late: Integers
    """Messages that each outage (row) made late at each bake time (column)."""
    calm: LatenessHistory
    """The history in which those messages are in time."""
    count: int
    """The outages that are large and long enough to be evidence about the worst one. At least 1."""

    def added_to(self, calm: LateRate) -> LateRate:
        """Add the outages to the calm rates. Old ones weigh fully: a quiet week makes none less likely."""
        shares = self.late / self.calm.message_count
        rate = np.minimum(calm.rate + shares.sum(axis=0), 1.0)
        variance = calm.rate / calm.effective_size + (shares**2).sum(axis=0)
        size = np.divide(rate, variance, out=calm.effective_size.copy(), where=variance > 0)
        return replace(calm, rate=rate, effective_size=size)

    def safe_bake_time_ms(self, rates: LateRate, target_late_rate: float, confidence: float) -> int | None:
        """The shortest bake time at which `rates` meet the target with one more outage, or None.

        The added outage is the worst one, stretched in lateness and in size. The stretch is the upper bound
        of a mean of `count` exponential lengths, so it shrinks as outages add up.
        """
        history = self.calm
        stretch = max(np.exp(special.ndtri(confidence) / np.sqrt(self.count)), 1.0)
        seen_ms = history.bake_times_ms
        candidates = np.union1d(seen_ms, bin_end_ms(bin_start_ms(seen_ms * stretch)))
        worst = self.late.max(axis=0)[history.column_at(candidates / stretch)]
        added = np.maximum(stretch * worst, 1) / history.message_count

        # The bound is a quantile of the gamma distribution with this mean and variance.
        at = rates.at(history.column_at(candidates))
        mean, variance = at.rate + added, at.rate / at.effective_size + added**2
        meets = special.gammainc(mean**2 / variance, target_late_rate * mean / variance) >= confidence
        return int(candidates[np.argmax(meets)]) if meets.any() else None


def find_outages(history: LatenessHistory, target_late_rate: float) -> Outages | None:
    """Split the outages from a history. None if it has none."""
    runs = _runs(_is_bad(history, target_late_rate), history.messages)
    if not runs:
        return None
    usual = _usual(history.late, history.messages)
    excess = np.where(history.late > TIMES_USUAL * usual, history.late - usual, 0).astype(np.int64)
    # At short bake times the usual late messages hide an outage, but its messages are late there, too.
    excess = np.maximum.accumulate(excess[:, ::-1], axis=1)[:, ::-1]
    calm = history.late.copy()
    for run in runs:
        calm[run] -= excess[run]
    late = np.array([excess[run].sum(axis=0) for run in runs])
    return Outages(late, replace(history, late=calm), _count(late, history, target_late_rate))


def _count(late: Integers, history: LatenessHistory, target_late_rate: float) -> int:
    """Count the outages (rows of `late`) that are negligible neither in size nor in length."""
    sizes = late[:, 0]
    is_large = sizes >= NEGLIGIBLE * sizes.max()
    # The length is the median lateness, so that one straggler does not make a blip long.
    lengths_ms = history.bake_times_ms[(2 * late >= sizes[:, None]).sum(axis=1) - 1]
    # A long outage can break the target, even if blips delayed far more messages.
    matters = is_large | (sizes >= NEGLIGIBLE * target_late_rate * history.message_count)
    is_long = lengths_ms >= NEGLIGIBLE * lengths_ms[matters].max()
    return max(int((is_large & is_long).sum()), 1)


def _usual(late: Integers, messages: Integers) -> Floats:
    """The late messages that each slice would have at the usual late rates."""
    rates = np.quantile(
        late / messages[:, None], USUAL_QUANTILE, axis=0, weights=messages, method="inverted_cdf"
    )
    return np.outer(messages, rates).astype(np.float64)


def _is_bad(history: LatenessHistory, target_late_rate: float) -> Booleans:
    """Whether each slice far exceeds the usual late rate at some bake time. One must miss the target."""
    late = history.late[:, :: max(len(history.bake_times_ms) // _TESTED_BAKE_TIMES, 1)]
    allowed = TIMES_USUAL * _usual(late, history.messages)
    is_bad = late > allowed
    # This is the Poisson tail. The added message keeps a usual count of 0 from flagging every straggler.
    is_bad[is_bad] = special.gammainc(late[is_bad], allowed[is_bad] + 1) < BY_CHANCE
    matters = (is_bad & (late > target_late_rate * history.messages[:, None])).any()
    return np.asarray(is_bad.any(axis=1) & matters)


def _runs(is_bad: Booleans, messages: Integers) -> list[Integers]:
    """The slices of each outage. A nearly empty slice, such as a night or the newest one, ends none."""
    judged = np.flatnonzero(is_bad | (messages >= NEGLIGIBLE * messages.mean()))
    edges = np.flatnonzero(np.diff(is_bad[judged], prepend=False, append=False))
    return [
        judged[begin:end]
        for begin, end in edges.reshape(-1, 2)
        if end - begin < LASTING_SLICES or (begin > 0 and end < len(judged))
    ]
