"""The model and the ledger read one table of numbers, times and loads alike. test_values.py has the rarer spellings."""

from datetime import UTC, datetime

from pyspark.sql import SparkSession
from tests.support.user_project import call

NOON = datetime(2026, 1, 31, 12, tzinfo=UTC).timestamp()
NUMBERS = {
    "7": 7, " +007 ": 7, "7.0": 7, "0E-10": 0, "1.5e1": 15, "1.23457E+5": 123457, "1000.000": 1000, "9007199254740993": 2**53 + 1,
    **dict.fromkeys(["1.000", "1,200", "1.5", "1.23457E+11", "9223372036854775808", "seven"]),
}  # fmt: skip
TIMES = {
    **dict.fromkeys([
        "2026-01-31T12:00:00Z", "2026-01-31 13:00+01:00", "2026-01-31 12", "20260131120000", "2026/01/31 12:00:00", "31 Jan 2026 12:00:00",
        "2026-01-31 12:00:00 PM", "Sat, 31 Jan 2026 12:00:00 GMT",
    ], NOON),
    **dict.fromkeys(["31.01.2026 12:00:00", "01/02/2026", "1769860800", "2026-01-31 12:00:00 PST", "2026-02-30"]),
}  # fmt: skip
# In ascending order.
LOADS = ["9", "10", "1769860800.5", "2026/01/31 12:00:01", "2026-01-31T12:00:02Z"]
ROWS = [
    *((text, text, "2026-01-31 12:00:00") for text in NUMBERS),
    *((text, "1", text) for text in TIMES),
]
RELEASED = {
    *((text, number, NOON) for text, number in NUMBERS.items() if number is not None),
    *((text, 1, time) for text, time in TIMES.items() if time is not None),
}


def test_the_model_and_the_ledger_read_the_same_forms(project):
    project.query("create schema if not exists {s}")
    project.query(
        "create table {s}.forms (sequence_id string, sequence_number string, arrived_at string, load string) using delta"
    )
    project.variables |= {
        "landing": None, "arrivals_relation": f"{project.schema}.forms", "arrivals_cursor": "load",
        "rulesets": [{"name": "forms", "key_type": "long"}], "as_of": "2026-02-01T00:00:00Z",
    }  # fmt: skip

    # The second run must find every load above 9, although three of them are lower as text.
    for rows, loads in [(ROWS[:1], LOADS[:1]), (ROWS[1:], LOADS[1:])]:
        values = [(*row, loads[place % len(loads)]) for place, row in enumerate(rows)]
        project.query(f"insert into {{s}}.forms values {str(values)[1:-1]}")
        project.run_for("released", "failure")
    in_ledger = project.query(
        "select sequence_id, bigint(sequence_number), unix_seconds(arrived_at) from {s}.resequencer__released"
    )
    assert set(map(tuple, in_ledger)) == RELEASED
    assert len(project.query("select 1 from {s}.resequencer__failure")) == len(ROWS) - len(RELEASED)

    arguments = {"sequence": "sequence_id", "number": "sequence_number", "arrived_at": "arrived_at"}
    status, load = project.compiled([
        call("sequence_status", f"'{project.schema}.forms'", **arguments, start="auto", bake_time="0s"),
        "{{ resequencer.load_number('load') }}",
    ])  # fmt: skip
    query = SparkSession.active().sql
    shown = "sequence_id, highest_released, unix_seconds(last_arrived_at)"
    assert (
        set(map(tuple, query(f"select {shown} from ({status}) where failure_count = 0").collect()))
        == RELEASED
    )
    in_order = query(f"select distinct load, {load} from {project.schema}.forms order by 2").collect()
    assert [row[0] for row in in_order] == LOADS
