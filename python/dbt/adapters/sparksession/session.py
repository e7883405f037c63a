"""The one Spark session of a dbt process, for SQL and Python models alike."""

import atexit
import gc
import logging
import os
import re
import signal
import socket
import sys
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from threading import Lock, current_thread, main_thread
from types import FrameType
from typing import Any, NoReturn
from urllib.parse import urlsplit
from weakref import WeakSet

from dbt_common.exceptions import DbtRuntimeError
from pyspark import SparkContext, StorageLevel
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql.classic.dataframe import DataFrame as ClassicDataFrame
from pyspark.sql.conf import RuntimeConfig

from dbt.adapters.sparksession import metastore
from dbt.adapters.sparksession.errors import invalid_remote, lake_in_use, server_unreachable
from dbt.adapters.sparksession.java_options import class_list, is_local, with_java_options
from dbt.adapters.sparksession.java_process import end_java, start_java
from dbt.adapters.sparksession.locks import claim, is_locked_by_derby
from dbt.adapters.sparksession.scratch import CHECKPOINT_DIR, LOCAL_DIR, create_scratch
from resequencer.server.client import retire
from resequencer.server.discovery import running_server
from resequencer.server.fingerprint import digest
from resequencer.setup import class_archive
from resequencer.setup.java_environment import prepare_java_environment
from resequencer.shipping import archive_for_workers

SERVED = "resequencer.served"
"""This key marks the parameters of an embedded target that `resequencer serve` runs."""

_METASTORE_URL = "spark.hadoop.javax.jdo.option.ConnectionURL"
# Hadoop sets the permissions of each file by this, and ignores the umask of the process.
_UMASK = "spark.hadoop.fs.permissions.umask-mode"
_DEFAULT_METASTORE = "jdbc:derby:metastore_db"
_DERBY_DIRECTORY = re.compile(r"jdbc:derby:(?:;databaseName=)?([^;]+)")
_DEFAULT_CONNECT_PORT = 15002
_CONNECT_SECONDS = 10
# Retries of an unanswered call: first after 0.05 s, then four times as long each time, 17 s in all. pyspark
# would retry for ten minutes, but a restarted server has lost this session anyway.
_RETRIES = 5

# The macro override_spark_conf saves original values under this prefix.
_SAVED = "resequencer.own."
_SPREAD = re.compile(r"/\*\+ repartition\(")

_starting = Lock()
_session: SparkSession | None = None
# The settings that this dbt command has given to the session.
_given: Mapping[str, str] | None = None
_shipped: WeakSet[SparkSession] = WeakSet()


def spark_session(parameters: Mapping[str, str]) -> SparkSession:
    """The session of this process, started if there is none.

    Built as dbt-spark's session cursor builds it, so both get the same one.

    Args:
        parameters: `server_side_parameters` of the profile.

    Raises:
        DbtRuntimeError: the lake is in use by another process, or the Spark Connect server cannot be reached.
    """
    global _session, _given
    with _starting:
        _check_can_start(parameters)
        # Each model opens a connection, and each setting is a call to Java.
        if _session is not None and parameters == _given:
            return _session
        given = dict(parameters)
        if SERVED in parameters:
            # The server has all other settings.
            parameters = {"spark.remote": parameters["spark.remote"]}
        if "spark.remote" not in parameters and SparkContext._active_spark_context is None:
            parameters = _prepare_java(parameters)
        if has_workers_here(parameters):
            # Spark's workers would use the first python3 on the PATH, which lacks this Python's packages.
            python = os.environ.setdefault("PYSPARK_PYTHON", sys.executable)
            if python == sys.executable and "spark.remote" not in parameters:
                parameters = {"spark.python.daemon.module": "resequencer.worker_daemon", **parameters}
        # dbt-spark asks for Hive before each statement. A server has its own catalog and refuses.
        warnings.filterwarnings("ignore", "Failed to set spark.sql.catalogImplementation")
        builder = SparkSession.builder.enableHiveSupport()
        for name, value in parameters.items():
            builder = builder.config(name, value)
        # py4j raises every error that it logs with a stack trace. It uses its own logger and the root logger.
        logging.getLogger("py4j").propagate = False
        logging.getLogger().addFilter(_is_not_of_py4j)
        if "spark.remote" not in parameters and "SPARK_REMOTE" not in os.environ:
            start_java(parameters)
        on_interrupt = signal.getsignal(signal.SIGINT)
        session: SparkSession = builder.getOrCreate()
        if session is not _session:
            # The session outlives a dbt command: the next command in this process reuses it.
            remote = parameters.get("spark.remote", "")
            if remote:
                _retry_for_seconds_only(session)
                atexit.register(_leave_server, session, remote)
            else:
                atexit.register(end_java)
                if current_thread() is main_thread():
                    # pyspark's handler would call Java in the middle of a call from the main thread.
                    signal.signal(signal.SIGINT, on_interrupt)
                _follow_moved_lake(session, parameters)
            _session = session
        elif SparkContext._active_spark_context is not None:
            # Spark keeps the file listing of a Parquet or CSV table, so this command would miss new rows.
            _session._jsparkSession.sessionState().catalog().invalidateAllCachedTables()
        _given = given
        return session


