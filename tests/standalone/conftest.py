"""These tests also run without the fixtures above this folder, in environments with another Spark."""

import os
import sys

import pytest
from pyspark.sql import SparkSession
from tests.support.user_project import FILE_FORMAT, UserProject

EXTENSIONS = {
    "delta": {
        "spark.sql.extensions": "io.delta.sql.DeltaSparkSessionExtension",
        "spark.sql.catalog.spark_catalog": "org.apache.spark.sql.delta.catalog.DeltaCatalog",
        "spark.databricks.delta.snapshotPartitions": "1",
    },
    "iceberg": {
        "spark.sql.extensions": "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions",
        "spark.sql.catalog.spark_catalog": "org.apache.iceberg.spark.SparkCatalog",
        "spark.sql.catalog.spark_catalog.type": "hadoop",
    },
}


@pytest.fixture(scope="session")
def spark(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("spark")
    if "RESEQUENCER_TEST_FORMAT" not in os.environ:
        from tests.support.project import Project

        request.getfixturevalue("lake")
        Project.in_folder(folder).start_spark()
        return SparkSession.active()
    os.environ.update(SPARK_LOCAL_IP="127.0.0.1", PYSPARK_PYTHON=sys.executable)
    settings = {
        "spark.ui.enabled": "false",
        "spark.sql.shuffle.partitions": "2",
        # Spark 3.5 would store a plain seed with Hive, which Iceberg's session lacks.
        "spark.sql.legacy.createHiveTableByDefault": "false",
        "spark.sql.warehouse.dir": str(folder),
        "spark.sql.catalog.spark_catalog.warehouse": str(folder),
    }
    if FILE_FORMAT == "delta":
        # Delta cannot replace a partitioned table twice in the catalog in memory. dbt-spark itself uses Hive's.
        settings |= {
            "spark.sql.catalogImplementation": "hive",
            "spark.hadoop.javax.jdo.option.ConnectionURL": f"jdbc:derby:{folder}/metastore;create=true",
            "spark.hadoop.hive.metastore.disallow.incompatible.col.type.changes": "false",
        }
    return SparkSession.builder.config(map=settings | EXTENSIONS[FILE_FORMAT]).getOrCreate()


@pytest.fixture
def user(spark, tmp_path):
    return UserProject(spark, tmp_path)


@pytest.fixture
def session_settings(spark):
    """Changes settings of the session until the test ends."""
    before = {}

    def change(settings):
        for name, value in settings.items():
            before.setdefault(name, spark.conf.get(name))
            spark.conf.set(name, value)

    yield change
    change(dict(before))
