"""Every macro through another adapter. test_standalone_versions.py runs this file in an environment with that adapter."""

import os
import re
import sys
from collections import Counter
from decimal import Decimal

import pytest
import yaml
from tests.support.change_events import event
from tests.support.every_macro import TYPES, write_models
from tests.support.user_project import UserProject, call, merged_by

ADAPTER = os.environ["RESEQUENCER_TEST_ADAPTER"]
OUTPUTS = {
    "databricks": {"host": "127.0.0.1", "http_path": "/sql/1.0/warehouses/local", "token": "none", "catalog": "spark_catalog"},
    "fabricspark": {"method": "session", "spark_config": {"name": "local"}},
}  # fmt: skip


@pytest.fixture(autouse=True)
def only_loopback():
    refused = []

    def refuse_other_hosts(name, arguments):
        if name in ("socket.connect", "socket.getaddrinfo"):
            host = arguments[1][0] if name == "socket.connect" else arguments[0]
            if host not in ("127.0.0.1", "::1", "localhost"):
                refused.append(host)
                raise PermissionError(f"A test must not contact {host}.")

    sys.addaudithook(refuse_other_hosts)
    yield
    assert refused == []


@pytest.fixture
def user(spark, tmp_path):
    project = UserProject(spark, tmp_path, {"type": ADAPTER, **OUTPUTS[ADAPTER]})
    if ADAPTER == "databricks":
        from tests.support.databricks_connection import connected_to

        with connected_to(spark):
            yield project
    else:
        yield project


def config_of(key):
    """Databricks merges into Delta by default."""
    return (
        f"{{{{ config(materialized='incremental', unique_key={key!r}) }}}}"
        if ADAPTER == "databricks"
        else merged_by(key)
    )


def test_every_macro_builds_twice(user):
    def land(load, *events):
        return user.replace("events", "value string, load int", [(one, load) for one in events])

    row = dict.fromkeys(TYPES) | {"id": 1, "total": "AO7n", "body": "kept"}
    write_models(user.root, land(1, event("u", 20, **row), event("d", 30, id=2)), config_of)
    loses_column = ADAPTER == "databricks"
    contacts = user.replace("contacts", "id int, n int, fax string", [(1, 1, "f")])
    appending = merged_by("id", on_schema_change="append_new_columns")
    user.models(contact=appending + call("latest_state", contacts, key="id", order_by="n"))
    user.dbt("seed")
    user.dbt("run")

    user.rows("insert into {s}.order_events values ('paris', 8, 2, timestamp '2026-01-31 12:32:00')")
    user.rows("insert into {s}.order_events values ('berlin', 7, 5, timestamp '2026-01-31 12:33:00')")
    user.rows(
        "insert overwrite {s}.changes values (1, 20, 'U', 'silver'), (2, 20, 'I', 'basic'), (3, 50, 'I', 'new')"
    )
    unchanged = row | {"total": "A+g=", "body": "__debezium_unavailable_value"}
    land(2, event("u", 40, **unchanged), event("c", 10, **row | {"id": 2}))
    if loses_column:
        user.replace("contacts", "id int, n int", [(1, 2), (2, 1)])
    results = user.dbt("build", "--exclude-resource-type", "seed")
    assert Counter(one.status for one in results) == {"success": 11, "pass": 8}
    for query, rows in {
        "select version, release_position from {s}.ordered_events where order_id = 8": [(1, 1), (2, 2), (4, 3)],
        "select version, reason from {s}.final_events where order_id = 8": [(1, None), (2, "late"), (4, None)],
        "select min(late_count), max(late_count) > 0 from {s}.trade_off": [(0, True)],
        "select order_id, next_expected from {s}.final_status": [(7, 6), (8, 5)],
        "select versions from {s}.seen where order_id = 7": [("1",), ("12",), ("123",), ("1234",), ("12345",)],
        "select order_id, range_start, range_end from {s}.order_gaps": [(8, 3, 3)],
        "select order_id, released_count from {s}.order_status": [(7, 4), (8, 3)],
        "select id, tier, is_deleted from {s}.customers": [(1, "gold", False), (2, "basic", True), (3, "new", False)],
        "select valid_from, valid_to, tier from {s}.history where id = 1": [(10, 20, "basic"), (20, 30, "silver"), (30, None, "gold")],
        "select id, total, body from {s}.mirror where not is_deleted": [(1, Decimal(10), "kept")],
        "select id, n, fax from {s}.contact": [(1, 2, "f"), (2, 1, None)] if loses_column else [(1, 1, "f")],
    }.items():  # fmt: skip
        assert user.rows(f"{query} order by 1") == rows

    if ADAPTER == "databricks":
        aliased = merged_by("_row_key", target_alias="t", incremental_predicates=["t.verdict = 'pending'"])
        final = (user.root / "models/final_events.sql").read_text()
        user.models(final_events=final.replace(config_of("_row_key"), aliased))
        user.dbt("run", "--select", "final_events")

    harmful = merged_by("id", not_matched_by_source_action="delete")
    user.models(customers=harmful + call("latest_state", "ref('changes')", key="id", order_by="lsn"))
    assert "The config not_matched_by_source_action" in user.refusal("run", "--select", "customers")


