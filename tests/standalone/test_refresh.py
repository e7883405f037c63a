"""No command loses stored rows unless the user has accepted that."""

import re

import pytest
from pyspark.errors import AnalysisException
from tests.support.change_events import debezium, event
from tests.support.user_project import FILE_FORMAT, call, merged_by

COLUMNS = "id int, boot int, n int, second int"
ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)", "store": FILE_FORMAT}
STATE = {"key": "id", "order_by": "second", "store": FILE_FORMAT}
EXPIRING = [(1, 1, 1, 10), (1, 1, 2, 20), (2, 1, 1, 20)]
KEPT = [(1, 2, 1, 30), (2, 1, 2, 30)]


def refresh(choice=None):
    return ["run", "--full-refresh", *(["--vars", f"resequencer__expired_rows: {choice}"] if choice else [])]


def stored(user, names):
    return {name: sorted(map(str, user.rows(f"select * from {{s}}.{name}"))) for name in names}


def test_a_refresh_of_incremental_final_verdicts_stops_keeps_or_drops(user):
    def models(**more):
        cte = f"with own as (select * from {user.schema}.events) "
        user.models(
            ordered=call("resequence", table, **ORDER | more),
            of_cte=cte + call("resequence", "'own'", **ORDER | more),
        )

    table = user.append("events", COLUMNS, EXPIRING + KEPT)
    models()
    user.dbt("run")
    assert sorted(user.errors(*refresh())) == ([] if FILE_FORMAT == "delta" else ["of_cte"])
    before = stored(user, ["ordered", "of_cte"])

    user.replace("events", COLUMNS, [])
    errors = user.errors(*refresh())
    assert "would lose stored rows, because its input lacks 5 of them" in errors["ordered"]
    assert " 5 of them" in errors["of_cte"]
    # The new copy of a number does not stand in for the expired one.
    user.replace("events", COLUMNS, [*KEPT, (1, 2, 2, 40)])
    for flags in (["--empty"], ["--sample", "1 day"]):
        assert [
            "hides the input. It has 5 of them" in one
            for one in user.errors(*refresh("keep"), *flags).values()
        ] == [True] * 2
    assert "must be drop or keep" in user.refusal(*refresh("yes"))
    models(store=None)
    assert "lacks 3 of them. Fix: keep the model incremental" in user.errors("run")["ordered"]
    assert stored(user, before) == before

    models(sequence=["id", "boot"])
    user.dbt(*refresh("keep"))
    user.dbt("run")
    for name in before:
        assert user.rows(f"select id, boot, n, release_position from {{s}}.{name} order by 1, 2, 3") == [
            (1, 1, 1, 1), (1, 1, 2, 2), (1, 2, 1, 1), (1, 2, 2, 2), (2, 1, 1, 1), (2, 1, 2, 2),
        ]  # fmt: skip
    user.dbt(*refresh("drop"), "--select", "ordered")
    assert len(user.rows("select * from {s}.ordered")) == 3


def test_an_incremental_model_survives_whatever_precedes_its_rebuild(user):
    def tables():
        return {row.tableName for row in user.rows("show tables in {s}") if not row.isTemporary}

    def fail_after_drop(sql):
        if "_verdicts as (" in sql:
            user.rows("drop table if exists {s}.ordered")
            raise RuntimeError("killed")

    def refresh_first(sql):
        if "merge into" in sql:
            user.rows(f"create table {{s}}.other using {FILE_FORMAT} as select * from {{s}}.ordered")
            user.rows("""update {s}.other set _last_run = replace(_last_run, '"id":1', '"id":2')""")
            user.rows("insert overwrite {s}.ordered select * from {s}.other")

    def fail_to_list(sql):
        if "show table extended" in sql or sql.rstrip().endswith("like '*'"):
            raise AnalysisException("[TABLE_OR_VIEW_NOT_FOUND] The table cannot be found.")

    # Stock dbt-spark then reads a copy, as the other adapters do.
    user.edit_macros("guards/copy.sql", {r"in \['spark', 'sparksession'\]": "in []"})
    user.models(ordered=call("resequence", user.append("events", COLUMNS, EXPIRING), **ORDER))
    user.dbt("run")
    user.replace("events", COLUMNS, KEPT)
    with user.statements(refresh_first):
        assert "Another run has written" in user.refusal("run")
    with user.statements(fail_to_list):
        assert "dbt has not found it" in user.refusal(*refresh("keep"))

    with user.statements(fail_after_drop):
        assert "killed" in user.refusal(*refresh("keep"))
    user.rows(re.search("repeat the command: (.*)", user.refusal("run"))[1])
    user.dbt(*refresh("keep"))
    assert tables() == {"events", "ordered", "other"}
    assert len(user.rows("select * from {s}.ordered")) == 5

    (user.root / "models/versions.yml").write_text("models: [{name: ordered, versions: [{v: 1}]}]")
    assert "ordered_v1 would begin without the rows of" in user.refusal("run")
    pointer = "config: {latest_version_pointer: {enabled: true}}"
    (user.root / "models/versions.yml").write_text(
        f"models: [{{name: ordered, versions: [{{v: 1}}], {pointer}}}]"
    )
    assert "dbt would replace the table" in user.refusal("run")


