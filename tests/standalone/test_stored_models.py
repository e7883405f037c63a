"""Models that earlier releases wrote continue under this code, with a plain `dbt run`. They are Delta tables."""

from functools import partial

import pytest
from tests.stored import models
from tests.stored.models import IN_LOADS, KEPT_NOTES, NOTES, ORDERS, STATE, TRUNCATED_NOTES
from tests.stored.opening import open_models
from tests.support.change_events import event
from tests.support.user_project import call, final_config, merged_by

LONG = pytest.mark.long(part="releases")
ADDED = "is_deleted, is_tied, unknown_columns, _checksum, _definition, _remembered, _last_run, _last_load"


@pytest.fixture
def opened(spark, tmp_path):
    return partial(open_models, spark, tmp_path)


def notes(user, model, more=""):
    return user.rows(f"select id, n, note {more} from {{s}}.{model} order by all")


def test_state_tables_of_format_1_are_migrated(opened):
    user = opened(models.STATE_FORMAT_1)
    table = f"'{user.schema}.changes'"
    user.dbt("compile")
    assert user.spark.table(f"{user.schema}.latest").columns[-1] == "_definition"

    # The changelog's select list fits both an upgraded table and a new one.
    listed = f"select id, n, note, load, {ADDED}, bigint(null) as _row_count, int(null) as _oldest from ({call('latest_state', table, **STATE)})"
    user.models(listed=merged_by("id") + listed)
    user.replace("changes", NOTES, KEPT_NOTES)
    user.dbt("run")
    assert "latest has already lost rows of 1 of its keys. Such a key's next change wins" in "".join(user.log)
    assert notes(user, "latest") == [(1, 3, "new"), (2, 5, "lost")]

    user.replace("changes", NOTES, [KEPT_NOTES[0], (2, 4, None, 2)])
    errors = user.errors("run")
    assert "has lost rows of a key" in errors.pop("periods")
    assert errors == {}
    assert notes(user, "latest") == [(1, 3, "new"), (2, 4, "lost")]
    assert notes(user, "of_cte", ", `__$n`") == [(1, 3, None, [3]), (2, 4, None, [4])]
    assert len(notes(user, "periods")) == 4
    assert notes(user, "listed") == [(1, 3, None), (2, 4, None)]


@LONG
def test_a_migration_keeps_a_lost_key_apart_from_old_truncates_and_takes_restored_rows(opened):
    user = opened(models.TRUNCATED_FORMAT_1)
    live = "select id, n from {s}.latest where not is_deleted order by id"
    # A narrower key needs no cast.
    user.replace("changes", NOTES.replace("id int", "id smallint"), TRUNCATED_NOTES)
    user.dbt("run", "--select", "latest")
    assert user.rows(live) == [(1, 3), (2, 5)]
    assert user.rows("select count(_oldest), count(_remembered) from {s}.latest") == [(0, 3)]

    user.replace("changes", NOTES, [(0, 2, "truncate", 1), (0, 6, "truncate", 2), (1, 7, "c", 2)])
    user.dbt("run", "--select", "latest")
    assert user.rows(live) == [(1, 7)]

    old_keys = "select distinct id from {s}.periods where _remembered is null"
    user.replace("changes", NOTES, TRUNCATED_NOTES)
    user.dbt("run", "--select", "periods")
    assert user.rows(old_keys) == [(2,)]
    user.replace("changes", NOTES, [(2, 5, "lost", 1), (2, 6, "found", 2)])
    user.dbt("run", "--select", "periods")
    assert user.rows(old_keys) == []
    assert user.rows("select note from {s}.periods order by id, version_number") == [
        (note,) for note in ("truncate", "a", "b", "lost", "found", "ended")
    ]


@LONG
def test_resequence_of_its_first_format_continues_or_stops_at_a_key_that_is_no_text(opened):
    user = opened(models.RESEQUENCE)
    user.rows("insert into {s}.events values (128, 2, 'a', 3)")
    errors = user.errors("run")
    assert "delete its sequence from the model" in errors.pop("bytes")
    assert errors == {}
    for name in ("plain", "collated"):
        assert user.rows(f"select note, reason, release_position from {{s}}.{name} order by load") == [
            ("a", None, 1), ("A", "conflicting_duplicate", None), ("a", None, 2),
        ]  # fmt: skip


@pytest.mark.parametrize(
    ("recipe", "names"),
    [
        (models.NEWEST_STATE, ["latest", "mirror", "ordered"]),
        pytest.param(models.NEWEST_STATE, ["periods", "of_cte", "mirror_periods"], marks=LONG),
        pytest.param(models.STATE_FORMAT_2, list(models.STATE_FORMAT_2.models), marks=LONG),
    ],
)
def test_state_tables_of_format_2_continue(opened, recipe, names):
    user = opened(recipe, names)

    # Load 0 commits late. `latest` leaves it out with its lookback, and `mirror` has the argument store in place of its config.
    edits = {
        "latest": recipe.models["latest"].replace("loaded_at=", "lookback=0, loaded_at="),
        "mirror": recipe.models["mirror"]
        .replace(merged_by("id"), "")
        .replace("loaded_at=", "store='delta', loaded_at="),
    }
    user.models(**{name: edits[name] for name in names if name in edits})
    user.rows("insert into {s}.changes values (1, 3, 'U', null, 'same', 3), (9, 1, 'U', null, null, 0)")
    later = event("u", 40, sent=4, id=1, bio="__debezium_unavailable_value", total="AA==")
    user.rows(f"insert into {{s}}.events values ('{later}', 3), ('{event('c', 41, id=9)}', 0)")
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


