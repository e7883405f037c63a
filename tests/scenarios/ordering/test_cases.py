"""Cases from the issues of other systems: what lands and is reported, run by run, and what is to come of it (tests/cases).

A case is a JSON file:
  source, need   where it comes from, and what is asked for there
  settings       settings, by their full names
  runs           [{as_of, records, files, sql, deliveries, actions}]: files by name beside the landed records; statements in
                 which the database raw is one of the case's own
  expect         verdicts: {message_id: "outlet [reason] [@ when]"}; queries: [{sql, rows}], with {{ ref() }};
                 order: {"ruleset/sequence": [message_id]}, as they are released;
                 times: {message_id: its arrival time, or null for a failure}

A case that sets only rulesets is a scenario of the shared lake. Its rulesets match by the property `case`, and its ids are its own.
Its times are shifted so that its first run is at SECOND. Its second run is at END. Other cases have a lake of their own.
"""

import json
import re
from datetime import datetime
from pathlib import Path

import pytest
from tests.support.cases import (
    PREFIX,
    REF,
    answers,
    check_answers,
    check_outlets,
)
from tests.support.scenario import END, FIRST, OUTLETS, SECOND, Scenario, moment
from tests.support.scenario_lake import REBUILT, read_views

CASES = {
    path.stem: json.loads(path.read_text(encoding="utf-8"))
    for path in sorted((Path(__file__).resolve().parents[2] / "cases").glob("*.json"))
}
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?")


def shifted(case):
    shift = datetime.fromisoformat(moment(SECOND)) - datetime.fromisoformat(case["runs"][0]["as_of"])
    if not shift:
        return case
    return json.loads(
        TIME.sub(lambda time: (datetime.fromisoformat(time[0]) + shift).isoformat(), json.dumps(case))
    )


def files_of(run):
    return {
        "messages": {"cases": run.get("records", [])} | {Path(name).stem: records for name, records in run.get("files", {}).items()},
        "deliveries": {"cases": run.get("deliveries", [])},
        "actions": {"cases": run.get("actions", [])},
    }  # fmt: skip


def is_after_first(record):
    return isinstance(record, dict) and str(record.get("arrived_at")) > moment(FIRST)


class CaseScenario(Scenario):
    def __init__(self, case):
        self.case = shifted(case)
        super().__init__({}, [], look=lambda project, _: answers(project, self.case))

    def rulesets_at(self, clock, prefix):
        return self.case["settings"][f"{PREFIX}rulesets"]

    def files_at(self, clock, prefix):
        first, *second = self.case["runs"]
        if clock == END:
            return files_of(dict(*second))
        # A record would count as late if it landed at SECOND although its time is before FIRST.
        records = [one for one in first["records"] if is_after_first(one) == (clock == SECOND)]
        return files_of((first if clock == FIRST else {}) | {"records": records})


SHARED = [name for name, case in CASES.items() if len(case["settings"]) == 1]


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=CaseScenario(CASES[name]).mark) for name in SHARED]
)
def test_a_case(seen, name):
    expect = seen.scenario.case["expect"]
    for clock in (END, REBUILT):
        check_outlets(seen.snapshots[clock], expect)
    check_answers(seen.looked, expect)


@pytest.mark.long(part="variants")
@pytest.mark.parametrize("name", [name for name in CASES if name not in SHARED])
def test_a_case_with_settings_of_its_own(project, name):
    case = json.loads(re.sub(r"\braw\b", f"{project.schema}_raw", json.dumps(CASES[name])))
    project.variables |= {name.removeprefix(PREFIX): value for name, value in case["settings"].items()}
    read = {*REF.findall(json.dumps(case["expect"])), *(PREFIX + outlet for outlet in OUTLETS)}
    for number, run in enumerate(case["runs"]):
        for statement in run.get("sql", []):
            project.query(statement.replace("{", "{{").replace("}", "}}"))
        for file, records in files_of(run)["messages"].items():
            project.land(f"{number}-{file}.json", records)
        project.run("--select", *(f"+{model}" for model in sorted(read)), as_of=run["as_of"])
    check_outlets(read_views(project, OUTLETS), case["expect"])
    check_answers(answers(project, case), case["expect"])
