"""The stored models of users' projects, and the inputs from which they were built."""

import json
import random

from tests.stored.recipe import NEWEST, Recipe
from tests.support.change_events import CAPTURED, captured, debezium, event
from tests.support.user_project import call, final_config, merged_by

HISTORY = ["id", "version_number"]
STATE = {"key": "id", "order_by": "n"}
NOTES = "id int, n int, note string, load int"
KEPT_NOTES = [(1, 1, "old", 1), (1, 2, "new", 1), (1, 3, None, 1)]

STATE_FORMAT_1 = Recipe(
    "state_format_1",
    "4a1f08d4",
    {"changes": (NOTES, [*KEPT_NOTES, (2, 5, "lost", 1)])},
    {
        "latest": merged_by("id", on_schema_change="fail")
        + call("latest_state", "'state_format_1.changes'", **STATE, ignore_nulls=True),
        "periods": merged_by(HISTORY) + call("state_history", "'state_format_1.changes'", **STATE),
        "of_cte": merged_by("id")
        + "with own as (select *, array(n) as `__$n` from state_format_1.changes) "
        + call("latest_state", "'own'", **STATE),
    },
)

# The table was truncated before the last change of key 1. For `periods`, that row is a change like the others.
TRUNCATED = {"truncated_when": "note = 'truncate'"}
TRUNCATED_NOTES = [(1, 1, "a", 1), (3, 1, "ended", 1), (0, 2, "truncate", 1), (1, 3, "b", 1)]
TRUNCATED_FORMAT_1 = Recipe(
    "truncated_format_1",
    "4a1f08d4",
    {"changes": (NOTES, [*TRUNCATED_NOTES, (2, 5, "lost", 1)])},
    {
        "latest": merged_by("id") + call("latest_state", "'truncated_format_1.changes'", **STATE | TRUNCATED),
        "periods": merged_by(HISTORY)
        + call("state_history", "'truncated_format_1.changes'", **STATE),
    },
)  # fmt: skip


def captured_loads():
    """The captured events in three random loads."""
    events = [json.loads(line)["value"] for line in captured("events")]
    random.Random(1).shuffle(events)
    return [[(one and json.dumps(one), run) for one in events[run::3]] for run in range(3)]


def captured_table(name):
    return debezium("'debezium_format_1.events'", name, *CAPTURED[name])


DEBEZIUM_FORMAT_1 = Recipe(
    "debezium_format_1",
    "4a1f08d4",
    {"events": ("value string, load int", captured_loads()[0])},
    {"periods": merged_by(HISTORY) + call("state_history", captured_table("customers"))},
)

ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(load)", "bake_time": "1m"}
RESEQUENCE = Recipe(
    "resequence",
    "4a1f08d4",
    {"events": (NOTES, [(128, 1, "a", 1), (128, 1, "A", 2)])},
    {
        name: merged_by("_row_key") + call("resequence", "'resequence.events'", **ORDER | {"sequence": key})
        for name, key in {"plain": "id", "collated": "collate(note, 'UTF8_LCASE')", "bytes": "string(unhex(hex(id)))"}.items()
    },
)  # fmt: skip

EVERY_ARGUMENT = STATE | {
    "deleted_when": "op = 'D'", "truncated_when": "op = 'T'", "ignore_nulls": ["email"], "unchanged_when": {"bio": "bio = 'same'"},
    "loaded_at": "load",
}  # fmt: skip
TYPICAL_INPUTS = {
    "changes": ("id int, n int, op string, email string, bio string, load int", [
        (1, 1, "U", "a@x", "long", 1), (1, 2, "U", None, "same", 2), (2, 3, "D", None, None, 2), (None, 0, "T", None, None, 1),
    ]),
    "events": ("value string, load int", [
        (event("t", 5), 1), (event("c", 10, id=1, bio="long", total="AO7n"), 1), (event("r", 20, sent=2, id=2, bio="b"), 1),
        (event("u", 30, sent=3, id=1, bio="__debezium_unavailable_value", total="A+g="), 2),
    ]),
}  # fmt: skip


def typical_models(schema):
    types = {"id": "int", "bio": "text", "total": "numeric(12,2)"}
    changes, of_events = f"'{schema}.changes'", f"'{schema}.events'"
    connector = {"connector.class": "PostgresConnector", "time.precision.mode": "connect"}
    by_offset = debezium(of_events, "shop.notes", "id", types, connector=connector, order_by="load")
    cte = f"with changes as (select * from {schema}.changes where id > 0) "
    return {
        "of_cte": merged_by("id") + cte + call("latest_state", "'changes'", **STATE),
        "latest": merged_by("id") + call("latest_state", changes, **EVERY_ARGUMENT),
        "periods": merged_by(HISTORY, on_schema_change="fail")
        + call("state_history", changes, **EVERY_ARGUMENT, changed_at="timestamp_seconds(n)"),
        "mirror": merged_by("id")
        + call("latest_state", debezium(of_events, "notes", "id", types), loaded_at="load"),
        "mirror_periods": merged_by(HISTORY)
        + call("state_history", by_offset, columns={"text": "bio"}, deleted_when="total < 0"),
    }


