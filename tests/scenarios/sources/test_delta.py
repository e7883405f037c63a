"""A Delta table as the landing place."""

import json
from concurrent.futures import ThreadPoolExecutor

import pyarrow as pa
import pytest
from deltalake import write_deltalake

ARRIVALS = ("--select", "resequencer__arrivals")


def loaded(project):
    rows = project.query(
        "select raw_record from {s}.resequencer__arrivals where kind = 'record' order by intake, place"
    )
    return [json.loads(row[0]) for row in rows]


def test_each_appended_row_gets_one_verdict(project, tmp_path):
    folder = tmp_path / "my orders"
    table = f"delta.`{folder}`"
    project.variables = {
        "landing": {"format": "delta", "path": str(folder)},
        "columns": {"sequence_number": "n + 0"},
    }
    project.query(
        f"create table {table} (n bigint, sequence_id string) using delta partitioned by (sequence_id)"
    )
    project.query(f"insert into {table} values (1, 'a: 1%'), (99, 'a: 1%')")
    project.query(f"delete from {table} where n = 99")
    assert "use {format: delta, path: " in project.start_error(
        landing={"format": "parquet", "path": str(folder)}
    )
    project.run(*ARRIVALS)

    with ThreadPoolExecutor() as pool:
        other = pool.submit(
            write_deltalake,
            folder,
            pa.table({"n": [2, 1], "sequence_id": ["a: 1%", " a: 1%"]}),
            mode="append",
        )
        project.query(f"insert into {table} values (3, 'a: 1%'), (4, 'a: 1%')")
        other.result()
    for change in (
        "delete from {} where n = 3", "optimize {}", "alter table {} add column body string", "insert into {} values (5, 'a: 1%', 'new')",
        "insert overwrite {0} select * from {0} union all select 6, 'a: 1%', null",
    ):  # fmt: skip
        project.query(change.format(table))
    with project.captured_logs() as lines:
        project.run_for("ledger")
    verdicts = "select sequence_number, disposition, body from {s}.resequencer__ledger where message_id is not null order by 1"
    assert project.query(verdicts) == [
        (n, "released", "new" if n == 5 else None) for n in (1, 1, 2, 3, 4, 5, 6)
    ]
    assert [line for line in lines if '" a: 1%","a: 1%" differ only by surrounding spaces' in line]

    # VACUUM removes a file that OPTIMIZE has replaced.
    before = set(folder.glob("*=*/*.parquet"))
    project.query(f"insert into {table} values (7, 'a: 1%', null), (1, 'b', null)")
    replaced = set(folder.glob("*=a*/*.parquet")) - before
    project.query(f"optimize {table}")
    replaced.pop().unlink()
    assert "failOnDataLoss: false" in project.refusal(*ARRIVALS)
    project.variables["landing"]["options"] = {"failOnDataLoss": False}
    project.run(*ARRIVALS)
    assert {"n": 7, "sequence_id": "a: 1%"} in loaded(project)


def test_the_change_data_feed_gives_updates_and_deletes(project):
    options = {"readChangeFeed": True, "startingVersion": 0}
    project.variables["landing"] = {
        "format": "delta",
        "relation": f"{project.schema}.orders",
        "options": options,
    }
    project.query("create schema {s}")
    project.query(
        "create table {s}.orders using delta tblproperties (delta.enableChangeDataFeed = true) as select 1 as n"
    )
    for change in ("update {s}.orders set n = 2", "delete from {s}.orders"):
        project.query(change)
        project.run(*ARRIVALS)
    assert [(row["n"], row["_change_type"]) for row in loaded(project)] == [
        (1, "insert"),
        (2, "update_postimage"),
        (2, "delete"),
    ]


@pytest.mark.long(part="sources")
@pytest.mark.parametrize(
    "feature", ["delta.columnMapping.mode = 'name'", "delta.enableDeletionVectors = true"]
)
def test_a_merge_adds_only_its_new_rows(project, feature):
    project.variables["landing"] = {"format": "delta", "relation": f"{project.schema}.orders"}
    project.query("create schema {s}")
    project.query(
        f"create table {{s}}.orders using delta tblproperties ({feature}) as select * from range(0, 3, 1, 1)"
    )
    project.run(*ARRIVALS)
    project.query("insert into {s}.orders values (3)")
    project.query("delete from {s}.orders where id = 0")
    project.query(
        "merge into {s}.orders using (select * from range(2, 5)) as new on orders.id = new.id when matched then update set * when not matched then insert *"
    )
    for _ in range(2):
        project.run(*ARRIVALS)
        assert [row["id"] for row in loaded(project)] == [0, 1, 2, 3, 4]


@pytest.mark.parametrize(
    ("kind", "file"), [("Iceberg", "metadata/v1.metadata.json"), ("Hudi", ".hoodie/hoodie.properties")]
)
def test_the_folder_of_another_table_is_refused(project, kind, file):
    (project.landing / file).parent.mkdir()
    (project.landing / file).write_text("{}")
    project.format = "parquet"
    assert f"is a table in the {kind} format" in project.start_error()
