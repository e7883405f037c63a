"""A run that is sure of a wrong result stops before it writes."""

import pytest
from tests.support.user_project import ADDED, FILE_FORMAT, call, final_config

ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)"}
STATE = {"key": "id", "order_by": "lsn", "deleted_when": "op = 'D'"}
TABLE = "{{ config(materialized='table', file_format='parquet') }}"


def assert_stopped(user, wanted):
    errors = user.errors("run")
    assert {name: wanted.get(name, "?") in error or error for name, error in errors.items()} == dict.fromkeys(
        wanted, True
    )


def test_a_call_with_two_meanings_stops_and_an_incremental_one_stores_nothing(user):
    table = user.append("events", "id int, n int, second int", [(1, 0, 1), (1, 1, 2)])
    user.models(
        final=call("resequence", table, **ORDER, store=FILE_FORMAT),
        view=call("resequence", table, **ORDER),
        gaps=TABLE + call("missing_numbers", table, **ORDER),
        from_one=call("resequence", table, **ORDER, start=1),
        verdicts=call("resequence", table, **ORDER, start=0, loaded_at="second"),
        keys=TABLE + call("latest_state", table, key="id", order_by="n", loaded_at="second"),
    )
    if FILE_FORMAT == "delta":
        user.models(
            odd=f"select *, 1 as `a``b` from {user.schema}.events",
            of_odd=call("resequence", "ref('odd')", **ORDER, start=0, store="delta"),
        )
    assert_stopped(
        user,
        dict.fromkeys(["of_odd"] * (FILE_FORMAT == "delta"), "Delta cannot merge the column a`b")
        | dict.fromkeys(["final", "view", "gaps"], "the call has no start. Fix: give start=0")
        | dict.fromkeys(["verdicts", "keys"], "has store or loaded_at, but is materialized as"),
    )
    assert user.rows("select reason from {s}.from_one order by n") == [("before_start",), (None,)]


def test_incremental_state_tables_order_text_and_stop_at_changes_that_they_cannot_order(user):
    def land(table, *rows):
        return user.replace(table, "id int, lsn string, op string", rows)

    cte = f"with own as (table {user.schema}.deletes) "
    stored = {"truncated_when": "op = 'T'", "store": FILE_FORMAT}
    user.models(
        numbers=call("latest_state", land("texts", (None, "999", "T")), **STATE, **stored),
        unsure=call("latest_state", land("words", (1, "0/FFFFFF8", "I")), **STATE),
        deleted=call("latest_state", land("deletes", (1, "1", "I")), **STATE),
        deleted_in_cte=cte + call("latest_state", "'own'", **STATE, store=FILE_FORMAT),
    )
    assert_stopped(user, {"unsure": "The text in lsn has no sure order"})
    (user.root / "models/unsure.sql").unlink()

    # The empty model has remembered the truncate.
    land("texts", (1, "998", "I"), (2, "1000", "I"), (2, "0999", "U"))
    land("deletes", (1, None, "D"))
    assert_stopped(user, dict.fromkeys(["deleted", "deleted_in_cte"], "A delete has no value in lsn"))
    assert user.rows("select id, op, is_deleted from {s}.numbers order by id") == [
        (1, None, True),
        (2, "I", False),
    ]

    land("texts", (2, "10000", "U"), (2, "later", "U"), *[(None, "10001", "I")] * 10)
    assert "Most rows of a load are bad: 11 of 12" in user.refusal("run", "--select", "numbers")
    user.dbt("run", "--select", "numbers", "--vars", "{resequencer__accept_bad_load: true}")
    assert "11 rows are left out" in user.log[0]
    assert user.rows("select lsn from {s}.numbers where id = 2") == [("10000",)]


def test_text_has_the_order_of_a_sort_key(user):
    rising = [
        ["-10", "-9.5", "-9", "0", "0.25", "0.5", "09", "1e1", "10.000000001", "9" * 40, "1" + "0" * 55],
        [
            "1969-12-31T23:59:59Z", "2026-10-25T02:40:00+02:00", "2026-10-25T02:10:00+01:00", "2026-10-25T12:00:00Z",
            "2026-10-25T12:00:00.000000001Z", "2026-10-25 12:00:00.5", "2026-10-25T12:00:00.52Z",
        ],
    ]  # fmt: skip
    rows = [(id_, place, text) for id_, texts in enumerate(rising) for place, text in enumerate(texts)]
    user.append("changes", "id int, place int, text string", rows)
    (query,) = user.compiled(call("state_history", "'own'", key="id", order_by=["id", "text"]))
    assert len(query) < 32_700
    found = user.rows(f"with own as (table {{s}}.changes) select id, version_number - 1, text from ({query})")
    assert sorted(found) == rows


@pytest.mark.long(part="standalone")
def test_an_incremental_model_survives_a_retyped_load_and_checks_each_type(user, session_settings):
    def land(load="load", qty="qty", price="price", up_to=2):
        user.models(
            events=f"select id, n, n as second, {load} as load, {qty} as qty, {price} as price from {user.schema}.landed where n <= {up_to}",
            numbered=f"select id, n, n as second, {'string' if load == 'load' else 'int'}(n) as load from {user.schema}.landed where n <= {up_to}",
        )

    rows = [(1, n, f"2026-03-02T1{n}:00:00Z", 5, 2) for n in range(1, 6)]
    user.append("landed", "id int, n int, load string, qty int, price int", rows)
    hook = '{{ config(post_hook="{{ resequencer.print_run_counts() }}") }}'
    arguments = ORDER | {"loaded_at": "load"}
    user.models(
        of_times=call("resequence", "ref('events')", **arguments, store=FILE_FORMAT),
        of_numbers=call("resequence", "ref('numbered')", **arguments, store=FILE_FORMAT),
        listed=final_config()
        + hook
        + f"select id, n, second, load, qty, {ADDED}, price from ("
        + call("resequence", "ref('events')", **arguments)
        + ")",
    )
    land()
    user.dbt("run")
    session_settings({"spark.sql.session.timeZone": "UTC"})
    for up_to in (3, 4):
        land(load="timestamp(load)", up_to=up_to)
        user.dbt("run", "--exclude", "listed")
    for name in ("of_times", "of_numbers"):
        assert user.rows(f"select n, release_position from {{s}}.{name} order by n") == [
            (n, n) for n in range(1, 5)
        ]

    land(price="price + 0.0049", up_to=5)
    assert_stopped(user, dict.fromkeys(["of_times", "listed"], "would change the value 2.0049"))
    session_settings({"spark.sql.storeAssignmentPolicy": "LEGACY"} if FILE_FORMAT == "delta" else {})
    land(qty="qty + 4294967296L", up_to=5)
    assert_stopped(user, dict.fromkeys(["of_times", "listed"], "would change the value 4294967301"))
    session_settings({"spark.sql.session.timeZone": "Asia/Tokyo"})
    land(load="timestamp(load)", up_to=5)
    assert "The session's time zone would shift it" in user.refusal("run", "--select", "+of_times")
