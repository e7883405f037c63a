"""On stock dbt-spark, a run mutes some of Spark's loggers, and restores them."""

from contextlib import suppress
from types import SimpleNamespace

import pytest
from dbt_common.exceptions import CompilationError
from pyspark.sql import SparkSession

LOGGER = "org.apache.spark.sql.hive.HiveExternalCatalog"


@pytest.mark.integration
@pytest.mark.parametrize(
    ("ending", "arguments"),
    [("end_run", {}), ("setting_error", {"setting": "a", "problem": "is wrong", "remedy": "remove it"})],
)
def test_the_levels_are_restored(call_macro, ending, arguments):
    cache = {"view_settings": [], "is_starting": True}
    stock = dict.fromkeys(["log_batch", "restore_spark_conf", "drop_landing_tables"], str) | {
        "adapter": SimpleNamespace(type=lambda: "spark"),
        "target": {"type": "spark"},
        "query_or_none": lambda query: call_macro("query_or_none", query=query),
        "run_cache": lambda: cache,
        "resequencer": {"run_cache": lambda: cache},
    }
    with call_macro.connected():
        log4j = SparkSession.active()._jvm.org.apache.logging.log4j
        logger, set_level = log4j.LogManager.getLogger(LOGGER), log4j.core.config.Configurator.setLevel
        original = logger.getLevel().name()
        set_level(LOGGER, "INFO")
        try:
            # The first run was interrupted.
            for _ in range(2):
                call_macro("mute_false_warnings", context=stock)
            assert logger.getLevel().name() == "ERROR"
            with suppress(CompilationError):
                call_macro(ending, context=stock, **arguments)
            assert logger.getLevel().name() == "INFO"
        finally:
            set_level(LOGGER, original)
