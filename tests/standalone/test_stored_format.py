"""The literal hashes and JSON that release 0.6.0 stores. A change of these values needs a migration."""

import json
from pathlib import Path

import pytest
from tests.support.change_events import debezium, event
from tests.support.user_project import FILE_FORMAT, call, merged_by

PINNED = Path(__file__).with_name("stored_by_0_6.jsonl")
CHANGES = [
    (1, 1, "U", "a@x", "long", 1), (1, 2, "U", None, "same", 2), (2, 3, "D", None, None, 2), (None, 0, "T", None, None, 1),
]  # fmt: skip
EVENTS = [
    (event("t", 5), 1), (event("c", 10, id=1, bio="long", total="AO7n"), 1), (event("r", 20, sent=2, id=2, bio="b"), 1),
    (event("u", 30, sent=3, id=1, bio="__debezium_unavailable_value", total="A+g="), 2),
]  # fmt: skip
TYPES = {"id": "int", "bio": "text", "total": "numeric(12,2)"}
ROWS = {"key": "id", "order_by": "n"}
EVERY_ARGUMENT = ROWS | {
    "deleted_when": "op = 'D'", "truncated_when": "op = 'T'", "ignore_nulls": ["email"], "unchanged_when": {"bio": "bio = 'same'"},
    "loaded_at": "load",
}  # fmt: skip
HISTORY = ["id", "version_number"]
STORED = "_checksum, _definition, _remembered, _last_run, _last_load"
LATER_KEYS = {"order_types"}


def of_release_0_6(row):
    last_run = {key: value for key, value in json.loads(row._last_run).items() if key not in LATER_KEYS}
    return row.asDict() | {"_remembered": json.loads(row._remembered), "_last_run": last_run}


def typical_models():
    connector = {"connector.class": "PostgresConnector", "time.precision.mode": "connect"}
    events = debezium("'pinned.events'", "notes", "id", TYPES)
    by_offset = debezium("'pinned.events'", "shop.notes", "id", TYPES, connector=connector, order_by="load")
    cte = "with changes as (select * from pinned.changes where id > 0) "
    return {
        "of_cte": merged_by("id") + cte + call("latest_state", "'changes'", **ROWS),
        "latest": merged_by("id") + call("latest_state", "'pinned.changes'", **EVERY_ARGUMENT),
        "periods": merged_by(HISTORY, on_schema_change="fail")
        + call("state_history", "'pinned.changes'", **EVERY_ARGUMENT, changed_at="timestamp_seconds(n)"),
        "mirror": merged_by("id") + call("latest_state", events, loaded_at="load"),
        "mirror_periods": merged_by(HISTORY)
        + call("state_history", by_offset, columns={"text": "bio"}, deleted_when="total < 0"),
    }


def land(user):
    """The name of the input is part of a hash, so it is the same in every test."""
    user.rows("create schema if not exists pinned")
    for table, columns, rows in (
        ("changes", "id int, n int, op string, email string, bio string, load int", CHANGES),
        ("events", "value string, load int", EVENTS),
    ):
        user.rows(f"drop table if exists pinned.{table}")
        user.spark.createDataFrame(rows, columns).coalesce(1).write.saveAsTable(f"pinned.{table}")


def test_incremental_models_store_the_pinned_values(user):
    land(user)
    user.models(**typical_models())
    compiled = sorted(user.dbt("compile"), key=lambda one: one.node.name)
    found = [
        {"model": one.node.name} | of_release_0_6(row)
        for one in compiled
        for row in user.rows(f"select {STORED} from ({one.node.compiled_code}) order by id, _remembered")
    ]
    assert found == [json.loads(line) for line in PINNED.read_text().splitlines()]


@pytest.mark.parametrize(
    "release",
    [
        "96a43fea",
        *(pytest.param(one, marks=pytest.mark.long(part="standalone")) for one in ("741ba59a", "cc338f32")),
    ],
)
@pytest.mark.parametrize(
    "names",
    [
        ["latest", "periods", "mirror", "ordered"],
        pytest.param(["of_cte", "mirror_periods"], marks=pytest.mark.long(part="standalone")),
    ],
)
def test_incremental_models_of_earlier_releases_continue(user, names, release):
    land(user)
    ordered = call("resequence", "'pinned.changes'", sequence="id", number="n", arrived_at="timestamp_seconds(load)")  # fmt: skip
    models = typical_models() | {"ordered": merged_by("_row_key") + ordered}
    user.models(**{name: models[name] for name in names})
    with user.release(release):
        user.dbt("run")

    # Load 0 commits late. `latest` leaves it out with its lookback, and `mirror` has the argument store in place of its config.
    edits = {
        "latest": models["latest"].replace("loaded_at=", "lookback=0, loaded_at="),
        "mirror": models["mirror"]
        .replace(merged_by("id"), "")
        .replace("loaded_at=", f"store={FILE_FORMAT!r}, loaded_at="),
    }
    user.models(**{name: edits[name] for name in names if name in edits})
    user.rows("insert into pinned.changes values (1, 3, 'U', null, 'same', 3), (9, 1, 'U', null, null, 0)")
    later = event("u", 40, sent=4, id=1, bio="__debezium_unavailable_value", total="AA==")
    user.rows(f"insert into pinned.events values ('{later}', 3), ('{event('c', 41, id=9)}', 0)")
    for one in user.dbt("run"):
        plan = user.spark.sql(one.node.compiled_code)._jdf.queryExecution().analyzed().toString()
        assert plan.count("WithCTE") <= 1, "Spark 4.1 confuses nested CTEs, but only in a new process"
    for name, query, rows in [
        ("latest", "select id, n, email, bio from {} where not is_deleted", [(1, 3, "a@x", "long")]),
        ("mirror", "select id, bio, int(total) from {}", [(1, "long", 0), (2, "b", None), (9, None, None)]),
        ("ordered", "select n, release_position from {} where id = 1", [(1, 1), (2, 2), (3, 3)]),
        ("of_cte", "select id, n from {}", [(1, 3), (2, 3), (9, 1)]),
        ("periods", "select n, email from {} where id <> 2", [(1, "a@x"), (1, None), (2, "a@x"), (3, "a@x")]),
        (
            "mirror_periods",
            "select version_number, text from {} where id = 1",
            [(1, "long"), (2, "long"), (3, "long")],
        ),
    ]:
        if name in names:
            assert user.rows(query.format("{s}." + name) + " order by 1, 2 desc") == rows
