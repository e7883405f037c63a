"""The literal hashes and JSON that release 0.6.0 stores. A change of these values needs a migration."""

import json
from pathlib import Path

from tests.stored.models import TYPICAL_INPUTS, typical_models

PINNED = Path(__file__).with_name("stored_by_0_6.jsonl")
STORED = "_checksum, _definition, _remembered, _last_run, _last_load"
LATER_KEYS = {"order_types", "text_kinds"}


def of_release_0_6(row):
    last_run = {key: value for key, value in json.loads(row._last_run).items() if key not in LATER_KEYS}
    return row.asDict() | {"_remembered": json.loads(row._remembered), "_last_run": last_run}


def land(user):
    """The name of the input is part of a hash, so it is the same in every test."""
    user.rows("create schema if not exists pinned")
    for table, (columns, rows) in TYPICAL_INPUTS.items():
        user.rows(f"drop table if exists pinned.{table}")
        user.spark.createDataFrame(rows, columns).coalesce(1).write.saveAsTable(f"pinned.{table}")


def test_incremental_models_store_the_pinned_values(user):
    land(user)
    user.models(**typical_models("pinned"))
    compiled = sorted(user.dbt("compile"), key=lambda one: one.node.name)
    found = [
        {"model": one.node.name} | of_release_0_6(row)
        for one in compiled
        for row in user.rows(f"select {STORED} from ({one.node.compiled_code}) order by id, _remembered")
    ]
    assert found == [json.loads(line) for line in PINNED.read_text().splitlines()]