def typical(name, release):
    ordered = merged_by("_row_key") + call("resequence", f"'{name}.changes'", **ORDER | {"bake_time": None})
    return Recipe(name, release, TYPICAL_INPUTS, typical_models(name) | {"ordered": ordered})


STATE_FORMAT_2, NEWEST_STATE = typical("state_format_2", "cc338f32"), typical("newest_state", NEWEST)

# This release stored no types of order values.
UNTYPED_ORDER = Recipe(
    "untyped_order",
    "cc338f32",
    {"changes": ("id int, n string, load int", [(1, "2026-01-01 00:00:00", 1)])},
    {
        "text": merged_by("id") + call("latest_state", "'untyped_order.changes'", **STATE, loaded_at="load", columns=["id"]),
        "dated": merged_by(HISTORY)
        + call("state_history", "'untyped_order.changes'", key="id", order_by="load", loaded_at="load", columns=["id"], changed_at="n"),
    },
)  # fmt: skip

ORDERS = "id int, n int, second int, load int"
IN_LOADS = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)", "loaded_at": "load"}


def final_verdicts(name, release):
    model = call("resequence", f"'{name}.events'", **IN_LOADS)
    prefixed = call("resequence", f"'{name}.events'", **IN_LOADS, prefix="seq_")
    return Recipe(
        name,
        release,
        {"events": (ORDERS, [(1, 1, 0, 10), (1, 3, 60, 30), (2, 1, 0, 30), (3, 1, 0, 40)])},
        dict.fromkeys(["unchanged", "limited", "stored"], final_config() + model)
        | {"prefixed": merged_by("_row_key") + prefixed},
    )


FINAL_VERDICTS = final_verdicts("final_verdicts", "741ba59a")
NEWEST_VERDICTS = final_verdicts("newest_verdicts", NEWEST)


def sorted_verdicts(name, release, **arguments):
    """The keys 10 and 20 are released, and 40 is pending."""
    rows = [(1, 20, 0, 1), (1, 10, 1, 1), (1, 40, 100, 1)]
    arguments = IN_LOADS | {"number": None, "bake_time": "1m"} | arguments
    model = final_config() + call("resequence", f"'{name}.events'", **arguments)
    return Recipe(name, release, {"events": (ORDERS, rows)}, {"ordered": model})


SORT_KEY = sorted_verdicts("sort_key", "96a43fea", sort_key="n", as_of="newest")
KEY_PARTS = sorted_verdicts(
    "key_parts", "42afa8c5", sort_key=["n", "binary(string(id))"], message_id="n", unique_ids=True
)

# This release ordered text by its bytes, so the older change of key 1 has won. It hashed a map in the order of its entries.
TEXTS = "id int, at string, note string, tags map<string, int>, load int"
KEPT_TEXTS = [
    (1, "2026-01-31T12:00:00Z", "old", {"b": 2, "a": 1}, 1),
    (1, "2026-01-31T12:00:00.500Z", "new", None, 1),
]
BY_TEXT = {
    "key": "id",
    "order_by": "at",
    "columns": ["note"],
    "loaded_at": "load",
    "store": "delta",
} | TRUNCATED
TEXT_ORDER = Recipe(
    "text_order",
    NEWEST,
    {"changes": (TEXTS, [*KEPT_TEXTS, (0, "2026-01-31T11:00:00Z", "truncate", None, 1), (2, "2026-01-31T14:00:00+02:00", "expired", None, 1)])},
    {
        "latest": call("latest_state", "'text_order.changes'", **BY_TEXT),
        "periods": call("state_history", "'text_order.changes'", **BY_TEXT),
        "ordered": call("resequence", "'text_order.changes'", sequence="at", number="id", start=1, arrived_at="timestamp_seconds(load)", store="delta"),
    },
)  # fmt: skip

RECIPES = [
    STATE_FORMAT_1, TRUNCATED_FORMAT_1, DEBEZIUM_FORMAT_1, RESEQUENCE, STATE_FORMAT_2, UNTYPED_ORDER, FINAL_VERDICTS, SORT_KEY,
    NEWEST_STATE, NEWEST_VERDICTS, KEY_PARTS, TEXT_ORDER,
]  # fmt: skip