def end_command() -> None:
    """Restores the settings that the package has changed, and lets the next command give its own.

    dbt skips the package's end hook after a failed start hook, an interrupt and an operation.
    """
    global _given
    given, _given = _given, None
    if _session is None or given is None:
        return
    # If Java or the server is gone, so are the settings. The user should see the command's own error.
    with suppress(Exception):
        _check_reachable(given.get("spark.remote", ""))
        _restore_settings(_session.conf)


def _restore_settings(settings: RuntimeConfig) -> None:
    for key, original in settings.getAll.items():
        if key.startswith(_SAVED):
            if original == "unset":
                settings.unset(key.removeprefix(_SAVED))
            else:
                settings.set(key.removeprefix(_SAVED), original)
            settings.unset(key)


def has_workers_here(parameters: Mapping[str, str]) -> bool:
    """Whether Spark's workers run on this machine."""
    return parameters.get("spark.master", "").startswith("local")


def lake_home(parameters: Mapping[str, str]) -> Path | None:
    """The folder that holds the embedded metastore, or None if the target has none."""
    derby = _derby_folder(parameters)
    return derby.parent if derby else None


def _derby_folder(parameters: Mapping[str, str]) -> Path | None:
    derby = _DERBY_DIRECTORY.match(parameters.get(_METASTORE_URL, ""))
    return Path(derby[1]).absolute() if derby else None


def served_by(parameters: Mapping[str, str]) -> dict[str, str]:
    """The extra parameters that connect an embedded target to its lake's server. Empty if none runs."""
    home = lake_home(parameters)
    server = running_server(home) if home and "spark.remote" not in parameters else None
    if home is None or server is None or server.pid == os.getpid():
        return {}
    is_outdated = server.is_automatic and (server.settings != digest(parameters) or server.is_outdated())
    if is_outdated and retire(server, home):
        return {}
    return {"spark.remote": server.authorize(home), SERVED: "true"}


def ship_package(parameters: Mapping[str, str]) -> None:
    """Sends Spark's workers the package that Python models import. A cluster's workers do not have it.

    Args:
        parameters: `server_side_parameters` of the profile.
    """
    if has_workers_here(parameters):
        return
    with _starting:
        if _session is None or _session in _shipped:
            return
        _session.addArtifacts(archive_for_workers(), pyfile=True)
        _shipped.add(_session)


def make_room_for_long_views(parameters: Mapping[str, str]) -> None:
    """Lets the embedded metastore store views over 32,700 characters, such as those of many rulesets.

    A server's metastore, or one in another database, is not changed.
    """
    if "spark.remote" not in parameters and _session is not None and _derby_folder(parameters):
        # Several dbt threads can get here at once.
        with _starting, metastore.transaction(_session._jvm, parameters[_METASTORE_URL]) as connection:
            metastore.widen_view_texts(connection)


