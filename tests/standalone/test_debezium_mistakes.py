"""The warnings, the errors and the data test of debezium()."""

import json

import pytest
from tests.support.change_events import debezium, event
from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call

ROW = {"id": 1, "total": "12.50", "seen": 1_772_359_200_001, "photo": "58d00b35"}
WRONG = {"id": "int", "total": "numeric(12,2)", "seen": "timestamp", "photo": "bytea", "Line": "int"}
MIXED = [
    "text",
    "int",
    "varchar(50)",
    "numeric(12,2)",
    "timestamptz",
    "text",
    "boolean",
    "date",
    "bigint",
    "uuid",
]
WIDE = {"id": "int", "opens": "time", "tags": "text[]", "photo": "bytea"} | {
    f"customer_name_{number}": MIXED[number % 10] for number in range(56)
}


def test_a_first_mistake_is_loud(user):
    def landed(name, *events):
        return user.append(name, "value string", [(one,) for one in events])

    def model(events, table, columns=None, **more):
        return call("latest_state", debezium(events, table, "id", columns or {"id": "int"}), **more)

    snapshot = [event("r", 1, **ROW, line=line) for line in range(3)]
    of_partition = event("u", {"lsn": 2, "table": "notes_1"}, **ROW, Line=1)
    events, single = landed("events", *snapshot, of_partition), landed("single", snapshot[0], of_partition)
    flat = landed("unwrapped", '{"id": 1, "__lsn": 1, "__table": "notes_1"}')
    user.models(
        shared_key=model(events, "notes"),
        guesses=model(single, "notes", {"id": "int", "photo": "bytea"}),
        **{
            name: model(single, "notes", {"id": "int", name: WRONG[name]})
            for name in ("total", "seen", "Line")
        },
        no_match=model(events, "topic.shop.notes"),
        wide=model(landed("nothing"), "notes", WIDE),
        flat=model(flat, "notes*"),
        only_inserts=model(flat, "notes*", deleted_when="false"),
        mongodb=model(landed("documents", json.dumps({"source": {"collection": "a"}, "after": "{}"})), "a"),
    )
    errors = user.errors("run")
    wanted = {
        "mongodb": "MongoDB. Fix: use the recipe",
        "shared_key": "Different rows of one snapshot share key",
        "total": 'Most values of total cannot be read as numeric(12,2), such as "12.50"',
        "seen": "All times of seen fall into early 1970",
        "Line": "The column Line is in no event",
        "no_match": "Fix: give one of shop.notes, shop.notes_1,",
        "flat": "The flattened events carry no deletes",
    }
    assert {name: wanted.get(name, "?") in error for name, error in errors.items()} == dict.fromkeys(
        wanted, True
    )
    for said in [
        "guesses: notes has only a snapshot, and shop.notes_1 has its columns",
        "guesses: All values of photo look like hex",
        "only_inserts reads these tables: notes_1",
    ]:
        assert said in "".join(user.log)

    # No build checks a CTE, so that needs the data test.
    (query,) = user.compiled(model("'own'", "notes", WRONG))
    user.spark.sql(
        f"create table {user.schema}.stored using parquet as with own as (table {user.schema}.events) {query}"
    )
    tables = [
        {
            "name": name,
            "data_tests": [
                {"resequencer.events_are_readable": {"arguments": {"events": f"{user.schema}.events"}}}
            ],
        }
        for name in ("stored", "empty")
    ]
    user.rows("create table {s}.empty like {s}.stored")
    (user.root / "models/tests.yml").write_text(
        json.dumps({"sources": [{"name": user.schema, "tables": tables}]})
    )
    assert sorted(message[:5] for message in user.errors("test").values()) == ["Got 1", "Got 3"]


@pytest.mark.parametrize("loaded_at", ["load", pytest.param(None, marks=pytest.mark.long(part="standalone"))])
def test_a_drifting_column_stops_a_later_incremental_run(user, loaded_at):
    def land(load, *rows):
        return user.append(
            "events", "value string, load int", [(event("u", load, **row), load) for row in rows]
        )

    columns = {"id": "int", "total": "numeric(12,2)"}
    events = debezium(land(1, {"id": 1, "total": "A+g="}), "notes", "id", columns)
    user.models(notes=call("latest_state", events, loaded_at=loaded_at, store=FILE_FORMAT))
    user.dbt("run")
    land(2, {"id": 1, "total": "611.59"})
    assert "1 of 1. total cannot be read as numeric(12,2): 611.59." in user.refusal("run")
    if not loaded_at:
        land(3, {"id": 1, "sum": "A+g="})
        assert "The column total is in no new event." in user.refusal("run")
        land(4, {"id": 1, "total": "A+g="}, {"id": 2, "total": "A+g="}, {"id": 3, "total": "?"})
        user.dbt("run")
    assert user.rows("select string(total) from {s}.notes where id = 1") == [("10.00",)]


def test_sixty_columns_fit_into_a_view(user):
    events = debezium("'events'", ["notes", "notes_*"], "id", WIDE)
    for query in user.compiled(call("latest_state", events), call("state_history", events)):
        assert user.rows(f"with events (value) as (values ({event('c', 1, id=7)!r})) {query}")[0].id == 7
        assert len(query) < 32_700


@pytest.mark.parametrize("form", [0, 1], ids=["envelopes", "flattened"])
def test_the_manual_s_first_example(user, tmp_path, form):
    page = read("docs/model/debezium.md")
    folder = tmp_path / "event_files"
    folder.mkdir()
    (folder / "1.jsonl").write_text(blocks(page, "json")[form])
    events = repr(f"({blocks(page, 'sql')[2].replace('/data/events', str(folder))})")
    (query,) = user.compiled(blocks(page, "sql")[0].replace("ref('raw_events')", events))
    assert user.rows(f"select id, string(balance), is_deleted from ({query}) order by id") == [
        (1, "611.59", False),
        (2, None, True),
    ]


@pytest.mark.parametrize(
    "connector",
    [
        {"config": {"database.password": "pw-123"}},
        {"mongodb.connection.string": "mongodb://me:pw-123@db"},
        {"database.url": "jdbc:oracle:thin:me/pw-123@db:1521:ORCL"},
    ],
)
def test_a_secret_stops_the_parse(user, connector):
    def model(settings):
        return call("latest_state", debezium("'a.b'", "notes", "id", {"id": "int"}, connector=settings))

    user.models(wrong=model(connector))
    of_model = user.refusal("parse", "--write-json")
    user.models(
        wrong=model(
            {"database.password": "${file:a:b}", "key.converter": "a", "database.url": "jdbc://db:1/a"}
        )
    )
    arguments = {"input": "a.b", "loaded_at": "at", "debezium": {"connector": connector}}
    tests = [{"resequencer.no_load_skipped": {"name": "skips", "arguments": arguments}}]
    (user.root / "models/tests.yml").write_text(
        json.dumps({"models": [{"name": "wrong", "data_tests": tests}]})
    )
    for error in (of_model, user.refusal("parse", "--write-json")):
        assert "holds a secret" in error
        assert "pw-123" not in error
    assert not list(user.root.glob("target/*manifest*"))
    (user.root / "models/tests.yml").unlink()
    user.dbt("parse")
