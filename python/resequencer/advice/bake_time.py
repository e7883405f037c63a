"""Advise the smallest bake time whose late rate meets the target, if there is enough data."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Literal

import numpy as np
import numpy.typing as npt
from scipy import stats

from resequencer.advice import late_rate
from resequencer.advice.history import Floats, Integers, LatenessHistory, bin_end_ms, bin_start_ms
from resequencer.advice.late_rate import LateRate, recency_weights
from resequencer.advice.outages import FEWEST_OUTAGES, HARMLESS, Outages, find_outages
from resequencer.advice.tail import Tail, fit_tail

Basis = Literal["empirical", "fitted_tail", "run_interval", "too_little_data"]

FEWEST_SLICES = 8
"""The minimum number of slices for any advice."""

_APART = 8
"""Dependence changes little between neighbouring bake times, so it is measured at every Nth."""


@dataclass(frozen=True)
class Settings:
    """The target and parameters of the advice."""

    target_late_rate: float = 0.01
    """Share of messages that may be late, above 0 and below 1."""
    confidence: float = 0.95
    """One-sided confidence that the late rate over all slices meets the target."""
    forget_factors: tuple[float, ...] = (1.0, 0.98, 0.9)
    """The weight of a slice relative to the next newer one. The factor that predicted best is used."""
    interval: float = 0.95
    """Probability of the intervals."""
    most_slices: int = 400
    """Only this many of the newest slices are used."""
    tail_draws: int = 40
    """Resampled histories that the tail is fitted to."""
    seed: int = 0
    """The random seed. The same history and settings give the same advice."""

    def __post_init__(self) -> None:
        for name in ("target_late_rate", "confidence", "interval"):
            if not 0 < getattr(self, name) < 1:
                raise ValueError(f"{name} must be above 0 and below 1, not {getattr(self, name)!r}")
        if not self.forget_factors or not all(0 < factor <= 1 for factor in self.forget_factors):
            raise ValueError(f"forget_factors must be above 0 and at most 1, not {self.forget_factors!r}")

    @property
    def two_sided(self) -> float:
        """The one-sided confidence of each end of an interval."""
        return (1 + self.interval) / 2


@dataclass(frozen=True)
class Advice:
    """The advice, in milliseconds and shares of messages. Unknown values are None."""

    basis: Basis
    """Observed lateness, a tail fitted beyond it, a longer wait that is free, or too little data."""
    advised_ms: int | None
    """The smallest bin end whose late rate meets the target with the requested confidence."""
    lower_ms: int | None
    """Lower bound of the bake time that meets the target exactly, with probability `interval`."""
    upper_ms: int | None
    """Its upper bound. None if that exceeds the observed lateness, or the range of the fitted tail."""
    predicted_late_rate: float | None
    """Late rate to expect at advised_ms."""
    lower_late_rate: float | None
    """Lower bound of the next slice's late rate at advised_ms, with probability `interval`."""
    upper_late_rate: float | None
    """Its upper bound."""
    sample_size: int
    """The number of messages that the advice is based on."""
    forget_factor: float
    """The forget factor that was used."""
    outage_count: int | None = None
    """Outages in the history. None with too few slices, and for advice by cost."""
    has_too_few_outages: bool = False
    """Whether there is no advice because it would rest on too few outages."""


