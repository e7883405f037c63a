"""The MessageBox's tables against its simulator."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest
from tests.oracle.messagebox import Report, Run, rebuilt, run_by_run
from tests.oracle.messagebox_examples import EXAMPLES, act, m, sub
from tests.scenarios.messagebox import (
    SEEN,
    STORED,
    Box,
    definition,
    differences,
    expected,
    instance_uid,
    minutes,
    moment,
    uid,
)
from tests.scenarios.project import Project


def test_reports_that_name_less_or_more(project: Project) -> None:
    """Outcomes by a message_id alone, an unsubscribe by values alone, a reroute that names a subscription.

    Examples 12 and 28 are here, too: they need all subscriptions of a lake, and a whole queue.
    """
    subscriptions = (
        sub("a", {"t": "x"}, {"t": "both"}), sub("b", {"t": "both"}, priority=1), sub("convoy", {"t": "x"}, correlate=("o",)),
        sub("answers", {"t": "answer"}, kind="instance", correlate=("o",)), replace(sub("rest", {}), groups=None, status="unenlisted"),
    )  # fmt: skip
    messages = (
        m("nobody's", 1), m("one", 3, t="x"), m("two", 3, t="both"), m("left", 3),
        m("A", 6, t="answer", o="A"), m("B", 6, t="answer", o="B"), m("B again", 6, t="answer", o="B"),
        m("A open", 6, t="answer", o="A"), m("B open", 6, t="answer", o="B"), m("last", 10),
    )  # fmt: skip
    reports = (
        act("start", 2, subscription="rest"),
        *(Report(4, "delivered", message_id=name) for name in ("one", "two", "left")),
        act("subscribe", 3, subscription="answers", instance="x", values=("A",)),
        act("subscribe", 4, subscription="answers", instance="x", values=("B",)),
        act("unsubscribe", 5, instance="x", values=("A",)),
        act("reroute", 8, message_id="nobody's", subscription="a"),
        # An instance has got the one, and what takes the unrouted the other.
        *(Report(7, "delivered", message_id=name) for name in ("A", "B")),
        Report(9, "delivered", message_id="B again"),
        *(act("unenlist", 9.5, subscription=one.name) for one in subscriptions),
    )
    box, run = Box(project), Run(10, subscriptions, messages, reports)
    with project.heard() as lines:
        box.run(run)
    said = "10 routed to subscriptions, 2 to nobody; 10 actions applied, 1 outcomes or actions rejected"
    assert any(said in line for line in lines)
    seen = box.seen()
    assert not differences(seen, expected(rebuilt([run])))
    assert [one[:2] for one in seen["queue"]] == [
        ("A open", "rest"), ("B open", "answers"), ("nobody's", "rest"), ("two", "a"), ("two", "b"),
    ]  # fmt: skip
    assert ("last", "no_subscription", "open", 1, None) in seen["failures"]
    # By priority, then as they came. queue_id sorts so, too.
    queue = project.query("select * from {s}.resequencer__host_queue order by queue_position")
    assert queue == sorted(queue, key=lambda row: row["queue_id"])
    assert [(row["priority"], minutes(row["enqueued_at"])) for row in queue] == [
        (1, 3),
        (5, 3),
        (5, 6),
        (5, 6),
        (5, 8),
    ]


@pytest.mark.long(part="messagebox")
def test_a_long_convoy(project: Project) -> None:
    """Followers are added at once; one by one these would take an hour."""
    box, count = Box(project), 100_000
    box.run(
        Run(
            10,
            (sub("c", {}, correlate=("o",)),),
            tuple(m(f"m{n}", 1 + n / count, o="A") for n in range(count)),
        )
    )
    instances = project.query("select instance_uid, reference_count from {s}.resequencer__instances")
    assert instances == [(instance_uid("m0/c"), count)]


@pytest.mark.long(part="messagebox")
def test_instances_are_named_by_where_their_message_stands(new_project: Callable[[], Project]) -> None:
    """Without resequencer__message_identity, as by default: uids are made of files and places."""
    box = Box(new_project())
    del box.project.variables["message_identity"]
    example = next(one for one in EXAMPLES if one.number == "16")
    box.run(example.runs[0])
    assert box.seen()["suspended"] == [("m1", "ans", "x1", "completed_with_discarded_messages", 1, False)]


def rejected(box: Box) -> list[tuple[str, str]]:
    rows = box.project.query(
        "select coalesce(input.action_id, input.message_id) as id, reason from {s}.resequencer__messagebox"
        " where disposition = 'rejected' order by id, reason"
    )
    return [(row["id"], row["reason"]) for row in rows]


@pytest.mark.long(part="messagebox")
def test_what_is_wrong_is_rejected_whenever_it_counts(new_project: Callable[[], Project]) -> None:
    """A faulty action or outcome that is later than the clock does nothing when the clock has reached it, either."""
    box = Box(new_project())
    first = Run(10, (sub("a", {}),), (m("m", 1),))
    box.land(first)
    box.report("actions", "x.json", *(
        {"action_id": name, "at": moment(12), **fields} for name, fields in (
            ("backfill", {"action": "backfill"}), ("misspelt", {"action": "strat", "subscription": "a"}),
            ("misspelt", {"action": "stop", "subscription": "a"}), ("misspelt", {"action": "strat", "subscription": "a"}),
            ("perhaps", {"action": "suspend", "instance_uid": instance_uid("m/a"), "resumable": "no"}),
        )
    ))  # fmt: skip
    box.report("deliveries", "x.json",
         {"message_id": "m", "outcome": "deliverd", "at": moment(12)},
         {"message_id": "n", "outcome": "delivered", "action": "stop", "subscription": "a", "at": moment(12)})  # fmt: skip
    box.again(first)
    assert rejected(box) == []
    box.again(replace(first, clock=20))
    assert rejected(box) == [
        ("backfill", "missing_field"), ("m", "unknown_outcome"), ("misspelt", "repeated_action_id"),
        ("misspelt", "unknown_action"), ("n", "unknown_message"), ("perhaps", "undecodable"),
    ]  # fmt: skip
    assert [one[:2] for one in box.seen()["queue"]] == [("m", "a")]
    status = box.project.query("select status_code from {s}.resequencer__subscription")
    assert [row["status_code"] for row in status] == [1]


@pytest.mark.long(part="messagebox")
def test_convoys_whose_subscription_changes(new_project: Callable[[], Project]) -> None:
    """What is freed goes to the instance that it follows, unacknowledged, too; other names of values are other convoys."""
    box = Box(new_project())
    convoy = sub("c", {}, correlate=("o",), is_acknowledged=False, status="stopped")
    box.run(Run(10, (convoy,), (m("m1", 1, o="A"), m("m2", 2, o="A"))))
    started = replace(convoy, status="started")
    box.run(Run(20, (started,), (m("m3", 11, o="A"),)))
    first = instance_uid("m1/c")
    assert [one[0::2] for one in box.seen()["queue"]] == [("m1", first), ("m2", first), ("m3", first)]
    box.run(Run(30, (replace(started, correlate=("p",)),), (m("m4", 21, o="A", p="A"),)))
    assert ("m4", instance_uid("m4/c")) in [one[0::2] for one in box.seen()["queue"]]
    lines = box.project.query(
        "select `values` from {s}.resequencer__subscription where instance_uid is not null"
    )
    assert sorted(str(row["values"]) for row in lines) == ["{'o': 'A'}", "{'p': 'A'}"]
    # What is removed still waits where it was.
    box.run(Run(40, (), ()))
    lines = box.project.query("select subscription, status_code, host_uid from {s}.resequencer__subscription")
    assert [tuple(row) for row in lines] == [("c", None, uid("host", "h"))] * 2


@pytest.mark.long(part="messagebox")
def test_settings_of_a_run_that_died_and_are_taken_back(new_project: Callable[[], Project]) -> None:
    """No batch has used them: they never were."""
    box = Box(new_project())
    kept = sub("a", {"t": "x"})
    box.run(Run(10, (kept,), (m("m", 1, t="x"),)))
    box.project.variables["subscriptions"] = [definition(sub("a", {"t": "y"}))]
    box.project.run("--select", "resequencer__subscription_versions", as_of=moment(20))
    assert len(box.project.query("select * from {s}.resequencer__subscription_versions")) == 2
    box.run(Run(30, (kept,), (m("n", 21, t="x"),)))
    assert [one[:2] for one in box.seen()["queue"]] == [("m", "a"), ("n", "a")]
    assert len(box.project.query("select * from {s}.resequencer__subscription_versions")) == 1


@pytest.mark.long(part="messagebox")
def test_filters_of_service_bus(new_project: Callable[[], Project]) -> None:
    """Instead of predicates; a filter that changes is the new one from then on, and a rebuild knows both."""
    project = new_project()
    project.variables["message_identity"] = "message_id"
    filters = {
        "big": "user.amount > 999 AND sys.Label <> 'test'",
        "named": "EXISTS(Region) AND region LIKE 'e%'",
        "id": "sys.MessageId IN ('m3', 'm4')",
        "early": "sys.EnqueuedTimeUtc < '2026-01-01T00:03:00Z'",
    }

    def subscribe(**more: str) -> None:
        project.variables["subscriptions"] = [
            *({"name": name, "filter": text} for name, text in {**filters, **more}.items()),
            {"name": "written", "match": {"REGION": {"pattern": "^E", "ignore_case": True, "eq": "EU"}}, "addressable": False, "status": "unenlisted"},
            {"name": "every", "match": "all", "status": "unenlisted"}, {"name": "rest", "match": "unrouted", "status": "unenlisted"},
        ]  # fmt: skip

    def found() -> list[tuple[str, str]]:
        rows = project.query(
            "select message_id, subscription, matched_group from {s}.resequencer__find_subscriptions"
            " inner join {s}.int_resequencer__publications using (intake, place)"
        )
        assert {row["matched_group"] for row in rows} == {1}
        return sorted((row["message_id"], row["subscription"]) for row in rows)

    subscribe()
    project.land("1.json", [
        {"message_id": "m1", "arrived_at": moment(1), "message_type": "order", "properties": {"amount": "1000", "REGION": "eu"}},
        {"message_id": "m2", "arrived_at": moment(2), "message_type": "test", "properties": {"amount": "1e4"}},
        {"message_id": "m3", "arrived_at": moment(3), "message_type": "order", "properties": {"amount": "many", "region": "us"}},
    ])  # fmt: skip
    project.run("--select", *SEEN, as_of=moment(10))
    first = [("m1", "big"), ("m1", "early"), ("m1", "named"), ("m2", "early"), ("m3", "id")]
    assert found() == first
    explained = project.invoke(
        "show", "--output", "json", "--limit", "20", "--inline", "{{ explain_match('m1') }}", as_of=moment(10)
    )
    assert explained.success
    rows = explained.result.results[0].agate_table.rows
    assert {row["subscription"]: row["holds"] for row in rows} == {
        "big": True, "named": True, "id": False, "early": True, "written": True, "every": True, "rest": None,
    }  # fmt: skip
    written = {(row["operator"], row["values"]) for row in rows if row["subscription"] == "written"}
    assert written == {("pattern", '["^E"]'), ("eq", '["EU"]')}

    subscribe(named="region = 'us'")
    project.land("2.json", [
        {"message_id": "m4", "arrived_at": moment(11), "properties": {"region": "us"}},
        {"message_id": "m5", "arrived_at": moment(12), "properties": {"region": "eu"}},
    ])  # fmt: skip
    project.run("--select", *STORED, as_of=moment(20))
    both = sorted([*first, ("m4", "id"), ("m4", "named")])
    assert found() == both
    project.run("--select", *STORED, "--full-refresh", as_of=moment(20))
    assert found() == both
    failed = project.query("select message_id, reason from {s}.resequencer__routing_failure")
    assert [(row["message_id"], row["reason"]) for row in failed] == [("m5", "no_match")]


@pytest.mark.long(part="messagebox")
def test_what_is_open_outlasts_tidying(new_project: Callable[[], Project]) -> None:
    """Every second batch tidies: copies of what was open go, small files become one, and nothing that is read changes."""
    box = Box(new_project())
    box.project.variables["tidy_every"] = 2
    kept = sub("a", {})
    runs = [
        Run(10.0 * number, (kept,), (m(f"m{number}", 10 * number - 1),), reports)
        for number, reports in enumerate(
            ((), (Report(11, outcome="delivered", message_id="m1", subscription="a"),), (), (Report(31, outcome="failed", message_id="m3", subscription="a"),)), 1
        )
    ]  # fmt: skip
    for run, wanted in zip(runs, run_by_run(runs), strict=True):
        box.run(run)
        assert not differences(box.seen(), expected(wanted)), run.clock
    groups = box.project.query(
        "select disposition, collect_set(batch_group) as of_batches from {s}.resequencer__messagebox group by disposition"
    )
    found = {row["disposition"]: sorted(row["of_batches"]) for row in groups}
    assert found["reference"] == found["batch"] == [4]
    assert found["open"] == [4]
    box.again(runs[-1], "--full-refresh")
    assert not differences(box.seen(), expected(rebuilt(runs)))
