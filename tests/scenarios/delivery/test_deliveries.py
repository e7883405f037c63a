"""What becomes of messages after their turn: deliveries, failures, what operators do about them."""

from __future__ import annotations

import random
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import astuple, dataclass
from itertools import product
from typing import Any, get_args

import pytest
from tests.oracle.deliveries import BY_LAST_NUMBER, Arrival, Deliveries, Policy, Report
from tests.oracle.examples import TIMES
from tests.support.delivery_records import action_record, message, moment, outcome
from tests.support.project import Project

SECOND = 1_000_000
ACTIONS = ["resume", "resume", "skip", "skip", "resend", "gap_fill", "gap_fill", "terminate", "close"]
COMPARED = (
    "released", "pending", "bypass", "failure", "delivery_attempts", "dead_letter", "actions_applied", "rejected_inputs",
    "sequence_closure", "session_state", "session_history",
)  # fmt: skip


@dataclass(frozen=True)
class Rules:
    """A ruleset. Durations are seconds, and 0 means none."""

    delivery: str
    on_failure: Policy
    max_attempts: int = 1
    retry_after: int = 0
    expire_after: int = 0
    suspends_after: int = 0

    @property
    def name(self) -> str:
        return "_".join(map(str, astuple(self)))

    def settings(self) -> dict[str, Any]:
        durations = {
            "retry_after": self.retry_after,
            "expire_after": self.expire_after,
            "bake_time": self.suspends_after,
        }
        return (
            {"name": self.name, "match": {"properties": [{"rule": f"^{self.name}$"}]}}
            | {"delivery": self.delivery, "on_failure": self.on_failure}
            | {name: f"{seconds}s" for name, seconds in durations.items() if seconds}
            | ({"max_attempts": self.max_attempts} if self.max_attempts > 1 else {})
            | ({"on_gap": "suspend"} if self.suspends_after else {})
        )


def all_rules(retries: list[tuple[int, int]], silences: list[tuple[int, int]]) -> list[Rules]:
    """Each kind of delivery and policy, with each (max_attempts, retry_after) and each (expire_after, suspends_after)."""
    kinds = product(("acknowledged", "unacknowledged"), get_args(Policy), retries, silences)
    return [Rules(delivery, policy, *retry, *silence) for delivery, policy, retry, silence in kinds]


IN_SHORT = [
    *all_rules([(1, 0), (3, 2)], [(0, 0), (15, 0)]),
    *(
        Rules(delivery, "suspend", expire_after=15, suspends_after=5)
        for delivery in ("acknowledged", "unacknowledged")
    ),
]
AT_LENGTH = all_rules([(1, 0), (2, 0), (2, 3), (3, 0), (3, 3)], [(0, 0), (15, 0), (15, 5)])
BY_NAME = {rules.name: rules for rules in (*IN_SHORT, *AT_LENGTH)}


@pytest.fixture
def delivered(project: Project) -> Project:
    """A project with places where deliveries and actions land."""
    project.excluded = []
    project.add_inputs("deliveries", "actions")
    return project


@dataclass(frozen=True)
class Message:
    message_id: str
    number: int
    second: int
    is_last: bool


@dataclass
class Drawn:
    """One sequence: what arrives and what is reported of it, by the run that takes it in."""

    ruleset: str
    sequence_id: str
    clocks: tuple[int, ...]
    arrivals: list[list[Message]]
    reports: list[list[dict[str, Any]]]


def run_of(rng: random.Random, clocks: tuple[int, ...], second: int) -> int:
    """The run that takes something in: that of its time, or a later one, or one whose clock has not reached it."""
    first = next((n for n, clock in enumerate(clocks) if second <= clock), len(clocks) - 1)
    return min(len(clocks) - 1, max(0, first + rng.choice([0, 0, 0, 0, 1, -1])))


