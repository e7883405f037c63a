"""Python workers of an embedded Spark import pyspark where it is installed."""

import sys

from pyspark.sql import SparkSession
from tests.support.project import Project

from resequencer.worker_daemon import without_archives


def test_workers_have_no_archive_of_sparks_on_their_path(project: Project) -> None:
    project.start_spark()
    (path,) = SparkSession.active().sparkContext.range(1).map(lambda _: sys.path).collect()
    assert not [entry for entry in path if entry.endswith(("pyspark.zip", "src.zip", ".jar"))]


def test_archives_of_another_spark_stay() -> None:
    other = "/opt/spark/python/lib/pyspark.zip"
    assert without_archives([other]) == [other]
    assert without_archives([other, *sys.path])[0] == other
