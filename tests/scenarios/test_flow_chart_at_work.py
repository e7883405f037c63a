"""The flow charts of BizTalk's resequencer (spec 000) and of Service Bus (spec 002), arrow by arrow, with a processor at work.

Each arrow is a session of its own. Messages land twice, and each landing takes one run, however many messages a session has:
between the runs a processor hands on all that may go. A third run only takes the last outcomes in. How many seconds lie between
the outcome of one message and the next is row p-next of the benchmark.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from pyspark.sql import Row, SparkSession
from tests.scenarios.project import Project
from tests.scenarios.test_deliveries import acted, message
from tests.scenarios.test_handing_on import HOUR

from resequencer.deliveries import Folder
from resequencer.processor import Message, Processor

FIELDS: dict[str, dict[str, Any]] = {
    "bus": {"on_failure": "dead_letter"},
    "biztalk": {"on_failure": "suspend"},
    "terminates": {"on_failure": "terminate"},
    "stands_in": {"bake_time": "1ms", "on_gap": "stand_in", "max_stand_ins": 2, "stand_in": {"body": "##sequence_number##"}},
    "at_once": {"bake_time": "1ms", "on_gap": "stand_in", "stand_in": {"body": "##sequence_number##"}, "delivery": "unacknowledged"},
}  # fmt: skip
RULESETS = [
    {"name": name, "match": {"properties": [{"rule": f"^{name}$"}]}, "delivery": "acknowledged", **fields}
    for name, fields in FIELDS.items()
]
OPEN, WAITING, COMPLETE = ("open", None), ("open", "waiting"), ("closed", "completion")


@dataclass(frozen=True)
class Arrow:
    """The numbers that land before each of two runs, those that are handed on after each, and how the session ends."""

    ruleset: str
    lands: tuple[list[int], list[int]]
    handed_on: tuple[list[int], list[int]]
    stands: tuple[str, str | None]
    last: int | None = None
    fails: int | None = None
    """Its first attempt does."""
    action: dict[str, Any] = field(default_factory=dict)
    """What an operator asks before the second run."""


OVERTAKEN = "the consumer ends without an answer, and a run commits as the next processor reads"
STOOD_IN = ("stand-ins are handed on between two runs", "the same without acknowledgements")
ARROWS = {
    "002: the next in sequence? no: defer message": Arrow("bus", ([2], [3]), ([], []), WAITING),
    "002: the next in sequence? yes: process message; success: update session state": Arrow("bus", ([1], [2]), ([1], [2]), OPEN),
    "002: success? no: dead-letter queue": Arrow("bus", ([1], [2]), ([1], [2]), OPEN, fails=1),
    "002: the last in sequence? yes: close session": Arrow("bus", ([1], []), ([1], []), COMPLETE, last=1),
    "002: the next found deferred? yes: process the next, and so on": Arrow("bus", ([4, 3, 2], [1]), ([], [1, 2, 3, 4]), OPEN),
    "002: the next found deferred? no: end processing": Arrow("bus", ([1, 2, 4], []), ([1, 2], []), WAITING),
    "002: the next: success? no: dead-letter queue, and on": Arrow("bus", ([3, 2, 1], []), ([1, 2, 3], []), OPEN, fails=2),
    "002: the next: the last in sequence? yes: close session": Arrow("bus", ([3, 2], [1]), ([], [1, 2, 3]), COMPLETE, last=3),
    "002: the last is dead-lettered: close session": Arrow("bus", ([2, 1], []), ([1, 2], []), COMPLETE, last=2, fails=2),
    "000: any message begins it; what is not the next is stored": Arrow("biztalk", ([3], [5]), ([], []), WAITING),
    "000: the required one is sent at once, and then what is stored": Arrow(
        "biztalk", ([3, 5, 1, 2], [4, 8, 9, 11, 23]), ([1, 2, 3], [4, 5]), WAITING
    ),
    "000: it finishes once the last number is delivered": Arrow("biztalk", ([3, 1], [2]), ([1], [2, 3]), COMPLETE, last=3),
    "000: a message cannot be sent: the sequence stops": Arrow(
        "biztalk", ([1, 2, 3], [4]), ([1, 2], []), ("suspended", "failed_delivery"), fails=2
    ),
    "000: the issue is fixed: the message in error is sent again, and the rest": Arrow(
        "biztalk", ([1, 2, 3], [4]), ([1, 2], [2, 3, 4]), COMPLETE, last=4, fails=2, action={"action": "resume"}
    ),
    "000: the catch block terminates": Arrow("terminates", ([1, 2, 3], []), ([1, 2], []), ("closed", "exception"), fails=2),
    "a gap too large to be stood in for is skipped: the next one is stood in for": Arrow(
        "stands_in", ([1, 10], [12]), ([1], [10, 11, 12]), OPEN, action={"action": "skip", "from_number": 2, "to_number": 9}
    ),
    **{
        name: Arrow(ruleset, ([1, 4, 5], []), ([1, 2, 3, 4, 5], []), OPEN, fails=3)
        for name, ruleset in zip(STOOD_IN, ("stands_in", "at_once"), strict=True)
    },
    OVERTAKEN: Arrow("biztalk", ([1, 2, 3], []), ([1, 2], [2, 3]), OPEN),
}  # fmt: skip
SESSIONS = {name: f"s{place}" for place, name in enumerate(ARROWS)}
BY_SESSION = {SESSIONS[name]: arrow for name, arrow in ARROWS.items()}


class Overtaken(Processor):
    """A processor beside which a run commits: between its first look at what is in line and its reading of the contents."""

    run: Callable[[], object] | None = None

    def _contents(self, rows: Sequence[Row]) -> Any:
        run, self.run = self.run, None
        if run is not None:
            run()
        return super()._contents(rows)


@dataclass
class Worked:
    """What was handed on of each session after each run, and how the sessions stand at the end."""

    handed: list[dict[str, list[Message]]]
    states: dict[str, tuple[str, str | None]]
    dead_letters: dict[str, int]
    runs: int
    project: Project


def stand_in_id(name: str, number: int) -> str:
    return f"stand-in {number} of {ARROWS[name].ruleset}/{SESSIONS[name]}"


def land(project: Project, turn: int) -> None:
    project.land(f"{turn}.json", [
        message(session, number, 1 + place, rule=arrow.ruleset, body=str(number), is_last=number == arrow.last)
        for session, arrow in BY_SESSION.items() for place, number in enumerate(arrow.lands[turn])
    ])  # fmt: skip


def work(processor: Processor, unanswered: str | None = None) -> dict[str, list[Message]]:
    """Hands on all that there is; where one message gets no answer, without a second look."""
    handed = defaultdict(list)
    with processor:
        while processor.lease(100, HOUR):
            for one in processor.hand_on():
                handed[one.sequence_id].append(one)
                fails = (one.sequence_number, one.attempt) == (BY_SESSION[one.sequence_id].fails, 1)
                if one.message_id != unanswered:
                    processor.report(one, "failed" if fails else "delivered", one.body)
            if unanswered is not None:
                break
    return handed


@pytest.fixture(scope="module")
def worked(lake: Path, tmp_path_factory: pytest.TempPathFactory) -> Worked:
    folder = tmp_path_factory.mktemp("at_work")
    project = Project.in_folder(folder, variables={"rulesets": RULESETS}, leaves_out=["path:models/flow"])
    project.add_inputs("deliveries", "actions")
    land(project, 0)
    project.run()
    spark, deliveries = SparkSession.active(), Folder(Path(project.variables["deliveries"]["path"]))
    handed = [
        work(Processor(spark, deliveries, schema=project.schema, name="one"), f"{SESSIONS[OVERTAKEN]}-2")
    ]

    land(project, 1)
    project.report("actions", "1.json", [
        acted(place, "", session, 30) | {"ruleset": arrow.ruleset, "at": datetime.now(UTC).isoformat()} | arrow.action
        for place, (session, arrow) in enumerate(BY_SESSION.items()) if arrow.action
    ])  # fmt: skip
    # One outcome is of a stand-in that is settled, and one is of an unknown one.
    project.report("deliveries", "more.json", [
        {"message_id": stand_in_id(STOOD_IN[0], n), "outcome": "delivered", "at": datetime.now(UTC).isoformat()} for n in (2, 9)
    ])  # fmt: skip
    second = Overtaken(spark, deliveries, schema=project.schema)
    second.run = project.run_again
    handed.append(work(second))
    project.run_again()
    states = project.query("select sequence_id, status, status_reason from {s}.resequencer__session_state")
    dead_letters = project.query("select sequence_id, sequence_number from {s}.resequencer__dead_letter")
    ((runs,),) = project.query("select max(batch_id) from {s}.resequencer__ledger")
    return Worked(handed, {row[0]: row[1:] for row in states}, dict(map(tuple, dead_letters)), runs, project)


@pytest.mark.parametrize("name", ARROWS)
def test_an_arrow(worked: Worked, name: str) -> None:
    arrow, session = ARROWS[name], SESSIONS[name]
    assert tuple([one.sequence_number for one in turn[session]] for turn in worked.handed) == arrow.handed_on
    assert all(one.body == str(one.sequence_number) for turn in worked.handed for one in turn[session])
    assert worked.states[session] == arrow.stands
    assert worked.dead_letters.get(session) == (arrow.fails if arrow.ruleset == "bus" else None)


def test_it_takes_a_run_for_each_landing_and_one_for_the_last_outcomes(worked: Worked) -> None:
    assert worked.runs == 3


def test_only_what_got_no_answer_is_redelivered(worked: Worked) -> None:
    again = [
        one.message_id
        for turn in worked.handed
        for handed in turn.values()
        for one in handed
        if one.redelivered
    ]
    assert again == [f"{SESSIONS[OVERTAKEN]}-2"]


@pytest.mark.parametrize("is_rebuilt", [False, True])
def test_what_is_reported_of_a_stand_in_is_an_attempt(worked: Worked, is_rebuilt: bool) -> None:
    project = worked.project
    if is_rebuilt:
        project.run_again("--full-refresh")
    attempts = project.query(
        "select sequence_id, release_position, message_id, attempt, outcome, detail, consumer"
        " from {s}.resequencer__delivery_attempts order by release_position"
    )
    failed = project.query("select message_id from {s}.resequencer__delivery where status = 'failed'")
    for name in STOOD_IN:
        session = SESSIONS[name]
        assert [one.release_position for one in worked.handed[0][session]] == [1, 2, 3, 4, 5]
        assert [row[1:] for row in attempts if row[0] == session] == [
            (n, stand_in_id(name, n) if n in (2, 3) else f"{session}-{n}", 1, "failed" if n == 3 else "delivered", str(n), "one")
            for n in range(1, 6)
        ]  # fmt: skip
        assert (stand_in_id(name, 3),) in failed
    assert project.query("select message_id, reason from {s}.resequencer__rejected_inputs order by 1") == [
        (stand_in_id(STOOD_IN[0], 2), "no_attempt"), (stand_in_id(STOOD_IN[0], 9), "unknown_message"),
    ]  # fmt: skip