def draw(rng: random.Random, clocks: tuple[int, ...], ruleset: str, sequence_id: str) -> Drawn:
    drawn = Drawn(ruleset, sequence_id, clocks, [[] for _ in clocks], [[] for _ in clocks])
    count = rng.randint(1, 6)
    # Once more, or never.
    numbers = [n for n in range(1, count + 1) for _ in range(rng.choice([0, 1, 1, 1, 1, 1, 1, 2]))]
    has_last = rng.random() < 0.5
    for n, number in enumerate(numbers or [1]):
        second = rng.randint(0, 30)
        message_id = f"{sequence_id}-{number}" if number not in numbers[:n] else f"{sequence_id}-{number}b{n}"
        drawn.arrivals[run_of(rng, clocks, second)].append(
            Message(message_id, number, second, has_last and number == count)
        )
        for _ in range(rng.choice([0, 1, 1, 1, 2, 3])):
            second = min(clocks[-1], second + rng.randint(0, 12))
            outcome = rng.choice(["delivered", "delivered", "failed"])
            row = {"message_id": message_id, "outcome": outcome, "at": second}
            if rng.random() < 0.2:  # it says of which attempt
                row["attempt"] = rng.choice([1, 1, 2, 3])
            if rng.random() < 0.2:
                row |= {"ruleset": ruleset, "sequence_id": sequence_id}
            drawn.reports[run_of(rng, clocks, second)].append(row)
            if rng.random() < 0.2:  # once more, in the same run or a later one
                drawn.reports[run_of(rng, clocks, second)].append(row)
    for n in range(rng.choice([0, 1, 2, 4])):
        second = rng.randint(5, clocks[-1])
        action = rng.choice(ACTIONS)
        asked: dict[str, Any] = {"action_id": f"{sequence_id}-{n}", "action": action, "at": second}
        if action in ("skip", "gap_fill", "resend") or (action == "resume" and rng.random() < 0.3):
            asked["from_number"] = rng.randint(1, count)
            if rng.random() < 0.5:
                asked["to_number"] = asked["from_number"] + rng.randint(0, 2)
        drawn.reports[run_of(rng, clocks, second)].append(asked)
    return drawn


def at_one_time(clocks: tuple[int, ...], ruleset: str) -> Iterator[Drawn]:
    """Two messages arrive in one second, and their outcomes name that second: in one run, and in two."""
    for second, arrive_in, reported_in in [
        (7, (0, 0), 0),
        (clocks[0], (0, 0), 0),
        (40, (0, 0), 1),
        (40, (1, 1), 0),
        (clocks[0], (1, 1), 0),
        (clocks[0], (0, 1), 0),
    ]:
        for first in ("delivered", "failed"):
            name = f"{ruleset}_{first}_at{second}_{sum(arrive_in)}{reported_in}"
            drawn = Drawn(ruleset, name, clocks, [[] for _ in clocks], [[] for _ in clocks])
            for number, told, arrives_in in zip((1, 2), (first, "delivered"), arrive_in, strict=True):
                message_id = f"{name}-{number}"
                drawn.arrivals[arrives_in].append(Message(message_id, number, second, number == 2))
                drawn.reports[reported_in].append({"message_id": message_id, "outcome": told, "at": second})
            yield drawn


def land(project: Project, population: list[Drawn], run: int) -> None:
    messages, deliveries, actions = [], [], []
    for drawn in population:
        for one in drawn.arrivals[run]:
            messages.append({
                "message_id": one.message_id, "sequence_id": drawn.sequence_id, "sequence_number": one.number,
                "arrived_at": moment(one.second), "is_last": one.is_last or None, "properties": {"rule": drawn.ruleset},
            })  # fmt: skip
        for row in drawn.reports[run]:
            told = row | {"at": moment(row["at"])}
            if "action" in row:
                actions.append(
                    told | {"ruleset": drawn.ruleset, "sequence_id": drawn.sequence_id, "by": "me"}
                )
            else:
                deliveries.append(told)
    project.land(f"{run}.jsonl", messages)
    project.report("deliveries", f"{run}.jsonl", deliveries)
    project.report("actions", f"{run}.jsonl", actions)


