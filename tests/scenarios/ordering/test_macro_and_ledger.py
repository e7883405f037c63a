"""`resequence` gives the verdicts of one run of the ledger. The first run of the shared lake reads all these rows."""

import gzip
import json
from collections import Counter
from datetime import UTC, datetime

import pytest
from pyspark.sql import SparkSession
from tests.support.outside import UPLINKS, needs_outside_data
from tests.support.plain_sequences import ARGUMENTS, CLOCK, COLUMNS, RULES, draw_events
from tests.support.scenario import FIRST, Scenario, message
from tests.support.user_project import UserProject, call, final_config

TIMES = {"released": "released_at", "bypass": "bypassed_at", "failure": "failed_at", "pending": None}


def events_of(rule):
    bad = {0: {"n": None}, 1: {"id": None}}
    return [one._replace(**bad.get(one.place % 40, {})) for one in draw_events(rule, 25)]


def scenario_of(rule):
    ruleset = {name: value for name, value in RULES[rule].items() if name in ("bake_time", "start")}
    messages = [
        message(one.n, one.second, one.id, message_id=f"#{one.place}", is_last=one.is_last, sequence_total=one.total, lands=FIRST)
        for one in events_of(rule)
    ]  # fmt: skip
    return Scenario({rule: ruleset}, messages, first_run_at=CLOCK)


@pytest.mark.parametrize("rule", [pytest.param(rule, marks=scenario_of(rule).mark) for rule in RULES])
def test_the_macro_agrees_with_the_ledger(seen, tmp_path, rule):
    user = UserProject(SparkSession.active(), tmp_path)
    table = user.append("events", COLUMNS, events_of(rule))
    (query,) = user.compiled(call("resequence", table, **ARGUMENTS, **RULES[rule]))
    # The ledger compares only the bodies of copies, and these messages have none.
    shown = "'#' || place, verdict, replace(reason, 'conflicting_', ''), unix_seconds(settled_at), release_position"
    assert sorted(map(tuple, user.rows(f"select {shown} from ({query})"))) == sorted(
        (row["message_id"], outlet, row.get("reason"), row.get(time), row.get("release_position"))
        for outlet, time in TIMES.items()
        for row in seen.after(FIRST).records(outlet)
    )


@needs_outside_data
@pytest.mark.long(part="standalone")
@pytest.mark.usefixtures("compiled_queries")
@pytest.mark.parametrize("is_sorted", [False, True])
def test_real_uplinks_in_five_loads_get_the_ledger_s_verdicts(project, tmp_path, is_sorted):
    with gzip.open(UPLINKS, "rt") as lines:
        rows = sorted(
            (one["_timestamp"], f"{one['dev_eui']}/{one['devaddr']}", one["fcnt"])
            for one in map(json.loads, lines)
        )
    (tmp_path / "user").mkdir()
    user = UserProject(SparkSession.active(), tmp_path / "user")
    project.variables |= {
        "rulesets": [
            {"name": "uplinks", "bake_time": "60s", "key_type": "long" if is_sorted else "sequence"}
        ],
        "columns": {"arrived_at": "timestamp_millis(ms)"}
        | ({"message_id": "string(sequence_number)"} if is_sorted else {}),
    }
    for load in range(5):
        part = rows[len(rows) * load // 5 : len(rows) * (load + 1) // 5]
        clock = datetime.fromtimestamp(part[-1][0] // 1000 + 3600 * (load == 4), UTC).isoformat()
        project.land(
            f"{load}.json", [{"ms": ms, "sequence_id": id_, "sequence_number": n} for ms, id_, n in part]
        )
        project.run_for("released", as_of=clock)
        table = user.replace(
            "uplinks", "ms long, id string, n long, load int", [(*row, load) for row in part]
        )
        arguments = {
            "arrived_at": "timestamp_millis(ms)",
            "bake_time": "60s",
            "as_of": clock,
            "loaded_at": "load",
            "strict_bake_time": True,
        }
        arguments |= {"sort_key": "n", "message_id": "n"} if is_sorted else {"number": "n"}
        user.models(ordered=final_config() + call("resequence", table, sequence="id", **arguments))
        user.dbt("run")
    # The ledger calls an old copy of a sorted key late.
    reason = "null" if is_sorted else "reason"
    of_ledger = project.query(
        f"select sequence_id, sequence_number, disposition, {reason}, unix_micros(settled_at), release_position"
        " from {s}.resequencer__ledger where disposition in ('released', 'bypass')"
    )
    own = user.rows(
        f"select id, n, verdict, {reason}, unix_micros(settled_at), release_position from {{s}}.ordered"
    )
    assert len(own) == len(rows)
    assert Counter(map(tuple, own)) == Counter(map(tuple, of_ledger))
