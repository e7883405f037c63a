"""Worked examples and random cases: the MessageBox's tables against its simulator. Under kills: test_messagebox_crash.py."""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.oracle.examples import TIMES
from tests.oracle.messagebox import Report, Run
from tests.oracle.messagebox_cases import CLOCKS, in_common, one_of_many, random_case, together, too_rare
from tests.oracle.messagebox_examples import EXAMPLES, act, m, outcome_report, sub
from tests.support.messagebox import Box, instance_uid, merged_cases, random_population
from tests.support.project import Project

TWO_RUNS = (20.0, 40.0)
# The random cases of CI have the numbers below this one.
EXAMPLES_FROM = 200
# The first seed, how many cases, and the clocks of their runs. The simulator takes four times as long for twice as many.
CROWDS = [
    (0, EXAMPLES_FROM, TWO_RUNS),
    *(
        pytest.param(1000 * turn, 500, CLOCKS, marks=pytest.mark.long(part="routing"))
        for turn in range(1, TIMES + 1)
    ),
]


def in_two_runs(runs: tuple[Run, ...]) -> tuple[Run, ...]:
    """Examples of one run as two: what is given lands in the first."""
    return runs if len(runs) == 2 else (runs[0], replace(runs[0], clock=31, messages=(), reports=()))


# Minutes that the clocks of all examples divide, so that times stay whole.
FIRST, SECOND = 120, 120 + 1100


def at_common_clocks(runs: tuple[Run, ...]) -> tuple[Run, ...]:
    """The same events in the same order, with the clocks that all examples have in common."""
    first, second = (run.clock for run in runs)

    def moved(at: float) -> float:
        return (
            at * FIRST / first if at <= first else FIRST + (at - first) * (SECOND - FIRST) / (second - first)
        )

    def reported(report: Report) -> Report:
        from_at = None if report.from_at is None else moved(report.from_at)
        to_at = None if report.to_at is None else moved(report.to_at)
        return replace(report, at=moved(report.at), from_at=from_at, to_at=to_at)

    return tuple(
        replace(
            run,
            clock=clock,
            messages=tuple(replace(one, at=moved(one.at)) for one in run.messages),
            reports=tuple(reported(one) for one in run.reports),
        )
        for run, clock in zip(runs, (FIRST, SECOND), strict=True)
    )


# Messages look up their candidates by 32 kinds of equalities. The other kinds are tried.
NAMES = [f"p{number}" for number in range(35)]
MANY_KINDS = Run(
    30, tuple(sub(name, {name: "1"}) for name in NAMES), tuple(m(name, 1, **{name: "1"}) for name in NAMES)
)
# An outcome that lands again in a later run counts once.
FAILED = Report(4, outcome="failed", message_id="m", subscription="a")
TOLD_TWICE = (
    Run(
        10, (sub("a", {}),), (m("m", 1),), (FAILED, Report(6, action="resume", action_id="r", instance="m/a"))
    ),
    Run(15, (sub("a", {}),), (), (FAILED,)),
)
# An id is free again once its message is done. While two messages with one id are open, it is ambiguous.
ALONE_AND_CONVOY = (sub("a", {"t": "x"}), sub("c", {}, correlate=("o",)))
REUSED_IDS = (
    Run(
        10, ALONE_AND_CONVOY, (m("again", 1, o="A", t="x"), m("twin", 2, o="A")),
        tuple(outcome_report("delivered", 3, "again", name) for name in "ac"),
    ),
    Run(
        20, ALONE_AND_CONVOY, (m("again", 11, o="A", t="x"), m("twin", 12, o="A")),
        (*(outcome_report("delivered", 13, "again", name) for name in "ac"), outcome_report("delivered", 14, "twin", "c")),
    ),
)  # fmt: skip
# A convoy with more steps than one part of the fold, and routine events between them.
BUSY_CONVOY = Run(
    60, ALONE_AND_CONVOY[1:], tuple(m(f"m{n}", 1 + n / 2, o="A") for n in range(100)),
    (
        *(outcome_report("failed" if n % 17 == 16 else "delivered", 3 + n / 2, f"m{n}", "c") for n in range(100)),
        *(outcome_report("delivered", 3.5 + n / 2, f"m{n}", "c") for n in range(0, 100, 7)),
        *(act(("begin", "break", "resume", "dehydrate", "ready")[n % 5], 2 + n / 2, instance="m0/c") for n in range(102)),
    ),
)  # fmt: skip
# A convoy whose references and answers fill more than one row of the fold's result. The last outcome is rejected.
LONG_CONVOY = Run(
    60, ALONE_AND_CONVOY[1:], tuple(m(f"m{n}", 1, o="A") for n in range(1003)),
    (*(outcome_report("delivered", 2, f"m{n}", "c") for n in range(1001)), outcome_report("delivered", 3, "m0", "c")),
)  # fmt: skip


def case_of(example: str) -> str:
    return f"c{EXAMPLES_FROM + [one.number for one in EXAMPLES].index(example)}"


@pytest.mark.parametrize("rebuilds", [False, pytest.param(True, marks=pytest.mark.long(part="routing"))])
def test_worked_examples(project: Project, rebuilds: bool) -> None:
    """All of them in one lake, beside 200 random cases. In CI, test_messagebox_retention.py has the rebuild."""
    examples = [
        *(one.runs for one in EXAMPLES),
        (MANY_KINDS,),
        TOLD_TWICE,
        REUSED_IDS,
        *((run, replace(run, clock=61, messages=(), reports=())) for run in (BUSY_CONVOY, LONG_CONVOY)),
    ]
    runs = together(
        merged_cases([at_common_clocks(in_two_runs(runs)) for runs in examples], first=EXAMPLES_FROM),
        at_common_clocks(random_population(0, EXAMPLES_FROM, TWO_RUNS)),
    )
    box = Box(project, in_a_file=True)
    box.check_runs(runs, rebuilds)
    # Every change says by what, that of a routing failure's report, too.
    history = project.query("select instance_uid, changed_by from {s}.resequencer__instance_history")
    report = instance_uid(f"{case_of('27')}.m/routing-failure")
    changed_by = {row["changed_by"] for row in history if row["instance_uid"] == report}
    assert changed_by == {"routing", f"{case_of('27')}.reroute m @20"}
    assert None not in {row["changed_by"] for row in history}
    # What is rejected is told in words.
    wrong = project.query(
        "select input.instance_uid, reason, detail from {s}.resequencer__messagebox where disposition = 'rejected'"
    )
    assert all(row["detail"] not in (None, row["reason"]) for row in wrong)
    zombie = f"{case_of('16')}.x1"
    assert [row["detail"] for row in wrong if row["instance_uid"] == zombie] == [
        f"{zombie} is not suspended, or not resumable"
    ]


@pytest.mark.parametrize(("seed", "count", "clocks"), CROWDS[1:])
def test_random_cases(project: Project, seed: int, count: int, clocks: tuple[float, ...]) -> None:
    Box(project, in_a_file=True).check_runs(random_population(seed, count, clocks))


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
    Box(project).check_runs(merged_cases(cases))