@LONG
def test_a_changed_order_value_is_noticed_without_its_stored_type(opened):
    user = opened(models.UNTYPED_ORDER)
    user.rows("drop table {s}.changes")
    user.rows(
        "create table {s}.changes using parquet as select 1 as id, timestamp '2026-01-02' as n, 2 as load"
    )
    errors = user.errors("run")
    for name in ("text", "dated"):
        assert "The order value n has changed its type to timestamp" in errors[name]


@pytest.mark.parametrize("recipe", [models.NEWEST_VERDICTS, pytest.param(models.FINAL_VERDICTS, marks=LONG)])
def test_final_verdicts_continue_with_today_s_defaults(opened, recipe):
    user = opened(recipe)
    table = f"'{user.schema}.events'"
    before = user.rows("select * from {s}.stored where verdict = 'released'")

    # Load 20 commits late. In load 30, a new row takes the place of a deleted one.
    user.replace("events", ORDERS, [(1, 1, 0, 10), (1, 2, 70, 20), (1, 3, 60, 30), (2, 2, 5, 30), (3, 1, 0, 40), (3, 2, 80, 50)])  # fmt: skip
    user.models(
        limited=final_config() + call("resequence", table, **IN_LOADS, lookback=0),
        stored=call("resequence", table, **IN_LOADS | {"loaded_at": None}, store="delta"),
        prefixed=call("resequence", table, **IN_LOADS, prefix="seq_", store="delta"),
    )
    queries = {one.node.name: one.node.compiled_code for one in user.dbt("run")}
    assert user.log == []
    assert "load between 20 and 20 or load between 30 and 30" in queries["unchanged"]
    assert "where load > 40 and load <= 50\n" in queries["limited"]

    released = "select id, n from {{s}}.{0} where {1}verdict = 'released' order by id, {1}release_position"
    assert user.rows(released.format("limited", "")) == [(1, 1), (2, 1), (3, 1), (3, 2)]
    for name, prefix in {"unchanged": "", "stored": "", "prefixed": "seq_"}.items():
        assert user.rows(released.format(name, prefix)) == [
            (1, 1),
            (1, 2),
            (1, 3),
            (2, 1),
            (2, 2),
            (3, 1),
            (3, 2),
        ]
        assert len(user.rows(f"select * from {{s}}.{name}")) == 7
    assert set(before) < set(user.rows("select * from {s}.stored"))


@pytest.mark.parametrize("recipe", [models.KEY_PARTS, pytest.param(models.SORT_KEY, marks=LONG)])
def test_final_verdicts_with_a_sort_key_continue(opened, recipe):
    user = opened(recipe)
    before = user.rows("select * from {s}.ordered where verdict = 'released'")
    assert len(before) == 2
    user.rows(
        "insert into {s}.events values (1, 15, 110, 2), (1, 30, 120, 2), (1, 10, 130, 2), (1, 50, 200, 2)"
    )
    user.dbt("run")
    copy = "duplicate" if recipe is models.KEY_PARTS else "late"
    assert user.rows("select n, nvl(reason, release_position || '') from {s}.ordered order by n, second") == [
        (10, "1"), (10, copy), (15, "late"), (20, "2"), (30, "3"), (40, "4"), (50, "baking"),
    ]  # fmt: skip
    after = user.rows("select * from {s}.ordered")
    assert [row for row in before if row not in after] == []


@pytest.mark.parametrize("names", [["latest"], pytest.param(["periods", "ordered"], marks=LONG)])
def test_tables_with_text_and_maps_continue(opened, names):
    user = opened(models.TEXT_ORDER)
    assert user.rows("select note from {s}.latest where id = 1") == [("old",)]
    new = [(2, "2026-01-31T12:30:00Z", "later", None, 2), (3, "2026-01-31T12:30:00+02:00", "ended", None, 2)]
    user.replace("changes", models.TEXTS, [*models.KEPT_TEXTS, *new])
    user.rows(
        "insert into {s}.changes select id, at, note, map('b', 2, 'a', 1), 2 from {s}.changes where note = 'old'"
    )
    user.dbt("run", "--select", *names)
    current = "periods where is_current" if "periods" in names else "latest"
    assert user.rows(f"select id, note from {{s}}.{current} order by id") == [
        (1, "new"),
        (2, "later"),
        (3, None),
    ]
    if "ordered" in names:
        assert user.rows("select reason from {s}.ordered where verdict = 'bypass' and id = 1") == [
            ("duplicate",)
        ]
