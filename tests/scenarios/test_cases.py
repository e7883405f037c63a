"""Cases from the issues of other systems: what lands and is reported, run by run, and what is to come of it (tests/cases).

A case is a JSON file:
  source, need   where it comes from, and what is asked for there
  settings       settings, by their full names
  runs           [{as_of, records, files, sql, deliveries, actions}]: files by name beside the landed records; statements in
                 which the database raw is one of the case's own
  expect         verdicts: {message_id: "outlet [reason] [@ when]"}; queries: [{sql, rows}], with {{ ref() }};
                 order: {"ruleset/sequence": [message_id]}, as they are released;
                 times: {message_id: its arrival time, or else a failure; null: a failure}, of which `read` must not fail

A case that sets only rulesets is a scenario of the shared lake. Its rulesets match by the property `case`, and its ids are its own.
Its times are shifted so that its first run is at SECOND. Its second run is at END. Other cases have a lake of their own.
"""

import json
import re
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from tests.scenarios.scenario import END, FIRST, OUTLETS, SECOND, Scenario, moment
from tests.scenarios.scenario_lake import REBUILT, read_views

PREFIX = "resequencer__"
CASES = {
    path.stem: json.loads(path.read_text(encoding="utf-8"))
    for path in sorted((Path(__file__).resolve().parents[1] / "cases").glob("*.json"))
}
LEFT_AT = {"released": "released_at", "bypass": "bypassed_at", "failure": "failed_at"}
REF = re.compile(r"\{\{ ref\('(\w+)'\) \}\}")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d)?")
VERDICT = re.compile(r"(\w+) ?(\w+)?(?: ?@ (\S+))?")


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


def in_any_order(rows):
    return sorted(rows, key=lambda row: json.dumps(row, sort_keys=True, default=int))


def answers(project, case):
    queries = (REF.sub(r"{s}.\1", query["sql"]) for query in case["expect"].get("queries", []))
    return [in_any_order(row.asDict() for row in project.query(query)) for query in queries]


def shown(micros):
    """A time in UTC, without the zeros that end its fraction."""
    return (
        None
        if micros is None
        else shortest((datetime(1970, 1, 1) + timedelta(microseconds=micros)).isoformat())
    )


def shortest(time):
    whole, _, fraction = time.removesuffix("Z").partition(".")
    return f"{whole}.{fraction.rstrip('0')}".removesuffix(".")


def agrees(wanted, outlet, row):
    """What the case leaves out is not compared."""
    wanted_outlet, reason, at = VERDICT.fullmatch(wanted).groups()
    return (
        outlet == wanted_outlet
        and reason in (None, row.get("reason"))
        and (at is None or shown(row[LEFT_AT[outlet]]).startswith(shortest(at)))
    )


def check_outlets(tables, expect):
    verdicts = {}
    for outlet in OUTLETS:
        for row in tables[outlet]:
            verdicts.setdefault(row["message_id"], []).append((outlet, row))
    for name, wanted in expect.get("verdicts", {}).items():
        assert sum(agrees(wanted, *verdict) for verdict in verdicts[name]) == 1, (
            name,
            wanted,
            verdicts[name],
        )
        assert sum(outlet == "released" for outlet, _ in verdicts[name]) <= 1, name
    released = sorted(tables["released"], key=lambda row: row["release_position"])
    for name, order in expect.get("order", {}).items():
        assert [
            row["message_id"] for row in released if f"{row['ruleset']}/{row['sequence_id']}" == name
        ] == order
    for name, wanted in expect.get("times", {}).items():
        ((_, row),) = verdicts[name]
        assert shown(row["arrived_at"]) in ({wanted} if name in expect["read"] else {wanted, None}), name


def check_answers(found, expect):
    assert found == [in_any_order(query["rows"]) for query in expect.get("queries", [])]


SHARED = [name for name, case in CASES.items() if len(case["settings"]) == 1]


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=CaseScenario(CASES[name]).mark) for name in SHARED]
)
def test_a_case(seen, name):
    expect = seen.scenario.case["expect"]
    for clock in (END, REBUILT):
        check_outlets(seen.snapshots[clock], expect)
    check_answers(seen.looked, expect)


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