def _follow_moved_lake(session: SparkSession, parameters: Mapping[str, str]) -> None:
    """Corrects the embedded catalog of a copied or moved lake, before anything reads it."""
    url = parameters.get(_METASTORE_URL, _DEFAULT_METASTORE)
    derby = _derby_folder({_METASTORE_URL: url})
    if derby is None or not (derby / "service.properties").is_file():
        return
    warehouse = session._jvm.org.apache.hadoop.fs.Path(session.conf.get("spark.sql.warehouse.dir")).toUri()
    if warehouse.getScheme() == "file":
        folder = Path(warehouse.getPath())
        with metastore.transaction(session._jvm, url) as connection:
            for former in metastore.follow_warehouse(connection, folder, derby.parent):
                print(
                    f"The lake was copied or moved from {former}. It continues in {folder}.", file=sys.stderr
                )


def compute_once(name: str, query: str, is_lazy: bool) -> None:
    """Creates a temporary view of a query that is computed once, however often it is read.

    Readers do not see the query's plan, so it is also planned once. A query with a `/*+ repartition(…) */`
    hint leaves its rows in Spark's shuffle output, so readers need not shuffle them again. A lazy
    query is computed when it is read. Any other query, and every query over Spark Connect, is
    checkpointed. If the profile sets `spark.checkpoint.dir` (on a cluster), the rows are written there and
    survive the loss of a worker.

    Args:
        name: The name of the view.
        query: A query of Spark SQL.
        is_lazy: Whether only the plan is made now.
    """
    assert _session is not None
    frame = _session.sql(query)
    if (_SPREAD.search(query) or is_lazy) and isinstance(frame, ClassicDataFrame):
        _view_of_spread(frame, name)
    else:
        _kept(frame).createOrReplaceTempView(name)


def _kept(frame: DataFrame) -> DataFrame:
    """Checkpoints a query on the workers, or in the profile's checkpoint folder if workers may be lost.

    The checkpoint is eager. Otherwise each task that reads it would be sent the plans of all earlier steps.
    It is on disk, because millions of rows on Java's heap make every garbage collection slow.
    """
    if isinstance(frame, ClassicDataFrame) and frame.sparkSession.conf.get(CHECKPOINT_DIR, None):
        return frame.checkpoint(eager=True)
    return frame.localCheckpoint(eager=True, storageLevel=StorageLevel.DISK_ONLY)


def _view_of_spread(frame: DataFrame, name: str) -> None:
    """Creates a view of the query's RDD as Spark's checkpoints do, but keeps the partitioning they lose."""
    assert _session is not None
    jvm: Any = _session._jvm
    execution = frame._jdf.queryExecution()
    with _settings_for_tasks():
        rows = execution.toRdd()
    plan = execution.executedPlan()
    if plan.nodeName() == "AdaptiveSparkPlan":
        plan = plan.executedPlan()
    nothing, none, logical_rdd = (
        getattr(getattr(jvm, f"{scala_object}$"), "MODULE$")
        for scala_object in (
            "scala.collection.immutable.Nil",
            "scala.None",
            "org.apache.spark.sql.execution.LogicalRDD",
        )
    )
    session = _session._jsparkSession
    logical = logical_rdd.apply(
        plan.output(), rows, plan.outputPartitioning(), nothing, False, none, session, none, none, False
    )
    jvm.org.apache.spark.sql.classic.Dataset.ofRows(session, logical).createOrReplaceTempView(name)


@contextmanager
def _settings_for_tasks() -> Iterator[None]:
    """A context in which tasks get the session's settings, as the tasks of a statement do."""
    assert _session is not None
    context = _session.sparkContext
    settings = {name: value for name, value in _session.conf.getAll.items() if name.startswith("spark.sql.")}
    before = {name: context.getLocalProperty(name) for name in settings}
    try:
        for name, value in settings.items():
            context.setLocalProperty(name, value)
        yield
    finally:
        for name, old in before.items():
            context.setLocalProperty(name, old)


