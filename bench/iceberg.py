"""Times an incremental `latest_state` on Iceberg and stock dbt-spark: a first load, then batches of changes.

A time is dbt's compile and execute time of the model, on one running Spark. The input is an Iceberg table.
Each run reads the newest stored load again, so batch 1 also reads the whole first load.
With --arrivals, it times the row long-number on Iceberg instead.
"""

import argparse
import os
import re
from pathlib import Path
from tempfile import TemporaryDirectory

from pyspark.sql import SparkSession

from bench.feed import IcebergFeed
from bench.lake import ROOT, Lake
from bench.long_history import LongHistory
from bench.macro import model_seconds, user_project

_PROFILE = "resequencer: {outputs: {default: {type: spark, method: session, host: NA, schema: macro}}}"
_MODEL = """
{{ config(materialized='incremental', file_format='iceberg', incremental_strategy='merge', unique_key=['id']) }}
{{ resequencer.latest_state('macro.changes', key=['id'], order_by=['lsn'], deleted_when="op = 'D'", loaded_at='loaded_at') }}
"""


def _start_spark(home: Path, jar: Path) -> SparkSession:
    os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
    return SparkSession.builder.config(
        map={
            "spark.master": "local[2]",
            "spark.driver.memory": "2g",
            "spark.driver.host": "127.0.0.1",
            "spark.driver.bindAddress": "127.0.0.1",
            "spark.driver.extraClassPath": str(jar.resolve()),
            "spark.ui.enabled": "false",
            "spark.ui.showConsoleProgress": "false",
            "spark.log.level": "ERROR",
            "spark.sql.shuffle.partitions": "2",
            "spark.sql.warehouse.dir": str(home / "warehouse"),
            "spark.sql.extensions": "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions",
            "spark.sql.catalog.spark_catalog": "org.apache.iceberg.spark.SparkCatalog",
            "spark.sql.catalog.spark_catalog.type": "hadoop",
            "spark.sql.catalog.spark_catalog.warehouse": str(home / "warehouse"),
        }
    ).getOrCreate()


def _load_keys(spark: SparkSession, keys: int) -> None:
    spark.sql("create schema if not exists macro")
    spark.range(keys).selectExpr(
        "id", "0L as lsn", "'I' as op", "md5(string(id)) as payload", "0L as loaded_at"
    ).writeTo("macro.changes").using("iceberg").create()


def _load_batch(spark: SparkSession, keys: int, changes: int, batch: int) -> None:
    """Change scattered keys: 5% are deletes, and 10% are late. The batch's number keeps each lsn unique."""
    spark.range(changes).toDF("n").selectExpr(
        f"pmod(xxhash64(n, {batch}), {keys}) as id",
        f"1000 * (n + {changes}L * ({batch} + if(n % 10 = 1, -1, 1))) + {batch} as lsn",
        "if(n % 20 = 0, 'D', 'U') as op",
        f"md5(n || '-{batch}') as payload",
        f"{batch}L as loaded_at",
    ).writeTo("macro.changes").append()


def _check_rows(spark: SparkSession) -> None:
    """Stop unless the model equals a rebuild in plain SQL, with the deleted keys."""
    stored = spark.sql("select id, lsn, payload, is_deleted from macro.latest")
    rebuilt = spark.sql(
        "select id, max(lsn), max_by(payload, lsn), max_by(op, lsn) = 'D' from macro.changes group by id"
    )
    if wrong := stored.exceptAll(rebuilt).union(rebuilt.exceptAll(stored)).take(3):
        raise SystemExit(f"The model differs from a rebuild: {wrong}")
    print(f"{stored.where('not is_deleted').count()} live rows, equal to a rebuild")


def _check_scans(spark: SparkSession, compiled: str, cursor: int) -> None:
    """Stop unless the model's plan hands the cursor's filter to every Iceberg scan of the input."""
    plan = spark.sql(f"explain {compiled}").collect()[0][0]
    scans = re.findall(r"BatchScan \S*macro\.changes\b.*", plan)
    if not scans or not all(re.search(rf"filters=.*loaded_at >= {cursor}\b", scan) for scan in scans):
        raise SystemExit(f"The cursor's filter does not reach Iceberg: {scans or plan}")
    print(f"loaded_at >= {cursor} reaches every scan of the input ({len(scans)})")


def _time_state(lake: Lake, keys: int, changes: int, batches: int) -> None:
    """Print the time of each run, then check the rows and the last run's plan."""

    def run(label: str) -> None:
        print(f"{label}: {model_seconds(lake, lake.project):.1f} s", flush=True)

    _load_keys(lake.spark, keys)
    run(f"first load of {keys} keys")
    for batch in range(1, batches + 1):
        _load_batch(lake.spark, keys, changes, batch)
        run(f"batch {batch} of {changes} changes")
    run("nothing new")
    _check_rows(lake.spark)
    _check_scans(lake.spark, (lake.target() / "compiled/user/models/latest.sql").read_text(), batches)


def main() -> None:
    """Run the benchmark that the arguments select."""
    parser = argparse.ArgumentParser(prog="python -m bench.iceberg", description=__doc__)
    parser.add_argument("jar", type=Path, help="iceberg-spark-runtime for the installed Spark")
    parser.add_argument("--keys", type=int, default=200_000)
    parser.add_argument("--changes", type=int, default=10_000, help="rows in each batch")
    parser.add_argument("--batches", type=int, default=4)
    parser.add_argument("--arrivals", type=int, help="rows in the shorter history of long-number")
    asked = parser.parse_args()
    if not asked.jar.is_file():
        parser.error(f"{asked.jar} is not a file")
    if min(asked.keys, asked.changes) < 1 or not 0 <= asked.batches < 1000:
        parser.error("--keys and --changes must be positive, and --batches from 0 to 999")

    with TemporaryDirectory() as folder, _start_spark(home := Path(folder), asked.jar):
        (home / "profiles.yml").write_text(_PROFILE)
        project = user_project(home / "latest", _MODEL)
        lake = Lake(home, profiles=home, project=project)
        if asked.arrivals:
            (measure,) = LongHistory(lake, asked.arrivals, 3, ROOT, IcebergFeed).measure(["long-number"])
            print(f"{measure.what}: {measure.ratio:.2f} times as long as {measure.against}")
        else:
            _time_state(lake, asked.keys, asked.changes, asked.batches)


if __name__ == "__main__":
    main()
