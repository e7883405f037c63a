"""Incremental models whose input, arguments or config changes between runs."""

import pytest
from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call, merged_by

COLUMNS = "id int, n int, note string, load int"
STATE = {"key": "id", "order_by": "n"}
ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(load)", "bake_time": "1m"}
HISTORY = ["id", "version_number"]


def notes(user, model, more=""):
    return user.rows(f"select id, n, note {more} from {{s}}.{model} order by all")


def test_an_incremental_model_follows_its_cursor_and_gains_a_column(user):
    def run(*rows, flags=(), **arguments):
        user.append("changes", COLUMNS, rows)
        model = call("state_history", "source('raw', 'changes')", **STATE, **arguments)
        user.models(periods=merged_by(HISTORY, on_schema_change="append_new_columns") + model)
        return user.dbt("run", *flags)[0].node.compiled_code

    (user.root / "models/sources.yml").write_text(
        f"sources: [{{name: raw, schema: {user.schema}, tables: [{{name: changes, config: {{event_time: date_from_unix_date(load)}}}}]}}]"
    )
    cursor = {"loaded_at": "load", "lookback": 2}
    sample = ["--sample", "{start: '1970-01-06', end: '1971-01-01'}"]
    run((1, 1, "a", 1), (1, 2, "b", 9), flags=sample, columns=["n"], **cursor)
    assert user.rows("select n from {s}.periods") == [(2,)]
    run(**cursor)
    assert notes(user, "periods") == [(1, 1, "a"), (1, 2, "b")]

    query = run(
        (1, 1, "a", 10), (2, 1, "in reach", 7), (3, 1, "too old", 6), (4, 1, "no load", None), **cursor
    )
    assert notes(user, "periods") == [(1, 1, "a"), (1, 2, "b"), (2, 1, "in reach"), (4, 1, "no load")]
    if FILE_FORMAT == "delta":
        assert "GreaterThanOrEqual(load,7)" in user.rows(f"explain formatted {query}")[0][0]
    user.replace("changes", COLUMNS, [(3, 1, "restarted", 1)])
    run((4, 1, "corrected", None), **cursor)
    assert notes(user, "periods")[2:] == [(2, 1, "in reach"), (4, 1, "corrected")]
    user.replace("changes", COLUMNS, [(3, 1, "restarted", 1)])
    run(**cursor)
    assert (3, 1, "restarted") not in notes(user, "periods")
    run()
    assert (3, 1, "restarted") in notes(user, "periods")


def test_an_incremental_model_takes_a_correction_or_stops(user):
    rows = [(1, 1, "a", 1), (1, 2, "null", 1), (1, 3, None, 1)]
    table = user.append("changes", COLUMNS, rows)
    ordered = f"select *, now() as created_at from ({call('resequence', table, **ORDER)})"
    latest = call("latest_state", table, **STATE, loaded_at="load")
    listed = (
        merged_by("id")
        + "select id, %s, note, load, is_deleted, _checksum, _definition, _remembered, _last_run, _last_load"
    )
    closed = (
        "select id, n, if(n = 1, 'other', note) as note, load, is_deleted, is_current, version_number, _checksum, _definition,"
        f" _remembered, _last_run, _last_load from ({latest.replace('latest_state', 'state_history')})"
    )
    user.models(
        listed=listed % "n" + f" from ({latest})",
        converted=listed % "n * 10 as n" + f" from ({latest})",
        converted_closed=merged_by(HISTORY) + closed,
        ordered=merged_by("_row_key", merge_exclude_columns=["created_at"]) + ordered,
        latest=merged_by("id", incremental_predicates=["DBT_INTERNAL_DEST.id = DBT_INTERNAL_SOURCE.id"])
        + call("latest_state", table, **STATE, ignore_nulls=["note"]),
        pruned=merged_by(
            "id", incremental_predicates=["DBT_INTERNAL_DEST.n > 3"], merge_exclude_columns=["load"]
        )
        + "{# select _remembered from #}"
        + call("latest_state", table, **STATE),
        tracked=merged_by(HISTORY) + call("state_history", table, **STATE, track="note"),
    )
    user.dbt("run")
    skips, predicates = user.log
    assert "pruned: The merge skips load. That is safe only if" in skips
    assert "pruned: The config incremental_predicates is safe only if" in predicates
    user.replace("changes", COLUMNS, rows[1:])
    user.dbt("run", "--sample", "1 day", "--select", "ordered")

    user.replace("changes", COLUMNS, [rows[0], (1, 2, None, 1), rows[2]])
    errors = user.errors("run")
    assert "would get shorter" in errors.pop("tracked")
    for model in ("converted", "converted_closed"):
        assert "has stored other values than the macro gave" in errors.pop(model)
    assert errors == {}
    assert notes(user, "ordered", ", release_position") == [(1, 1, "a", 1), (1, 2, None, 2), (1, 3, None, 3)]
    assert notes(user, "latest") == [(1, 3, "a")]

    user.replace("changes", COLUMNS, [*rows[1:], (1, 4, "d", 2), (None, 1, "e", 2)])
    as_table = f"{{{{ config(materialized='table', file_format='{FILE_FORMAT}') }}}}"
    user.models(
        tracked=merged_by(HISTORY) + call("state_history", table, **STATE),
        pruned=merged_by("id")
        + call("latest_state", f"'(select * from {user.schema}.changes where id = 1)'", **STATE),
        excluded=merged_by("_row_key", merge_exclude_columns=["VERDICT"]) + ordered,
        partial=merged_by("id", merge_update_columns=["note"]) + call("latest_state", table, **STATE),
        null_key=merged_by("id") + call("latest_state", table, **STATE),
        no_time=call("missing_numbers", table, number="n", arrived_at="load"),
        no_number=as_table + call("sequence_status", table, number="'INV-' || n"),
        odd_load=merged_by("id") + call("latest_state", table, **STATE, loaded_at="load / 2"),
        no_load=merged_by("n") + call("latest_state", table, key="n", order_by="n", loaded_at="note"),
        other_unit=merged_by("id") + call("latest_state", table, **STATE, loaded_at="load", lookback="1h"),
    )
    errors = user.errors("run")
    for model, said in {
        "ordered": 'The row: {"sequence":{"id":1},"number":1,',
        "tracked": "was built with other arguments",
        "pruned": "stores a key twice, which the config incremental_predicates can cause",
        "excluded": "stale values in verdict",
        "partial": "The config merge_update_columns",
        "null_key": "key column id is null",
        "no_time": "arrived_at, such as timestamp_millis(load)",
        "odd_load": "Its type is double",
        "other_unit": "must be a whole number, because",
    }.items():
        assert said in errors[model]
    assert notes(user, "latest") == [(1, 4, "d")]
    assert len(errors["null_key"].splitlines()) < 12
    for said in (
        "no_number: No row of the input is valid",
        "no_load: No row has a load",
        "latest: 1 row is left out. The cause of one: The key column id is null",
    ):
        assert said in "".join(user.log)


