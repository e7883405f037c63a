"""The whole output of `dbt build` in `integration_tests`, on stock dbt-spark."""

import json
import os
import re
import shutil
import subprocess
import sys

import pytest
import yaml
from tests.support.java import COMPILES_ONCE
from tests.support.manual import ROOT, blocks, read
from tests.support.records import message

pytestmark = pytest.mark.long(part="stock")

BUILD = f"'{sys.executable}' -W ignore::RuntimeWarning -m dbt.cli.main build"


@pytest.fixture
def root(tmp_path):
    ignored = shutil.ignore_patterns(
        "target", "dbt_packages", "metastore_db", "spark-warehouse", "package-lock.yml"
    )
    root = shutil.copytree(ROOT / "integration_tests", tmp_path / "shop", ignore=ignored)
    (root / "packages.yml").write_text(yaml.safe_dump({"packages": [{"local": str(ROOT)}]}))
    yield root
    shutil.rmtree(root / ".venv", ignore_errors=True)


def output_of(script, root):
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("RESEQUENCER", "SPARK", "PY"))
    }
    quick = {"SPARK_SUBMIT_OPTS": f"{COMPILES_ONCE} -Dspark.databricks.delta.snapshotPartitions=1"}
    done = subprocess.run(
        ["bash", "-c", script],
        cwd=root,
        env=inherited | quick,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    with (root / "output.txt").open("a") as kept:
        kept.write(done.stdout)
    assert done.returncode == 0, done.stdout[-6000:]
    return done.stdout


def assert_quiet(output):
    assert not re.search(r"^\s+at \S+\(|Traceback| ERROR |\[.*WARNING", output, re.MULTILINE), output
    # Hive warns when a session first writes any table, and Delta when dbt replaces or merges a user's model.
    of_any_project = "SessionState|(OptimisticTransaction|DeltaLog): Change in the table id|MapPartitionsRDD"
    # Two of dbt's threads may cache the log of one Delta table at once.
    of_any_project += r"|BlockManager: Block \w+ already exists"
    assert not re.search(rf":\d\d WARN (?!{of_any_project})", output.partition("on-run-start")[2]), output
    assert len(output.splitlines()) <= 120, output


def install_package(root):
    (root / "dbt_packages").mkdir()
    (root / "dbt_packages/resequencer").symlink_to(ROOT)


def test_two_builds_from_a_model_are_quiet(root):
    install_package(root)
    for batch in (1, 2):
        output = output_of(BUILD, root)
        assert f"batch {batch}: " in output
        assert "WARN=0 ERROR=0" in output
        assert_quiet(output)
        with (root / "seeds/order_changes.csv").open("a") as seed:
            seed.write("7,order-1,3,shipped,2026-01-01 00:40:00\n")


def test_a_bad_record_in_a_file_warns_once(root):
    install_package(root)
    landing = "{resequencer__arrivals_relation: null, resequencer__arrivals_cursor: null, resequencer__landing: {path: in, format: json}}"
    (root / "in").mkdir()
    for batch, (records, warnings) in enumerate(
        [([message(1, 0), "bad"], 1), ([message(2, 1), message(3, 2)], 0)]
    ):
        for place, record in enumerate(records):
            (root / f"in/{batch}-{place}.json").write_text(json.dumps(record) + "\n")
        output = output_of(f"{BUILD} --select package:resequencer --vars '{landing}'", root)
        assert f"WARN={warnings} ERROR=0" in output
        assert output.count("The commonest failure") == warnings
        assert_quiet(output)


def test_the_script_for_ci_builds_the_project_and_its_site(root):
    (script,) = [block for block in blocks(read("docs/ledger/operations.md"), "sh") if "dbt deps" in block]
    profile = root / "profiles.yml"
    profile.write_text(profile.read_text().replace("# spark.jars.packages", "spark.jars.packages"))
    assert "6 arrived: 4 released" in output_of(script, root)
    assert "model.resequencer_integration_tests.order_events" in (root / "artifacts/lineage.html").read_text()
