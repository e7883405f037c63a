"""The MessageBox's tables against its simulator."""

from __future__ import annotations

from dataclasses import replace

import pytest
from tests.oracle.messagebox import Report, Run, rebuilt, run_by_run
from tests.oracle.messagebox_examples import act, m, outcome_report, sub
from tests.support.alerts import warnings
from tests.support.messagebox import (
    Box,
    definition,
    differences,
    expected,
    instance_uid,
    minutes,
    moment,
    uid,
)
from tests.support.project import Project


@pytest.mark.long(part="messagebox")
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
    with project.captured_logs() as lines:
        box.run(run)
    said = (
        "10 routed to subscriptions, 2 to no subscription; 10 actions applied, 1 outcomes or actions rejected"
    )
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
    # The reroute has split the run into two batches, and each has a routing failure.
    project.run("--select", "+resequencer__pending", as_of=moment(10))
    assert warnings(project, lean=True) == {"no_new_failures": 2}


@pytest.mark.long(part="messagebox")
def test_a_long_convoy(project: Project) -> None:
    """Followers and their outcomes are applied at once. One by one they would take hours."""
    box, count = Box(project), 100_000
    box.run(
        Run(
            10,
            (sub("c", {}, correlate=("o",)),),
            tuple(m(f"m{n}", 1 + n / count, o="A") for n in range(count)),
            tuple(outcome_report("delivered", 3 + n / count, f"m{n}", "c") for n in range(0, count, 2)),
        )
    )
    instances = project.query("select instance_uid, reference_count from {s}.resequencer__instances")
    assert instances == [(instance_uid("m0/c"), count // 2)]


@pytest.mark.long(part="messagebox")
def test_subscriptions_that_change_while_the_lake_is_tidied(project: Project) -> None:
    """Every second batch tidies. The tables agree with the simulator after each run, and after a rebuild."""
    box = Box(project)
    project.variables["tidy_every"] = 2
    kept = sub("a", {"t": "x"})
    convoy = sub("c", {"t": "line"}, correlate=("o",), is_acknowledged=False)
    runs = [
        Run(10, (kept, replace(convoy, status="stopped")), (m("m1", 9, t="x"), m("c1", 1, t="line", o="A"), m("c2", 2, t="line", o="A"))),
        Run(20, (kept, convoy), (m("m2", 19, t="x"), m("c3", 11, t="line", o="A")), (outcome_report("delivered", 11, "m1", "a"),)),
        Run(30, (kept, replace(convoy, correlate=("p",))), (m("m3", 29, t="x"), m("c4", 21, t="line", o="A", p="A"))),
        Run(40, (), (m("m4", 39, t="x"),), (outcome_report("failed", 31, "m3", "a"),)),
    ]  # fmt: skip
    # The simulator tells convoys apart only by their values, so it gets another value for the new name.
    simulated = [
        *runs[:2],
        replace(runs[2], messages=(runs[2].messages[0], m("c4", 21, t="line", p="B"))),
        runs[3],
    ]
    versions = "select * from {s}.resequencer__subscription_versions where subscription = 'a'"
    convoys = "select `values` from {s}.resequencer__subscription where instance_uid is not null"
    for run, wanted in zip(runs, run_by_run(simulated), strict=True):
        box.run(run)
        seen = box.seen()
        assert not differences(seen, expected(wanted)), run.clock
        instances = {one[0]: one[2] for one in seen["queue"] if one[1] == "c"}
        if run.clock == 10:
            # A run with other settings dies before its batch.
            project.variables["subscriptions"][0] = definition(sub("a", {"t": "y"}))
            project.run("--select", "resequencer__subscription_versions", as_of=moment(15))
            assert len(project.query(versions)) == 2
        elif run.clock == 20:
            # No batch has used those settings, so their version is gone.
            assert len(project.query(versions)) == 1
            assert instances == dict.fromkeys(("c1", "c2", "c3"), instance_uid("c1/c"))
        elif run.clock == 30:
            # Values with other names make another convoy.
            assert instances["c4"] == instance_uid("c4/c")
            assert sorted(str(row["values"]) for row in project.query(convoys)) == [
                "{'o': 'A'}",
                "{'p': 'A'}",
            ]
    # The convoys of a removed subscription stay on their host.
    lines = project.query("select subscription, status_code, host_uid from {s}.resequencer__subscription")
    assert lines == [("c", None, uid("host", "h"))] * 2
    groups = dict(
        project.query(
            "select disposition, collect_set(batch_group) from {s}.resequencer__messagebox group by 1"
        )
    )
    assert groups["reference"] == groups["batch"] == groups["open"] == [4]
    box.again(runs[-1], "--full-refresh")
    assert not differences(box.seen(), expected(rebuilt(simulated)))
