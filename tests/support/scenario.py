"""A scenario is data: rulesets and timed records. Its test reads the results from the shared lake.

Times are seconds. The lake runs at FIRST, SECOND and END, and a record lands before the first run that
reaches its time. Names and ids get a prefix in the lake, which the test does not see.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from tests.support.tables import OUTLETS

# Most cases of tests/cases run at SECOND and at END as they are written. Heartbeats of 5 s and 10 s tick at 0.
ORIGIN = datetime(2026, 1, 1, 0, 29, 40, tzinfo=UTC)
CLOCKS = FIRST, SECOND, END = 5, 20, (datetime(2026, 1, 3, tzinfo=UTC) - ORIGIN).total_seconds()

VIEWS = (
    *OUTLETS, "next_expected", "sequence_completeness", "missing_ranges", "sequence_closure", "session_state", "session_history",
    "delivery", "delivery_attempts", "dead_letter", "actions_applied", "rejected_inputs", "handover", "acknowledgeable", "ruleset_status",
)  # fmt: skip

Record = dict[str, Any]
Tables = dict[str, list[Record]]


class Micros(int):
    """A timestamp of a table, in microseconds since 1970. Python's own times do not cover Spark's years."""


def moment(second: float) -> str:
    return (ORIGIN + timedelta(seconds=second)).isoformat()


def message(number: Any, second: float, sequence: str | None = "s", **fields: Any) -> Record:
    """`ruleset` names its ruleset, which is otherwise the first. `lands` names a run. Other fields are those of the record."""
    return {
        "message_id": f"{sequence}-{number}", "sequence_id": sequence, "sequence_number": number, "arrived_at": second, **fields,
    }  # fmt: skip


def messages(*arrivals: tuple[Any, float], sequence: str = "s", **fields: Any) -> list[Record]:
    """Messages by number and second."""
    return [message(number, second, sequence, **fields) for number, second in arrivals]


def outcome(message_id: str, what: str, second: float, **fields: Any) -> Record:
    return {"message_id": message_id, "outcome": what, "at": second, **fields}


def action(what: str, second: float, sequence: str = "s", **fields: Any) -> Record:
    """Its id is `what sequence`, and its ruleset is the first, unless the fields name others."""
    return {
        "action_id": f"{what} {sequence}",
        "action": what,
        "sequence_id": sequence,
        "at": second,
        **fields,
    }


@dataclass(eq=False)
class Scenario:
    """A scenario decorates its tests, which take the fixture `seen`."""

    rulesets: dict[str, Record]
    messages: list[Record]
    outcomes: list[Record] = field(default_factory=list)
    actions: list[Record] = field(default_factory=list)
    # New rulesets, by the clock of the first run that uses them.
    changes: dict[float, dict[str, Record]] = field(default_factory=dict)
    # The order groups of resequencer__failover, by the run's clock.
    failover: dict[float, list[str]] = field(default_factory=dict)
    # The scenario's own time at the first run.
    first_run_at: float = FIRST
    # It is called with the project and the prefix after the last run. `seen.looked` is its result.
    look: Callable[..., Any] | None = None
    # For behaviour that depends on all rulesets of a project, or on a run without input. It needs a separate
    # lake, so name the views to read.
    is_alone: bool = False
    views: tuple[str, ...] = VIEWS

    def __call__(self, test: Callable[..., None]) -> Callable[..., None]:
        return self.mark(test)

    @property
    def mark(self) -> pytest.MarkDecorator:
        return pytest.mark.scenario.with_args(self)

    @property
    def survives_a_rebuild(self) -> bool:
        """A rebuild has one clock and one set of settings.

        So it judges overflows, changes and failovers differently.
        """
        has_room = any("session_size" in fields for fields in self.rulesets.values())
        return not (self.changes or self.failover or has_room)

    def rulesets_at(self, clock: float, prefix: str) -> list[Record]:
        changed = [rulesets for since, rulesets in sorted(self.changes.items()) if since <= clock]
        return [
            _prefixed(fields | {"name": name}, prefix, "name", "order_group")
            | {"match": {"properties": [{"rule": f"^{prefix}{name}$"}]}}
            for name, fields in [self.rulesets, *changed][-1].items()
        ]

    def files_at(self, clock: float, prefix: str) -> dict[str, dict[str, list[Record | str]]]:
        """The files of messages, deliveries and actions that land before a run."""
        first = {"ruleset": next(iter(self.rulesets))}
        landed = [
            record | {"properties": {"rule": prefix + ruleset, **record.get("properties", {})}}
            for record in self._landing([first | one for one in self.messages], "arrived_at", clock)
            for ruleset in [record.pop("ruleset")]
        ]
        kinds = {
            "messages": landed,
            "deliveries": self._landing(self.outcomes, "at", clock),
            "actions": self._landing([first | one for one in self.actions], "at", clock),
        }
        return {
            kind: {
                "scenarios": [_prefixed(one, prefix, "message_id", "action_id", "ruleset") for one in records]
            }
            for kind, records in kinds.items()
        }

    def _landing(self, records: list[Record], time: str, clock: float) -> list[Record]:
        found = []
        for record in map(dict, records):
            second = record[time] - self.first_run_at + FIRST
            if record.pop("lands", min(one for one in CLOCKS if second <= one)) == clock:
                found.append(record | {time: moment(second)})
        return found


def _prefixed(record: Record, prefix: str, *names: str) -> Record:
    return record | {name: prefix + record[name] for name in names if record.get(name)}


@dataclass(frozen=True)
class Seen:
    """A scenario's rows after one run. The fixture gives those after the last."""

    scenario: Scenario
    prefix: str
    snapshots: dict[float | str, Tables] = field(repr=False)
    looked: Any = None
    clock: float | str = END

    def after(self, clock: float | str) -> Seen:
        return replace(self, clock=clock)

    @property
    def whole_lake(self) -> Tables:
        return self.snapshots[self.clock]

    def records(self, view: str, sequence: str | None = None) -> list[Record]:
        return [
            self._own(row)
            for row in self.whole_lake[view]
            if any((row.get(name) or "").startswith(self.prefix) for name in ("ruleset", "message_id", "action_id"))
            and sequence in (None, row.get("sequence_id"))
        ]  # fmt: skip

    def rows(self, view: str, columns: str, sequence: str | None = None) -> list[tuple[Any, ...]]:
        """Some columns of the scenario's rows, or of one sequence's, sorted."""
        found = [tuple(row[name] for name in columns.split(", ")) for row in self.records(view, sequence)]
        return sorted(found, key=lambda row: [(value is not None, value) for value in row])

    def released(self, sequence: str = "s", column: str = "sequence_number") -> list[tuple[Any, float]]:
        """Numbers in order of release, each with its second."""
        rows = self.rows("released", f"release_position, {column}, released_at", sequence)
        assert [row[0] for row in rows] == list(range(1, len(rows) + 1))
        return [row[1:] for row in rows]

    def reasons(self, outlet: str, sequence: str | None = None) -> dict[str, str | None]:
        """The reason of each message in an outlet, by its id."""
        rows = self.records(outlet, sequence)
        reasons = {row["message_id"]: row.get("reason") for row in rows}
        assert len(reasons) == len(rows), rows
        return reasons

    def _own(self, value: Any) -> Any:
        """Removes the scenario's prefix from names, and converts timestamps to the scenario's seconds."""
        if isinstance(value, Micros):
            second = (value - int(ORIGIN.timestamp()) * 10**6) / 1e6
            return round(second - FIRST + self.scenario.first_run_at, 6)
        if isinstance(value, dict):
            return {name: self._own(inner) for name, inner in value.items()}
        return value.replace(self.prefix, "") if isinstance(value, str) else value