@pytest.mark.parametrize(
    "cause", ["second_materialization", "shallow_clone"] if ADAPTER == "databricks" else ["any_table"]
)
def test_a_refresh_keeps_the_rows_of_a_table_that_is_emptied_or_dropped_first(user, monkeypatch, cause):
    def land(*numbers):
        return user.replace("scans", "n int", [(n,) for n in numbers])

    if cause == "shallow_clone":
        monkeypatch.setattr("tests.support.databricks_connection.TABLE_TYPE", "managed_shallow_clone")
    elif cause == "second_materialization":
        project = user.root / "dbt_project.yml"
        project.write_text(project.read_text().replace("flags:", "flags:\n  use_materialization_v2: true"))
    ordered = call("resequence", land(1, 2), number="n", arrived_at="timestamp_seconds(n)", store="delta")
    user.models(ordered=ordered, hooked="{{ config(pre_hook='select 1') }}" + ordered)
    user.dbt("run")
    land(3)
    errors = user.errors("run", "--full-refresh")
    assert ["would lose stored rows" in error for error in errors.values()] == [True, True]
    for statement in re.findall("repeat the command: (.*)", user.errors("run").get("hooked", "")):
        user.rows(statement)
    user.dbt("run", "--full-refresh", "--vars", "resequencer__expired_rows: keep")
    for name in errors:
        assert user.rows(f"select n, release_position from {{s}}.{name} order by 1") == [
            (1, 1),
            (2, 2),
            (3, 3),
        ]


@pytest.mark.skipif(ADAPTER != "databricks", reason="Only Databricks has these layouts.")
def test_the_user_s_layout_counts_and_lets_no_two_merges_commit(user):
    vectors = "delta.enableDeletionVectors"
    configs = {
        "plain": {},
        "clustered": {"liquid_clustered_by": "id"},
        "sorted": {"zorder": "id"},
        "partitioned": {"partition_by": "verdict", "tblproperties": {vectors: "true"}},
        "with_vectors": {"tblproperties": {vectors: "true"}},
    }
    properties = {"models": [{"name": name, "config": config} for name, config in configs.items()]}
    (user.root / "models/layouts.yml").write_text(yaml.safe_dump(properties))
    table = user.replace("scans", "id int, n int", [(1, 1), (1, 3)])
    ordered = call(
        "resequence", table, sequence="id", number="n", arrived_at="timestamp_seconds(n)", store="delta"
    )
    user.models(**dict.fromkeys(configs, ordered), iceberg=ordered.replace("'delta'", "'iceberg'"))
    errors = user.errors("run")
    assert sorted(errors) == ["iceberg", "with_vectors"]
    assert "merges only into Delta tables" in errors["iceberg"]
    assert "two concurrent runs could both commit" in errors["with_vectors"]

    # Databricks turns deletion vectors on by default.
    user.rows(f"alter table {{s}}.clustered set tblproperties ('{vectors}' = 'true')")
    user.rows("insert into {s}.scans values (1, 2)")
    user.dbt("run", "--exclude", *errors)
    for name, has_vectors in {
        "plain": None,
        "clustered": "false",
        "sorted": None,
        "partitioned": "true",
    }.items():
        assert user.rows(f"select n from {{s}}.{name} where verdict = 'released' order by 1") == [
            (1,),
            (2,),
            (3,),
        ]
        assert dict(user.rows(f"show tblproperties {{s}}.{name}")).get(vectors) == has_vectors
    assert "id" in dict(user.rows("show tblproperties {s}.clustered"))["clusteringColumns"]