class Estimates:
    """Late rates of a history at all its bake times, computed on demand."""

    def __init__(self, history: LatenessHistory, forget_factor: float, settings: Settings) -> None:
        self.history = history
        self.settings = settings
        self.forget_factor = forget_factor
        self.weights = recency_weights(history.slice_count, forget_factor)

    @cached_property
    def measured(self) -> tuple[Integers, LateRate]:
        """The positions of every eighth bake time and the last, with their estimates."""
        last = len(self.history.bake_times_ms) - 1
        columns = np.unique(np.append(np.arange(0, last, _APART), last))
        late = self.history.late[:, columns]
        return columns, late_rate.estimate(late, self.history.messages, self.weights)

    def rates(self, columns: npt.ArrayLike) -> LateRate:
        """Late rates at the given positions. Dependence comes from the nearest lower measured position."""
        wanted = np.atleast_1d(np.asarray(columns, dtype=np.int64))
        where, known = self.measured
        nearest = np.searchsorted(where, wanted, side="right") - 1
        rate = (self.weights @ self.history.late[:, wanted]) / (self.weights @ self.history.messages)
        return LateRate(rate, known.effective_size[nearest], known.between_slices[nearest])

    @cached_property
    def first_met_ms(self) -> int:
        """The first bake time whose observed late rate meets the target. One always exists."""
        share = (self.weights @ self.history.late) / (self.weights @ self.history.messages)
        return int(self.history.bake_times_ms[np.argmax(share <= self.settings.target_late_rate)])

    @cached_property
    def tail(self) -> Tail | None:
        """The fitted tail, or None if there is too little data."""
        return fit_tail(self.history, self.weights, self.settings.tail_draws, self.settings.seed)

    @cached_property
    def tail_rates(self) -> Floats:
        """Late rates at the tail's threshold: the point estimate, then one for each draw."""
        assert self.tail is not None
        at = self.rates(self.tail.column)
        late, size = float(at.rate[0] * at.effective_size[0]), float(at.effective_size[0])
        chance = np.random.default_rng(self.settings.seed)
        draws = chance.beta(late + 0.5, size - late + 0.5, late_rate.DRAWS)
        return np.append(at.rate, draws)

    @cached_property
    def tail_draw(self) -> Integers:
        """For each rate at the threshold, the index of its draw of the tail."""
        assert self.tail is not None
        chance = np.random.default_rng(self.settings.seed + 1)
        picked = chance.integers(1, len(self.tail.shape), late_rate.DRAWS)
        return np.append(0, picked)

    def first_within_ms(self, confidence: float, lower: bool = False) -> int | None:
        """The first bake time whose bound meets the target, or None.

        Args:
            confidence: the confidence of the bound.
            lower: use the lower bound of the late rate instead of the upper.
        """
        where, known = self.measured
        found = self._first_below(known, confidence, lower)
        if found is None:
            return None
        between = np.arange(where[max(found - 1, 0)], where[found] + 1)
        rates = self.rates(between)
        first = self._first_below(rates, confidence, lower)
        assert first is not None
        return int(self.history.bake_times_ms[between[first]])

    def _first_below(self, rates: LateRate, confidence: float, lower: bool) -> int | None:
        bound = rates.lower_bound(confidence) if lower else rates.upper_bound(confidence)
        meets = np.nonzero(bound <= self.settings.target_late_rate)[0]
        return int(meets[0]) if len(meets) else None

    def tail_bake_times(self) -> Floats:
        """Bake time that meets the target exactly: by point estimate, then by draw."""
        assert self.tail is not None
        tail, rates = self.tail, self.tail_rates
        drawn = replace(tail, shape=tail.shape[self.tail_draw], scale_ms=tail.scale_ms[self.tail_draw])
        return drawn.bake_time_ms(self.settings.target_late_rate / rates)


def advise(history: LatenessHistory, forget_factor: float, settings: Settings, alpha: float) -> Advice:
    """Advise a bake time from a history, for a given forget factor and interval width.

    Args:
        history: the slices.
        forget_factor: the weight of a slice relative to the next newer one.
        settings: the target and parameters of the advice.
        alpha: share of slices that the interval of the late rate may miss; 0 makes it 0 to 1.
    """
    history = history.latest(settings.most_slices)
    nothing = _no_advice(history, forget_factor)
    if history.slice_count < FEWEST_SLICES:
        return nothing
    estimates = Estimates(history, forget_factor, settings)
    outages = find_outages(history, settings.target_late_rate)
    if outages is not None:
        return _with_outages(estimates, outages, replace(nothing, outage_count=outages.count), alpha)
    return _without_outages(estimates, replace(nothing, outage_count=0), alpha)


