"""`integration_tests` in environments with other versions of dbt and Spark, and with other adapters."""

import json
import os
import shutil
import subprocess

import pytest
import yaml
from tests.support.environments import ROOT, environment_with
from tests.support.java import COMPILES_ONCE

pytestmark = pytest.mark.long(part="versions")

# The bundled adapter needs these.
LIBRARIES = ("dbt-spark==1.11.0", "filelock", "wcmatch", "webencodings", "pyarrow==20.0.0", "pandas<3")
VERSIONS = [("dbt-core~=1.11.0", "pyspark==4.0.5"), ("dbt-core~=1.12.0", "pyspark==4.2.0")]
OUTPUTS = {
    "databricks": {"host": "127.0.0.1", "http_path": "/none", "token": "none", "catalog": "main"},
    "glue": {"role_arn": "none", "region": "us-east-1", "workers": 2, "worker_type": "G.1X", "location": "s3://none"},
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


@pytest.mark.parametrize("versions", VERSIONS, ids=" ".join)
def test_the_project_builds_twice_on_stock_dbt_spark(root, versions):
    dbt = environment_with(*versions, *LIBRARIES) / "dbt"
    assert "6 arrived: 4 released, 2 bypassed" in called([dbt, "build"], root)
    with (root / "seeds/order_changes.csv").open("a") as seed:
        seed.write("7,order-1,3,shipped,2026-01-01 00:40:00\n")
    assert "batch 2: 1 arrived: 1 released, 0 bypassed" in called([dbt, "build"], root)


@pytest.mark.parametrize("versions", VERSIONS, ids=" ".join)
def test_the_bundled_adapter_reads_files_and_tracks_deliveries(root, versions):
    dbt = environment_with(*versions, *LIBRARIES) / "dbt"
    shutil.copy(ROOT / "profiles.yml", root)
    settings = {
        "arrivals_relation": None,
        "arrivals_cursor": None,
        "rulesets": [{"name": "all", "delivery": "acknowledged"}],
    }
    for name in ("landing", "deliveries"):
        (root / name).mkdir()
        settings[name] = {"format": "csv", "path": name}
    run = [
        dbt,
        "run",
        "-s",
        "+order_events",
        "--vars",
        json.dumps({f"resequencer__{name}": value for name, value in settings.items()}),
    ]
    (root / "landing/a.csv").write_text(
        "message_id;sequence_id;sequence_number;arrived_at\nb;s;2;2026-01-01\na;s;1;2026-01-01\n"
    )
    assert "2 arrived: 1 released" in called(run, root, PYTHONPATH=str(ROOT / "python"))
    (root / "deliveries/a.csv").write_text("message_id,outcome,at\na,delivered,2026-01-02\n")
    assert "0 arrived: 1 released" in called(run, root, PYTHONPATH=str(ROOT / "python"))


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