def expected(drawn: Drawn, runs: int) -> Deliveries:
    """What the oracle says after so many runs."""
    rules = BY_NAME[drawn.ruleset]
    arrivals: list[Arrival] = []
    reports: list[Report] = []
    clock = drawn.clocks[runs - 1]
    for run in range(runs):
        clock_before = drawn.clocks[run - 1] if run else None
        # What lands late stands in the order in which it arrived.
        for one in sorted(drawn.arrivals[run], key=lambda one: one.second):
            at_us = max(one.second, clock_before or 0) * SECOND
            was_late = clock_before is not None and one.second <= clock_before
            arrivals.append(Arrival(one.message_id, one.number, at_us, one.is_last, was_late))
        for row in drawn.reports[run]:
            was_late = clock_before is not None and row["at"] <= clock_before
            about = {k: v for k, v in row.items() if k not in ("at", "ruleset", "sequence_id")}
            at_us = max(row["at"], clock_before or 0) * SECOND
            reports.append(Report(at_us, was_late, row["at"] * SECOND, **about, run=run))
    oracle = Deliveries(
        rules.delivery == "acknowledged",
        rules.on_failure,
        rules.expire_after * SECOND or None,
        rules.max_attempts,
        rules.retry_after * SECOND,
        suspends_us=rules.suspends_after * SECOND or None,
    )
    oracle.follow(arrivals, reports, clock * SECOND)
    return oracle


def by_sequence(rows: list[Any]) -> dict[str, list[tuple[Any, ...]]]:
    found: dict[str, list[tuple[Any, ...]]] = defaultdict(list)
    for row in rows:
        found[row[0].rsplit("-", 1)[0]].append(tuple(row))
    return {name: sorted(rows, key=str) for name, rows in found.items()}


def disagreements(project: Project, population: list[Drawn], runs: int) -> Iterator[str]:
    us = "unix_micros(timestamp({}))"
    tables = {
        "released": f"select message_id, {us.format('released_at')} from {{s}}.resequencer__released",
        "attempts": f"select message_id, attempt, {us.format('sent_at')}, outcome, {us.format('`at`')} from {{s}}.resequencer__delivery_attempts",
        "dead_letter": f"select message_id, {us.format('dead_lettered_at')} from {{s}}.resequencer__dead_letter",
        "pending": "select message_id, reason from {s}.resequencer__pending where reason <> 'after_clock'",
        "bypass": "select message_id, reason from {s}.resequencer__bypass",
        "failure": "select message_id, reason from {s}.resequencer__failure",
        "closure": f"select concat(sequence_id, '-'), {us.format('closed_at')}, closed_by, last_number from {{s}}.resequencer__sequence_closure",
        "state": "select concat(sequence_id, '-'), next_expected, deferred_count from {s}.resequencer__session_state",
        "applied": "select action_id from {s}.resequencer__actions_applied",
        "rejected": "select coalesce(action_id, message_id), reason from {s}.resequencer__rejected_inputs",
    }
    found = {table: by_sequence(project.query(query)) for table, query in tables.items()}
    origin = 1_767_225_600 * SECOND
    for drawn in population:
        oracle = expected(drawn, runs)
        waits = oracle.held_reason()
        is_suspended = oracle.is_suspended_by_a_gap(drawn.clocks[runs - 1] * SECOND)
        behind = "suspended" if is_suspended else "waiting_for_predecessor"
        wanted: dict[str, list[tuple[Any, ...]]] = {
            "released": [(i, at + origin) for i, at in oracle.sent_us.items()],
            "attempts": [(a.message_id, a.attempt, a.sent_us + origin, a.outcome, a.at_us + origin if a.at_us is not None else None) for a in oracle.attempts],
            "dead_letter": [(i, at + origin) for i, at in oracle.dead_letters.items()],
            "pending": [(message.message_id, waits) for message in oracle.waiting]
            + [(message.message_id, behind) for message in oracle.held.values()],
            "bypass": list(oracle.bypassed.items()),
            "failure": [(message_id, "expired") for message_id in oracle.expired],
            "closure": [(f"{drawn.sequence_id}-", oracle.closed[0] + origin, oracle.closed[1].replace(BY_LAST_NUMBER, "completion"), oracle.last_number)] if oracle.closed else [],
            "state": [(f"{drawn.sequence_id}-", oracle.next_expected(), len(oracle.waiting) + len(oracle.held))] if oracle.last_activity_us is not None else [],
            "applied": [(i,) for i in oracle.applied],
            "rejected": oracle.final_rejections(),
        }  # fmt: skip
        for table, rows in wanted.items():
            got = found[table].get(drawn.sequence_id, [])
            if got != sorted(rows, key=str):
                yield f"{drawn.ruleset} {drawn.sequence_id} {table}: {got}, not {sorted(rows, key=str)}; {drawn}"


