"""Processors hand messages on without a run in between, and the next run takes their outcomes in.

One lake has two groups of sessions. ARROWS follows the flow charts of BizTalk's resequencer (000) and of Service Bus (002),
with a session for each arrow. Their messages land twice, and a processor works after each landing.
HANDED_ON has a session for each policy. A processor dies with their leases, and another one takes over after the second run.
The third run only takes the last outcomes in.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import islice, pairwise
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from pyspark.sql import Row, SparkSession
from tests.support.delivery_records import action_record, message
from tests.support.project import Project

from resequencer.processing.contents import Contents
from resequencer.processing.deliveries import Folder
from resequencer.processing.handover import NEXT
from resequencer.processing.messages import Message
from resequencer.processing.outcomes import REDELIVERED
from resequencer.processing.processor import Processor

pytestmark = pytest.mark.long(part="routing")

HOUR = 3600
UNACKNOWLEDGED = {"delivery": "unacknowledged"}
STANDS_IN = {"bake_time": "1ms", "on_gap": "stand_in", "stand_in": {"body": "##sequence_number##"}}
FIELDS: dict[str, dict[str, Any]] = {
    "suspend": {},
    "dead_letter": {"on_failure": "dead_letter", "set_properties": {"exit": "##body##!"}},
    "park": {"on_failure": "park"},
    "terminate": {"on_failure": "terminate"},
    "tried_again": {"on_failure": "dead_letter", "max_attempts": 2},
    "lost": {},
    "at_once": UNACKNOWLEDGED | {"on_failure": "suspend"},
    "at_once_on": UNACKNOWLEDGED | {"on_failure": "dead_letter"},
    "at_once_ends": UNACKNOWLEDGED | {"on_failure": "terminate"},
    "at_once_has_ended": UNACKNOWLEDGED | {"on_failure": "terminate"},
    # These are for the arrows.
    "bus": {"on_failure": "dead_letter"},
    "biztalk": {"on_failure": "suspend"},
    "terminates": {"on_failure": "terminate"},
    "stands_in": STANDS_IN | {"max_stand_ins": 2},
    "stands_in_at_once": STANDS_IN | UNACKNOWLEDGED,
}
RULESETS = [
    {"name": name, "match": {"properties": [{"rule": f"^{name}$"}]}, "delivery": "acknowledged", **fields}
    for name, fields in FIELDS.items()
]
# Number 2 of 3 fails. These numbers are handed on.
STOPPED, GOES_ON = [1, 2], [1, 2, 3]
HANDED_ON = {
    "suspend": STOPPED, "dead_letter": GOES_ON, "park": STOPPED, "terminate": STOPPED, "tried_again": STOPPED,
    "at_once": STOPPED, "at_once_on": GOES_ON, "at_once_ends": STOPPED, "at_once_has_ended": STOPPED, "lost": GOES_ON,
}  # fmt: skip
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
        for name, ruleset in zip(STOOD_IN, ("stands_in", "stands_in_at_once"), strict=True)
    },
    OVERTAKEN: Arrow("biztalk", ([1, 2, 3], []), ([1, 2], [2, 3]), OPEN),
}  # fmt: skip
SESSIONS = {name: f"s{place}" for place, name in enumerate(ARROWS)}
BY_SESSION = {SESSIONS[name]: arrow for name, arrow in ARROWS.items()}


@contextmanager
def overtaken_by(run: Callable[[], object]) -> Iterator[None]:
    """A run commits between a processor's first look at what is in line and its reading of the contents."""
    runs, read_contents = [run], Contents.read

    def read_after_run(contents: Contents, rows: Sequence[Row]) -> Any:
        if runs:
            runs.pop()()
        return read_contents(contents, rows)

    with patch.object(Contents, "read", read_after_run):
        yield
    assert not runs, "no contents were read"


def stand_in_id(name: str, number: int) -> str:
    return f"stand-in {number} of {ARROWS[name].ruleset}/{SESSIONS[name]}"


