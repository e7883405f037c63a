"""The adapter: dbt-spark, plus Python models that run in its session."""

import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import asdict
from functools import partial
from multiprocessing.context import SpawnContext
from pathlib import Path
from threading import local
from typing import TYPE_CHECKING, Any, NoReturn

from dbt.adapters.base import PythonJobHelper, available
from dbt.adapters.contracts.connection import AdapterResponse
from dbt.adapters.events.logging import AdapterLogger
from dbt.adapters.spark.connections import SparkConnectionMethod
from dbt.adapters.spark.impl import SparkAdapter
from dbt_common.clients.agate_helper import empty_table
from dbt_common.exceptions import DbtRuntimeError
from pyspark import SparkContext
from pyspark.errors import PySparkException

from dbt.adapters.sparksession import landing
from dbt.adapters.sparksession.connections import SparksessionConnectionManager
from dbt.adapters.sparksession.errors import (
    ComputationError,
    ConfigurationError,
    as_dbt_error,
    blaming,
    dbt_errors,
)
from dbt.adapters.sparksession.kafka import KafkaError, Partition, has_client, list_partitions
from dbt.adapters.sparksession.narrow_writes import REPLACES_PARTITIONS, overwrite_without
from dbt.adapters.sparksession.python_submissions import SessionPythonJobHelper
from dbt.adapters.sparksession.session import compute_once, session_settings, spark_session
from dbt.adapters.sparksession.starting import start_early
from dbt.adapters.sparksession.steps import nest_steps
from resequencer.reading.folders import find_obstacles

if TYPE_CHECKING:
    import agate

logger = AdapterLogger("Sparksession")

_PACKAGE = "resequencer"
# One search among new records, and one among the older rows that a run reads again.
_SEARCHES = 2


def _stop(message: str) -> NoReturn:
    raise ConfigurationError(message)


# The statements of the macro store_steps that read a step's inputs.
_MAKES_STEP = re.compile(r"\s*(?:create or replace temporary view __dbt__cte__|insert overwrite \S+__step_)")


class _LeftByModel(local):
    """The state of a thread's current model."""

    def __init__(self) -> None:
        # Calls that recreate the temporary views. A view keeps the decoder that it was created with.
        self.makings: list[Callable[[], Any]] = []
        # True during a search for records that cause errors. A failure then starts no second search.
        self.is_seeking = False
        self.omitted_columns: Sequence[str] = ()


