"""The operation erase leaves no copy of a value in any file."""

import json
import os
import shlex
from pathlib import Path

import pytest
from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call, merged_by

MARKED_DELETES = {
    "delta": {"delta.enableDeletionVectors": "true", "delta.enableChangeDataFeed": "true"},
    "iceberg": {"write.delete.mode": "merge-on-read", "format-version": "2"},
}[FILE_FORMAT]


def files_of(user, pattern):
    warehouse = Path(user.spark.conf.get("spark.sql.warehouse.dir").removeprefix("file:"))
    return sorted(warehouse.glob(f"{user.schema}*/{pattern}"))


def values_in_files(user, column):
    files = [str(one) for one in files_of(user, "**/*.parquet") if "_delta_log" not in str(one)]
    return {row[0] for row in user.spark.read.schema(column).parquet(*files).collect()} - {None}


def emails_in_files(user):
    return values_in_files(user, "email string")


def ids_in_summary_files(user):
    return {key.part_1 for key in values_in_files(user, "sequence_key struct<part_1: decimal(38, 10)>")}


def age_the_log(user, name):
    """Delta deletes the commits of over 30 days when it writes a checkpoint."""
    properties = "delta.checkpointInterval = 1, delta.deletedFileRetentionDuration = 'interval 9 days'"
    user.rows(f"alter table {{s}}.{name} set tblproperties ({properties})")
    for number, file in enumerate(files_of(user, f"{name}/_delta_log/0*")):
        os.utime(file, (10**9 + number, 10**9 + number))
    user.rows(f"alter table {{s}}.{name} set tblproperties (note = 'today')")
    assert not files_of(user, f"{name}/_delta_log/{0:020}.json")


def test_erase_removes_a_sequence_and_a_key_from_incremental_models_and_their_files(user, session_settings):
    def erase(page, *changes):
        (command,) = (
            one for one in blocks(read(f"docs/model/{page}.md"), "sh") if "resequencer.erase" in one
        )
        for old, new in (*changes, ("shop.", f"{user.schema}.")):
            command = command.replace(old, new)
        return shlex.split(command)[1:]

    def land(*rows):
        user.rows(
            f"insert into {{s}}.order_events select /*+ coalesce(1) */ * from values {str(rows)[1:-1].rstrip(',')}"
        )
        user.dbt("run", *["--exclude", "consumer"] * (rows[0][1] > 1))

    session_settings({"spark.sql.sources.parallelPartitionDiscovery.parallelism": "2"})
    user.limit_upkeep(later_rows=3)
    properties = json.dumps(MARKED_DELETES)[1:-1].replace(": ", " = ")
    user.rows(
        f"create table {{s}}.order_events (id decimal(38, 10), n int, email string) using {FILE_FORMAT} tblproperties ({properties})"
    )
    table, config = f"'{user.schema}.order_events'", f"{{{{ config(tblproperties={MARKED_DELETES}) }}}}"
    user.models(
        ordered_versions=config
        + call(
            "resequence",
            table,
            sequence="id",
            number="n",
            arrived_at="timestamp_seconds(n)",
            store=FILE_FORMAT,
        ),
        customers=config + call("state_history", table, key="id", order_by="n", store=FILE_FORMAT),
        consumer=merged_by("settled_run") + "select id, settled_run from {{ ref('ordered_versions') }}",
    )
    land((7, 1, "erased"), (8, 1, "kept"))
    land((7, 2, "erased too"))

    assert "still has these rows" in user.refusal(*erase("retention", ("order_events", "customers")))
    assert len(user.rows("select * from {s}.customers")) == 3
    assert emails_in_files(user) == {"erased", "erased too", "kept"}
    assert ids_in_summary_files(user) == ({7, 8} if FILE_FORMAT == "delta" else set())
    assert "must be in quotes" in user.refusal(*erase("retention", ("sequence: 7", "sequence: 7.10")))
    if FILE_FORMAT == "delta":
        age_the_log(user, "order_events")
    assert f"are still in: {user.schema}.consumer." in user.refusal(*erase("retention"))
    assert 7 not in ids_in_summary_files(user)
    assert user.log == [
        "Erasing the rows with id = 7.",
        *(f"{user.schema}.{name}: 2 rows are erased." for name in ("order_events", "ordered_versions")),
    ]
    user.dbt(*erase("state-tables", ("7, also: [shop.changes]", '"7.0"')))
    assert emails_in_files(user) == {"kept"}
    assert "Retention" not in str(user.rows("show tblproperties {s}.customers"))

    # The erased rows were all of run 2. A consumer has seen that number, so it is not used again.
    land((8, 2, "new"))
    assert user.rows("select email, settled_run from {s}.ordered_versions order by n") == [
        ("kept", 1),
        ("new", 3),
    ]