def raised_to(free_ms: int, advice: Advice, history: LatenessHistory, settings: Settings) -> Advice:
    """Advise a bake time that costs nothing instead of a shorter one, because it makes fewer rows late."""
    if advice.advised_ms is None or advice.advised_ms >= free_ms:
        return advice
    estimates = Estimates(history.latest(settings.most_slices), advice.forget_factor, settings)
    rate = estimates.rates(estimates.history.column_at(free_ms))
    return replace(_empirical(estimates, advice, free_ms, rate, 1 - settings.interval), basis="run_interval")


def advise_calm_ms(history: LatenessHistory, settings: Settings) -> int | None:
    """Advise a bake time for the history without its outages. None with too little data, or without outages.

    It does not meet the target during outages, so it is only a reason to raise a bake time.
    """
    history = history.latest(settings.most_slices)
    if history.slice_count < FEWEST_SLICES:
        return None
    outages = find_outages(history, settings.target_late_rate)
    if outages is None:
        return None
    # A tail is fitted to a histogram: late counts must not rise with the bake time, and emptied bins must go.
    late = np.minimum.accumulate(outages.calm.late, axis=1)
    calm = replace(history, late=late).before(history.slice_count)
    # The whole history's forget factor is scored at a bake time that outages set, which hides a trend.
    estimates = Estimates(calm, best_factor(forget_scores(calm, settings), settings), settings)
    nothing = _no_advice(calm, estimates.forget_factor)
    return _without_outages(estimates, nothing, 1 - settings.interval).advised_ms


def _no_advice(history: LatenessHistory, forget_factor: float) -> Advice:
    return Advice("too_little_data", None, None, None, None, None, None, history.message_count, forget_factor)


def _without_outages(estimates: Estimates, nothing: Advice, alpha: float) -> Advice:
    history, settings = estimates.history, estimates.settings
    advised_ms = estimates.first_within_ms(settings.confidence)
    if advised_ms is None:
        return _by_tail(estimates, nothing, alpha)
    lowest_ms = estimates.first_within_ms(settings.two_sided, lower=True)
    return replace(
        _empirical(estimates, nothing, advised_ms, estimates.rates(history.column_at(advised_ms)), alpha),
        # The target may be met anywhere within the bin that ends there.
        lower_ms=int(history.bake_times_ms[history.column_at(lowest_ms - 1)]) if lowest_ms else None,
        upper_ms=estimates.first_within_ms(settings.two_sided),
    )


def _with_outages(estimates: Estimates, outages: Outages, nothing: Advice, alpha: float) -> Advice:
    history, settings = estimates.history, estimates.settings
    target, bake_times_ms = settings.target_late_rate, history.bake_times_ms
    calm = Estimates(outages.calm, estimates.forget_factor, settings)
    rates = outages.added_to(calm.rates(np.arange(len(bake_times_ms))))
    advised_ms = outages.safe_bake_time_ms(rates, target, settings.confidence)
    ideal_ms = bake_times_ms[np.argmax(rates.rate <= target)]
    are_few = outages.count < FEWEST_OUTAGES
    if advised_ms is None or (are_few and advised_ms > HARMLESS * ideal_ms):
        return replace(nothing, has_too_few_outages=are_few)
    lowest = int(np.argmax(rates.lower_bound(settings.two_sided) <= target))
    return replace(
        _empirical(estimates, nothing, advised_ms, rates.at(history.column_at(advised_ms)), alpha),
        lower_ms=int(bake_times_ms[max(lowest - 1, 0)]),
        upper_ms=outages.safe_bake_time_ms(rates, target, settings.two_sided),
    )


def _empirical(
    estimates: Estimates, nothing: Advice, advised_ms: int, rate: LateRate, alpha: float
) -> Advice:
    """Advise a bake time that has this observed late rate, and predict the next slice."""
    history, seed = estimates.history, estimates.settings.seed
    draws = late_rate.next_slice(
        rate, None, history.late_at(advised_ms), history.messages, estimates.weights, seed
    )
    low, high = late_rate.interval(draws, alpha)
    return replace(
        nothing,
        basis="empirical",
        advised_ms=advised_ms,
        predicted_late_rate=float(rate.rate[0]),
        lower_late_rate=low,
        upper_late_rate=high,
    )


