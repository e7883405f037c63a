"""Credentials and connections: dbt-spark's session method, with errors a person can read."""

import re
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from decimal import Decimal
from multiprocessing.context import SpawnContext
from threading import Event
from typing import TYPE_CHECKING, Any

from dbt.adapters.contracts.connection import (
    AdapterRequiredConfig,
    AdapterResponse,
    Connection,
    ConnectionState,
)
from dbt.adapters.events.logging import AdapterLogger
from dbt.adapters.spark.connections import SparkConnectionManager, SparkConnectionMethod, SparkCredentials
from dbt.adapters.spark.session import Connection as SessionConnection
from dbt.adapters.spark.session import SessionConnectionWrapper
from dbt_common.exceptions import DbtRuntimeError

from dbt.adapters.sparksession.errors import (
    dbt_errors,
    interrupted,
    not_in_catalog,
    overtaken,
)
from dbt.adapters.sparksession.session import (
    cancel_statements,
    end_command,
    end_runs_on_sigterm,
    make_room_for_long_views,
    served_by,
    spark_session,
)
from resequencer.setup import class_archive

if TYPE_CHECKING:
    import agate

logger = AdapterLogger("Sparksession")

_CANCEL_AGAIN_SECONDS = 0.3

# The materializations write this if a model that keeps rows has no table yet.
_FIRST_CREATION = "create table /* unless another run has */"
_REPLACEMENT = "create or replace table"
_TABLE_EXISTS = "[TABLE_OR_VIEW_ALREADY_EXISTS]"
_FOLDER_EXISTS = "[DELTA_CREATE_TABLE_WITH_NON_EMPTY_LOCATION]"
_CATALOG_SECONDS = 5
_FOLDER = re.compile(r"The associated location \('(.+)'\) is not empty")
_NO_DELTA_TABLE = re.compile(r"\[DELTA_(?:MISSING_DELTA_TABLE|TABLE_NOT_FOUND)\]")

# Slightly less than the longest view text that fits in a Derby metastore with Hive's schema.
_DERBY_CHARACTERS = 32_000
_CREATES_VIEW = re.compile(r"\bcreate or replace view\b")


@dataclass
class SparksessionCredentials(SparkCredentials):  # type: ignore[misc]
    """dbt-spark's credentials, with the methods `session` and `thrift` only."""

    host: str | None = "NA"
    method: SparkConnectionMethod = SparkConnectionMethod.SESSION

    def __post_init__(self) -> None:
        """Checks the profile, and points it to the lake's server if `resequencer serve` runs.

        Raises:
            DbtRuntimeError: the method is neither `session` nor `thrift`.
        """
        if self.method not in (SparkConnectionMethod.SESSION, SparkConnectionMethod.THRIFT):
            raise DbtRuntimeError(
                f"type: sparksession knows only method: session and method: thrift, not {self.method};"
                " for that use type: spark"
            )
        super().__post_init__()
        if self.method == SparkConnectionMethod.SESSION:
            self.server_side_parameters.update(served_by(self.server_side_parameters))

    @property
    def type(self) -> str:
        """Name of the adapter."""
        return "sparksession"


class SparksessionConnectionWrapper(SessionConnectionWrapper):  # type: ignore[misc]
    """dbt-spark's session connection, but it can be cancelled and passes seed values unchanged."""

    def __init__(self, handle: SessionConnection) -> None:
        super().__init__(handle)
        self._is_cancelled = False
        self._is_idle = Event()
        self._is_idle.set()

    def cancel(self) -> None:
        """Cancels the running statement, blocks new ones, and returns when the statement has ended."""
        self._is_cancelled = True
        # Spark cancels only the jobs that are running now, not those that the statement starts later.
        while not self._is_idle.wait(_CANCEL_AGAIN_SECONDS):
            cancel_statements()

    def execute(self, sql: str, bindings: list[Any] | None = None) -> None:
        """Runs a statement.

        Raises:
            DbtRuntimeError: the run was interrupted.
        """
        with self.at_work():
            super().execute(sql, bindings)

    def fetchall(self) -> list[Any] | None:
        """The rows of the statement; Spark evaluates a query here.

        Raises:
            DbtRuntimeError: the run was interrupted.
        """
        with self.at_work():
            rows: list[Any] | None = super().fetchall()
            return rows

    @contextmanager
    def at_work(self) -> Iterator[None]:
        """A context in which cancel() stops Spark's work.

        Raises:
            DbtRuntimeError: the run was interrupted.
        """
        if self._is_cancelled:
            raise interrupted()
        self._is_idle.clear()
        try:
            yield
        except Exception:
            if self._is_cancelled:
                raise interrupted() from None
            raise
        finally:
            self._is_idle.set()

    @classmethod
    def _fix_binding(cls, value: Any) -> str:
        """A seed value as a SQL literal.

        dbt-spark's version turns an empty field into the word None, breaks on a quote, drops microseconds and
        sends integers as floating point.
        """
        if value is None:
            return "null"
        if isinstance(value, bool | int | float | Decimal):
            return str(value)
        text = str(value).replace("\\", "\\\\").replace("'", "\\'")
        return f"'{text}'"