@pytest.mark.long(part="standalone")
def test_erase_finishes_in_an_incremental_project_or_names_the_remaining_copies(user, session_settings):
    session_settings({"spark.sql.sources.parallelPartitionDiscovery.parallelism": "33"})

    def erase(*also, sequence="'1.10'"):
        tables = ", ".join(f"{user.schema}.{name}" for name in also)
        arguments = f"{{model: ordered, sequence: {sequence}, also: [{tables}]}}"
        return "run-operation", "resequencer.erase", "--args", arguments

    def interrupt(sql):
        if sql.rstrip().endswith(f"vacuum {user.schema}.events"):
            raise RuntimeError("interrupted")

    user.rows(
        f"create table {{s}}.events using {FILE_FORMAT} as"
        " select * from values ('1.10', 1, 'erased'), ('1.1', 1, 'kept') as events(id, n, email)"
    )
    ordered = call("resequence", "ref('staged')", sequence="id", number="n", arrived_at="timestamp_seconds(n)", store=FILE_FORMAT)  # fmt: skip
    user.models(
        staged=f"select * from {user.schema}.events",
        bake_times="select '1.1' as id, 0 as bake_time_ms",
        ordered=ordered.replace(") }}", ", bake_time_overrides=ref('bake_times')) }}"),
        consumer=merged_by("settled_run") + call("new_releases", "ref('ordered')"),
        total=f"{{{{ config(materialized='table', file_format='{FILE_FORMAT}') }}}} select count(*) as n from {{{{ ref('consumer') }}}}",
    )
    user.dbt("run")
    inputs = ["events"] if FILE_FORMAT == "delta" else ["events", "staged"]

    assert "must be in quotes" in user.refusal(*erase(*inputs, sequence="1.10"))
    assert "must be in quotes" in user.refusal(*erase(*inputs, sequence="007"))
    assert "total lacks the column id" in user.refusal(*erase(*inputs, "total"))
    locked = {"delta": "delta.appendOnly = true", "iceberg": "gc.enabled = false"}[FILE_FORMAT]
    user.rows(f"create table {{s}}.locked (id string) using {FILE_FORMAT} tblproperties ({locked})")
    assert locked in user.refusal(*erase(*inputs, "locked"))
    assert "staged still has these rows" in user.refusal(*erase())
    assert len(user.rows("select * from {s}.events union all select id, n, email from {s}.ordered")) == 4

    remaining = f"{user.schema}.consumer."
    if FILE_FORMAT == "delta":
        age_the_log(user, "events")
        with user.statements(interrupt):
            assert "interrupted" in user.refusal(*erase("events"))
    else:
        user.rows("alter table {s}.events create tag audit")
        remaining = f"{user.schema}.events version as of 'audit', {remaining}"
    assert f"rows with id = '1.10' are still in: {remaining}" in user.refusal(*erase(*inputs))
    assert user.log[-1].startswith(f"{user.schema}.total cannot be checked")

    if FILE_FORMAT == "iceberg":
        user.rows("alter table {s}.events drop tag audit")
    user.dbt(*erase(*inputs, "consumer"))
    assert emails_in_files(user) == {"kept"}
    retentions = [value for name, value in user.rows("show tblproperties {s}.events") if "etention" in name]
    assert retentions == ["interval 9 days"] * (FILE_FORMAT == "delta")


@pytest.mark.long(part="standalone")
def test_an_incremental_consumer_continues_after_its_newest_run_is_erased(user, session_settings):
    def land(sequence, number):
        user.rows(f"insert into {{s}}.events values ('{sequence}', {number}, 0)")
        user.dbt("run")

    session_settings({"spark.sql.sources.parallelPartitionDiscovery.parallelism": "2"})
    # Delta cannot merge a column whose name has a backtick.
    sequence = "id" if FILE_FORMAT == "delta" else "`i``d`"
    user.rows(f"create table {{s}}.events ({sequence} string, n int, last_load int) using {FILE_FORMAT}")
    ordered = call("resequence", repr(f"{user.schema}.events"), sequence=sequence, number="n", arrived_at="timestamp_seconds(n)", store=FILE_FORMAT)  # fmt: skip
    user.models(
        bake_times=f"select 'kept' as {sequence}, 0 as bake_time_ms",
        ordered=ordered.replace(") }}", ", bake_time_overrides=ref('bake_times')) }}"),
        consumer=merged_by("settled_run") + call("new_releases", "ref('ordered')"),
    )
    land("kept", 1)
    land("erased", 1)
    also = [f"{user.schema}.{name}" for name in ("events", "consumer")]
    arguments = json.dumps({"model": "ordered", "sequence": "erased", "also": also})
    user.dbt("run-operation", "resequencer.erase", "--args", arguments)
    land("kept", 2)
    assert user.rows("select n, settled_run from {s}.consumer order by 1") == [(1, 1), (2, 3)]