def _by_tail(estimates: Estimates, nothing: Advice, alpha: float) -> Advice:
    tail, settings = estimates.tail, estimates.settings
    if tail is None:
        return nothing
    bake_times = estimates.tail_bake_times()
    advised = float(np.quantile(bake_times[1:], settings.confidence))
    if not advised <= tail.farthest_ms:
        return nothing
    # Late rates within a bin are unknown. Never advise a bake time that missed the target in the past.
    advised = float(max(_up_to_bin_end(advised), estimates.first_met_ms))
    beyond = estimates.tail_rates * tail.share_beyond(advised)[estimates.tail_draw]
    at = estimates.rates(tail.column)
    late = estimates.history.late_at(advised)
    draws = late_rate.next_slice(
        at, beyond[1:], late, estimates.history.messages, estimates.weights, settings.seed
    )
    low, high = late_rate.interval(draws, alpha)
    lowest, highest = np.quantile(bake_times[1:], [1 - settings.two_sided, settings.two_sided])
    return replace(
        nothing,
        basis="fitted_tail",
        advised_ms=int(advised),
        lower_ms=max(int(bin_start_ms(lowest)), 1),
        upper_ms=int(max(float(_up_to_bin_end(float(highest))), advised))
        if highest <= tail.farthest_ms
        else None,
        predicted_late_rate=float(beyond[0]),
        lower_late_rate=low,
        upper_late_rate=high,
    )


def _up_to_bin_end(bake_time_ms: float) -> int:
    """Round a bake time up to the end of a bin."""
    start = int(bin_start_ms(bake_time_ms))
    return start if start == bake_time_ms else int(bin_end_ms(start))


def forget_scores(history: LatenessHistory, settings: Settings) -> Floats:
    """Score how well each forget factor predicted each slice (row), as a log probability.

    The prediction is the number of late messages at the bake time that met the target before. Slices with
    fewer than FEWEST_SLICES predecessors score 0, as do slices that are too old to be used.
    """
    scores = np.zeros((history.slice_count, len(settings.forget_factors)))
    if len(settings.forget_factors) == 1:
        return scores
    late_before = np.cumsum(history.late, axis=0)
    messages_before = np.cumsum(history.messages)
    for position in advised_slices(history, settings):
        share = late_before[position - 1] / messages_before[position - 1]
        column = int(np.searchsorted(-share, -settings.target_late_rate))
        if column == len(share):
            continue
        begin = max(position - settings.most_slices, 0)
        late, messages = history.late[begin:position, column : column + 1], history.messages[begin:position]
        for which, factor in enumerate(settings.forget_factors):
            at = late_rate.estimate(late, messages, recency_weights(len(messages), factor))
            mean, correlation = float(at.rate[0]), max(float(at.between_slices[0]), 1e-6)
            size = float(at.effective_size[0])
            mean = (mean * size + 0.5) / (size + 1)
            precision = 1 / (correlation + (1 - correlation) / (size + 1)) - 1
            scores[position, which] = stats.betabinom.logpmf(
                history.late[position, column],
                history.messages[position],
                max(mean * precision, 1e-9),
                max((1 - mean) * precision, 1e-9),
            )
    return scores


def advised_slices(history: LatenessHistory, settings: Settings) -> range:
    """The positions of the slices that get advice: at most `most_slices`."""
    return range(max(FEWEST_SLICES, history.slice_count - settings.most_slices), history.slice_count)


def best_factor(scores: Floats, settings: Settings) -> float:
    """The forget factor with the best recent predictions. Ties go to the one that forgets least."""
    faded = recency_weights(len(scores), 0.95) @ scores
    order = np.argsort([-factor for factor in settings.forget_factors], kind="stable")
    return settings.forget_factors[int(order[int(np.argmax(faded[order]))])]
