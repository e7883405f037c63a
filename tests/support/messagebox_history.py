"""A history of several runs with subscriptions."""

from __future__ import annotations

from dataclasses import replace

from tests.oracle.messagebox import Report, Run
from tests.oracle.messagebox_examples import act, m, sub
from tests.support.messagebox import Box

BEGINNING = (
    sub("a", {"t": "x"}),
    sub("log", {"t": "x"}, is_acknowledged=False),
    sub("halted", {"t": "h"}, status="stopped"),
    sub("line", {"t": "line"}, correlate=("o",)),
    sub("answers", {"t": "ans"}, kind="instance", correlate=("o",)),
    sub("in_order", {"t": "x"}, is_ordered=True),
)
# One subscription is started, one is removed and one is added. One earlier message matches the new
# subscription.
CHANGED = (
    *(replace(one, status="started") for one in BEGINNING if one.name != "log"),
    sub("late", {"t": "z"}),
)
# All records land on time, so the split into runs does not affect the result.
HISTORY = (
    Run(10, BEGINNING, (
        m("m1", 1, t="x", n="1"), m("m2", 2, t="x", n="3"), m("m3", 3, t="h"), m("m4", 4, t="line", o="A"), m("m5", 5, t="ans", o="A"),
        m("m6", 6, t="z"), m("m7", 7, t="line"), m("m8", 8, t="ans", o="B"), m("m9", 15, t="x", n="2"),
    ), (
        act("subscribe", 4, subscription="answers", instance="x1", values=("A",)),
    )),
    Run(40, CHANGED, (
        m("m10", 14, t="line", o="A"), m("m11", 17, t="line", o="A"), m("m12", 17, t="ans", o="C"), m("m13", 21, t="z"),
        m("m14", 29, t="x", n="4"), m("m15", 29, t="h"), m("m16", 35, t="x", n="9"), m("m17", 36, t="line", o="A"),
        m("m90", 90, t="x", n="6"),
    ), (
        Report(12, "delivered", message_id="m1", subscription="a"), Report(13, "failed", message_id="m2", subscription="a"),
        act("subscribe", 12, subscription="answers", instance="x2", values=("C",)),
        act("subscribe", 12, subscription="answers", instance="x3", values=("D",)),
        act("begin", 13, instance="x1"), act("suspend", 16, instance="m4/line"), act("resume", 23, instance="m4/line"),
        act("complete", 24, instance="x1"), act("suspend", 25, instance="x3"), act("terminate", 27, instance="m7/routing-failure"),
        act("unsubscribe", 28, subscription="answers", instance="x2"),
        act("backfill", 28, subscription="late", from_at=0.0, to_at=29.0),
        *(Report(32, "delivered", message_id=name, subscription="line") for name in ("m4", "m10", "m11")),
        act("complete", 33, instance="m4/line"), act("stop", 34, subscription="a"), act("resume", 39, instance="nobody"),
    )),
)  # fmt: skip


def land_invalid_records(box: Box) -> None:
    box.project.land(
        "0.json",
        ["not json", {"message_id": "without a time", "arrived_at": "never", "properties": {"t": "x"}}],
    )
