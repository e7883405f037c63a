"""The Spark of a pytest worker scans small tables some thousand times: what each scan costs before its first row.

`make build`, and tests that start a process or a server, have Spark without this; several compare their tables with a worker's.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from pyspark import SparkContext
from pyspark.sql import SparkSession

UNUSED_BY_TESTS = (
    r"^(yarn|dfs|ha|ipc|ftp|fs\.(s3a|azure|viewfs|ftp)|hadoop\.(http|registry|ssl|zk|security\.(kms|group\.mapping\.ldap))"
    r"|mapreduce\.(jobhistory|shuffle|reduce|map|client))\."
)


def tune_for_small_tables() -> None:
    """From now on, if this process has an embedded Spark."""
    if SparkContext._active_spark_context is not None:
        _tune(SparkSession.active())


@cache
def _tune(session: Any) -> None:
    # Each scan and write sends its tasks Hadoop's thousand settings, packed one by one; most are of services that no test has.
    settings = session._jsc.hadoopConfiguration()
    for name in settings.getValByRegex(UNUSED_BY_TESTS):
        settings.unset(name)

    of_java = session._jsparkSession
    set_rules = getattr(of_java.experimental(), "extraOptimizations_$eq")
    set_rules(session._jvm.PythonUtils.toSeq([_new(session, "FilesInDriver")]))
    if session.conf.get("spark.sql.catalogImplementation") == "hive":
        _new(session, "TablesAskedOnce").putInto(of_java.sharedState().externalCatalog().unwrapped())


def _new(session: Any, name: str) -> Any:
    """An object of a class of this folder. Janino, the compiler that Spark brings, knows no lambdas and no generics."""
    compiler = session._jvm.org.codehaus.janino.SimpleCompiler()
    compiler.cook(Path(__file__).with_name(f"{name}.java").read_text(encoding="utf-8"))
    return compiler.getClassLoader().loadClass(name).newInstance()