@pytest.mark.long(part="standalone")
def test_an_incremental_refresh_keeps_each_expired_row_once_although_columns_are_new(user):
    def model(**more):
        arguments = {
            "sequence": "id",
            "sort_key": "n",
            "arrived_at": "timestamp_seconds(n)",
            "bake_time": "1s",
        }
        user.models(
            ordered=call("resequence", f"'{user.schema}.events'", **arguments | more, store=FILE_FORMAT)
        )

    user.replace("events", "id int, n int, body string", [(1, 1, "a"), (1, 2, "b"), (1, 2, "c"), (1, 2, "d")])
    model()
    user.dbt("run")
    user.replace("events", "id int, n int, body string, boot int, load int", [(1, 2, "c", 1, 7)])
    model(loaded_at="load")
    assert "names the column load, which ordered has not stored yet" in user.refusal("run")
    model(loaded_at="load", sequence=["id", "boot"])
    assert "as with coalesce(boot_id, 0)" in user.refusal(*refresh("keep"))
    model(loaded_at="load", sequence=["id", "coalesce(boot, 0)"])
    user.dbt(*refresh("keep"))
    assert user.rows("select body from {s}.ordered where verdict <> 'failure' order by 1") == [
        (one,) for one in "abcd"
    ]


@pytest.mark.parametrize("has_cte", [False, pytest.param(True, marks=pytest.mark.long(part="standalone"))])
def test_a_refresh_of_incremental_state_tables_needs_their_versions(user, has_cte):
    def land(rows):
        user.replace("changes", COLUMNS, rows)
        user.replace(
            "events",
            "value string",
            [(event("u", row[3], id=row[0], n=row[2]),) for row in rows] + [(event("t", 35),)],
        )

    def models(**more):
        events = debezium(
            "'logged'" if has_cte else f"'{user.schema}.events'", "notes", "id", {"id": "int", "n": "int"}
        )
        cte = f"with own as (table {user.schema}.changes), logged as (table {user.schema}.events) "
        table = "'own'" if has_cte else f"'{user.schema}.changes'"
        user.models(
            latest=cte + call("latest_state", "'own'", **STATE | more),
            periods=cte + call("state_history", table, **STATE | more),
            mirror=merged_by("id") + cte + call("latest_state", events),
        )

    land(EXPIRING + KEPT)
    models()
    user.dbt("run")
    unchecked = [] if FILE_FORMAT == "delta" else ["latest", "mirror", "periods"] if has_cte else ["latest"]
    # An edited order, and a newer change that no run has read, lose nothing.
    land([*EXPIRING, *KEPT, (2, 1, 3, 40)])
    models(order_by=["boot", "n"])
    assert sorted(user.errors(*refresh())) == unchecked
    before = stored(user, ["latest", "periods", "mirror"])

    land([(1, 2, 2, 50), (2, 1, 3, 40)])
    errors = user.errors(*refresh("keep"))
    assert sorted(errors) == sorted(before)
    if FILE_FORMAT == "delta":
        for name, count in {"latest": 1, "periods": 5, "mirror": 1}.items():
            assert f"its input lacks {count} of them" in errors[name]
            assert "keep}" not in errors[name]
    assert stored(user, before) == before
    user.dbt(*refresh("drop"), "--select", "periods")
    assert len(user.rows("select * from {s}.periods")) == 2
