"""The tests of `standalone/` on other versions of Spark, other adapters and dbt v2, without any of our Python."""

import os
import re
import subprocess

import pytest
import yaml
from tests.support.environments import OLDER_DBT, ROOT, environment_with, spark_variables
from tests.support.every_macro import write_models
from tests.support.java import FEW_ROWS, SHORT_LIFE
from tests.support.user_project import PACKAGE, merged_by

JARS = {
    ("3.5.10", "delta"): ["io.delta:delta-spark_2.12:3.3.3", "io.delta:delta-storage:3.3.3"],
    ("3.5.10", "iceberg"): ["org.apache.iceberg:iceberg-spark-runtime-3.5_2.12:1.12.0"],
    ("4.3.0", "delta"): ["io.delta:delta-spark_4.3_2.13:4.5.0", "org.apache.spark:spark-avro_2.13:4.3.0"],
}
ADAPTERS = {"databricks": "dbt-databricks>=1.12", "fabricspark": "dbt-fabricspark~=1.13.10"}
# Later versions have no wheel, and their build downloads a binary.
DBT_V2 = "dbt==2.0.0rc196"
OFFLINE = {"DBT_SEND_ANONYMOUS_USAGE_STATS": "false", "DBT_DISABLE_VERSION_CHECK": "1", "DO_NOT_TRACK": "1"}

pytestmark = pytest.mark.long(part="standalone")


def run(*command, cwd=ROOT, **variables):
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("RESEQUENCER", "SPARK", "PY"))
    }
    done = subprocess.run(
        command, cwd=cwd, env=inherited | OFFLINE | variables, capture_output=True, text=True
    )
    lines = (
        line[:400] for line in (done.stdout + done.stderr).splitlines() if not re.match(r"E?\s+at ", line)
    )
    assert done.returncode == 0, "\n".join(lines)


def run_tests(commands, *selection, java=f"{SHORT_LIFE} {FEW_ROWS}", **variables):
    options = ["-o", "addopts=", "--confcutdir", "tests/standalone", "--tb=short", "--show-capture=no"]
    # One Spark runs all tests. With its default of 1 GB, it would spend most of its time collecting garbage.
    variables["SPARK_DRIVER_MEMORY"] = "4g"
    run(commands / "pytest", *options, "--disable-warnings", *selection, SPARK_SUBMIT_OPTS=java, **variables)


def with_adapter(name):
    return environment_with(ADAPTERS[name], OLDER_DBT, "pyspark==4.1.3", "filelock", "pytest")


@pytest.mark.parametrize(("version", "file_format"), JARS)
def test_the_macros_run_on_stock_dbt_spark(version, file_format):
    dbt = OLDER_DBT if version < "4" else "dbt-core~=1.12.0"
    commands = environment_with(dbt, "dbt-spark~=1.11.0", f"pyspark=={version}", "filelock", "pytest")
    # These tests create and merge tables. Iceberg's catalog has no views.
    selection = [
        "tests/standalone",
        "-m",
        "not long",
        "-k",
        "incremental" if file_format == "iceberg" else "",
    ]
    # The oldest Spark also compiles its queries, as it does for users.
    java = {"java": SHORT_LIFE} if (version, file_format) == ("3.5.10", "delta") else {}
    run_tests(
        commands,
        *selection,
        **java,
        RESEQUENCER_TEST_FORMAT=file_format,
        **spark_variables(commands, JARS[version, file_format]),
    )


@pytest.mark.parametrize("adapter", ADAPTERS)
def test_the_macros_run_through_another_adapter(adapter):
    file = "tests/standalone/on_another_adapter.py"
    commands = with_adapter(adapter)
    spark = spark_variables(commands, ["io.delta:delta-spark_4.1_2.13:4.4.0"])
    run_tests(commands, file, RESEQUENCER_TEST_FORMAT="delta", RESEQUENCER_TEST_ADAPTER=adapter, **spark)


def test_dbt_v2_compiles_the_same_sql(tmp_path):
    def compiled(commands, root, *flags):
        (root / "models").mkdir(parents=True)
        (root / "macros").mkdir()
        write_models(root, "'raw.events'", merged_by)
        # dbt's own macro would ask the warehouse.
        (root / "macros/first_run.sql").write_text(
            "{% macro is_incremental() %}{{ return(false) }}{% endmacro %}"
        )
        output = {"type": "databricks", "host": "127.0.0.1", "http_path": "/none", "token": "none", "catalog": "main", "schema": "shop"}  # fmt: skip
        for name, settings in {
            "dbt_project": {"name": "shop", "profile": "shop"},
            "packages": {"packages": [{"local": str(PACKAGE)}]},
            "profiles": {"shop": {"target": "one", "outputs": {"one": output}}},
        }.items():
            (root / f"{name}.yml").write_text(yaml.safe_dump(settings))
        for command in (["deps"], ["parse"], ["compile", "--no-introspect", *flags]):
            run(commands / "dbt", *command, cwd=root)
        files = root.glob("target/compiled/shop/models/*.sql")
        return {file.name: re.sub('"id":[0-9]+', "", file.read_text()).split() for file in files}

    wanted = compiled(with_adapter("databricks"), tmp_path / "v1", "--no-populate-cache")
    assert len(wanted) == 10
    assert compiled(environment_with(DBT_V2), tmp_path / "v2") == wanted
