"""Random cases: the MessageBox's tables against its simulator. Under kills: test_messagebox_crash.py."""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.oracle.examples import TIMES
from tests.oracle.messagebox_cases import CLOCKS, in_common, one_of_many, random_case, together, too_rare
from tests.scenarios.messagebox import Box, crowd, united
from tests.scenarios.project import Project

TWO_RUNS = (20.0, 40.0)
# The first seed, how many cases, and the clocks of their runs. The simulator takes four times as long for twice as many.
CROWDS = [
    (0, 200, TWO_RUNS),
    *(
        pytest.param(1000 * turn, 500, CLOCKS, marks=pytest.mark.long(part="routing"))
        for turn in range(1, TIMES + 1)
    ),
]


@pytest.mark.parametrize(("seed", "count", "clocks"), CROWDS)
def test_random_cases(project: Project, seed: int, count: int, clocks: tuple[float, ...]) -> None:
    Box(project, in_a_file=True).check_runs(crowd(seed, count, clocks))


@pytest.mark.parametrize(("seed", "count", "clocks"), CROWDS)
def test_every_rule_happens_in_each_crowd(seed: int, count: int, clocks: tuple[float, ...]) -> None:
    cases = [
        together(in_common(seed, clocks), one_of_many(number, clocks)) for number in range(seed, seed + count)
    ]
    assert not too_rare(cases)


# Each of these actions begins a batch, so ten cases take minutes.
@pytest.mark.long(part="routing")
@pytest.mark.parametrize("first", range(0, 10 * TIMES, 10))
def test_random_cases_that_route_again_for_themselves(project: Project, first: int) -> None:
    cases = [
        [
            replace(run, subscriptions=tuple(one for one in run.subscriptions if not one.is_ordered))
            for run in random_case(seed)
        ]
        for seed in range(first, first + 10)
    ]
    Box(project).check_runs(united(cases))
