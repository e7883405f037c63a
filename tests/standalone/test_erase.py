"""The operation erase leaves no copy of a value in any file."""

import json
import shlex
from pathlib import Path

from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call

MARKED_DELETES = {
    "delta": {"delta.enableDeletionVectors": "true", "delta.enableChangeDataFeed": "true"},
    "iceberg": {"write.delete.mode": "merge-on-read", "format-version": "2"},
}[FILE_FORMAT]


def values_in_files(user, column):
    warehouse = Path(user.spark.conf.get("spark.sql.warehouse.dir").removeprefix("file:"))
    files = [
        str(one) for one in warehouse.glob(f"{user.schema}*/**/*.parquet") if "_delta_log" not in str(one)
    ]
    return {row[0] for row in user.spark.read.schema(column).parquet(*files).collect()} - {None}


def emails_in_files(user):
    return values_in_files(user, "email string")


def ids_in_summary_files(user):
    return {key.part_1 for key in values_in_files(user, "sequence_key struct<part_1: decimal(38, 10)>")}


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
        user.dbt("run")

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
    )
    land((7, 1, "erased"), (8, 1, "kept"))
    land((7, 2, "erased too"))

    assert "still has these rows" in user.refusal(
        *erase("final-verdicts", (", also: [shop.order_events]", ""))
    )
    assert emails_in_files(user) == {"erased", "erased too", "kept"}
    assert ids_in_summary_files(user) == ({7, 8} if FILE_FORMAT == "delta" else set())
    user.dbt(*erase("final-verdicts"))
    assert 7 not in ids_in_summary_files(user)
    assert user.log == [
        f"{user.schema}.{name}: 2 rows are erased." for name in ("order_events", "ordered_versions")
    ]
    user.dbt(*erase("state-tables", (", also: [shop.changes]", "")))
    assert emails_in_files(user) == {"kept"}
    assert "Retention" not in str(user.rows("show tblproperties {s}.customers"))

    # The erased rows were all of run 2. A consumer has seen that number, so it is not used again.
    land((8, 2, "new"))
    assert user.rows("select email, settled_run from {s}.ordered_versions order by n") == [
        ("kept", 1),
        ("new", 3),
    ]
