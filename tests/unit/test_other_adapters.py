"""What other adapters do to a statement, by their source code, and the names that the commands use."""

import re
import shutil
from types import SimpleNamespace

import pytest
import yaml
from tests.support.project import ROOT

from resequencer.relations import named_by_dbt


def test_an_adapter_that_alters_texts_is_refused(call_macro):
    with pytest.raises(Exception, match="dbt-glue is not supported"):
        call_macro("sql_text", context={"target": {"type": "glue"}}, value="a")


def test_a_glob_survives_fabrics_removal_of_comments(call_macro):
    literal = call_macro("sql_text", context={"target": {"type": "fabricspark"}}, value="/in/*/*/a.json")
    assert re.sub(r"/\*.*?\*/", "", literal).replace("\\*", "*") == "'/in/*/*/a.json'"


def test_the_merge_config_is_judged_by_what_the_adapter_does(call_macro):
    def check(adapter, **config):
        context = {
            "target": {"type": adapter},
            "config": {"materialized": "incremental", "unique_key": "id"} | config,
            "this": {"identifier": "orders"},
            "execute": True,
        }
        call_macro("check_merge_config", context=context, key=["id"], added_columns=["is_deleted"])

    check("databricks", skip_matched_step="false")
    check("spark", incremental_strategy="merge", not_matched_by_source_action="delete")
    with pytest.raises(Exception, match="does not merge by id"):
        check("spark")
    with pytest.raises(Exception, match="The config not_matched_by_source_action"):
        check("databricks", not_matched_by_source_action="delete")


@pytest.mark.integration
def test_the_commands_ask_dbt_for_names_only_if_the_project_renames(tmp_path, monkeypatch):
    package = tmp_path / "dbt_packages/resequencer"
    (package / "models").mkdir(parents=True)
    (package / "dbt_project.yml").write_text("name: resequencer")
    (tmp_path / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    (package / "models/resequencer__released.sql").write_text("select 1")
    shutil.copy(ROOT / "profiles.yml", tmp_path)
    monkeypatch.setenv("RESEQUENCER_SCHEMA", "shop")
    renaming = {"resequencer": {"+schema": "ordering", "resequencer__released": {"+alias": "in_order"}}}
    for models, named in (({}, {}), (renaming, {"resequencer__released": "shop_ordering.in_order"})):
        project = {
            "name": "shop",
            "profile": "resequencer",
            "flags": {"send_anonymous_usage_stats": False},
            "models": models,
        }
        (tmp_path / "dbt_project.yml").write_text(yaml.safe_dump(project))
        assert named_by_dbt(tmp_path, [f"--profiles-dir={tmp_path}"]) == named


VECTORS = "delta.enableDeletionVectors"


def on_databricks(sent=None, properties=(), partitions="[]", **config):
    def run_query(sql):
        sent.append(sql)
        rows = list(properties) if sql.startswith("show") else [{"partitionColumns": partitions}]
        return SimpleNamespace(rows=rows)

    return {
        "target": {"type": "databricks"},
        "config": {"materialized": "incremental"} | config,
        "model": {"name": "ordered", "resource_type": "model"},
        "flags": {"WHICH": "run"},
        "this": "ordered",
        "execute": True,
        "run_query": run_query,
    }


def test_a_table_on_databricks_lets_no_two_merges_commit_and_keeps_statistics(call_macro):
    def changes(columns, **table):
        types, sent = {f"c{number}": "int" for number in range(columns)}, []
        call_macro("prepare_databricks_table", context=on_databricks(sent, **table), types=types)
        return [sql.partition("ordered ")[2] for sql in sent if sql.startswith(("alter", "analyze"))]

    assert changes(32) == []
    assert changes(32, properties=[(VECTORS, "true")]) == [f"set tblproperties ('{VECTORS}' = 'false')"]
    assert changes(32, properties=[(VECTORS, "true")], partitions='["verdict"]') == []
    assert changes(33) == [
        "set tblproperties ('delta.dataSkippingNumIndexedCols' = '-1')",
        "compute delta statistics",
    ]
    assert changes(33, tblproperties={"delta.dataSkippingStatsColumns": "c1"}) == []
    with pytest.raises(Exception, match="two concurrent runs could both commit"):
        changes(0, tblproperties={VECTORS: True})


def test_store_sets_no_layout_and_refuses_iceberg_on_databricks(call_macro):
    parsing = on_databricks() | {"execute": False}
    assert call_macro("statistics_config", context=parsing, store="delta", columns=["_run"]) == {}
    with pytest.raises(Exception, match="merges only into Delta tables"):
        call_macro("configure_store", context=on_databricks(), store="iceberg", key="_row_key")
