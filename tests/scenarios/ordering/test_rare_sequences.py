"""Sequences that random ones seldom are, against the oracle: suspensions by gaps too large, and those of past faults."""

import random
from itertools import pairwise

import pytest
from tests.oracle.contract import Arrival, Drop, Ruleset
from tests.oracle.strategies import HIGHEST_BIGINT, LOWEST_BIGINT
from tests.support.population import Sequence, disagreements, moment, rulesets, run_and_compare
from tests.support.project import Project

CLOCKS = [8, 70]
SEQUENCES = 250


def far_first(seed: int) -> Sequence:
    """The first number, the three highest, and then the rest in any order: nearly always a gap too large, which fills in part or whole."""
    source = random.Random(seed)
    ruleset = Ruleset(
        bake_time_us=source.choice([0, 5, 8]),
        on_gap="stand_in",
        max_stand_ins=source.choice([1, 2]),
        start=source.choice([1, 1, "auto"]),
        duplicates=source.choice(["bypass", "bypass", "replace"]),
    )
    numbers = [number for number in range(1, source.randint(8, 15)) if source.random() < 0.8]
    highest = sorted(numbers)[-3:]
    source.shuffle(numbers)
    numbers = [1, *highest, *(number for number in numbers if number not in [1, *highest])]
    if source.random() < 0.3:
        numbers.append(source.choice(numbers))
    landed: list[list[Arrival]] = [[] for _ in CLOCKS]
    at = 0
    for place, number in enumerate(numbers):
        at = min(at + source.choice([0, 0, 1, 1, 3, 8]), 60)
        run = min(run for run, clock in enumerate(CLOCKS) if at <= clock)
        run = min(run + (source.random() < 0.1), len(CLOCKS) - 1)
        landed[run].append(
            Arrival(f"{number}-{place}", number, at, source.choice("ab"), source.random() < 0.05)
        )
    drops: list[list[Drop]] = [[] for _ in CLOCKS]
    if source.random() < 0.25:
        at = source.randint(5, 60)
        run = min(run for run, clock in enumerate(CLOCKS) if at <= clock)
        low, high = sorted((source.choice(numbers), source.choice(numbers)))
        drops[run].append(Drop(low, high, at))
    return Sequence(ruleset, tuple(map(tuple, landed)), tuple(map(tuple, drops)))


def rare(ruleset: Ruleset, *arrivals: Arrival, drop: Drop | None = None) -> Sequence:
    """Each lands for the first run whose clock reaches it."""
    stretches = list(pairwise([-1, *CLOCKS]))
    landed = tuple(
        tuple(one for one in arrivals if low < one.arrived_at_us <= high) for low, high in stretches
    )
    return Sequence(
        ruleset,
        landed,
        tuple((drop,) if drop and low < drop.at_us <= high else () for low, high in stretches),
    )


# Each has shown a fault.
RARE = [
    # A candidate stays one, though what it was compared with is dropped before the next run.
    rare(Ruleset(restart_backward=5), Arrival("a", 1, 0), Arrival("b", 20, 1), Arrival("c", 3, 2), Arrival("d", 4, 10), drop=Drop(20, 20, 5)),
    # What has left in part is replaced no more.
    rare(Ruleset(hold="whole_sequence", partial_after_us=3, duplicates="replace"), Arrival("a", 3, 14), Arrival("b", 3, 21)),
    # What would have been whole after its sender began again takes no place.
    rare(Ruleset(bake_time_us=5, hold="whole_sequence", restart_repeat=True), Arrival("a", 2, 1, "x", True), Arrival("b", 2, 3, "y", True)),
    # A number behind the last is no repeat.
    rare(Ruleset(reopen=True, reopen_after_us=9), Arrival("a", 3, 0), Arrival("b", 2, 1, is_last=True), Arrival("c", 1, 14), Arrival("d", 3, 15)),
    # A key equal to the last leaves, and its sequence has closed before.
    rare(Ruleset("long", bake_time_us=2), Arrival("a", 10, 5, is_last=True), Arrival("b", 10, 23)),
    # Epochs that open at the ends of 64 bits.
    rare(Ruleset(start="auto", bake_time_us=5, restart_silence_us=3), Arrival("a", 1, 0), Arrival("b", LOWEST_BIGINT, 9)),
    rare(Ruleset(restart_silence_us=3), Arrival("a", 1, 0), Arrival("b", HIGHEST_BIGINT - 1, 9, is_last=True, sequence_total=5)),
]  # fmt: skip


@pytest.mark.long(part="variants")
def test_suspensions_and_rare_sequences_agree_with_the_oracle(project: Project) -> None:
    population = [far_first(seed) for seed in range(SEQUENCES)]
    results = [sequence.result(CLOCKS) for sequence in population]
    was_suspended = [any(one.status == "suspended" for one in result.snapshots[:-1]) for result in results]
    went_on = [
        was and result.final.status != "suspended" for was, result in zip(was_suspended, results, strict=True)
    ]
    assert sum(went_on) >= 25
    assert sum(bool(result.final.stand_ins) for result, on in zip(results, went_on, strict=True) if on) >= 8
    population += RARE
    run_and_compare(project, population, CLOCKS)
    project.run_again("--full-refresh", rulesets=rulesets(population), as_of=moment(CLOCKS[-1]))
    assert not disagreements(project, population, CLOCKS)
