"""dbt's usual configs, which another project gives to the whole package."""

import json
import shutil
from types import SimpleNamespace
from unittest.mock import patch

import pytest
import yaml
from tests.support.manifests import load
from tests.support.project import ROOT, Project, copy_of_project
from tests.support.records import message

LEDGER = "model.resequencer.resequencer__ledger"
ONLY_IN_PRODUCTION = "{{ ({} if target.name == 'prod' else {'+enabled': false}) | as_native }}"
# Spark's own catalog has no grants.
GRANTS = """
{% macro spark__apply_grants(relation, grant_config, should_revoke) %}
    {% do log('grants on ' ~ relation.identifier ~ ': ' ~ grant_config.select, info=true) if grant_config %}
{% endmacro %}
"""
# It stands for a user's model that runs while the package's does.
TWO_READERS = """
{% if model.name == 'resequencer__ledger' %}
    create table if not exists {{ this.schema }}.two_readers using parquet as
    with ids as (select uuid() as id) select id from ids union select id from ids
{% endif %}
"""


def project_with(folder, configs):
    root = folder / "shop"
    package = copy_of_project(root / "dbt_packages/resequencer")
    (root / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    for test in (ROOT / "tests").glob("*.sql"):
        shutil.copy(test, package / "tests")
    settings = {"name": "shop", "profile": "resequencer", "flags": {"send_anonymous_usage_stats": False}}
    for name, text in {
        "dbt_project.yml": yaml.safe_dump(settings | {"models": {"resequencer": configs}}),
        "models/unrelated.sql": "select 1 as id",
        "macros/grants.sql": GRANTS,
    }.items():
        (root / name).parent.mkdir(exist_ok=True)
        (root / name).write_text(text)
    return Project.in_folder(folder, root=root, has_fixed_files=True, variables={"as_of": "newest"})


def properties(project, table):
    return dict(project.query(f"show tblproperties {{s}}.resequencer__{table}"))


@pytest.fixture(scope="module")
def configured(lake, tmp_path_factory):
    """A lake after two runs. The second has --full-refresh, and finds the arrivals without a property and a comment."""
    folder = tmp_path_factory.mktemp("configs")
    configs = {
        "+full_refresh": False,
        "+tblproperties": {"team": "Bob's", "delta.logRetentionDuration": "interval 9 days"},
        "+persist_docs": {"relation": True, "columns": True},
        "+grants": {"select": ["analyst"]},
        "+location_root": str(folder / "tables"),
        "+pre-hook": TWO_READERS,
    }
    project = project_with(folder, configs)
    selected = ("--select", "+resequencer__released", "unrelated")
    project.land("a.json", [message(1, 0)])
    project.run(*selected)

    project.query(
        "alter table {s}.resequencer__arrivals unset tblproperties (delta.deletedFileRetentionDuration)"
    )
    project.query("alter table {s}.resequencer__arrivals alter column kind comment 'outdated'")
    project.land("b.json", [message(2, 1)])
    with project.captured_logs() as lines:
        project.run("--full-refresh", *selected)
    return SimpleNamespace(project=project, lines=lines, tables=folder / "tables")


def test_full_refresh_false_protects_the_ledger(configured):
    released = "select sequence_number, batch_id from {s}.resequencer__released order by 1"
    assert configured.project.query(released) == [(1, 1), (2, 2)]


@pytest.mark.parametrize(
    ("ledger", "messagebox", "command", "flag", "expected"),
    [
        (None, None, "run", True, True),
        (None, None, "run", False, False),
        (False, None, "run", True, False),
        (None, False, "build", True, False),
        (True, None, "run", False, True),
        (True, True, "test", False, False),
    ],
)
def test_the_config_wins_over_the_flag(call_macro, ledger, messagebox, command, flag, expected):
    nodes = {
        LEDGER: {"config": {"full_refresh": ledger}},
        "model.resequencer.resequencer__messagebox": {"config": {"full_refresh": messagebox}},
    }
    context = {"graph": {"nodes": nodes}, "flags": SimpleNamespace(WHICH=command, FULL_REFRESH=flag)}
    assert call_macro("is_full_refresh", context=context) is expected


@pytest.mark.parametrize("table", ["ledger", "arrivals"])
def test_the_projects_properties_join_the_packages(configured, table):
    stored = properties(configured.project, table)
    assert stored["team"] == "Bob's"
    assert stored["delta.logRetentionDuration"] == "interval 9 days"
    assert stored["delta.deletedFileRetentionDuration"] == "interval 86400 seconds"


@pytest.mark.parametrize(("table", "commits"), [("resequencer__ledger", 1), ("resequencer__arrivals", 3)])
def test_only_changed_descriptions_are_committed(configured, table, commits):
    project = configured.project
    history = project.query(f"describe history {{s}}.{table}")
    assert len([row for row in history if row.operation.startswith("CHANGE COLUMN")]) == commits
    columns = project.manifest.nodes[f"model.resequencer.{table}"].columns
    stored = {row[0]: row[2] for row in project.query(f"describe {{s}}.{table}") if row[0] in columns}
    assert stored == {name: columns[name].description for name in stored} != {}


def test_every_run_applies_the_grants(configured):
    assert [line for line in configured.lines if "resequencer__released" in line and "UNCHANGED" in line]
    for name in ("released", "ledger"):
        assert f"grants on resequencer__{name}: ['analyst']" in configured.lines


def test_a_copy_of_the_location_root_stops_the_run(configured, tmp_path):
    assert {one.name for one in configured.tables.iterdir()} == {
        "resequencer__arrivals",
        "resequencer__ledger",
    }
    copy = shutil.copytree(configured.tables, tmp_path / "copy")
    with patch.dict(configured.project.manifest.nodes[LEDGER].config._extra, location_root=str(copy)):
        assert f"has been copied or moved to file:{copy}" in configured.project.start_error()


def test_a_users_with_clause_is_computed_once_while_the_ledger_builds(configured):
    assert len(configured.project.query("select id from {s}.two_readers")) == 1


def test_a_disabled_package_has_no_models_hooks_or_tests(lake, tmp_path):
    manifest = load(project_with(tmp_path, ONLY_IN_PRODUCTION).saved_manifest())
    assert [node.name for node in manifest.nodes.values() if node.config.enabled] == ["unrelated"]
    assert not manifest.unit_tests
    assert "operation.resequencer.resequencer-on-run-start-0" in manifest.disabled


def test_enabling_every_model_is_refused_with_the_way_that_works(lake, tmp_path):
    said = project_with(tmp_path, {"+enabled": True}).start_error()
    assert "remove +enabled: true" in said
    assert f"resequencer: {json.dumps(ONLY_IN_PRODUCTION)}" in said
