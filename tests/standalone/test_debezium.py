"""debezium() over a real capture and over made-up events. The long part `databases` has real connectors."""

import json
from base64 import b64encode
from itertools import permutations

import pytest
from tests.stored.models import DEBEZIUM_FORMAT_1, captured_loads, captured_table
from tests.stored.opening import open_models
from tests.support.change_events import CAPTURED, assert_same_table, captured, debezium, event
from tests.support.user_project import FILE_FORMAT, UserProject, call, merged_by

NOTES = {"id": "int", "value": "text", "payload": "json"}
PLACEHOLDER = "__debezium_unavailable_value"


def encoded(number):
    return b64encode(number.to_bytes(20, signed=True)).decode()


# A type, a value as it is sent, its text in Spark, and an unreadable value.
ENCODINGS = [
    ("int", -1, "-1", 2**31),
    ("bigint unsigned", -1, "18446744073709551615", "x"),
    ("NUMERIC(4, 2)", "/38=", "-1.29", "12.50"),
    ("numeric(4)", "AIA=", "128", "12"),
    ("numeric(38)", "tMSzV6V5O4X2dd3AAAAAAQ==", "-" + "9" * 38, "f///" * 8),
    ("numeric(9,1)", {"scale": 2, "value": "Cg=="}, "0.1", {"scale": 2, "value": "Cw=="}),
    ("decimal(65,30) as decimal(38,10)", encoded(-123456789 * 10**30), "-123456789.0000000000", encoded(1)),
    ("numeric(6,1)", 2580, "2580.0", 1.25),
    ("date", -1, "1969-12-31", -2147472692),
    ("timestamp", 1, "1970-01-01 00:00:00.000001", 9223372036825200000),
    ("datetime", 1000, "1970-01-01 00:00:01", 2**62),
    ("timestamptz", "1978-01-01T02:00:00+02:00", "1978-01-01 00:00:00", "infinity"),
    ("time(3)", 61_500, "00:01:01.500000", -(2**63)),
    ("bytea", "YQ==", "a", "?"),
    ("int[]", [1, None], "[1, null]", [1, "x"]),
]


def wrapped(text):
    return f'{{"schema": {{"type": "struct"}}, "payload": {text}}}'


def binlog(file, pos, row=0):
    return {"file": f"db1-bin.{file}", "pos": pos, "row": row}


def reader(user, columns, table="notes", deleted_when=None, **more):
    """A function that gives the latest state of some events. It passes them as bytes."""
    (query,) = user.compiled(
        call("latest_state", debezium("'events'", table, "id", columns, **more), deleted_when=deleted_when)
    )

    def read(shown, *events):
        rows = ", ".join("(null)" if text is None else f"(x'{text.encode().hex()}')" for text in events)
        found = user.rows(f"with events (value) as (values {rows}) select id, {shown} from ({query})")
        return {row[0]: row[1:] for row in found}

    return read


def test_incremental_models_equal_the_captured_database(spark, tmp_path):
    """On Delta, the history is stored in format 1. The other models begin with its migration, and then the input expires."""
    recipe, loads = DEBEZIUM_FORMAT_1, captured_loads()
    if FILE_FORMAT == "delta":
        user = open_models(spark, tmp_path, recipe)
    else:
        user = UserProject(spark, tmp_path, schema=recipe.name)
        user.models(**recipe.models)
    events = [json.loads(line)["value"] for line in captured("events")]
    for name, (key, _) in CAPTURED.items():
        user.models(**{name: merged_by(key) + call("latest_state", captured_table(name), loaded_at="load")})
    for rows in (loads[0] + loads[1], loads[2]):
        user.replace("events", "value string, load int", rows)
        user.dbt("run")
        assert user.log == []

    for model, name in [*zip(CAPTURED, CAPTURED, strict=True), ("periods where is_current", "customers")]:
        rows = user.rows(f"select * from {{s}}.{model}")
        assert_same_table(rows, captured(f"truth_{name}"), *CAPTURED[name], events)
    (faults,) = user.compiled(call("test_contiguous_periods", "ref('periods')", sequence_columns=["id"]))
    assert user.rows(faults) == []


def test_envelopes_and_their_order(user):
    read = reader(user, NOTES)
    no_changes = ["null", '{"ts_ms": 1}', '{"status": "END"}', '{"ddl": "", "source": {"table": "notes"}}']
    assert read(
        "value, payload, is_deleted, unknown_columns, absent_columns",
        None, "", *no_changes, *map(wrapped, no_changes), event("m", 1), event("c", {"table": "footnotes"}),
        wrapped(event("c", 10, id=1, value="é", payload="[]")), event("u", 11, id=1, value=PLACEHOLDER, payload=None),
        event("d", 12, id=2, value=""), event("c", 12, id=3, value=PLACEHOLDER, payload="{}"),
        event("c", 4, id=4, value="truncated"), event("t", 5),
    ) == {
        1: ("é", None, False, [], []),
        2: (None, None, True, [], None),
        3: (None, "{}", False, ["value"], []),
        4: (None, None, True, [], None),
    }  # fmt: skip

    assert read(
        "value, absent_columns",
        # A transaction was open during the snapshot.
        event("r", 20, sent=1, id=1), event("u", 10, sent=2, id=1, value="new"),
        # A change is replayed after a second snapshot.
        event("c", 10, sent=1, id=2), event("r", 20, sent=2, id=2, value="new"), event("c", 10, sent=3, id=2),
        # An incremental snapshot has no position.
        event("c", 10, sent=1, id=3), event("r", None, sent=2, id=3, value="new"),
        event("c", binlog(999999, 900), id=4), event("u", binlog(1000000, 4), id=4, value="new"),
        event("u", binlog(1, 4, 9), id=5), event("u", binlog(1, 4, 10), id=5, value="new"),
        # A blocking snapshot has the position of the last change.
        event("c", 10, sent=1, id=6), event("r", 10, sent=2, id=6, value="new"),
        # An insert is logged, and then waits for the transaction that deletes its key.
        event("d", {"lsn": 92, "sequence": '["5","92"]'}, id=7), event("c", {"lsn": 28, "sequence": '["99","28"]'}, id=7, value="new"),
        # A compressed transaction has one position.
        event("u", binlog(1, 4, 1), sent=1, id=8), event("u", binlog(1, 4, 0), sent=2, id=8, value="new"),
    ) == dict.fromkeys(range(1, 9), ("new", ["payload"]))  # fmt: skip

    for bad, said in [
        ('{"after": {"id": 1', 'no readable envelope.*"after"'),
        ('{"id": 1, "payload": null}', "no readable envelope"),
        (event("u", None, id=1), "no readable position"),
        (event("u", 2, id="one"), 'no readable key id.*"one"'),
        (event("t", {"lsn": 2, "db": "other"}), "matches both shop.notes and other.notes"),
    ]:
        with pytest.raises(Exception, match=said):
            read("value", event("c", 1, id=1), bad)


