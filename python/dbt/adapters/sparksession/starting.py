"""Starts the embedded Spark in the background, while dbt parses the project."""

import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from threading import Thread, main_thread

from dbt.flags import get_flags
from pyspark import SparkContext

from dbt.adapters.sparksession.session import spark_session
from resequencer.server.discovery import TOKEN_VARIABLE
from resequencer.setup import class_archive

_COMMANDS_WITH_SQL = ("run", "build", "test", "show", "run-operation")
_SWITCH_SECONDS = 0.0002


def start_early(parameters: Mapping[str, str]) -> None:
    """Starts Spark in a thread, if this dbt command will need it."""
    is_needed = getattr(get_flags(), "WHICH", None) in _COMMANDS_WITH_SQL and "spark.remote" not in parameters
    if is_needed and SparkContext._active_spark_context is None:
        # Python waits for the thread at exit. A half-created metastore could not be opened again.
        Thread(target=_start, args=(parameters,), name="spark-start").start()
        # A server builds the archive while it is idle.
        if get_flags().WHICH in ("run", "build") and TOKEN_VARIABLE not in os.environ:
            class_archive.build_in_background()


@contextmanager
def answering_java() -> Iterator[None]:
    """A context in which each of the hundreds of calls to Java waits less for the parsing thread."""
    usual = sys.getswitchinterval()
    sys.setswitchinterval(_SWITCH_SECONDS)
    try:
        yield
    finally:
        # Of two overlapping contexts, only the first knows the usual value.
        if usual > 2 * _SWITCH_SECONDS:
            sys.setswitchinterval(usual)


def _start(parameters: Mapping[str, str]) -> None:
    # dbt's first connection meets any error again, and reports it.
    with answering_java(), suppress(Exception):
        session = spark_session(parameters)
        if main_thread().is_alive():
            session.sql("show databases").collect()