def session_settings() -> RuntimeConfig:
    """The settings of the session."""
    assert _session is not None
    return _session.conf


def cancel_statements() -> None:
    """Cancels the session's running jobs, in all threads."""
    if _session is None:
        return
    # Signals often go to a whole process group. If the JVM got one too, it and its work are already gone.
    with suppress(Exception):
        if SparkContext._active_spark_context is None:
            _session.interruptAll()
        else:
            _session.sparkContext.cancelAllJobs()


def collect_garbage() -> None:
    """Free the memory and temporary files of earlier runs.

    Spark releases them only after Python and then Java have collected their references. Neither does so until
    memory is short, so the process would keep growing.
    """
    gc.collect()
    if SparkContext._jvm is not None:
        SparkContext._jvm.System.gc()


def end_runs_on_sigterm() -> None:
    """Makes SIGTERM end a run as Ctrl-C does, unless the program that calls dbt has its own handler."""
    if current_thread() is main_thread() and signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
        signal.signal(signal.SIGTERM, _interrupt)


def _interrupt(number: int, frame: FrameType | None) -> NoReturn:
    raise KeyboardInterrupt


def _is_not_of_py4j(record: logging.LogRecord) -> bool:
    return "py4j" not in Path(record.pathname).parts


def _retry_for_seconds_only(session: SparkSession) -> None:
    from pyspark.sql.connect.client.retries import DefaultPolicy

    session.client.set_retry_policies([DefaultPolicy(max_retries=_RETRIES)])


def _leave_server(session: SparkSession, remote: str) -> None:
    """Stops the session, so that a Spark Connect server forgets it now and not in an hour."""
    try:
        _check_reachable(remote)
    except DbtRuntimeError:
        # The server is gone, so it cannot be notified.
        session.release_session_on_close = False
    session.stop()


def _check_reachable(remote: str) -> None:
    if not remote.startswith("sc://"):
        return
    try:
        address = urlsplit(remote)
        host, port = address.hostname or "localhost", address.port or _DEFAULT_CONNECT_PORT
    except ValueError:
        raise invalid_remote() from None
    if ";" in host or any(part.count("=") != 1 for part in address.path.split(";")[1:] if part):
        raise invalid_remote()
    try:
        socket.create_connection((host, port), _CONNECT_SECONDS).close()
    except (OSError, ValueError) as error:
        raise server_unreachable(remote, error) from error


def _check_can_start(parameters: Mapping[str, str]) -> None:
    """Fails fast where Spark would take half a minute (metastore in use) or ten minutes (no server)."""
    _check_reachable(parameters.get("spark.remote", ""))
    # If a context is running, this process's own JVM holds the metastore.
    if "spark.remote" not in parameters and SparkContext._active_spark_context is None:
        derby = _derby_folder(parameters)
        if derby and is_locked_by_derby(derby / "dbex.lck"):
            raise lake_in_use()


def _prepare_java(parameters: Mapping[str, str]) -> dict[str, str]:
    """Claims the lake for a Java that is about to start, and returns that Java's settings."""
    home = lake_home(parameters)
    if home and LOCAL_DIR in parameters:
        claim(home / "lake.lock")
    prepare_java_environment()
    if is_local(parameters):
        # Only this variable binds the Spark UI, if a profile enables it.
        os.environ.setdefault("SPARK_LOCAL_IP", "127.0.0.1")
    scratch = create_scratch(parameters, home)
    folder = Path(scratch[LOCAL_DIR]) if scratch else None
    if folder:
        # Exit functions run in reverse order, so Java has ended by then.
        atexit.register(class_archive.keep_class_list, class_list(folder))
    return with_java_options({_UMASK: f"{_umask():03o}", **parameters, **scratch}, folder)


def _umask() -> int:
    """The umask of this process. Reading it means setting it, so a strict one applies in between."""
    mask = os.umask(0o077)
    os.umask(mask)
    return mask
