"""resequencer__retain with subscriptions: what is done is forgotten, what somebody still needs is not."""

from __future__ import annotations

from typing import Any

import pytest
from tests.oracle.messagebox import Report, Run
from tests.oracle.messagebox_examples import act, m
from tests.support.messagebox import Box, moment
from tests.support.project import Project

TESTS = (
    "every_message_is_routed",
    "one_reference_per_subscription",
    "every_instance_has_a_reason",
    "every_part_is_counted",
    "one_verdict_per_entry",
    "released_in_order",
)

LAST = 10


@pytest.fixture
def box(project: Project) -> Box:
    made = Box(project)
    made.project.variables |= {"retain": "15m", "tidy_every": 2, "keep_versions": "0s"}
    made.project.variables["subscriptions"] = [
        {"name": "all", "match": "all", "addressable": False},
        {"name": "work", "match": {"for": "work"}, "delivery": "acknowledged"},
        {"name": "order", "match": {"n": {"exists": True}}, "ordered": {"group_by": "", "key": "##n##"}},
        {"name": "host", "match": {"for": "host"}, "kind": "instance", "correlate": ["o"], "delivery": "acknowledged"},
    ]  # fmt: skip
    return made


def run(box: Box, number: int, *reports: Report, **properties: str) -> None:
    """A run at ten minutes each, with one message that the ledger releases and one of the properties."""
    box.land(Run(10.0 * number, (), (m(f"in_turn_{number}", 10 * number - 2, n=str(number)),), reports))
    if properties:
        box.project.land(f"other_{number}.json", [{
            "message_id": f"other_{number}", "arrived_at": moment(10 * number - 1), "properties": properties,
        }])  # fmt: skip
    selected = () if number == LAST else ("--select", "+resequencer__ledger")
    box.project.run(*selected, as_of=moment(10 * number))


def ids(box: Box, query: str) -> set[Any]:
    return {row[0] for row in box.project.query(query)}


def messages(box: Box, model: str) -> set[str]:
    """Which messages a table tells of, by ids."""
    return ids(
        box,
        f"select p.message_id from {{s}}.{model} as r join {{s}}.int_resequencer__publications as p using (message_uid)",
    )


def test_a_rebuild_by_the_newest_subscriptions_a_stop_before_the_ledger_and_retention(project):
    def land(name, minute):
        project.land(f"{name}.json", [{"message_id": name, "arrived_at": moment(minute)}])
        project.variables["as_of"] = moment(minute)

    routed = "select subscription from {s}.resequencer__messagebox where disposition = 'reference'"
    project.variables = {
        "subscriptions": [{"name": "none", "match": {"message_id": "other"}}],
        "route_by": "newest",
    }
    land("old", 1)
    project.run_for("messagebox")
    assert project.query(routed) == []
    project.variables["subscriptions"] = [{"name": "all", "match": "all"}]
    project.run("--full-refresh", "--select", "+resequencer__ledger")
    assert project.query(routed) == [("all",)]

    land("new", 50)
    project.run("--select", "resequencer__arrivals", "resequencer__messagebox")
    tests = ("every_message_is_routed", "one_verdict_per_entry")
    project.run("--select", *(f"+{test}" for test in tests))
    assert len(project.query(routed)) == 2
    project.variables["retain"] = "10m"
    ledger = f"{{ledger: {project.schema}.resequencer__ledger}}"
    assert project.invoke("run-operation", "delete_expired_batches", "--args", ledger).success
    assert len(project.query(routed)) == 1
    assert project.query("select message_id from {s}.int_resequencer__publications") == [("new",)]
    project.test("--select", *tests)


@pytest.mark.long(part="messagebox")
def test_what_is_done_is_forgotten(box: Box) -> None:
    subscribe = Report(
        1, action="subscribe", subscription="host", instance="mine", values=("7",), action_id="s"
    )
    run(box, 1, subscribe, **{"for": "work"})
    run(box, 2, **{"for": "host", "o": "7"})
    run(box, 3, **{"for": "host", "o": "7"})
    for number in range(4, LAST + 1):
        run(box, number, **{"for": "nobody", "n": "no number"} if number == 4 else {})

    # Of the first run there is what nobody has delivered yet, of others what is younger than 15 minutes; and its ingest-mates.
    kept = {"in_turn_1", "other_1", "in_turn_2", "other_2", "in_turn_3", "other_3", "in_turn_9", "in_turn_10"}
    assert messages(box, "resequencer__find_subscriptions") == kept
    assert messages(box, "resequencer__spool") == kept
    assert messages(box, "resequencer__message_references") == kept
    assert ids(box, "select message_id from {s}.resequencer__released") == {"in_turn_9", "in_turn_10"}
    open_ones = "select message_id from {s}.resequencer__host_queue join {s}.int_resequencer__publications using (message_uid)"
    assert ids(box, open_ones + " where subscription in ('work', 'host')") == {
        "other_1",
        "other_2",
        "other_3",
    }
    assert ids(box, "select instance_uid from {s}.resequencer__instance_history where changed_by = 's'") == {
        "mine"
    }
    box.project.test("--select", *TESTS, as_of=moment(100))


@pytest.mark.long(part="messagebox")
def test_references_stay_as_long_as_their_messages(project: Project) -> None:
    """A run without messages: from then on records and references are merged at different times."""
    box = Box(project)
    project.variables |= {"retain": "25m", "tidy_every": 3, "keep_versions": "0s"}
    project.variables["subscriptions"] = [{"name": "all", "match": "all"}]
    for number in range(1, 7):
        idle = Run(20, (), (), (act("resume", 19, instance="nobody"),))
        box.land(idle if number == 2 else Run(10.0 * number, (), (m(f"m{number}", 10 * number - 2),)))
        selected = () if number == 6 else ("--select", "+resequencer__ledger")
        project.run(*selected, as_of=moment(10 * number))
    project.test("--select", "every_message_is_routed", as_of=moment(60))