def run_and_compare(project: Project, population: list[Drawn], dispositions: dict[str, list[str]]) -> None:
    clocks = population[0].clocks
    stood: list[list[Any]] = []
    for run, clock in enumerate(clocks):
        land(project, population, run)
        if run == 0:
            project.run("--select", *(f"+resequencer__{view}" for view in COMPARED), as_of=moment(clock))
        else:
            project.run_again(as_of=moment(clock))
        wrong = list(disagreements(project, population, run + 1))
        assert not wrong, f"run {run}: {len(wrong)}\n" + "\n".join(wrong[:4])
        stood.append(states(project, "session_state", f"{run + 1} as batch_id"))
        # Whatever is written is known to clean-up.
        written = project.query("select distinct disposition from {s}.resequencer__ledger")
        assert {row[0] for row in written} <= {"current", *dispositions["kept"], *dispositions["carried"]}
    # How sessions stood after each batch is known afterwards.
    history = states(project, "session_history", "batch_id")
    for run, state in enumerate(stood):
        newest = {row[:2]: row for row in history if row[-1] <= run + 1}
        assert [row[:-1] for row in newest.values()] == [row[:-1] for row in state], f"as of batch {run + 1}"
    project.run_again("--full-refresh", as_of=moment(clocks[-1]))
    wrong = list(disagreements(project, population, len(clocks)))
    assert not wrong, f"rebuilt: {len(wrong)}\n" + "\n".join(wrong[:4])


def states(project: Project, table: str, batch: str) -> list[tuple[Any, ...]]:
    """Sessions with how they stand, in a fixed order, those of earlier batches first."""
    rows = project.query(
        "select sequence_id, epoch, ruleset, status, status_reason, next_expected, deferred_count, suspended_at_number,"
        f" updated_at, {batch} from {{s}}.resequencer__{table} order by sequence_id, epoch, batch_id"
    )
    return [tuple(row) for row in rows]


@pytest.mark.long(part="routing")
@pytest.mark.parametrize(
    ("rulesets", "clocks", "count"),
    [
        (IN_SHORT, (35, 60), 8),
        pytest.param(AT_LENGTH, (8, 14, 22, 30, 41, 60), 20 * TIMES, marks=pytest.mark.long(part="routing")),
    ],
    ids=["short", "long"],
)
def test_every_run_agrees_with_the_oracle(
    delivered: Project,
    call_macro: Callable[..., Any],
    rulesets: list[Rules],
    clocks: tuple[int, ...],
    count: int,
) -> None:
    rng = random.Random(count)
    delivered.variables["rulesets"] = [rules.settings() for rules in rulesets]
    names = [rules.name for rules in rulesets]
    population = [
        draw(rng, clocks, rules.name, f"{rules.name}_{n}")
        for rules in rulesets
        for n in range(max(count, 24) if rules.suspends_after else count)
    ]
    population += [drawn for name in names for drawn in at_one_time(clocks, name)]
    run_and_compare(delivered, population, call_macro("ledger_dispositions"))


def rows(project: Project, table: str, columns: str, sequence_id: str) -> list[tuple[Any, ...]]:
    """Rows of one sequence, times as seconds of the scenario."""
    found = project.query(
        f"select {columns} from {{s}}.resequencer__{table} where sequence_id = '{sequence_id}' order by all"
    )
    origin = 1_767_225_600
    return [
        tuple(int(v.timestamp()) - origin if hasattr(v, "timestamp") else v for v in row) for row in found
    ]


