"""Incremental state tables whose loads are skipped, corrected or taken back."""

import json
import random
import re
from datetime import datetime, timedelta

import pytest
from tests.support.change_events import debezium, event
from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call, merged_by

STATE = {"key": "id", "order_by": "n", "loaded_at": "load"}
HISTORY = ["id", "version_number"]


def add_tests(user, **arguments_by_model):
    models = [
        {"name": name, "data_tests": [{"resequencer.no_load_skipped": {"arguments": arguments}}]}
        for name, arguments in arguments_by_model.items()
    ]
    (user.root / "models/tests.yml").write_text(json.dumps({"models": models}))


def test_an_incremental_model_skips_a_load_only_with_a_lookback(user):
    numbered, timed = "id int, n int, gone boolean, load int", "id int, n int, load timestamp"
    now = datetime.now()
    changes = user.append("changes", numbered, [(1, 1, False, 0), (2, 1, True, 500), (3, None, False, 500)])
    ahead = user.append(
        "ahead", timed, [(1, 1, now - timedelta(minutes=5)), (2, 1, now + timedelta(hours=2))]
    )
    cte = f"with own as (select * from {user.schema}.changes) "
    user.models(
        by_default=call("latest_state", changes, **STATE, store=FILE_FORMAT),
        of_cte=cte + call("latest_state", "'own'", **STATE, store=FILE_FORMAT),
        limited=merged_by("id")
        + call("latest_state", changes, **STATE, deleted_when="gone", columns=["n"], lookback=0),
        future=merged_by("id") + call("latest_state", ahead, **STATE, lookback="1h"),
    )
    add_tests(
        user,
        limited=STATE | {"input": f"{user.schema}.changes"},
        future=STATE | {"input": f"{user.schema}.ahead"},
    )
    user.dbt("run")

    # In load 0, a new row takes the place of a deleted one.
    user.replace("changes", numbered, [(2, 1, False, 500), (1, 2, False, 0), (4, 1, False, 7)])
    user.replace("ahead", timed, [(1, 2, now), (3, 1, now)])
    ((test, message),) = user.errors("build").items()
    assert "no_load_skipped_limited" in test
    assert message.startswith("Got 2 results"), "loads 0 and 7"
    for name in ("by_default", "of_cte"):
        assert user.rows(f"select id, n from {{s}}.{name} order by id") == [(1, 2), (2, 1), (3, None), (4, 1)]
    assert user.rows("select id, n from {s}.future order by id") == [(1, 2), (2, 1), (3, 1)]
    assert user.rows("select is_deleted, is_tied from {s}.limited where id = 2") == [(False, False)]


@pytest.mark.long(part="standalone")
def test_incremental_models_find_late_loads_and_read_few_others_again(user):
    draw, columns = random.Random(1), "id int, n int, load bigint"
    rows = [(draw.randrange(300), n, 1_772_445_600_000 + 1000 * n) for n in range(3000)]
    # Each run lands 600 rows, but withholds a few of them for later runs. The input keeps those of three runs.
    runs = {row: min(row[1] // 600 + draw.choice([0] * 200 + [1, 2]), 4) for row in rows}
    for run in range(5):
        landed = [row for row in rows if runs[row] <= run]
        table = user.replace("changes", columns, [row for row in landed if row[1] >= 600 * (run - 2)])
        user.models(periods=call("state_history", table, **STATE, store=FILE_FORMAT))
        user.dbt("run")
        assert sorted(user.rows("select id, n, load from {s}.periods")) == sorted(landed)
    assert user.rows(
        "select count_if(contains(_last_run, 'checksums')) between 1 and 3 from {s}.periods"
    ) == [(True,)]

    user.replace("changes", columns, [row for row in rows if row[1] >= 1250] + [(7, 5000, rows[2900][2])])
    (read_rows,) = re.findall(r"\.changes where (.*)", user.dbt("run")[0].node.compiled_code)[:1]
    assert user.rows("select max(n) from {s}.periods") == [(5000,)]
    assert 0 < len(user.rows(f"select * from {{s}}.changes where {read_rows}")) < 900


def test_data_is_taken_back_from_an_incremental_model(user):
    columns, note = "id int, n int, email string, note string, load int", "x" * 200
    rows = [(id_, 10 * day, f"{id_}@x", note if day < 30 else None, 1) for id_ in (1, 7) for day in range(31)]
    user.rows(f"create table {{s}}.changes ({columns}) using {FILE_FORMAT}")

    def land(*more):
        user.spark.createDataFrame(more, columns).coalesce(1).write.insertInto(f"{user.schema}.changes")
        user.dbt("run")

    model = call("state_history", f"'{user.schema}.changes'", **STATE, track=["email"])
    user.models(customers=merged_by(HISTORY) + model)
    land(*rows)
    assert [row[0].count(note) for row in user.rows("select _remembered from {s}.customers")] == [1, 1]
    if FILE_FORMAT != "delta":
        return

    land((1, 2000, "bad", None, 2))
    (restore,) = (one for one in blocks(read("docs/model/state-tables.md"), "sql") if "customers " in one)
    user.rows("delete from {s}.changes where load = 2 or id = 1")
    user.rows(restore.replace("customers", "{s}.customers").replace("3", "0"))
    for table in ("changes", "customers"):
        user.rows(f"delete from {{s}}.{table} where id = 7")
    user.rows("update {s}.customers set email = 'hidden'")
    land((1, 15, "late", None, 2), (7, 5, "new", None, 2))
    assert user.rows("select id, n, email, note, valid_from from {s}.customers order by id, n") == [
        (1, 10, "hidden", note, 0),
        (1, 15, "late", None, 15),
        (1, 300, "hidden", None, 20),
        (7, 5, "new", None, 5),
    ]


@pytest.mark.long(part="standalone")
def test_an_incremental_model_of_many_partitions_in_a_shared_log_stays_small(user):
    def of_partition(op, lsn, number, **row):
        return event(op, {"lsn": lsn, "table": f"orders_{number}"}, **row)

    def land(load, *events):
        return user.append("events", "value string, load int", [(one, load) for one in events])

    land(1, *(of_partition("t", 5, number) for number in range(100)))
    land(1, *(of_partition("c", 10, number, id=number, _log="a", _op="b") for number in range(200)))
    events = land(9, event("c", {"lsn": 20, "table": "clicks"}, id=1))
    arguments = {
        "table": "orders_*",
        "key": "id",
        "columns": {"id": "int", "_log": "text", "_op": "text"},
        "truncate_scope": "own_table",
    }
    source = debezium(events, **arguments, follow_all_loads=True)
    user.models(orders=merged_by("id") + call("latest_state", source, loaded_at="load", lookback=0))
    add_tests(user, orders={"input": f"{user.schema}.events", "loaded_at": "load", "debezium": arguments})
    user.dbt("run")
    assert user.rows("select avg(length(_last_run)) < 2000, max(_last_load) from {s}.orders") == [(True, 9)]

    land(12, event("c", {"lsn": 21, "table": "clicks"}, id=2))
    user.dbt("build")
    assert user.rows("select count(*), count_if(_last_load = 12), min(_log || _op) from {s}.orders") == [
        (200, 1, "ab")
    ]

    land(13, of_partition("c", 4, 99, id=1000, _log="a", _op="b"))
    land(3, of_partition("u", 30, 5, id=5, _log="a", _op="b"))
    assert [message[:12] for message in user.errors("build").values()] == ["Got 1 result"]
    assert user.rows("select is_deleted from {s}.orders where id = 1000") == [(True,)], (
        "an old truncate covers it"
    )
