"""Generated arrivals for testing the advice: known kinds of delay, reproducible from a seed."""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np
import pandas as pd

from resequencer.advice.history import Floats, lateness_ms

HOUR_MS = 3_600_000
DAY_MS = 24 * HOUR_MS


@dataclass(frozen=True)
class Traffic:
    """The messages that are sent, before any delay."""

    duration_ms: int
    """How long messages are sent for."""
    messages_per_hour: float = 200.0
    """Over all sequences together."""
    sequence_count: int = 10
    """The number of sequences, all open throughout. Each message is assigned to a random one."""
    median_delay_ms: float = 30_000.0
    """Delay that half of the messages exceed when nothing is unusual."""


def exponential(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Independent exponential delays, which have a short tail."""
    return chance.exponential(traffic.median_delay_ms / np.log(2), len(sent_ms))


def heavy_tailed(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Independent Pareto delays with a tail index of 1.2: rare ones are very long, the variance infinite."""
    index = 1.2
    return traffic.median_delay_ms * 2 ** (-1 / index) * (1 + chance.pareto(index, len(sent_ms)))


def bursty(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Delays of a link with occasional outages, which delay many messages together.

    Outages occur about three times a day and last 10 minutes on average. Late messages therefore come in
    dependent bursts, and most slices have none.
    """
    count = chance.poisson(3 * traffic.duration_ms / DAY_MS)
    return _with_outages(traffic, sent_ms, chance.exponential(HOUR_MS / 6, count), chance)


def rare_outages(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Delays of a link that fails about every five days, for at least 20 minutes and an hour on average.

    The lengths have a Pareto tail with index 1.5, so the next outage may exceed all earlier ones together.
    """
    count = chance.poisson(traffic.duration_ms / (5 * DAY_MS))
    return _with_outages(traffic, sent_ms, HOUR_MS / 3 * (1 + chance.pareto(1.5, count)), chance)


def _with_outages(
    traffic: Traffic, sent_ms: Floats, lengths_ms: Floats, chance: np.random.Generator
) -> Floats:
    """Exponential delays, with outages of these lengths at random times. `sent_ms` ascends."""
    delays = exponential(traffic, sent_ms, chance)
    begins = chance.uniform(0, traffic.duration_ms, len(lengths_ms))
    for begin, end in zip(begins, begins + lengths_ms, strict=True):
        down = np.arange(*np.searchsorted(sent_ms, [begin, end]))
        # Half of the messages take another route. The rest wait for the outage to end, and then queue.
        waits = down[chance.random(len(down)) < 0.5]
        delays[waits] += (end - sent_ms[waits]) * chance.uniform(1, 1.5, len(waits))
    return delays


def drifting(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Delays whose scale grows linearly to three times the initial value."""
    scale = 1 + 2 * sent_ms / traffic.duration_ms
    return exponential(traffic, sent_ms, chance) * scale


def daily_cycle(traffic: Traffic, sent_ms: Floats, chance: np.random.Generator) -> Floats:
    """Delays that are five times as long at the busiest hour as at the calmest."""
    phase = 2 * np.pi * sent_ms / DAY_MS
    return exponential(traffic, sent_ms, chance) * 5 ** (0.5 - 0.5 * np.cos(phase))


Delays = Callable[[Traffic, Floats, np.random.Generator], Floats]

KINDS: dict[str, Delays] = {
    "exponential": exponential,
    "heavy_tailed": heavy_tailed,
    "bursty": bursty,
    "drifting": drifting,
    "daily_cycle": daily_cycle,
    "rare_outages": rare_outages,
}
"""The kinds of arrivals by name."""


def generate(kind: str, traffic: Traffic, seed: int) -> pd.DataFrame:
    """Return arrivals of one kind, the same for the same seed.

    Messages are sent at random moments (`daily_cycle`: more at the busiest hour), numbered from 1 within
    their sequence as they are sent; each takes its own delay.

    Args:
        kind: a name in KINDS.
        traffic: the messages to send.
        seed: the seed of numpy's default random generator.

    Returns:
        One row per message, in order of arrival: `sequence_id`, `sequence_number`, `sent_ms`, `arrived_ms`
        (milliseconds from the beginning) and `lateness_ms`.

    Raises:
        ValueError: the kind is unknown.
    """
    if kind not in KINDS:
        raise ValueError(f"Unknown kind of arrivals {kind!r}. Use one of: {', '.join(KINDS)}")
    chance = np.random.default_rng(seed)
    count = chance.poisson(traffic.messages_per_hour * traffic.duration_ms / HOUR_MS)
    sent_ms = chance.uniform(0, traffic.duration_ms, count)
    if kind == "daily_cycle":
        # Thin the messages to between 0.2 and 1 of the rate, then top them up to the requested number.
        sent_ms = chance.uniform(0, traffic.duration_ms, 3 * count)
        keeps = chance.random(3 * count) < 0.6 - 0.4 * np.cos(2 * np.pi * sent_ms / DAY_MS)
        sent_ms = sent_ms[keeps][:count]
    sent_ms.sort()
    arrivals = pd.DataFrame(
        {
            "sequence_id": chance.integers(0, traffic.sequence_count, len(sent_ms)),
            "sent_ms": sent_ms,
            "arrived_ms": sent_ms + KINDS[kind](traffic, sent_ms, chance),
        }
    )
    arrivals.insert(1, "sequence_number", arrivals.groupby("sequence_id").cumcount() + 1)
    arrivals["lateness_ms"] = lateness_ms(arrivals)
    return arrivals.sort_values("arrived_ms", ignore_index=True)
