"""What QBroker's SortNode did with the same messages: by which outlet each left, and in what order."""

from __future__ import annotations

import csv
import json
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest
from tests.support.outside import SHARED, needs_outside_data
from tests.support.project import Project

TRACES = SHARED / "sortnode_traces"
EPOCH = datetime(2026, 1, 1, tzinfo=UTC)
KINDS = ("static_", "bake_", "dyn_", "claim_")
OUTLETS = {"done": "released", "bypass": "bypass", "failure": "failure", "nohit": "nohit"}
# SortNode looks at its timers every so often: so many milliseconds it may be later than the moment itself. In the one
# trace with another WaitTime it slept for half a second once nothing more arrived.
POLLING_MS = {"bake_random_tick": 550}
# Here a message leaves as soon as its predecessors have; SortNode lets it bake where it came before them.
# It is later there, in the same order.
EARLIER_HERE = {("bake_seq_next", "3"), ("bake_seq_next", "5")}

# (trace, seq_in): (where the message goes here, why not where SortNode sent it)
BLANKS = "blanks around a number belong to no key: the number is read"
STRICT = "a day that no calendar has, and text behind a time, are no time (SimpleDateFormat is lenient)"
FOLLOWS = "follows from the one before"
ISO = "without time_pattern a time is ISO 8601 (SortNode fails)"
UNCLAIMED = "what has baked unclaimed is released, whatever a failure would be"
DIFFERENCES: dict[tuple[str, int], tuple[str, str]] = {
    ("static_badkeys", 4): ("released", BLANKS),
    ("static_badkeys", 8): ("released", BLANKS),
    ("static_badkeys", 9): ("bypass", FOLLOWS),
    ("static_time", 2): ("failure", STRICT),
    ("static_time", 3): ("failure", STRICT),
    ("static_time", 4): ("released", FOLLOWS),
    ("static_time", 7): ("released", ISO),
    ("claim_basic", 3): ("released", UNCLAIMED),
    ("claim_dup", 6): ("released", UNCLAIMED),
    ("claim_ttl_expired", 3): ("released", UNCLAIMED),
}
# Traces whose order is another here, or whose messages look otherwise on exit: what it is here, and why.
# SortNode hands on a whole session as its third message comes; here room is looked after at the end of a run,
# when this session is long over.
ORDERS = {"dyn_overflow_xa0": ["5", "4", "3", "2", "1"]}
# SortNode formats some messages of a dynamic session by the other ruleset.
FORMATS = {("dyn_rules_xa0", "2"): "fB", ("dyn_rules_xa0", "6"): "fA"}
# Besides, messages of one key leave in the order they came (SortNode's chain hands on the first of them
# last), so the order is compared with such runs put in order of arrival. And a PreferredOutLink that is no outlet is a
# wrong setting here; SortNode warns and takes nohit, which is what it is replayed with.


@dataclass(frozen=True)
class Trace:
    """One observed run: settings, and one row per message."""

    name: str
    config: dict[str, str]
    rulesets: list[dict[str, Any]]
    rows: list[dict[str, str]]

    def settings(self) -> list[dict[str, Any]]:
        """Its rulesets in this project's words."""
        return [self.ruleset(entry) for entry in self.rulesets]

    def ruleset(self, entry: dict[str, Any]) -> dict[str, Any]:
        ((name, pattern),) = entry["JMSPropertyGroup"][0].items()
        ruleset: dict[str, Any] = {
            "name": f"{self.name}-{entry['Name']}",
            "match": {"properties": [{"trace": f"^{self.name}$", name: pattern}]},
        }
        if "PreferredOutLink" in entry:
            return ruleset | {"outlink": entry["PreferredOutLink"].replace("nope", "nohit")}
        ruleset |= {
            "key": entry.get("KeyTemplate", "##body##"),
            "key_type": self.config["SortKeyType"],
            "order_group": self.name,
            "group_by": "",
        }
        if "BakeTime" in self.config:
            ruleset["bake_time"] = f"{self.config['BakeTime']}ms"
        if "SessionTimeout" in self.config:
            ruleset |= {"session_timeout": f"{self.config['SessionTimeout']}s", "session_window": "tumbling"}
        if "SessionSize" in self.config:
            ruleset["session_size"] = int(self.config["SessionSize"])
        if self.config.get("SortReversed") == "true":
            ruleset["order"] = "descending"
        if "IDTemplate" in entry:
            ruleset["id"] = entry["IDTemplate"]
        if entry.get("RuleType") == "claim":
            ruleset |= {"type": "claim", "time_to_live": f"{entry['TimeToLive']}s"}
        if self.config["SortKeyType"] == "sequence":
            ruleset["start"] = "auto"
        if "KeySubstitution" in entry:
            ruleset["key_substitution"] = entry["KeySubstitution"]
        if "TimePattern" in entry:
            ruleset["time_pattern"] = entry["TimePattern"]
        if "FormatterArgument" in entry:
            ruleset["format"] = [
                {"field": operation["FieldName"], "template": "".join(operation["Template"])}
                for operation in entry["FormatterArgument"]
            ]
        return ruleset

    def records(self) -> list[dict[str, Any] | str]:
        return [
            {
                "message_id": f"{self.name}/{row['seq_in']}",
                "arrived_at": (EPOCH + timedelta(milliseconds=int(row["real_arrival_ms"]))).isoformat(),
                "body": row["key"],
                "properties": {
                    "trace": self.name,
                    "grp": row["rule"],
                    "skey": row["key"],
                    "mid": row["msg_id"],
                },
            }
            for row in self.rows
        ]

    def order(self) -> list[str]:
        """The messages SortNode sent to `done`, in its order but for ties."""
        done = sorted(
            (row for row in self.rows if row["expect_outlink"] == "done"),
            key=lambda row: int(row["out_order"]),
        )
        return [
            f"{self.name}/{seq_in}"
            for _, ties in groupby(done, key=lambda row: row["key"])
            for seq_in in sorted(int(row["seq_in"]) for row in ties)
        ]


