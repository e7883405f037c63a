"""Final verdicts behind loaders that lag, commit out of order and write their load as text."""

import random
import time
from datetime import UTC, datetime
from unittest.mock import patch

import pytest
from dbt.adapters.spark import SparkAdapter
from tests.oracle.simulator import newest_clocks
from tests.support.final_runs import (
    SECOND,
    VERDICTS,
    assert_equal,
    effective_arrivals,
    may_be_corrected,
    tables_after_runs,
    trade_off_of,
)
from tests.support.plain_sequences import ARGUMENTS, COLUMNS, RULES, draw_events
from tests.support.user_project import FILE_FORMAT, call, final_config, merged_by

RUNS = 4
EPOCH = 1_772_445_600
STORED = {"loaded_at": "load", "as_of": None, "store": FILE_FORMAT}
STRICT = {"strict_bake_time": True}
# The type of the load, and its value from the load's number and the row's place.
FORMS = {
    "number": ("int", lambda load, _: load),
    "dlt": ("string", lambda load, _: f"{EPOCH + load // 3}.{load % 3 * 3 + 1}{'7' * load}"),
    "row_time": ("timestamp", lambda load, place: datetime.fromtimestamp(EPOCH + load * 600 + place / 9, UTC)),
    "number_text": ("string", lambda load, _: str(load)),
    "date_text": ("string", lambda load, _: f"2026-03-{load + 1:02}"),
    "time_text": ("string", lambda load, _: f"2026-03-02T{load + load % 2:02}:00:00+0{load % 2}:00"),
}  # fmt: skip
ORDERS = "id int, n int, second int, load int"
ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)", "loaded_at": "load"}


def draw_runs(seed):
    """The rows that land before each run, with their load. A load commits late or in parts, and some rows come twice."""
    draw, runs = random.Random(seed), [[] for _ in range(RUNS)]
    delays = [draw.choice([[0], [0], [1], [2], [0, 1], [0, 3]]) for _ in range(14)]
    for event in draw_events("both", 150):
        for copy in range(draw.choice([1] * 9 + [2])):
            load = min(event.second // 2 + copy * draw.randrange(2), 13)
            runs[min(load // 4 + draw.choice(delays[load]), RUNS - 1)].append((*event, load))
    return runs


def kept_rows(runs, run, verdicts):
    """The input of a run. A load with an even number expires once it has been read whole."""
    loads = {row[-1] for rows in (*runs[run:], may_be_corrected(runs, run, verdicts)) for row in rows}
    return [row for rows in runs[: run + 1] for row in rows if row[-1] % 2 or row[-1] in loads]


@pytest.mark.parametrize(
    "models",
    [
        {"dlt": "table"},
        pytest.param(
            dict.fromkeys(FORMS, "table") | {"dlt": "cte", "number_text": "hook", "row_time": "strict"},
            marks=pytest.mark.long(part="standalone"),
        ),
    ],
)
def test_incremental_loads_in_any_order_agree_with_the_oracle(user, models):
    runs, wanted = {name: draw_runs(name) for name in models}, {}
    rules = {name: RULES["both"] | (STRICT if kind == "strict" else {}) for name, kind in models.items()}
    settled = dict.fromkeys(models, frozenset())
    for name, landed in runs.items():
        assert any(min(row[-1] for row in rows) < max(row[-1] for row in landed[0]) for rows in landed[1:])
        clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in landed], time.time() * SECOND)
        wanted[name] = tables_after_runs(rules[name], landed, clocks)

    for run in range(RUNS):
        for name, kind in models.items():
            type_, load_of = FORMS[name]
            kept = kept_rows(runs[name], run, wanted[name][run - 1]["resequence"])
            rows = [(*row[:-1], load_of(row[-1], row[0])) for row in kept]
            table = user.replace(f"{name}_input", f"{COLUMNS}, load {type_}", rows)
            before = {
                "cte": f"with events as (select * from {user.schema}.{name}_input) ",
                "hook": "{{ config(pre_hook='select 1') }}",
            }.get(kind, "")
            relation = "'events'" if kind == "cte" else table
            model = call("resequence", relation, **ARGUMENTS | rules[name] | STORED)
            user.models(**{name: before + model})
        user.dbt("run")
        assert user.log == []
        for name in models:
            found = user.rows(f"select {VERDICTS} from {{s}}.{name}")
            assert_equal(found, wanted[name][run]["resequence"], (name, run))
            now_settled = frozenset(user.rows(f"select * from {{s}}.{name} where verdict <> 'pending'"))
            assert now_settled >= settled[name]
            settled[name] = now_settled

    landed, bake_times = runs["dlt"], ["1s", "3s", "8s"]
    clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in landed], time.time() * SECOND)
    (query,) = user.compiled(call("bake_time_trade_off", "ref('dlt')", sequence="id", bake_times=bake_times))
    assert user.rows(f"select late_count, late_rate, mean_wait_ms from ({query}) order by bake_time_ms") == [
        trade_off_of(
            tables_after_runs(RULES["both"] | STRICT | {"bake_time": one}, landed, clocks)[-1]["resequence"],
            effective_arrivals(landed, clocks),
        )
        for one in bake_times
    ]


