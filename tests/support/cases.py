"""Compares a lake with the expectations of a file in tests/cases."""

from __future__ import annotations

import json
import re
from datetime import datetime, timedelta

from tests.support.scenario import OUTLETS

PREFIX = "resequencer__"
VERDICT_TIME = {"released": "released_at", "bypass": "bypassed_at", "failure": "failed_at"}
REF = re.compile(r"\{\{ ref\('(\w+)'\) \}\}")
VERDICT = re.compile(r"(\w+) ?(\w+)?(?: ?@ (\S+))?")


def in_any_order(rows):
    return sorted(rows, key=lambda row: json.dumps(row, sort_keys=True, default=int))


def answers(project, case):
    queries = (REF.sub(r"{s}.\1", query["sql"]) for query in case["expect"].get("queries", []))
    return [in_any_order(row.asDict() for row in project.query(query)) for query in queries]


def shown(micros):
    """A time in UTC, without trailing zeros in its fraction."""
    return (
        None
        if micros is None
        else shortest((datetime(1970, 1, 1) + timedelta(microseconds=micros)).isoformat())
    )


def shortest(time):
    whole, _, fraction = time.removesuffix("Z").partition(".")
    return f"{whole}.{fraction.rstrip('0')}".removesuffix(".")


def agrees(wanted, outlet, row):
    """Compares only the fields that the case specifies."""
    wanted_outlet, reason, at = VERDICT.fullmatch(wanted).groups()
    return (
        outlet == wanted_outlet
        and reason in (None, row.get("reason"))
        and (at is None or shown(row[VERDICT_TIME[outlet]]).startswith(shortest(at)))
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
        assert shown(row["arrived_at"]) == wanted, (name, shown(row["arrived_at"]))


def check_answers(found, expect):
    assert found == [in_any_order(query["rows"]) for query in expect.get("queries", [])]
