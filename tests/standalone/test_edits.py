"""Final verdicts over inputs with bad rows, stray numbers and edits."""

from dataclasses import astuple
from uuid import uuid4

import pytest
from tests.oracle.edits import FAILED, PENDING, Model
from tests.support.edited_inputs import BAKE_SECONDS, COLUMNS, Input
from tests.support.final_runs import assert_equal
from tests.support.user_project import FILE_FORMAT, call

ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)", "store": FILE_FORMAT}
ACCEPT = ("--vars", "{resequencer__accept_bad_load: true}")
LONG = pytest.mark.long(part="standalone")


@pytest.mark.parametrize(
    ("kinds", "runs"),
    [(["table"], 2), pytest.param(["cte", "summary"], 6, marks=LONG)],
    ids=["short", "long"],
)
def test_incremental_verdicts_of_an_edited_input_agree_with_the_oracle(user, kinds, runs):
    inputs = {kind: Input(kind) for kind in kinds}
    oracles = {kind: Model(BAKE_SECONDS) for kind in kinds}
    settled = dict.fromkeys(kinds, frozenset())
    if "summary" in kinds:
        user.limit_upkeep(later_rows=10, recent_rows=20)
    for run in range(runs):
        for kind, rows in inputs.items():
            rows.land(oracles[kind])
            oracles[kind].run(list(rows.rows.values()))
            table = user.replace(f"{kind}_input", COLUMNS, list(map(astuple, rows.rows.values())))
            before, table = (f"with own as (table {table[1:-1]}) ", "'own'") if kind == "cte" else ("", table)
            model = call("resequence", table, **ORDER, loaded_at="load", bake_time=f"{BAKE_SECONDS}s")
            user.models(**{f"of_{kind}": before + model})
        user.dbt("run")
        for kind, oracle in oracles.items():
            assert_equal(
                user.rows(
                    f"select message, id, n, second, load, amount, reason, release_position from {{s}}.of_{kind}"
                ),
                [(*astuple(one.row), one.reason, one.position) for one in oracle.stored],
                (kind, run),
            )
            final = frozenset(
                user.rows(f"select * from {{s}}.of_{kind} where verdict in ('released', 'bypass')")
            )
            assert final >= settled[kind]
            settled[kind] = final

    for oracle in oracles.values():
        assert {one.reason for one in oracle.stored} >= {
            *PENDING,
            *FAILED,
            "edited",
            "replaced",
            "before_start",
        }
    warned = " ".join(user.row_warnings)
    assert [one for one in ("edited", "before_start", "awaiting_confirmation") if one not in warned] == []
    if "summary" in kinds:
        status = call("status_of_verdicts", "ref('of_summary')", sequence="id")
        user.models(status=f"{{{{ config(materialized='table', file_format='{FILE_FORMAT}') }}}}{status}")
        user.dbt("run", "--select", "status")
        failures = sum(one.reason in FAILED for one in oracles["summary"].stored)
        assert user.rows("select sum(failure_count) from {s}.status") == [(failures,)]


def test_a_bad_load_stops_an_incremental_run_until_it_is_accepted(user):
    def land(*rows):
        return user.append("events", "id string, n int, uuid string, second int", rows)

    arguments = ORDER | {"sort_key": "n", "message_id": "uuid", "bake_time": "1s"}
    del arguments["number"]
    user.models(ordered=call("resequence", land(*(("a", n, f"u{n}", n) for n in range(12))), **arguments))
    user.dbt("run")
    land(*(("a", 20 + n, f"u{n}", 20) for n in range(10)), ("a", 40, "new", 20))
    error = user.refusal("run")
    assert "Most rows of a load are bad: 10 of 11. The commonest reason is repeated_id" in error
    assert "awaitResult" not in error
    user.dbt("run", *ACCEPT)
    assert "1 pending, 0 bypassed, 10 failed (10 repeated_id)" in user.counts[0]


@pytest.mark.parametrize(
    "kinds", [["table"], pytest.param(["ids", "cte"], marks=LONG)], ids=["short", "long"]
)
def test_an_incremental_model_knows_the_rows_that_its_input_stamps_again(user, kinds):
    def run(second, *keys):
        rows = [("a", n, str(uuid4()), second) for n in keys]
        table = user.replace("events", "id string, n int, uuid string, second int", rows)
        arguments = ORDER | {"number": None, "sort_key": "n", "bake_time": "1s", "as_of": "now"}
        texts = {
            "table": call("resequence", table, **arguments),
            "ids": call("resequence", table, **arguments, message_id="uuid"),
            "cte": f"with own as (table {table[1:-1]}) " + call("resequence", "'own'", **arguments),
        }
        user.models(**{f"of_{kind}": texts[kind] for kind in kinds})
        user.dbt("run")
        for kind in kinds:
            bypassed = "where verdict <> 'bypass'" * (kind != "table")
            assert user.rows(f"select n from {{s}}.of_{kind} {bypassed} order by n") == [(n,) for n in keys]

    run(1, 10, 20)
    run(2, 10, 20, 30)
    if kinds[1:]:
        run(2, 10, 20, 30)
        run(3, 10, 20, 30)


def test_the_order_of_a_map_is_no_content(user):
    def row(second, *entries):
        entries = f"map({', '.join(f'{key!r}, {value}' for key, value in entries)})"
        return (
            f"select 1 as n, {second} as second, {entries} as flat, array(struct({entries} as inner)) as deep"
        )

    rows = [row(1, ("a", 1), ("b", 2)), row(2, ("b", 2), ("a", 1)), row(3, ("a", 2), ("b", 1))]
    user.rows(f"create table {{s}}.events using parquet as {' union all '.join(rows)}")
    order = {"number": "n", "arrived_at": "timestamp_seconds(second)"}
    queries = user.compiled(
        *(call("resequence", one, **order) for one in (f"'{user.schema}.events'", "'own'"))
    )
    for query in queries:
        found = user.rows(
            f"with own as (select n, second, flat from {{s}}.events) select reason from ({query}) order by second"
        )
        assert found == [(None,), ("duplicate",), ("conflicting_duplicate",)]
