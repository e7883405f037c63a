"""On stock dbt-spark, a run mutes some of Spark's loggers, and restores them."""

from contextlib import contextmanager, suppress
from types import SimpleNamespace

import pytest
from dbt_common.exceptions import CompilationError
from pyspark.sql import SparkSession
from tests.support.project import spark_settings

LOGGER = "org.apache.spark.sql.hive.HiveExternalCatalog"
SCRIPTS = "spark.sql.scripting.enabled"


@contextmanager
def root_level_warn(spark):
    """Afterwards, the loggers of the shared Spark are configured as before."""
    log4j = spark._jvm.org.apache.logging.log4j
    context = log4j.LogManager.getContext(False)
    config = context.getConfiguration()
    names, level = set(config.getLoggers()), config.getRootLogger().getLevel()
    config.getRootLogger().setLevel(log4j.Level.WARN)
    context.updateLoggers()
    try:
        yield
    finally:
        for name in set(config.getLoggers()) - names:
            config.removeLogger(name)
        config.getRootLogger().setLevel(level)
        context.updateLoggers()


@pytest.mark.integration
@pytest.mark.parametrize(
    ("ending", "arguments"),
    [("end_run", {}), ("setting_error", {"setting": "a", "problem": "is wrong", "remedy": "remove it"})],
)
def test_the_levels_are_restored(call_macro, ending, arguments):
    cache = {"view_settings": [], "is_starting": True}
    stock = dict.fromkeys(["log_batch", "drop_landing_tables"], str) | {
        # SQL scripts are off by default in Spark 4.0.
        "restore_spark_conf": lambda: SparkSession.active().conf.set(SCRIPTS, "false"),
        "adapter": SimpleNamespace(type=lambda: "spark"),
        "target": {"type": "spark"},
        "query_or_none": lambda query: call_macro("query_or_none", query=query),
        "run_cache": lambda: cache,
        "resequencer": {"run_cache": lambda: cache},
    }
    with call_macro.connected(), spark_settings({SCRIPTS: "true"}) as spark, root_level_warn(spark):
        logger = spark._jvm.org.slf4j.LoggerFactory.getLogger(LOGGER)
        # The first run was interrupted.
        for _ in range(2):
            call_macro("mute_false_warnings", context=stock)
        assert logger.isErrorEnabled()
        assert not logger.isWarnEnabled()
        with suppress(CompilationError):
            call_macro(ending, context=stock, **arguments)
        assert logger.isWarnEnabled()
        assert not logger.isInfoEnabled()