class SparksessionAdapter(SparkAdapter):  # type: ignore[misc]
    """dbt-spark's adapter with the submission method `session` for Python models."""

    ConnectionManager = SparksessionConnectionManager

    def __init__(self, config: Any, mp_context: SpawnContext) -> None:
        super().__init__(config, mp_context)
        # The state of the current model. Each thread runs one model at a time.
        self._model = _LeftByModel()
        if not self.is_over_thrift():
            start_early(config.credentials.server_side_parameters)

    @available.parse(_stop)  # type: ignore[untyped-decorator]
    def stop_for_configuration(self, message: str) -> NoReturn:
        """Stops because of an invalid setting. This also works while dbt parses.

        Raises:
            ConfigurationError: always.
        """
        _stop(message)

    @available  # type: ignore[untyped-decorator]
    def nest_steps(self, query: str) -> str:
        """A query with its `with` clauses as subqueries (steps.py), unless that option is off."""
        is_off = os.environ.get("RESEQUENCER_REWRITE_SQL", "").lower() == "false"
        return query if is_off else nest_steps(query)

    @available.parse_none  # type: ignore[untyped-decorator]
    def create_view_of_model(self, statement: str, model: str) -> None:
        """Runs a statement. If Spark refuses its SQL, the error names the model."""
        with blaming(model):
            self.execute(statement)

    @available.parse_none  # type: ignore[untyped-decorator]
    def store_step(self, view: str, query: str, is_lazy: bool, model: str = "a step") -> None:
        """Creates a temporary view of a query that is computed once (session.py); not over Thrift."""

        def make() -> None:
            with blaming(model), self._at_work(query):
                compute_once(view, query, is_lazy)

        logger.debug(f"Computed once, for all that read {view}:\n{query}")
        self._past_records_that_raise(make)
        self._model.makings.append(make)

    @available.parse_none  # type: ignore[untyped-decorator]
    def forget_steps(self) -> None:
        """Notes that the model's steps are dropped, so that no retry computes them again."""
        self._model.makings = []

    @available.parse(lambda *_, **__: ("", empty_table()))  # type: ignore[untyped-decorator, no-untyped-call]
    def execute(
        self, sql: str, auto_begin: bool = False, fetch: bool = False, limit: int | None = None
    ) -> tuple[AdapterResponse, agate.Table]:
        """Runs a statement, and sets aside records that would make it fail.

        Raises:
            DbtRuntimeError: with Spark's message.
        """
        run = partial(self.connections.execute, sql, auto_begin, fetch, limit)
        if self._model.omitted_columns and (overwrite := REPLACES_PARTITIONS.match(sql)):
            run = partial(self._overwrite_narrowly, overwrite)
        answer: tuple[AdapterResponse, agate.Table] = self._past_records_that_raise(run)
        if _MAKES_STEP.match(sql):
            self._model.makings.append(run)
        return answer

    @available.parse_none  # type: ignore[untyped-decorator]
    def omit_columns(self, columns: Sequence[str]) -> None:
        """Leaves columns that are null in every row out of the files of this model's overwrite."""
        self._model.omitted_columns = columns

    @available  # type: ignore[untyped-decorator]
    def omits_columns(self) -> bool:
        """Whether the current model has called omit_columns."""
        return bool(self._model.omitted_columns)

    def _overwrite_narrowly(self, statement: re.Match[str]) -> tuple[AdapterResponse, agate.Table]:
        omitted = self._model.omitted_columns
        logger.debug(f"Without the columns {', '.join(omitted)}:\n{statement[0]}")
        with self._at_work(statement[0]):
            session = spark_session(self.config.credentials.server_side_parameters)
            overwrite_without(
                session, statement["table"], statement["condition"], statement["query"], omitted
            )
        return AdapterResponse(_message="OK"), empty_table()  # type: ignore[no-untyped-call]

    @available.parse_none  # type: ignore[untyped-decorator]
    def error_of(self, query: str) -> str | None:
        """The error that Spark raises while computing a query, in one line, or None.

        Raises:
            DbtRuntimeError: the query is wrong, or Spark cannot be reached.
        """
        try:
            self.connections.execute(query, fetch=True)
        except ComputationError as error:
            return error.gist
        return None

    def _past_records_that_raise[T](self, work: Callable[[], T]) -> T:
        """Does a package model's work. If records cause a Spark error, retries without them.

        This handles errors that SQL cannot catch (docs/decisions/0030-set-aside.md). It costs nothing if the
        work succeeds.
        """
        steps, searches = [work], _SEARCHES
        while True:
            try:
                return [step() for step in steps][-1]
            except ComputationError:
                is_ours = self.connections.get_thread_connection().name.startswith(f"model.{_PACKAGE}.")
                if self._model.is_seeking or not is_ours or not searches or not self._set_records_aside():
                    raise
            steps, searches = [*self._model.makings, work], searches - 1

    def _set_records_aside(self) -> bool:
        """Runs the macro set_records_aside, and returns whether it found any records.

        Raises:
            ConfigurationError: it has found too many.
        """
        self._model.is_seeking = True
        try:
            return bool(self.execute_macro("set_records_aside", project=_PACKAGE))
        except ConfigurationError:
            raise
        except DbtRuntimeError as error:
            # The user should see the model's own error.
            logger.debug(f"Could not look for records that raise: {error}")
            return False
        finally:
            self._model.is_seeking = False

    @available.parse_none  # type: ignore[untyped-decorator]
    def session_setting(self, name: str) -> str | None:
        """The value of a session setting, or None if it is not set. Not available over Thrift."""
        with self._at_work(f"set {name}"):
            value: str | None = session_settings().get(name, None)
            return value

    @available.parse_none  # type: ignore[untyped-decorator]
    def set_in_session(self, name: str, value: str | None, is_required: bool = True) -> None:
        """Sets a session setting, or unsets it if the value is None. Not available over Thrift."""
        with (
            self._at_work(f"set {name} = {value}"),
            nullcontext() if is_required else suppress(PySparkException),
        ):
            if value is None:
                session_settings().unset(name)
            else:
                session_settings().set(name, value)

    @available.parse_none  # type: ignore[untyped-decorator]
    def kafka_partitions(
        self, setting: str, options: Mapping[str, str], topics: Sequence[str] | None
    ) -> list[Partition] | None:
        """Partitions and their offsets (kafka.py), or None if this process has no JVM with Kafka's client.

        Raises:
            ConfigurationError: Kafka cannot be queried with the options of this setting.
        """
        if self.is_over_thrift() or "spark.remote" in self.config.credentials.server_side_parameters:
            return None
        with self._at_work(f"list the partitions of {setting}"):
            jvm = SparkContext._jvm
            try:
                return list_partitions(jvm, options, topics) if has_client(jvm) else None
            except KafkaError as error:
                _stop(f"{setting} cannot be read: {error}. Fix: check the brokers and the Kafka options.")

    @available.parse_none  # type: ignore[untyped-decorator]
    def registry_schemas(
        self, setting: str, options: Mapping[str, Any], ids: Sequence[tuple[str, int | str]]
    ) -> dict[tuple[str, int | str], Any]:
        """The schemas that a registry has for these ids. Raises ConfigurationError if it does not answer."""
        with dbt_errors():
            from resequencer.schemas import protobuf, registry

        try:
            return registry.schemas_of(options, ids)
        except protobuf.SchemaError as error:
            _stop(
                f"{setting} cannot be read: {error}. Fix: check the registry, and run again. Nothing is lost."
            )

    @available.parse_none  # type: ignore[untyped-decorator]
    def protobuf_schema(self, setting: str, path: str) -> dict[str, Any]:
        """The schema in a .proto file or descriptor set. Raises ConfigurationError if it is invalid."""
        from resequencer.schemas import protobuf

        try:
            return protobuf.of_file(Path(path))
        except ModuleNotFoundError as error:
            raise as_dbt_error(error) from error
        except protobuf.SchemaError as error:
            _stop(f"{setting} cannot be read: {error}. Fix: correct the file or its path.")

    @available.parse_none  # type: ignore[untyped-decorator]
    def survey_files(
        self, reader: Mapping[str, Any], files: Sequence[Mapping[str, Any]], contents: str | None
    ) -> dict[str, dict[str, Any]]:
        """Chooses the reader of each new landing file (landing.py). Not available over Thrift."""
        with self._at_work(f"look at {len(files)} files"):
            return landing.survey(self.config.credentials.server_side_parameters, reader, files, contents)

    @available.parse_none  # type: ignore[untyped-decorator]
    def read_files(
        self, view: str, reader: Mapping[str, Any], files: Sequence[Mapping[str, Any]], contents: str | None
    ) -> None:
        """Creates a temporary view of the records that Python reads (landing.py); not over Thrift."""
        with self._at_work(f"create the view {view} of {len(files)} files"):
            landing.read(self.config.credentials.server_side_parameters, view, reader, files, contents)

    @available  # type: ignore[untyped-decorator]
    def is_local_folder(self, path: str) -> bool:
        """Whether Spark can read this folder of the local disk (landing.py)."""
        return landing.is_local_folder(self.config.credentials.server_side_parameters, path)

    @available  # type: ignore[untyped-decorator]
    def listing_obstacles(self, folder: str, pattern: str) -> dict[str, Any]:
        """The entries that Spark cannot list (folders.py). Empty if this process cannot see the folder."""
        return asdict(find_obstacles(folder, pattern)) if self.is_local_folder(folder) else {}

    @available  # type: ignore[untyped-decorator]
    def is_encoding(self, name: str) -> bool:
        """Whether Python knows a text encoding of this name."""
        try:
            "a".encode(name)
        except LookupError, ValueError:
            return False
        return True

    @available  # type: ignore[untyped-decorator]
    def project_variable_names(self) -> list[str]:
        """The names under `vars:` in the root project, with those under its key `resequencer`."""
        variables = self.config.vars.to_dict()
        return [str(name) for name in (*variables, *(variables.get(_PACKAGE) or {}))]

    @contextmanager
    def _at_work(self, what: str) -> Iterator[None]:
        """A context in which the session is open, and interrupts and errors work as in a statement."""
        connections = self.connections
        with connections.exception_handler(what), connections.get_thread_connection().handle.at_work():
            yield

    @available  # type: ignore[untyped-decorator]
    def is_over_thrift(self) -> bool:
        """Whether statements go to a Thrift server, so that this process has no session."""
        method: Any = self.config.credentials.method
        return bool(method == SparkConnectionMethod.THRIFT)

    @property
    def default_python_submission_method(self) -> str:
        """The submission method of a model that specifies none."""
        return "session"

    @property
    def python_submission_helpers(self) -> dict[str, type[PythonJobHelper]]:
        """The helper of each submission method."""
        return {"session": SessionPythonJobHelper}

    def post_model_hook(self, config: Mapping[str, Any], context: Any) -> None:
        """Drops a Python model's temporary table, even if the model failed.

        dbt-spark drops that table after its last statement, so a failed merge would leave it behind.
        """
        super().post_model_hook(config, context)
        self._model.omitted_columns = ()
        self.forget_steps()
        model: Any = getattr(config, "model", None)
        if getattr(model, "language", None) != "python" or config.get("materialized") != "incremental":
            return
        temporary = self.Relation.create(schema=model.schema, identifier=f"{model.alias}__dbt_tmp")
        try:
            self.execute(f"drop table if exists {temporary}")
        except DbtRuntimeError as error:
            # The user should see the model's own error.
            logger.debug(f"Could not drop {temporary}: {error}")