def test_incremental_runs_notice_a_late_commit_and_a_row_that_the_model_has_lost(user):
    def run(*rows):
        user.append("events", ORDERS, rows)
        (result,) = user.dbt("run")
        return user.rows(
            "select id, n, settled_run from {s}.ordered order by id, n"
        ), result.node.compiled_code

    user.rows(f"create table {{s}}.events ({ORDERS}) using parquet")
    user.models(
        ordered=call(
            "resequence", f"'{user.schema}.events'", **ORDER | {"loaded_at": None}, store=FILE_FORMAT
        )
    )
    run((1, 1, 10, 0), (2, 1, 30, 0))
    _, query = run((1, 2, 40, 0))
    assert "_clock as" not in query, "the loads have shown the clock"
    assert "The clock is 1970-01-01 00:00:40 UTC" in user.counts[0]
    assert run((3, 1, 20, 0))[0] == [(1, 1, 1), (1, 2, 2), (2, 1, 1), (3, 1, 3)]
    user.rows("delete from {s}.ordered where id = 2")
    assert run()[0] == [(1, 1, 1), (1, 2, 2), (2, 1, 4), (3, 1, 3)]


@pytest.mark.parametrize("has_cte", [False, pytest.param(True, marks=pytest.mark.long(part="standalone"))])
def test_incremental_models_take_the_rest_of_a_split_load_for_new_rows(user, has_cte):
    def run(*rows):
        user.replace("landed", "second int, body string", rows)
        return user.errors("run")

    arguments = {"arrived_at": "at", "bake_time": "1s", "store": FILE_FORMAT}
    cte, relation = (
        ("with own as (select * from {{ ref('events') }}) ", "'own'") if has_cte else ("", "ref('events')")
    )
    user.models(
        events=f"select second, timestamp_seconds(second) as at, body from {user.schema}.landed",
        by_time=cte + call("resequence", relation, sort_key="at", **arguments),
        numbered=call("resequence", "ref('events')", number="second", **arguments),
    )
    assert run((1, "a"), (2, "b")) == {}
    assert run((2, "c")) == {}
    assert run((2, "b"), (2, "c"), (3, "d")) == {}
    for name in ("by_time", "numbered"):
        assert user.rows(f"select body from {{s}}.{name} order by 1") == [(one,) for one in "abcd"]


def test_the_incremental_clock_follows_the_data_but_no_time_from_the_future(user):
    def reasons(name):
        return user.rows(f"select id, n, nvl(reason, verdict) from {{s}}.{name} order by id, n")

    user.rows(f"create table {{s}}.events (id int, n int, at timestamp, load int) using {FILE_FORMAT}")
    user.rows(
        "insert into {s}.events values (1, 1, now() - interval 3 hours, 1), (1, 3, now() - interval 3 hours, 1),"
        " (2, 1, now() + interval 1 hour, 1)"
    )
    table, arguments = (
        f"'{user.schema}.events'",
        {"sequence": "id", "number": "n", "arrived_at": "at", "bake_time": "10m"},
    )
    arguments |= {"store": FILE_FORMAT, "loaded_at": "load"}
    user.models(
        newest=call("resequence", table, **arguments),
        limited=call("resequence", table, **arguments, max_lag="2h"),
    )
    user.dbt("run")
    assert reasons("limited") == [(1, 1, "released"), (1, 3, "released"), (2, 1, "after_clock")]
    assert [line for line in user.counts if "max_lag" in line] == [], "the runs had new rows"

    # An hour passes for the row from the future. The second run reads it only from the model, and the third from the input, too.
    user.rows("update {s}.events set at = at - interval 61 minutes where id = 2")
    user.rows(
        "update {s}.newest set at = at - interval 61 minutes, _arrived_us = _arrived_us - 61 * 60e6 where id = 2"
    )
    user.dbt("run", "--select", "newest")
    assert "1 pending row waits only for a newer arrival" in user.counts[1]
    user.rows("insert into {s}.events values (1, 5, now() - interval 175 minutes, 1)")
    user.dbt("run", "--select", "newest")
    assert reasons("newest") == [
        (1, 1, "released"), (1, 3, "waiting_for_predecessor"), (1, 5, "waiting_for_predecessor"), (2, 1, "released"),
    ]  # fmt: skip


