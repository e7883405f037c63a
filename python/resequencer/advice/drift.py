"""Detect drift: whether recent lateness differs from earlier lateness."""

import numpy as np

from resequencer.advice.history import Floats, LatenessHistory

BLOCKS = 16
"""The number of blocks of slices in a history. Blocks are long enough to contain bursts and daily cycles."""

NEW_BLOCKS = (2, 4, 8, 12)
"""Numbers of newest blocks to compare with the rest. A change may be recent or old."""

FEWEST_SLICES = 40
"""With fewer slices, blocks are so short that they depend on each other."""

MOST_BAKE_TIMES = 100
"""Late rates are compared at this many bake times at most, evenly spread over the informative ones."""

ORDERS = 4000
"""The number of random permutations of the blocks."""

SIGNIFICANCE = 0.05
"""The false positive rate."""


def drift_p_value(history: LatenessHistory) -> float | None:
    """The p-value of the difference between new and old slices, by a permutation test.

    The statistic is the largest standardised difference between the late rates of new and old blocks, over
    all split points and bake times. Blocks are nearly independent, so without drift all their orders are
    equally likely. The observed statistic is ranked among those of random orders. Variation within a block,
    such as bursts or the time of day, affects both alike.

    Returns:
        A probability. None if there are fewer than FEWEST_SLICES slices, or no late messages.
    """
    total = history.late.sum(axis=0)
    # Ignore bake times with only a handful of late messages.
    telling = np.nonzero((total >= max(20, 1e-4 * history.message_count)) & (total < history.message_count))[
        0
    ]
    if history.slice_count < FEWEST_SLICES or not len(telling):
        return None
    count = min(len(telling), MOST_BAKE_TIMES)
    picked = telling[np.linspace(0, len(telling) - 1, count).round().astype(int)]
    starts = np.arange(BLOCKS) * history.slice_count // BLOCKS
    late = np.add.reduceat(history.late[:, picked], starts, axis=0).astype(np.float64)
    messages = np.add.reduceat(history.messages, starts).astype(np.float64)
    # Each block's excess over its expected count. The residuals sum to 0.
    residuals = late - messages[:, None] * late.sum(axis=0) / messages.sum()
    residuals = residuals[:, (residuals**2).sum(axis=0) > 1e-9]
    if not residuals.size:
        return None
    chance = np.random.default_rng(0)
    orders = np.concatenate(
        [np.arange(BLOCKS)[None], chance.permuted(np.tile(np.arange(BLOCKS), (ORDERS, 1)), axis=1)]
    )
    statistics = np.max([_differences(residuals, orders, new) for new in NEW_BLOCKS], axis=0)
    # The observed order counts as one of the permutations.
    return float((statistics >= statistics[0] * (1 - 1e-9)).mean())


def has_drifted(history: LatenessHistory) -> bool:
    """Whether new and old lateness differ significantly. False if there is too little data."""
    p_value = drift_p_value(history)
    return p_value is not None and p_value <= SIGNIFICANCE


def _differences(
    residuals: Floats, orders: np.ndarray[tuple[int, ...], np.dtype[np.int64]], new: int
) -> Floats:
    """For each order, the largest absolute residual of its last `new` blocks, over all bake times.

    The unit is the standard deviation over all orders.
    """
    is_new = np.zeros((len(orders), BLOCKS))
    np.put_along_axis(is_new, orders[:, BLOCKS - new :], 1.0, axis=1)
    variance = (residuals**2).sum(axis=0) * new * (BLOCKS - new) / (BLOCKS * (BLOCKS - 1))
    return np.asarray((np.abs(is_new @ residuals) / np.sqrt(variance)).max(axis=1), dtype=np.float64)
