"""No run replaces a table that has data, whatever has happened to the catalog or the session."""

from __future__ import annotations

import os
import shutil
import time

import pytest
from dbt.adapters.factory import FACTORY
from dbt_common.exceptions import DbtRuntimeError
from pyspark.sql import SparkSession
from pyspark.sql.conf import RuntimeConfig
from tests.support.project import Project, spark_settings
from tests.support.records import message

from dbt.adapters.sparksession import connections
from resequencer.lake import Lake, check_location
from resequencer.processing.errors import ProcessorError

OUTLETS = ("--select", *(f"+resequencer__{name}" for name in ("released", "bypass", "failure", "nohit", "pending")))  # fmt: skip
LATER = "2026-03-01T12:00:00Z"
OVERWRITE_MODE = "spark.sql.sources.partitionOverwriteMode"


@pytest.fixture(scope="module")
def written(lake):
    """A lake that has released 1 and 2 and holds 4. Its landing file has been moved away."""
    project = Project("stored_tables", lake / "stored_tables_landing")
    project.landing.mkdir()
    landed = project.land("a.json", [message(1, 0), message(2, 1), message(4, 2)])
    project.run("--select", "+resequencer__ledger", as_of="2026-03-01T11:00:00Z")
    landed.unlink()
    # As resequencer__keep_versions: 0s creates it.
    kept = "'delta.deletedFileRetentionDuration' = 'interval 0 seconds'"
    project.query(f"alter table {{s}}.resequencer__ledger set tblproperties ({kept})")
    return lake / "warehouse" / f"{project.schema}.db"


@pytest.fixture
def tables(project, lake, written):
    """The folder of the project's schema. It has that lake's tables, and the catalog knows none of them."""
    project.variables["as_of"] = LATER
    folder = shutil.copytree(written, lake / "my lakes" / f"{project.schema}.db")
    project.query(f"create schema {{s}} location '{folder}'")
    return folder


def commits(tables):
    return sorted(tables.glob("*/_delta_log/*.json"))


def refusal(project, tables):
    """Why the start hook stops; it must not have written anything."""
    before = commits(tables)
    said = project.start_error()
    assert commits(tables) == before
    return said


def test_a_lake_continues_without_its_catalog_and_cleans_up_only_old_files(project, tables):
    partition = tables / "resequencer__ledger" / "disposition=released" / "batch_group=9"
    partition.mkdir()
    being_written, left_over = partition / "new.parquet", partition / "old.parquet"
    being_written.write_text("not committed yet")
    left_over.write_text("of a killed run")
    os.utime(left_over, (time.time() - 7200,) * 2)
    project.land("b.json", [message(3, 30), message(1, 31)])
    # In this mode, `insert overwrite` would replace the whole table.
    with project.captured_logs() as lines, spark_settings({OVERWRITE_MODE: "static"}):
        project.run(*OUTLETS, tidy_every=2)

    assert project.verdict_counts() == {"released": 4, "bypass/duplicate": 1}
    batches = project.query("select sequence_number, batch_id from {s}.resequencer__released order by 1")
    assert batches == [(1, 1), (2, 1), (3, 2), (4, 2)]
    assert len([line for line in lines if "The catalog did not list" in line]) == 2
    assert (being_written.exists(), left_over.exists()) == (True, False)


def test_a_table_that_cannot_be_registered_stops_the_run(project, tables):
    next((tables / "resequencer__ledger" / "_delta_log").glob("*0.json")).rename(
        tables / "resequencer__ledger" / "_delta_log" / f"{5:020}.json"
    )
    assert f"The catalog does not list {project.schema}.resequencer__ledger" in refusal(project, tables)


def test_a_ledger_without_its_arrivals_stops_the_run(project, tables):
    shutil.rmtree(tables / "resequencer__arrivals")
    project.land("b.json", [message(3, 30)])
    assert "The catalog does not list resequencer__arrivals" in refusal(project, tables)


def test_a_catalog_that_still_names_the_original_of_a_copy_stops_the_run(project, tables, lake):
    project.query(
        f"create table {{s}}.resequencer__ledger using delta location '{tables}/resequencer__ledger'"
    )
    of_a_processor = Lake(SparkSession.active(), project.schema)
    check_location(of_a_processor)
    shutil.copytree(tables, lake / "warehouse" / tables.name)
    assert "has been copied or moved" in refusal(project, tables)
    with pytest.raises(ProcessorError, match="has been copied or moved"):
        check_location(of_a_processor)


def test_a_copy_in_another_file_system_stops_the_run(project, tables, tmp_path, monkeypatch):
    """Hadoop's viewfs stands for a bucket. A running Spark cannot change its warehouse, so that answer is replaced."""
    project.query(
        f"create table {{s}}.resequencer__ledger using delta location '{tables}/resequencer__ledger'"
    )
    spark, get = SparkSession.active(), RuntimeConfig.get
    spark.conf.set("fs.viewfs.mounttable.bucket.link./warehouse", tmp_path.as_uri())
    moved = {"spark.sql.warehouse.dir": "viewfs://bucket/warehouse"}
    monkeypatch.setattr(
        RuntimeConfig, "get", lambda conf, key, *rest: moved.get(key) or get(conf, key, *rest)
    )
    check_location(Lake(spark, project.schema))
    shutil.copytree(tables, tmp_path / tables.name)
    assert "has been copied or moved to viewfs://bucket/warehouse" in refusal(project, tables)
    with pytest.raises(ProcessorError, match="without the copy's metastore"):
        check_location(Lake(spark, project.schema))


def test_a_newer_format_is_refused(project, tables):
    project.query(
        f"alter table delta.`{tables / 'resequencer__ledger'}` set tblproperties ('resequencer.format' = '3')"
    )
    project.land("b.json", [message(3, 30)])
    said = refusal(project, tables)
    assert "is stored in format 3, and this release of resequencer reads formats up to 2" in said


def test_the_adapter_replaces_only_files_that_were_never_committed(project, tables, monkeypatch):
    """That guards the incremental models of a user's own project too, which nothing registers."""
    monkeypatch.setattr(connections, "_CATALOG_SECONDS", 0)
    for commit in (tables / "resequencer__arrivals" / "_delta_log").iterdir():
        commit.unlink() if commit.is_file() else shutil.rmtree(commit)
    create = "create table /* unless another run has */ {}.resequencer__{} using delta as select 1 as one"
    adapter = FACTORY.lookup_adapter("sparksession")
    with adapter.connection_named("test"):
        adapter.execute(create.format(project.schema, "arrivals"))
        before = commits(tables)
        with pytest.raises(DbtRuntimeError, match="The catalog does not list this table"):
            adapter.execute(create.format(project.schema, "ledger"))
    assert project.query("select * from {s}.resequencer__arrivals") == [(1,)]
    assert commits(tables) == before