def test_incremental_models_read_the_rows_of_a_pre_hook_and_forget_erased_ones(user):
    user.rows(f"create table {{s}}.order_events ({ORDERS.replace('id', 'order_id', 1)}) using {FILE_FORMAT}")
    user.rows("insert into {s}.order_events values (1, 2, 0, 5), (7, 1, 0, 5)")
    user.append("staged", ORDERS, [])
    table = f"{user.schema}.order_events"
    user.append("other", ORDERS, [(1, 2, 0, 5)])
    hooks = [
        f"create table if not exists {user.schema}.audit (at timestamp) using parquet",
        f"insert into {user.schema}.other select * from {user.schema}.staged",
    ]
    by_expression = {"loaded_at": "load * 100L + second"}
    user.models(
        ordered_versions=final_config() + call("resequence", repr(table), **ORDER | {"sequence": "order_id"}),
        after_hook=merged_by("_row_key", pre_hook=hooks, on_schema_change="append_new_columns")
        + call("resequence", f"'{user.schema}.other'", **ORDER | by_expression, bake_time="10m"),
    )
    user.dbt("run")

    for name in ("order_events", "ordered_versions"):
        user.rows(f"delete from {{s}}.{name} where order_id = 7")
    user.rows("alter table {s}.other add columns (gained int)")
    user.replace("staged", f"{ORDERS}, gained int", [(1, 1, 20, 4, 8), (2, 1, 9000, 6, 9)])
    user.dbt("run")
    assert user.rows("select order_id from {s}.ordered_versions") == [(1,)]
    assert user.rows("select id, n, release_position, gained from {s}.after_hook order by id, n") == [
        (1, 1, 1, 8),
        (1, 2, 2, None),
        (2, 1, 1, 9),
    ]


def test_incremental_models_follow_text_and_a_load_in_the_future(user):
    columns, now = "id int, n int, second int, load bigint, text string", int(time.time() * 1000)
    table = user.append("events", columns, [(1, 1, 0, now, "9.5"), (2, 1, 0, 2 * now, "9.5")])
    state = {"key": "id", "order_by": "n"}
    user.models(
        of_text=merged_by("id") + call("latest_state", table, **state, loaded_at="text"),
        of_epoch=merged_by("id") + call("latest_state", table, **state, loaded_at="load"),
        ordered=final_config() + call("resequence", table, **ORDER | {"loaded_at": "text"}, lookback=1),
    )
    user.models(
        of_days=merged_by("id")
        + call("latest_state", table, **state, loaded_at="string(date_from_unix_date(n))", lookback=2),
        of_now=final_config() + call("resequence", table, **ORDER | {"loaded_at": "string(now())"}),
        moving=call(
            "resequence", table, number="n", arrived_at="now() - interval 5 minutes", store=FILE_FORMAT
        ),
    )
    errors = user.errors("run")
    assert "lookback is 2, but it must be a duration" in errors.pop("of_days")
    for name in ("of_now", "moving"):
        assert "computed from the current time" in errors.pop(name)
    assert errors == {}
    for name in ("of_days", "of_now", "moving"):
        (user.root / f"models/{name}.sql").unlink()

    rows = [(2, 1, 0, 2 * now, "9.5"), (1, 1, 1, now + 1, "9.75"), (1, 2, 0, now + 2, "8.5"), (3, 1, 0, now + 3, "10")]  # fmt: skip
    user.replace("events", columns, rows)
    user.dbt("run")
    for name in ("of_text", "of_epoch"):
        assert user.rows(f"select id, n from {{s}}.{name} order by id") == [(1, 2), (2, 1), (3, 1)]
    assert user.rows("select text, verdict from {s}.ordered where id <> 2 order by text") == [
        ("10", "released"),
        ("8.5", "released"),
        ("9.5", "released"),
        ("9.75", "bypass"),
    ]

    # dbt-spark lists no table if another job drops one at that moment.
    with patch.object(SparkAdapter, "list_relations_without_caching", return_value=[]):
        errors = user.errors("run")
    assert [name for name in sorted(errors) if "would replace the model" in errors[name]] == ["of_epoch", "of_text", "ordered"]  # fmt: skip
