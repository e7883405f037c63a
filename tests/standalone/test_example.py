"""The example project prints the results that the manual shows."""

import re
import shutil
import subprocess

import pytest
import yaml
from tests.support.manual import ROOT, blocks, first_table, read
from tests.support.user_project import PACKAGE


def assert_prints_the_manual_s_tables(output):
    def printed(model):
        return first_table(output.split(f"\n{model}: ")[-1].replace("2026-01-31 ", "").replace(":00 ", " "))

    states = read("docs/model/state-tables.md")
    for model, page in {
        "ordered_scans": read("README.md").split("after two runs")[1],
        "ordered_events": read("docs/model/resequence.md").split("rows of order 7")[1],
        "stock": read("docs/model/accumulate.md"),
        "customers": states.split("```sql")[1],
        "customer_history": states.split("takes the same arguments")[1],
    }.items():
        wanted, found = first_table(page), printed(model)
        assert [
            [row[found[0].index(name)] for name in wanted[0]] for row in found if "paris" not in row
        ] == wanted
    assert printed("stock_by_arrival")[-1] == ["lamp", "3", "2", "12"]
    assert printed("order_gaps")[1:] == [["paris", "8", "2", "3", "skipped"]]

    for model, rows in {
        "next_expected_scans": [["A", "4", "0"], ["B", "4", "1"]],
        "complete_parcels": [["A", "3", "0", "true"], ["B", "", "1", "false"]],
        "missing_scans": [["B", "4", "4", "open"]],
        "bypassed_scans": [["A", "3", "duplicate"], ["B", "2", "late"]],
    }.items():
        assert [row[:4] for row in printed(model)[1:]] == rows


def test_the_example_builds(user):
    for page, model in {
        "README.md": "scans/ordered_scans",
        "docs/model/resequence.md": "ordered_events",
        "docs/model/accumulate.md": "stock/stock",
    }.items():
        assert blocks(read(page), "sql")[0] == read(f"standalone/example/models/{model}.sql")
    user.models(own="select 1")
    assert [one.node.name for one in user.dbt("compile")] == ["own"], "the package includes no model"

    (user.root / "models/own.sql").unlink()
    shutil.copytree(
        PACKAGE / "example", user.root, ignore=shutil.ignore_patterns("profiles.yml"), dirs_exist_ok=True
    )
    # The contract and the unit test of accumulate share this build.
    properties = yaml.safe_load(blocks(read("docs/model/model-properties.md"), "yaml")[2])
    own = yaml.safe_load(read("standalone/example/models/stock/stock.yml"))
    (contract,), stock = properties["models"], own["models"][1]
    stock |= {"columns": contract["columns"], "config": stock["config"] | contract["config"]}
    (user.root / "models/stock/stock.yml").write_text(yaml.safe_dump(properties | own))
    user.dbt(
        "build", "--profile", "shop", "--select", "+stock", "--empty", "--exclude-resource-type", "unit_test"
    )
    assert user.rows("select * from {s}.stock") == []
    assert [one.status for one in user.dbt("build", "--profile", "shop")].count("pass") == 8
    first = user.log
    user.dbt("run", "--profile", "shop", "--select", "scans+", "--vars", "{load: 2}")
    assert [*user.row_warnings, *(line for line in first + user.log if "Warning" in line)] == []
    assert_prints_the_manual_s_tables("\n" + "\n".join([*first, *user.log]) + "\n")


@pytest.mark.long(part="standalone")
def test_make_example():
    # An outer make would pass pytest's ARGS on to dbt.
    command = ["make", "example", "ARGS="]
    output = subprocess.check_output(command, cwd=ROOT, text=True, stderr=subprocess.STDOUT, umask=0o077)
    assert_prints_the_manual_s_tables(output)
    # Java prints these warnings for options that Spark's launcher always adds.
    unavoidable = {
        "WARNING: Using incubator modules: jdk.incubator.vector",
        "WARNING: package sun.security.action not in java.base",
    }
    assert set(re.findall(r".*(?:WARN[^=]|ERROR[^=]|log level|log4j).*", output)) <= unavoidable
    tables = list((ROOT / "target/example").rglob("*.parquet"))
    assert tables
    assert [file for file in tables if file.stat().st_mode & 0o077] == []
