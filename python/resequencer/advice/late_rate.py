"""Estimate the late rate of a bake time, and its uncertainty, from a history of slices.

Messages are not independent, because one failure delays many. Slices nearly are. All variances therefore
treat slices as the clusters of a cluster sample.
"""

from dataclasses import dataclass

import numpy as np
import numpy.typing as npt
from scipy import special

from resequencer.advice.history import Floats, Integers

BLOCK_LENGTHS = (1, 2, 4, 8)
"""Numbers of consecutive slices to group when measuring dependence. A failure may outlast a slice."""

FEWEST_BLOCKS = 8
"""The variance of fewer blocks is unreliable."""

DRAWS = 4000
"""The number of draws from a distribution that has no closed form."""

FEWEST_LATE_SLICES = 8
"""If fewer slices have late messages, the dependence measured at shorter bake times is used."""


@dataclass(frozen=True)
class LateRate:
    """Late rates of several bake times, one array element each."""

    rate: Floats
    """Weighted share of late messages, 0 to 1."""
    effective_size: Floats
    """The effective sample size: the number of independent messages that would give the same precision."""
    between_slices: Floats
    """The correlation of being late between two messages of one slice, 0 to 1."""

    def upper_bound(self, confidence: float) -> Floats:
        """The one-sided upper confidence bound of the late rate (Clopper and Pearson)."""
        late = self.rate * self.effective_size
        bound = special.betaincinv(late + 1, np.maximum(self.effective_size - late, 1e-9), confidence)
        return np.asarray(np.where(self.rate >= 1, 1.0, bound), dtype=np.float64)

    def lower_bound(self, confidence: float) -> Floats:
        """The one-sided lower confidence bound of the late rate."""
        late = self.rate * self.effective_size
        bound = special.betaincinv(np.maximum(late, 1e-9), self.effective_size - late + 1, 1 - confidence)
        return np.asarray(np.where(self.rate <= 0, 0.0, bound), dtype=np.float64)

    def at(self, columns: npt.ArrayLike) -> LateRate:
        """The estimates for the bake times at these positions."""
        picked = np.atleast_1d(columns)
        return LateRate(self.rate[picked], self.effective_size[picked], self.between_slices[picked])


def recency_weights(slice_count: int, forget_factor: float) -> Floats:
    """Weights of slices, oldest first. Each is `forget_factor` times the next newer one."""
    return np.asarray(forget_factor ** np.arange(slice_count - 1, -1, -1.0), dtype=np.float64)


def estimate(late: Integers, messages: Integers, weights: Floats) -> LateRate:
    """Estimate late rates from late messages per slice (row) and bake time (column), messages and weights.

    Args:
        late: messages of each slice with lateness >= each bake time; bake times ascend.
        messages: messages of each slice.
        weights: the weight of each slice, above 0.
    """
    weighted = weights * messages
    rate = (weights @ late) / weighted.sum()
    spread = rate * (1 - rate)
    # Weights alone cost precision (Kish).
    weighted_size = weighted.sum() ** 2 / (weights @ weighted)
    residuals = weights[:, None] * (late - rate * messages[:, None])
    variance = _between_blocks(residuals) / weighted.sum() ** 2
    with np.errstate(divide="ignore", invalid="ignore"):
        raw = np.where(spread > 0, variance * weighted_size / spread, 1.0)
        correlation = (weights @ (late - rate * messages[:, None]) ** 2 - spread * weighted.sum()) / (
            spread * (weighted @ (messages - 1.0))
        )
    late_slices = (late > 0).sum(axis=0)
    design_effect = _carried(np.maximum(raw, 1.0), late_slices)
    correlation = _carried(np.clip(np.nan_to_num(correlation, posinf=0.0), 0.0, 0.99), late_slices)
    # With few effective slices, the variance is itself uncertain (Korn and Graubard).
    freedom = max(weighted.sum() ** 2 / (weighted @ weighted) - 1, 1.0)
    roughness = (special.stdtrit(freedom, 0.975) / special.ndtri(0.975)) ** 2
    return LateRate(rate, weighted_size / design_effect / roughness, correlation)


def _between_blocks(residuals: Floats) -> Floats:
    """Variance of the sum of the residuals at each bake time: the largest over the block lengths."""
    slice_count = len(residuals)
    largest = np.zeros(residuals.shape[1])
    for length in BLOCK_LENGTHS:
        starts = np.arange(0, slice_count, length)
        blocks = len(starts)
        if blocks < FEWEST_BLOCKS and length > 1:
            break
        sums = np.add.reduceat(residuals, starts, axis=0)
        largest = np.maximum(largest, (sums**2).sum(axis=0) * blocks / max(blocks - 1, 1))
    return largest


def _carried(values: Floats, late_slices: npt.NDArray[np.int64]) -> Floats:
    """Make values non-decreasing from the last bake time that has enough slices with late messages."""
    enough = late_slices >= FEWEST_LATE_SLICES
    if not len(values) or enough.all():
        return values
    first = int(np.argmin(enough))
    begin = max(first - 1, 0)
    carried = values.copy()
    carried[begin:] = np.maximum.accumulate(values[begin:])
    return carried


def next_slice(
    rate: LateRate, long_run: Floats | None, late: Integers, messages: Integers, weights: Floats, seed: int
) -> Floats:
    """Draw late rates that the next slice may have, at one bake time.

    Args:
        rate: the estimate for that bake time, one element.
        long_run: draws of the late rate over all slices; by default from rate and effective size (Jeffreys).
        late: late messages of each past slice at that bake time.
        messages: messages of each past slice. The size of the next slice is drawn from these.
        weights: the weight of each past slice.
        seed: the random seed.

    Returns:
        Two rows of draws. The first comes from a model in which slices vary around the long-run rate by a
        beta distribution. The second resamples past rates: it needs no model, but cannot exceed them.
    """
    chance = np.random.default_rng(seed)
    mean, effective, correlation = rate.rate[0], rate.effective_size[0], rate.between_slices[0]
    if long_run is None:
        long_run = chance.beta(mean * effective + 0.5, (1 - mean) * effective + 0.5, DRAWS)
    picked = chance.choice(len(messages), len(long_run), p=weights / weights.sum())
    of_slice = long_run
    if correlation > 0:
        precision = (1 - correlation) / correlation
        of_slice = chance.beta(
            np.maximum(long_run * precision, 1e-12), np.maximum((1 - long_run) * precision, 1e-12)
        )
    count = messages[picked]
    return np.stack([chance.binomial(count, of_slice) / count, late[picked] / count])


def interval(draws: Floats, alpha: float) -> tuple[float, float]:
    """The smallest interval that contains the central 1 - `alpha` of every row of draws."""
    if alpha <= 0:
        return 0.0, 1.0
    low = np.quantile(draws, alpha / 2, axis=1, method="lower")
    high = np.quantile(draws, 1 - alpha / 2, axis=1, method="higher")
    return float(low.min()), float(high.max())
