"""One lake for many scenarios: three runs and a rebuild. The views are read once after each."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from pyspark.sql import SparkSession
from pyspark.sql import functions as sql
from pyspark.sql.types import TimestampType
from tests.support.project import Project
from tests.support.scenario import CLOCKS, END, FIRST, OUTLETS, Micros, Scenario, Seen, Tables, moment

REBUILT = "rebuilt"


def read_views(project: Project, views: Iterable[str]) -> Tables:
    tables = {}
    for view in views:
        frame = SparkSession.active().table(f"{project.schema}.resequencer__{view}")
        times = [one.name for one in frame.schema if isinstance(one.dataType, TimestampType)]
        rows = frame.withColumns({name: sql.unix_micros(f"`{name}`") for name in times}).collect()
        tables[view] = [
            row.asDict(recursive=True) | {name: Micros(row[name]) for name in times if row[name] is not None}
            for row in rows
        ]
    return tables


class ScenarioLake:
    def __init__(self, scenarios: list[Scenario], folder: Path) -> None:
        self.prefixes = {scenario: f"x{number:03}_" for number, scenario in enumerate(scenarios)}
        self.project = Project.in_folder(folder)
        self.snapshots: dict[float | str, Tables] = {}
        self.looked: dict[Scenario, Any] = {}

    def run(self) -> None:
        project, scenarios = self.project, self.prefixes.items()
        views = sorted({view for scenario in self.prefixes for view in scenario.views})
        # These inputs change the compiled SQL. So they must not depend on which tests are selected.
        if any(not one.is_alone or one.outcomes or one.actions for one in self.prefixes):
            project.add_inputs("deliveries", "actions")
        for clock in CLOCKS:
            for (kind, name), records in self._files_at(clock).items():
                if kind == "messages":
                    project.land(f"{clock:08.0f}-{name}.json", records)
                else:
                    project.report(kind, f"{clock:08.0f}-{name}.json", records)
            project.variables["as_of"] = moment(clock)
            project.variables["rulesets"] = [
                ruleset for scenario, prefix in scenarios for ruleset in scenario.rulesets_at(clock, prefix)
            ]
            failover = [prefix + name for one, prefix in scenarios for name in one.failover.get(clock, [])]
            project.run("--select", *(f"+resequencer__{view}" for view in views), failover=failover or None)
            # Planning the handover takes almost as long as planning all other views.
            wanted = [view for view in views if (clock, view) != (FIRST, "handover")]
            self.snapshots[clock] = read_views(project, wanted)
        self.looked = {
            scenario: scenario.look(project, prefix) for scenario, prefix in scenarios if scenario.look
        }
        if any(scenario.survives_a_rebuild for scenario in self.prefixes):
            project.run("--full-refresh", "--select", "+resequencer__ledger")
            self.snapshots[REBUILT] = read_views(project, (view for view in views if view in COMPARED))

    def _files_at(self, clock: float) -> dict[tuple[str, str], list[Any]]:
        files = defaultdict(list)
        for scenario, prefix in self.prefixes.items():
            for kind, named in scenario.files_at(clock, prefix).items():
                for name, records in named.items():
                    files[kind, name] += records
        return {file: records for file, records in files.items() if records}

    def seen_by(self, scenario: Scenario) -> Seen:
        return Seen(scenario, self.prefixes[scenario], self.snapshots, self.looked.get(scenario))


# A rebuild must give the same rows in these views, apart from batch ids.
COMPARED = (*OUTLETS, "sequence_closure", "session_state", "missing_ranges", "actions_applied")


def changed_by_the_rebuild(seen: Seen) -> dict[str, dict[str, list[str]]]:
    """The scenario's rows that only the runs gave, and those that only the rebuild gave."""
    changed = {}
    for view in seen.snapshots[REBUILT]:
        before, after = (
            Counter(
                str({name: value for name, value in row.items() if not name.endswith("batch_id")})
                for row in seen.after(clock).records(view)
            )
            for clock in (END, REBUILT)
        )
        if before != after:
            changed[view] = {"runs": list(before - after), "rebuild": list(after - before)}
    return changed
