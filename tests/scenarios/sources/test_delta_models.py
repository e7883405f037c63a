"""A user's model as the input. The statements are those of dbt-spark's materializations."""

import json
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.support.project import ROOT, Project

ARRIVALS = ("--select", "resequencer__arrivals")
# One second stands for Delta's seven days.
QUIET = "tblproperties (delta.deletedFileRetentionDuration = 'interval 1 second')"


@pytest.fixture
def model(project):
    project.variables["landing"] = {"format": "delta", "relation": f"{project.schema}.model"}
    project.query("create schema {s}")
    return project


def rebuild(project, query, clauses=""):
    project.query(f"create or replace table {{s}}.model using delta {clauses} as {query}")


def numbers(count, columns="id as n"):
    return f"select {columns} from range(0, {count}, 1, 1)"


def loaded(project):
    project.run(*ARRIVALS)
    rows = project.query(
        "select raw_record from {s}.resequencer__arrivals where kind = 'record' order by intake, place"
    )
    return [json.loads(row[0])["n"] for row in rows]


def decoded(project):
    project.run("--select", "+stg_resequencer__records")
    return project.query("select sequence_id, body from {s}.stg_resequencer__records order by intake, place")


def folder_of(project):
    return Path(project.query("describe detail {s}.model")[0]["location"].removeprefix("file:"))


def test_a_rebuilt_model_gives_each_row_once_in_order_and_its_bytes_as_text(model):
    model.variables["columns"] = {"sequence_id": "key", "body": "cast(body as string)"}
    columns = "id as n, if(id = 0, x'ff', binary('a')) as key, binary('hi ' || id) as body"
    rebuild(model, numbers(1, columns), QUIET)
    # Spark scans the larger file first.
    model.query(f"insert into {{s}}.model {numbers(40, columns)} where id > 0")
    assert loaded(model) == list(range(40))

    rebuild(model, numbers(45, f"'new' as gained, {columns}"), QUIET)
    rebuild(model, numbers(45, columns) + " limit 0", QUIET)  # dbt run --empty
    rebuild(model, numbers(50, columns), QUIET)
    model.query(f"insert overwrite {{s}}.model {numbers(51, columns)}")
    assert decoded(model) == [("a" if n else "/w==", f"hi {n}") for n in range(51)]

    model.query("drop table {s}.model")
    columns += ", string(timestamp_seconds(id)) as ordered_at, 'a' as note"
    model.variables["landing"]["options"] = {"compareBy": "n"}
    model.query(f"create view {{s}}.model as {numbers(52, columns)}")
    assert loaded(model) == list(range(52))

    del model.variables["landing"]["options"]
    # A cast is no change. A new value in a column that the view has gained is one.
    columns = columns.replace("string(", "(").replace("'a' as note", "if(id = 7, 'b', 'a') as note")
    model.query(f"create or replace view {{s}}.model as {numbers(53, columns)}")
    assert sorted(loaded(model)) == sorted([*range(53), 7])


@pytest.mark.long(part="sources")
def test_a_model_changes_between_a_view_and_a_table(model):
    model.query(f"create view {{s}}.model as {numbers(2)}")
    assert "names a view" in model.start_error(retain="30d")
    assert loaded(model) == [0, 1]
    wider = "id as n, 'a' as note"
    model.query(f"create or replace view {{s}}.model as {numbers(3, wider)}")
    assert loaded(model) == [0, 1, 2]
    model.query("create or replace view {s}.model as values (0L, 'b'), (0L, 'c') as rows_ (n, gained)")
    assert "the option compareBy" in model.refusal(*ARRIVALS)
    model.query("drop view {s}.model")
    rebuild(model, numbers(4, wider))
    assert loaded(model) == [0, 1, 2, 3]


@pytest.mark.long(part="sources")
def test_a_lake_without_types_stores_them_in_an_idle_run(model):
    model.query(f"create view {{s}}.model as {numbers(2, 'id as n, timestamp_seconds(id) as t')}")
    assert loaded(model) == [0, 1]
    as_in_0_5_0 = "to_json(from_json(read_state, 'table string, columns array<string>'))"
    model.query(f"update {{s}}.resequencer__arrivals set read_state = {as_in_0_5_0} where kind = 'file'")
    assert loaded(model) == [0, 1]
    as_text = numbers(3, "id as n, string(timestamp_seconds(id)) as t")
    model.query(f"create or replace view {{s}}.model as {as_text}")
    assert loaded(model) == [0, 1, 2]


@pytest.mark.long(part="sources")
def test_only_an_unread_version_counts_as_lost(model):
    rebuild(model, numbers(2))
    assert loaded(model) == [0, 1]
    (vacuumed,) = folder_of(model).glob("*.parquet")
    rebuild(model, numbers(3))
    vacuumed.unlink()
    (damaged,) = folder_of(model).glob("*.parquet")
    sound = damaged.read_bytes()
    damaged.write_bytes(bytes(len(sound)))
    refusal = model.refusal(*ARRIVALS)
    assert damaged.name in refusal
    assert "failOnDataLoss" not in refusal
    damaged.write_bytes(sound)
    assert loaded(model) == [0, 1, 2]