def test_a_change_feed_and_unusual_keys_continue(user):
    user.rows(
        "create table {s}.bins (id int, qty int) using delta tblproperties (delta.enableChangeDataFeed = true)"
    )
    user.rows("insert into {s}.bins values (1, 10), (2, 20), (3, 30)")
    (user.root / "models/sources.yml").write_text(
        f"sources: [{{name: raw, schema: {user.schema}, tables: [{{name: bins}}]}}]"
    )
    (feed,) = (one for one in blocks(read("docs/model/state-tables.md"), "sql") if "table_changes" in one)
    columns = "id binary, n int, load int"
    table = user.append("events", columns, [(b"\x80\x01", 1, 1), (b"a", 1, 1)])
    user.models(
        stock=feed,
        ordered=merged_by("_row_key") + call("resequence", table, **ORDER | {"sequence": "string(id)"}),
    )
    user.dbt("run")

    user.rows("update {s}.bins set qty = 11 where id = 1")
    user.rows("insert overwrite {s}.bins values (1, 12), (3, 30), (5, 40)")
    user.rows("update {s}.bins set id = 4 where id = 5")
    user.append("events", columns, [(b"\x81\x01", 1, 2)])
    assert any("bins', 2)" in one.node.compiled_code for one in user.dbt("run"))
    assert user.rows("select id, qty from {s}.stock where not is_deleted order by id") == [
        (1, 12),
        (3, 30),
        (4, 40),
    ]
    ids, keys = zip(*user.rows("select hex(id), _row_key from {s}.ordered order by 1"), strict=True)
    assert ids == ("61", "8001", "8101")
    assert keys[0] == '{"sequence":{"col1":"a"},"number":1,"copy":1}'


@pytest.mark.parametrize("type_", ["timestamp", "timestamp_ntz", "date"])
def test_a_time_gives_the_same_cursor_in_every_time_zone(user, session_settings, type_):
    value = f"cast('2026-07-08 02:30:00.000001' as {type_})"
    session_settings({"spark.sql.session.timeZone": "America/New_York"})
    ((cursor,),) = user.rows("select " + user.compiled(call("load_number", repr(value)))[0])
    (is_read,) = user.compiled(call("is_from_cursor_on", cursor, type=type_, loaded_at="at", lookback="1d"))
    times = ", ".join(
        f"cast({value} - interval 24 hours - interval {us} microseconds as {type_})" for us in (0, 1)
    )
    assert user.rows(f"select {is_read} from (select explode(array({times})) as at)") == [(True,), (False,)]
