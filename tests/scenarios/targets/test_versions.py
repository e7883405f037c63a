"""`integration_tests` in environments with other versions of dbt and Spark, and with other adapters."""

import json
import os
import shutil
import subprocess

import pytest
import yaml
from tests.support.environments import OLDER_DBT, ROOT, environment_with, spark_variables
from tests.support.java import COMPILES_ONCE

pytestmark = pytest.mark.long(part="versions")

OUTPUTS = {
    "databricks": {"host": "127.0.0.1", "http_path": "/none", "token": "none", "catalog": "main"},
    "fabricspark": {
        "method": "livy", "livy_mode": "local", "livy_url": "http://127.0.0.1:9", "lakehouse": "shop", "spark_config": {"name": "none"},
    },
}  # fmt: skip


@pytest.fixture
def root(tmp_path):
    ignored = shutil.ignore_patterns("target", "dbt_packages", "metastore_db", "spark-warehouse")
    root = shutil.copytree(ROOT / "integration_tests", tmp_path / "shop", ignore=ignored)
    (root / "dbt_packages").mkdir()
    (root / "dbt_packages/resequencer").symlink_to(ROOT)
    return root


def called(command, root, **more):
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("RESEQUENCER", "SPARK", "PYSPARK", "PYTHON"))
    }
    quick = {
        "SPARK_LOCAL_IP": "127.0.0.1",
        "SPARK_SUBMIT_OPTS": COMPILES_ONCE,
        "AWS_EC2_METADATA_DISABLED": "true",
    }
    done = subprocess.run(command, cwd=root, env=inherited | quick | more, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-1000:]
    return done.stdout


@pytest.mark.parametrize("version", ["4.0.5", "4.1.3"])
def test_the_project_builds_twice_on_stock_dbt_spark(root, version):
    commands = environment_with(OLDER_DBT, "dbt-spark~=1.11.0", f"pyspark=={version}")
    spark = spark_variables(commands, [f"io.delta:delta-spark_{version[:3]}_2.13:4.4.0"])
    assert "6 arrived: 4 released, 2 bypassed" in called([commands / "dbt", "build"], root, **spark)
    with (root / "seeds/order_changes.csv").open("a") as seed:
        seed.write("7,order-1,3,shipped,2026-01-01 00:40:00\n")
    assert "batch 2: 1 arrived: 1 released, 0 bypassed" in called([commands / "dbt", "build"], root, **spark)


@pytest.mark.parametrize("adapter", OUTPUTS)
def test_the_project_parses_with_another_adapter(root, adapter):
    output = {"type": adapter, "schema": "shop", **OUTPUTS[adapter]}
    (root / "profiles.yml").write_text(
        yaml.safe_dump({"resequencer": {"target": "one", "outputs": {"one": output}}})
    )
    called([environment_with(f"dbt-{adapter}") / "dbt", "parse"], root)
    manifest = json.loads((root / "target/manifest.json").read_text())
    assert manifest["metadata"]["adapter_type"] == adapter
    assert (
        manifest["nodes"]["model.resequencer.resequencer__ledger"]["config"]["materialized"]
        == "resequencer_state"
    )