@pytest.mark.parametrize("ansi", ["true", "false"])
def test_a_value_is_decoded_or_named_in_read_error(user, session_settings, ansi):
    names = [f"it's {number}" for number in range(len(ENCODINGS))]
    types, good, texts, bad = (dict(zip(names, part, strict=True)) for part in zip(*ENCODINGS, strict=True))
    read = reader(user, {"id": "int"} | types)
    session_settings({"spark.sql.ansi.enabled": ansi, "spark.sql.session.timeZone": "UTC"})
    shown = ", ".join(f"string(`{name}`)" for name in names)
    found = read(f"read_error, {shown}", event("c", 1, id=1, **good), event("c", 2, id=2, **bad))
    assert found[1] == (None, *texts.values())
    assert set(found[2][1:]) == {None}
    for name in names:
        assert f"{name} cannot be read as {types[name]}: " in found[2][0]


def test_a_soft_delete_keeps_values_that_have_another_placeholder(user):
    connector = {"unavailable.value.placeholder": "it's the same"}
    read = reader(user, NOTES | {"gone": "boolean"}, deleted_when="gone", connector=connector)
    changes = (event("u", lsn, id=1, value="it's the same", gone=lsn == 2) for lsn in (2, 3))
    assert read("value, is_deleted", event("c", 1, id=1, value="large"), *changes) == {1: ("large", False)}


def test_a_truncate_of_one_of_several_tables_needs_a_scope(user):
    events = [
        event("r", {"lsn": 1, "table": name}, id=id_) for id_ in (1, 2) for name in ("notes", f"notes_{id_}")
    ]
    events.append(event("t", {"lsn": 2, "table": "notes_1"}))
    for scope, is_deleted in (("own_table", False), ("all_tables", True)):
        read = reader(user, NOTES, "notes*", truncate_scope=scope)
        assert read("is_deleted", *events) == {1: (True,), 2: (is_deleted,)}
    with pytest.raises(Exception, match=r"notes_1 was truncated.*truncate_scope"):
        reader(user, NOTES, "notes*")("is_deleted", *events)


def test_flattened_events_without_added_fields_follow_order_by(user):
    read = reader(user, {"id": "int", "op": "text", "total": "numeric(30,2)"}, None, order_by="length(value)")
    total = "12345678901234567890.12"
    events = f'{{"id": 1, "op": "d", "source": "web", "total": {total}}}', '{"id": 1, "op": "x"}'
    assert read("op, string(total)", *events) == {1: ("d", total)}


def test_other_settings_of_the_connector_are_refused_or_leave_no_trace(user):
    def model(connector):
        return merged_by("id") + call(
            "latest_state", debezium("'events'", "notes", "id", NOTES, connector=connector)
        )

    user.models(plain=model({}), other=model({"database.hostname": "db"}))
    assert len({one.node.compiled_code for one in user.dbt("compile")}) == 1
    user.models(other=model({"transforms.unwrap.delete.handling.mode": "drop"}))
    assert "drops deletes" in user.refusal("parse")


def test_an_unknown_type_is_refused(user):
    user.models(wrong=call("latest_state", debezium("'events'", "notes", "id", NOTES | {"at": "point"})))
    assert "columns.at is 'point', but" in user.refusal("compile")


@pytest.mark.long(part="databases")
def test_replays_and_snapshots_give_the_same_row_in_every_order_of_loads(user):
    histories = [
        [("c", 10, 1, "old"), ("r", 20, 2, "new"), ("c", 10, 3, "old")],
        [("r", 20, 1, "new"), ("u", 10, 2, PLACEHOLDER), ("u", 11, 3, PLACEHOLDER)],
        [("u", 11, 1, "old"), ("r", 20, 2, "new"), ("c", 10, 3, "older")],
        [("d", binlog(1, 4, 0), 1, ""), ("c", binlog(1, 4, 1), 2, "new"), ("d", binlog(1, 4, 0), 3, "")],
    ]
    orders = [order for one in histories for order in permutations(one)]
    for load in range(3):
        rows = [
            (event(*order[load][:3], id=id_, value=order[load][3], payload=None), load)
            for id_, order in enumerate(orders)
        ]
        events = debezium(user.replace("events", "value string, load int", rows), "notes", "id", NOTES)
        user.models(notes=merged_by("id") + call("latest_state", events, loaded_at="load"))
        user.dbt("run")
    assert user.rows("select id, value from {s}.notes order by id") == [
        (id_, "new") for id_ in range(len(orders))
    ]