def land(project: Project, turn: int) -> None:
    project.land(f"{turn}.json", [
        message(session, number, 10 + place, rule=arrow.ruleset, body=str(number), is_last=number == arrow.last)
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


def now() -> str:
    return datetime.now(UTC).isoformat()


@dataclass
class Worked:
    """The lake after its third run, and all that the processors handed on."""

    project: Project
    arrows: list[dict[str, list[Message]]] = field(default_factory=list)
    """The messages of each arrow's session, after the first run and after the second."""
    handed: list[Message] = field(default_factory=list)
    """The messages of HANDED_ON, as the second processor handed them on."""
    files: set[Path] = field(default_factory=set)
    """The files with their outcomes."""
    views: dict[str, list[Row]] = field(default_factory=dict, repr=False)

    @property
    def folder(self) -> Path:
        return Path(self.project.variables["deliveries"]["path"])

    def processor(self, name: str | None = None) -> Processor:
        return Processor(SparkSession.active(), Folder(self.folder), schema=self.project.schema, name=name)

    def die(self) -> None:
        """A processor hands on the first message of each session of HANDED_ON, and dies before it writes the outcomes."""
        dead = self.processor("dead")
        # They have waited longest.
        assert {session.sequence_id for session in dead.lease(len(HANDED_ON), HOUR)} == HANDED_ON.keys()
        for one in islice(dead.hand_on(), len(HANDED_ON)):
            assert one.sequence_number == 1
            dead.report(one, "delivered")

    def take_over(self) -> None:
        """Another processor hands those sessions on. The outcome of `lost-1` is lost, but not those after it."""
        self.project.query(
            "update {s}.resequencer__leases set expires_at = current_timestamp() where processor = 'dead'"
        )
        before = set(self.folder.glob("processor-*.json"))
        with self.processor("alive") as alive:
            assert alive.lease(100, HOUR)
            for one in alive.hand_on():
                self.handed.append(one)
                alive.report(
                    one, "failed" if one.sequence_number == 2 and one.ruleset != "lost" else "delivered"
                )
        self.files = set(self.folder.glob("processor-*.json")) - before
        for path in self.files:
            told = [json.loads(line) for line in path.read_text().splitlines()]
            path.unlink()
            self.project.report(
                "deliveries", path.name, [one for one in told if one["message_id"] != "lost-1"]
            )


# What the tests read of each view.
COLUMNS = {
    "delivery_attempts": "*, unix_micros(sent_at) as sent_us, unix_micros(at) as at_us",
    "session_state": "ruleset, sequence_id, status, status_reason, unix_micros(updated_at) as updated_us",
    "dead_letter": "sequence_id, sequence_number",
    "delivery": "message_id, status",
    "rejected_inputs": "message_id, reason",
    "handover": "ruleset, sequence_number, verdict, waits_for, outcome, is_failed",
}


def read(project: Project, *views: str) -> dict[str, list[Row]]:
    return {view: project.query(f"select {COLUMNS[view]} from {{s}}.resequencer__{view}") for view in views}


@pytest.fixture(scope="module")
def worked(lake: Path, tmp_path_factory: pytest.TempPathFactory) -> Worked:
    project = Project.in_folder(tmp_path_factory.mktemp("handover"), variables={"rulesets": RULESETS})
    project.add_inputs("deliveries", "actions")
    project.land("policies.json", [
        message(name, n, n, rule=name, body=f"{name} {n}", is_last=n == 3 and name != "at_once_ends")
        for name in HANDED_ON for n in (3, 1, 2)
    ])  # fmt: skip
    land(project, 0)
    project.run("--select", "+path:models/processors", *(f"+resequencer__{view}" for view in COLUMNS))
    found = Worked(project)
    found.die()
    found.arrows.append(work(found.processor("one"), f"{SESSIONS[OVERTAKEN]}-2"))

    land(project, 1)
    project.report("actions", "1.json", [
        action_record(place, "", session, 30) | {"ruleset": arrow.ruleset, "at": now()} | arrow.action
        for place, (session, arrow) in enumerate(BY_SESSION.items()) if arrow.action
    ])  # fmt: skip
    # One outcome is of a stand-in that is settled, and one is of an unknown one.
    project.report("deliveries", "more.json", [
        {"message_id": stand_in_id(STOOD_IN[0], n), "outcome": "delivered", "at": now()} for n in (2, 9)
    ])  # fmt: skip
    with overtaken_by(project.run_again):
        found.arrows.append(work(found.processor()))
    found.take_over()
    project.run_again()
    found.views = read(project, *COLUMNS)
    return found


@pytest.mark.parametrize("name", ARROWS)
def test_each_arrow_of_the_flow_chart_delivers_its_messages(worked: Worked, name: str) -> None:
    arrow, session = ARROWS[name], SESSIONS[name]
    assert tuple([one.sequence_number for one in turn[session]] for turn in worked.arrows) == arrow.handed_on
    assert all(one.body == str(one.sequence_number) for turn in worked.arrows for one in turn[session])
    states = [
        (row.status, row.status_reason) for row in worked.views["session_state"] if row.sequence_id == session
    ]
    assert states == [arrow.stands]
    assert dict(worked.views["dead_letter"]).get(session) == (arrow.fails if arrow.ruleset == "bus" else None)


def test_it_takes_a_run_for_each_landing_and_one_for_the_last_outcomes(worked: Worked) -> None:
    assert worked.project.query("select max(batch_id) from {s}.resequencer__ledger") == [(3,)]


def test_only_what_got_no_answer_is_redelivered(worked: Worked) -> None:
    again = [
        one.message_id
        for turn in worked.arrows
        for handed in turn.values()
        for one in handed
        if one.redelivered
    ]
    assert again == [f"{SESSIONS[OVERTAKEN]}-2"]


def attempts(worked: Worked, name: str) -> list[tuple[Any, ...]]:
    rows = [row for row in worked.views["delivery_attempts"] if row.ruleset == name]
    return sorted((row.sequence_number, row.attempt, row.sent_us, row.outcome, row.at_us) for row in rows)


@pytest.mark.parametrize("name", HANDED_ON)
def test_one_after_the_other_without_a_run_in_between(worked: Worked, name: str) -> None:
    handed = [one for one in worked.handed if one.ruleset == name]
    assert [one.sequence_number for one in handed] == HANDED_ON[name]
    assert [one.release_position for one in handed] == HANDED_ON[name]
    assert {one.attempt for one in handed} == {1}
    # Contents as their rulesets want them on exit, those of messages that are held too.
    assert [one.body for one in handed] == [f"{name} {n}" for n in HANDED_ON[name]]
    if name == "dead_letter":
        assert [(one.properties or {})["exit"] for one in handed] == [f"{name} {n}!" for n in HANDED_ON[name]]


@pytest.mark.parametrize("name", ["suspend", "dead_letter", "park", "terminate", "tried_again"])
def test_the_run_finds_sent_where_the_closed_form_puts_it(worked: Worked, name: str) -> None:
    """Each was sent at the outcome of the one before; what a processor did is not done again."""
    of_first = [row for row in attempts(worked, name) if row[1] == 1]
    for before, after in pairwise(of_first):
        assert after[2] == before[4], name
    expected = {1: "delivered", 2: "failed", 3: "delivered"}
    assert [(row[0], row[3]) for row in of_first] == [(n, expected[n]) for n in HANDED_ON[name]]
    again = [row for row in attempts(worked, name) if row[1] > 1]
    # It is tried again at once by itself.
    assert again == ([(2, 2, of_first[1][4], None, None)] if name == "tried_again" else [])


def test_what_may_have_been_handed_on_before_says_so(worked: Worked) -> None:
    """With acknowledgements the processor that died can have handed on one message of a session, else all that had left."""
    waits = {str(ruleset["name"]) for ruleset in RULESETS if ruleset["delivery"] == "acknowledged"}
    again = {(name, n) for name, numbers in HANDED_ON.items() for n in numbers if n == 1 or name not in waits}
    assert {(one.ruleset, one.sequence_number) for one in worked.handed if one.redelivered} == again
    told = [
        row
        for row in worked.views["delivery_attempts"]
        if row.detail == REDELIVERED and row.ruleset in HANDED_ON
    ]
    assert {(row.ruleset, row.sequence_number) for row in told} == again - {("lost", 1)}


def test_how_the_sessions_stand(worked: Worked) -> None:
    rows = [row for row in worked.views["session_state"] if row.ruleset in HANDED_ON]
    at = {name: max(row[4] or 0 for row in attempts(worked, name)) for name in HANDED_ON}
    assert sorted((row.ruleset, row.status, row.status_reason, row.updated_us) for row in rows) == [
        ("at_once", "closed", "completion", 1767225603000000),
        ("at_once_ends", "closed", "exception", at["at_once_ends"]),
        ("at_once_has_ended", "closed", "completion", 1767225603000000),
        ("at_once_on", "closed", "completion", 1767225603000000),
        ("dead_letter", "closed", "completion", at["dead_letter"]),
        ("lost", "open", "awaiting_acknowledgement", 1767225603000000),
        ("park", "suspended", "dead_letter", at["park"]),
        ("suspend", "suspended", "failed_delivery", at["suspend"]),
        ("terminate", "closed", "exception", at["terminate"]),
        ("tried_again", "suspended", "failed_delivery", at["tried_again"]),
    ]


def test_what_may_be_handed_on_next(worked: Worked) -> None:
    """The documented query over the handover says what a processor does: nothing behind a failure, and nothing twice."""
    spark = SparkSession.active()
    handover = spark.table(f"{worked.project.schema}.resequencer__handover")
    rows = spark.sql(NEXT, handover=handover, outcomes=Folder(worked.folder).reported(spark, None)).collect()
    found = [(row.ruleset, row.sequence_number, row.attempt) for row in rows]
    assert sorted(found) == [("lost", 1, 1), ("tried_again", 2, 2)]
    with worked.processor("later") as later:
        later.lease(100, HOUR)
        assert [(one.ruleset, one.sequence_number, one.attempt) for one in later.messages()] == sorted(found)
    waiting = [row for row in worked.views["handover"] if row.verdict == "pending" or row.is_failed]
    assert sorted(row[:-1] for row in waiting if row.ruleset in HANDED_ON) == [
        ("at_once", 2, "released", "failures", None),
        ("lost", 2, "pending", "deliveries", "delivered"),
        ("lost", 3, "pending", "deliveries", "delivered"),
        ("park", 2, "released", "deliveries", None),
        ("park", 3, "pending", "deliveries", None),
        ("suspend", 2, "released", "deliveries", None),
        ("suspend", 3, "pending", "deliveries", None),
        ("tried_again", 2, "released", "deliveries", None),
        ("tried_again", 3, "pending", "deliveries", None),
    ]


def test_the_outcomes_of_one_round_are_written_together(worked: Worked) -> None:
    """So a session's next message waits for one write, however many sessions there are."""
    assert len(worked.files) == len(GOES_ON)


@pytest.mark.parametrize("is_rebuilt", [False, True])
def test_what_is_reported_of_a_stand_in_is_an_attempt(worked: Worked, is_rebuilt: bool) -> None:
    """This test is the last of the file, because it rebuilds the lake."""
    views = worked.views
    if is_rebuilt:
        worked.project.run_again("--full-refresh")
        views = read(worked.project, "delivery_attempts", "delivery", "rejected_inputs")
    for name in STOOD_IN:
        session = SESSIONS[name]
        assert [one.release_position for one in worked.arrows[0][session]] == [1, 2, 3, 4, 5]
        assert sorted(
            (row.release_position, row.message_id, row.attempt, row.outcome, row.detail, row.consumer)
            for row in views["delivery_attempts"] if row.sequence_id == session
        ) == [
            (n, stand_in_id(name, n) if n in (2, 3) else f"{session}-{n}", 1, "failed" if n == 3 else "delivered", str(n), "one")
            for n in range(1, 6)
        ]  # fmt: skip
        assert (stand_in_id(name, 3), "failed") in views["delivery"]
    assert sorted(views["rejected_inputs"]) == [
        (stand_in_id(STOOD_IN[0], 2), "no_attempt"), (stand_in_id(STOOD_IN[0], 9), "unknown_message"),
    ]  # fmt: skip