@pytest.mark.long(part="sources")
def test_a_dropped_table_is_another_table_even_after_a_rebuild(model):
    rebuild(model, "select 7 as n")
    assert loaded(model) == [7]
    model.query("drop table {s}.model")
    for _ in range(2):
        rebuild(model, numbers(2, "id as n, 'own' as _metadata"))
    model.query("insert into {s}.model values (2, 'own')")
    assert loaded(model) == [7, 0, 1, 2]


@pytest.mark.long(part="sources")
def test_the_change_data_feed_has_the_deletes_of_a_rebuild(model):
    model.variables["landing"]["options"] = {"readChangeFeed": True, "startingVersion": 0}
    with_feed = QUIET.replace("(", "(delta.enableChangeDataFeed = true, ")
    rebuild(model, "select 1 as n", with_feed)
    assert loaded(model) == [1]
    rebuild(model, "select 2 as n", with_feed)
    assert sorted(loaded(model)) == [1, 1, 2]


@pytest.mark.long(part="sources")
def test_parquet_bytes_are_cast_and_a_switch_to_delta_starts_at_a_version(model):
    as_delta = model.variables.pop("landing")
    model.format = "parquet"
    model.variables["columns"] = {"body": "cast(body as string)", "sequence_id": "unbase64(sequence_id)"}
    pq.write_table(pa.table({"body": [b"old"], "sequence_id": [b"a"]}), model.landing / "a.parquet")
    assert decoded(model) == [("a", "old")]
    rebuild(model, "select binary('old') as body, binary('a') as sequence_id")
    model.query("insert into {s}.model values (binary('new'), binary('a'))")
    model.variables["landing"] = as_delta | {"options": {"startingVersion": 1}}
    assert decoded(model) == [("a", "old"), ("a", "new")]


@pytest.mark.long(part="sources")
def test_a_cursor_gives_each_row_of_any_materialization_one_verdict(project):
    project.variables = {
        "arrivals_relation": f"{project.schema}.model",
        "arrivals_cursor": "n",
        "rulesets": [{"name": "all", "key_type": "arrival"}],
    }
    columns = "id as n, 'a' as sequence_id, string(id) as body, timestamp_seconds(id) as arrived_at"
    project.query("create schema {s}")
    project.query(f"create view {{s}}.model as {numbers(2, columns)}")
    project.run_for("ledger")
    project.query("drop view {s}.model")
    rebuild(project, numbers(3, columns))
    project.run_for("ledger")
    rebuild(project, numbers(4, columns))
    project.query(f"insert overwrite {{s}}.model {numbers(5, columns)}")
    project.query(
        f"merge into {{s}}.model using ({numbers(6, columns)}) as new on model.n = new.n"
        " when matched then update set * when not matched then insert *"
    )
    project.run_for("ledger")
    verdicts = "select body, disposition from {s}.resequencer__ledger where message_id is not null order by 1"
    assert project.query(verdicts) == [(str(n), "released") for n in range(6)]


@pytest.mark.long(part="sources")
def test_an_edited_dbt_model_gives_each_row_once(lake, tmp_path):
    for folder in ("models", "dbt_packages"):
        (tmp_path / folder).mkdir()
    (tmp_path / "dbt_packages/resequencer").symlink_to(ROOT)
    (tmp_path / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    (tmp_path / "dbt_project.yml").write_text(
        "{name: shop, profile: resequencer, models: {+file_format: delta}, flags: {send_anonymous_usage_stats: false}}"
    )
    landing = {"format": "delta", "relation": "{{ ref('model') }}", "options": {"compareBy": "n"}}
    project = Project.in_folder(tmp_path, root=tmp_path, variables={"landing": landing})
    for kind, count, columns in (
        ("table", 2, "id as n, id as before, 'a' as dropped"),
        ("table", 3, "double(id) as n, id as renamed, 'b' as added"),
        ("table", 0, "double(id) as n"),
        ("incremental", 4, "double(id) as n"),
    ):
        config = f"{{{{ config(materialized='{kind}') }}}}"
        (tmp_path / "models/model.sql").write_text(config + numbers(count, columns))
        project.run("--select", "+resequencer__arrivals" if count else "model")
    assert loaded(project) == [0, 1, 2, 3]


@pytest.mark.integration
def test_text_in_a_binary_field_is_kept(project, call_macro):
    context = {"settings": lambda: {"landing": {"format": "parquet"}}}
    typed = call_macro("typed_field", context=context, text="stored", type="binary")
    stored = "array(get_json_object(to_json(struct(binary(repeat('hi', 99)) as v)), '$.v'), '[12]', 'hi', 'a bc', null)"
    rows = project.query(f"select string({typed}) from (select explode({stored}) as stored)")
    assert [row[0] for row in rows] == ["hi" * 99, "[12]", "hi", "a bc", None]


@pytest.mark.parametrize(
    ("body", "given_as"), [("cast(body as string)", "binary"), ("unbase64(body)", "string")]
)
def test_parquet_bytes_reach_an_expression_as_it_expects_them(call_macro, body, given_as):
    variables = {
        "resequencer__landing": {"format": "parquet", "path": "seeds/landing"},
        "resequencer__columns": {"body": body},
    }
    assert call_macro("record_fields", variables, inferred={"body": "binary"})["body"] == given_as
