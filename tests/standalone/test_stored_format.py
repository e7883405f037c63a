"""The literal hashes and JSON that release 0.6.0 stores. A change of these values needs a migration."""

import json
from pathlib import Path

from tests.support.change_events import debezium, event
from tests.support.user_project import call, merged_by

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
LATER_KEYS = set()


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


def test_incremental_models_store_the_pinned_values(user):
    user.rows("create schema if not exists pinned")
    for table, columns, rows in (
        ("changes", "id int, n int, op string, email string, bio string, load int", CHANGES),
        ("events", "value string, load int", EVENTS),
    ):
        user.spark.createDataFrame(rows, columns).write.mode("overwrite").saveAsTable(f"pinned.{table}")
    user.models(**typical_models())
    found = [
        {"model": one.node.name} | of_release_0_6(row)
        for one in sorted(user.dbt("compile"), key=lambda one: one.node.name)
        for row in user.rows(f"select {STORED} from ({one.node.compiled_code}) order by id, _remembered")
    ]
    assert found == [json.loads(line) for line in PINNED.read_text().splitlines()]