@pytest.mark.long(part="histories")
def test_rows_of_a_table_that_are_alike_are_one_message(delivered: Project) -> None:
    """Its cursor says in which load a row came, and not which one it is; what is remembered of the line is so once."""
    delivered.query("create schema if not exists {s}")
    row = "(1, '{}', 's', {}, timestamp'2026-01-01 00:00:0{}Z', map('a', 'b'))"
    loaded = ", ".join(
        row.format(*one) for one in [("m-1", 1, 1), ("m-1", 1, 1), ("m-1", 1, 2), ("m-2", 2, 3)]
    )
    delivered.query(
        "create table {s}.raw using delta as select * from values " + loaded.replace("{", "{{").replace("}", "}}")
        + " as raw (load_number, message_id, sequence_id, sequence_number, arrived_at, properties)"
    )  # fmt: skip
    delivered.variables |= {
        "landing": None,
        "arrivals_relation": f"{delivered.schema}.raw",
        "arrivals_cursor": "load_number",
    }
    rulesets = [{"name": "biztalk", "delivery": "acknowledged"}]
    delivered.report("deliveries", "1.json", [outcome("m-1", "delivered", 5)])
    delivered.run(rulesets=rulesets, as_of=moment(9))
    assert delivered.verdict_counts() == {"released": 2, "bypass/duplicate": 2}
    attempts = "sequence_number, attempt, sent_at, outcome"
    assert rows(delivered, "delivery_attempts", attempts, "s") == [(1, 1, 1, "delivered"), (2, 1, 5, None)]
    delivered.test(rulesets=rulesets, as_of=moment(9))


@pytest.mark.long(part="histories")
def test_on_failure_fail_stops_the_run(project: Project) -> None:
    project.add_inputs("deliveries")
    project.land("1.json", [message("a", 1, 1)])
    project.report("deliveries", "1.json", [outcome("a-1", "failed", 6, "no route")])
    rulesets = [{"name": "strict", "on_failure": "fail"}]
    told = project.refusal("--select", "+resequencer__ledger", rulesets=rulesets, as_of=moment(10))
    assert "The delivery of message a-1 of ruleset strict has failed: no route" in told


@pytest.mark.long(part="histories")
def test_a_failure_may_stop_the_run(delivered: Project) -> None:
    """The lake has one ruleset, so an action need not name it. A consumer also reports a request for a missing message."""
    ruleset = {"name": "strict", "delivery": "acknowledged"}
    delivered.variables |= {"rulesets": [ruleset | {"on_failure": "fail"}], "resend": {"wait": "1h"}}
    delivered.land(
        "1.json",
        [message(name, n, 1) for name, n in [("a", 1), ("a", 2), ("b", 1), ("gap", 2), ("skipped", 2)]],
    )
    delivered.run(as_of=moment(5))
    ((request, *asked),) = rows(delivered, "resend_requests", "request_id, range_start, status", "gap")
    assert asked == [1, "requested"]
    delivered.report(
        "deliveries", "1.json", [outcome("a-1", "failed", 6, "no route"), outcome(request, "delivered", 6)]
    )
    delivered.report("actions", "1.json", [action_record(1, "skip", "skipped", 7, start=1)])
    delivered.land("2.json", [message("b", 2, 6)])
    for _ in range(2):
        told = delivered.refusal("--select", "+resequencer__ledger", as_of=moment(10))
        assert "The delivery of message a-1 of ruleset strict has failed: no route" in told
        assert "suspend, dead_letter, park or terminate" in told
        assert rows(delivered, "released", "sequence_number", "b") == [(1,)]
    # Nothing is lost meanwhile. Another policy decides the failure.
    delivered.run(rulesets=[ruleset | {"on_failure": "dead_letter"}], as_of=moment(10))
    assert rows(delivered, "dead_letter", "sequence_number, detail", "a") == [(1, "no route")]
    assert rows(delivered, "released", "sequence_number, released_at", "a") == [(1, 1), (2, 6)]
    assert rows(delivered, "released", "sequence_number", "b") == [(1,)]
    assert rows(delivered, "released", "sequence_number, released_at", "skipped") == [(2, 7)]
    assert rows(delivered, "resend_requests", "status", "gap") == [("sent",)]
    assert delivered.query("select * from {s}.resequencer__rejected_inputs") == []
