"""The tests of `standalone/` on other versions of Spark, without any of our Python."""

import os
import shutil
import subprocess

import pytest
from tests.support.environments import ROOT, environment_with
from tests.support.java import COMPILES_ONCE

from resequencer.setup.maven import download

# From Spark 3.5.6 on, Delta 3.3.2 cannot run dbt's `create or replace table` (delta-io/delta#4671).
JARS = {
    ("3.5.5", "delta"): ["io.delta:delta-spark_2.12:3.3.2", "io.delta:delta-storage:3.3.2"],
    ("3.5.5", "iceberg"): ["org.apache.iceberg:iceberg-spark-runtime-3.5_2.12:1.10.0"],
    ("4.2.1", "delta"): [],
}


@pytest.mark.long(part="standalone")
@pytest.mark.parametrize(("version", "file_format"), JARS)
def test_the_macros_run_on_stock_dbt_spark(tmp_path, version, file_format):
    commands = environment_with(
        "dbt-core~=1.11.0", "dbt-spark==1.11.0", f"pyspark=={version}", "filelock", "pytest"
    )
    (ivy,) = commands.parent.glob("lib/*/site-packages/pyspark/jars/ivy-*.jar")
    if coordinates := JARS[version, file_format]:
        download(shutil.which("java"), ivy, coordinates, tmp_path, transitive=False, settings=None)
    environment = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("RESEQUENCER", "SPARK", "PY"))
    }
    environment |= {
        "RESEQUENCER_TEST_FORMAT": file_format,
        "SPARK_SUBMIT_OPTS": COMPILES_ONCE,
        "SPARK_DIST_CLASSPATH": f"{tmp_path}/*",
    }
    # These tests create and merge tables. Iceberg's catalog has no views.
    selected = "incremental" if file_format == "iceberg" else ""
    options = [
        "-o",
        "addopts=",
        "--confcutdir",
        "tests/standalone",
        "--tb=short",
        "--show-capture=no",
        "-m",
        "not long",
        "-k",
        selected,
    ]
    done = subprocess.run(
        [commands / "pytest", *options, "tests/standalone"],
        cwd=ROOT,
        env=environment,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, "\n".join(line[:400] for line in (done.stdout + done.stderr).splitlines())