def traces() -> list[Trace]:
    with (TRACES / "index.csv").open(encoding="utf-8", newline="") as index:
        entries = [row for row in csv.DictReader(index) if row["scenario"].startswith(KINDS)]
    return [
        Trace(entry["scenario"], json.loads(entry["config"]), json.loads(entry["ruleset"]), rows_of(TRACES / f"{entry['scenario']}.csv"))
        for entry in entries
    ]  # fmt: skip


def rows_of(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


@pytest.mark.long(part="variants")
@needs_outside_data
def test_every_message_leaves_where_and_in_the_order_sortnode_sent_it(project: Project) -> None:
    replayed = traces()
    assert len(replayed) == 32
    for trace in replayed:
        project.land(f"{trace.name}.json", trace.records())
    project.run(
        "--select",
        "+resequencer__handover",
        rulesets=[ruleset for trace in replayed for ruleset in trace.settings()],
        as_of=(EPOCH + timedelta(days=1)).isoformat(),
    )

    outlets = {
        row["message_id"]: row["verdict"]
        for row in project.query("select message_id, verdict from {s}.resequencer__handover")
    }
    wanted = {
        f"{trace.name}/{row['seq_in']}": DIFFERENCES.get(
            (trace.name, int(row["seq_in"])), (OUTLETS[row["expect_outlink"]],)
        )[0]
        for trace in replayed
        for row in trace.rows
    }
    assert outlets == wanted
    for (name, seq_in), (outlet, _) in DIFFERENCES.items():
        (row,) = (r for t in replayed if t.name == name for r in t.rows if int(r["seq_in"]) == seq_in)
        assert outlet != OUTLETS[row["expect_outlink"]], "no difference any more"

    released = project.query(
        "select message_id, ruleset, properties['fmt'] as fmt, timestampdiff(millisecond, timestamp'2026-01-01 00:00:00+00:00', released_at) as released_ms"
        " from {s}.resequencer__released order by substring_index(message_id, '/', 1), release_position"
    )
    for trace in replayed:
        here = [row["message_id"] for row in released if row["message_id"].startswith(f"{trace.name}/")]
        there = trace.order()
        if trace.name in ORDERS:
            assert here == [f"{trace.name}/{seq_in}" for seq_in in ORDERS[trace.name]] != there, trace.name
        else:
            # What one of them releases and the other does not is a difference told above.
            assert [message for message in here if message in there] == [
                message for message in there if message in here
            ], trace.name
    rows = {f"{trace.name}/{row['seq_in']}": row for trace in replayed for row in trace.rows}
    for row in released:
        name, seq_in = row["message_id"].split("/")
        observed = rows[row["message_id"]]
        if observed["expect_outlink"] != "done":
            continue
        if (name, seq_in) in FORMATS:
            assert row["fmt"] == FORMATS[name, seq_in] != observed["fmt"], row
        else:
            assert (row["fmt"] or "") == observed["fmt"], row
        if name in ORDERS:
            continue
        later_there = int(observed["out_ms"]) - row["released_ms"]
        if (name, seq_in) in EARLIER_HERE:
            assert later_there > 60, "no difference any more"
        else:
            assert 0 <= later_there <= POLLING_MS.get(name, 60), (row, observed)