class SparksessionConnectionManager(SparkConnectionManager):  # type: ignore[misc]
    """dbt-spark's connections, with every error raised as a dbt error that has Spark's message."""

    TYPE = "sparksession"

    def __init__(self, config: AdapterRequiredConfig, mp_context: SpawnContext) -> None:
        super().__init__(config, mp_context)
        end_runs_on_sigterm()

    @classmethod
    def open(cls, connection: Connection) -> Connection:
        """Starts the session before the first statement, or sends a Thrift session its settings.

        Raises:
            DbtRuntimeError: Java is missing, the lake is in use, or the server cannot be reached.
        """
        if connection.state == ConnectionState.OPEN:
            return connection
        if connection.credentials.method == SparkConnectionMethod.THRIFT:
            connection = super().open(connection)
            # The server ignores the settings that a client passes when it opens a session.
            for name, value in connection.credentials.server_side_parameters.items():
                connection.handle.cursor().execute(f"set {name}={value}")
        else:
            parameters = connection.credentials.server_side_parameters
            with dbt_errors():
                spark_session(parameters)
            connection = super().open(connection)
            # The session has its settings now. dbt-spark would send all of them again before each statement.
            address = {name: value for name, value in parameters.items() if name == "spark.remote"}
            connection.handle = SparksessionConnectionWrapper(
                SessionConnection(server_side_parameters=address)
            )
        return connection

    def cleanup_all(self) -> None:
        """Closes the connections, as every command does at its end.

        Raises:
            DbtRuntimeError: the run was interrupted. dbt would show a stack trace for any other error type.
        """
        super().cleanup_all()
        end_command()
        if isinstance(sys.exception(), KeyboardInterrupt):
            class_archive.cancel_build()
            raise interrupted()

    @contextmanager
    def exception_handler(self, sql: str) -> Iterator[None]:
        """Converts a statement's failure into a dbt error.

        Raises:
            DbtRuntimeError: with Spark's message.
        """
        with dbt_errors(self.profile.credentials.server_side_parameters.get("spark.remote")):
            try:
                yield
            except Exception:
                logger.debug(f"Error while running:\n{sql}")
                raise

    def execute(
        self, sql: str, auto_begin: bool = False, fetch: bool = False, limit: int | None = None
    ) -> tuple[AdapterResponse, agate.Table]:
        """Runs a statement. Spark evaluates a query while fetching, so the fetch can fail too.

        Raises:
            DbtRuntimeError: with Spark's message.
        """
        with self.exception_handler(sql):
            if _FIRST_CREATION in sql:
                return self._create_first(sql, auto_begin, fetch, limit)
            if len(sql) > _DERBY_CHARACTERS and _CREATES_VIEW.search(sql, 0, _DERBY_CHARACTERS):
                make_room_for_long_views(self.profile.credentials.server_side_parameters)
            response: Any = super().execute(sql, auto_begin, fetch, limit)
            return response  # type: ignore[no-any-return]

    def _create_first(self, sql: str, *arguments: Any) -> tuple[AdapterResponse, agate.Table]:
        """Creates a table that the catalog did not list when the run began.

        Delta writes files, commits them, and then adds the table to the catalog. If the folder is not empty,
        another run is between these steps, or was killed there, or the catalog has lost the table. Only
        uncommitted files are replaced.

        Raises:
            DbtRuntimeError: another run has created the table, or the folder holds a table; or Spark's error.
        """
        response: Any
        for seconds in (0, _CATALOG_SECONDS):
            time.sleep(seconds)
            try:
                response = super().execute(sql, *arguments)
                return response  # type: ignore[no-any-return]
            except DbtRuntimeError as error:
                if _TABLE_EXISTS in str(error):
                    raise overtaken() from error
                named = _FOLDER.search(str(error))
                if _FOLDER_EXISTS not in str(error) or named is None:
                    raise
                folder = named[1]
        if self._may_hold_table(folder):
            raise not_in_catalog(folder)
        response = super().execute(sql.replace(_FIRST_CREATION, _REPLACEMENT, 1), *arguments)
        return response  # type: ignore[no-any-return]

    def _may_hold_table(self, folder: str) -> bool:
        """False only if Delta says that nothing has been committed in the folder."""
        try:
            super().execute(f"select 1 from delta.`{folder.replace('`', '``')}` limit 0")
        except DbtRuntimeError as error:
            return _NO_DELTA_TABLE.search(str(error)) is None
        return True
