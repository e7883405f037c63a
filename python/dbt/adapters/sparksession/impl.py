"""The adapter: dbt-spark, and Python models run in its session."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from multiprocessing.context import SpawnContext
from threading import local
from typing import TYPE_CHECKING, Any, NoReturn, TypeVar
from uuid import uuid4

from dbt.adapters.base import BaseRelation, PythonJobHelper, available
from dbt.adapters.contracts.connection import AdapterResponse
from dbt.adapters.events.logging import AdapterLogger
from dbt.adapters.spark.connections import SparkConnectionMethod
from dbt.adapters.spark.impl import SparkAdapter
from dbt_common.clients.agate_helper import empty_table
from dbt_common.exceptions import DbtRuntimeError
from pyspark import SparkContext

from dbt.adapters.sparksession import landing
from dbt.adapters.sparksession.connections import SparksessionConnectionManager
from dbt.adapters.sparksession.errors import ComputationError, ConfigurationError
from dbt.adapters.sparksession.kafka import KafkaError, Partition, has_client, list_partitions
from dbt.adapters.sparksession.narrow_writes import OVERWRITES_PARTITIONS, overwrite_without
from dbt.adapters.sparksession.python_submissions import SessionPythonJobHelper
from dbt.adapters.sparksession.session import compute_once, forget, session_settings, spark_session
from dbt.adapters.sparksession.steps import PLANNED, RESOLVED, computed_once, nest_steps

if TYPE_CHECKING:
    import agate

logger = AdapterLogger("Sparksession")

T = TypeVar("T")
_PACKAGE = "resequencer"
# One among what is new, and one among the rows of a table that are looked at again.
_SEARCHES = 2


def _stop(message: str) -> NoReturn:
    raise ConfigurationError(message)


# A view's property, as `show table extended` tells it.
_VIEW_DEFINITION = re.compile(r"\bdbt\.view_definition=([0-9a-f]{32})\b")
# How dbt begins to write an incremental model.
_MAKES_MODELS_VIEW = re.compile(r"\s*create or replace temporary view \S+__dbt_tmp\b")


def _catalog_name(relation: BaseRelation) -> tuple[str, str]:
    """The catalog lists names in lower case, however they are spelled elsewhere."""
    return (relation.schema or "").lower(), (relation.identifier or "").lower()


class _LeftByModel(local):
    """What the model at work in a thread has made on its way, to be dropped at its end."""

    def __init__(self) -> None:
        self.views: list[str] = []
        self.tables: list[str] = []
        # What makes its temporary views again: they keep the decoder that they were made with.
        self.makings: list[Callable[[], Any]] = []
        # For records that raise: what fails meanwhile starts no search of its own.
        self.is_seeking = False
        self.omitted_columns: Sequence[str] = ()


class SparksessionAdapter(SparkAdapter):  # type: ignore[misc]
    """dbt-spark's adapter with the submission method `session` for Python models."""

    ConnectionManager = SparksessionConnectionManager

    def __init__(self, config: Any, mp_context: SpawnContext) -> None:
        super().__init__(config, mp_context)
        self._view_definitions: dict[tuple[str, str], str] = {}
        # Of the model at work; each thread has one at a time.
        self._model = _LeftByModel()

    @available.parse(_stop)  # type: ignore[untyped-decorator]
    def stop_for_configuration(self, message: str) -> NoReturn:
        """Stops over a wrong setting, while dbt parses as well.

        Raises:
            ConfigurationError: always.
        """
        _stop(message)

    @available  # type: ignore[untyped-decorator]
    def note_view_definition(self, relation: BaseRelation, definition: str) -> None:
        """Remembers what this run creates a view from, or has found it created from."""
        self._view_definitions[_catalog_name(relation)] = definition

    @available  # type: ignore[untyped-decorator]
    def view_definition(self, relation: BaseRelation) -> str:
        """What a view is created from, as the macro view_definition has it; '' where that is not known."""
        noted = self._view_definitions.get(_catalog_name(relation))
        if noted:
            return noted
        found = _VIEW_DEFINITION.search(relation.information or "")
        return found.group(1) if found else ""

    @available  # type: ignore[untyped-decorator]
    def sql_settings(self) -> str:
        """The settings of Spark SQL in the profile, as text. A view keeps those it was created under."""
        settings: Mapping[str, str] = self.config.credentials.server_side_parameters
        return str(sorted((name, value) for name, value in settings.items() if name.startswith("spark.sql.")))

    @available  # type: ignore[untyped-decorator]
    def nest_steps(self, query: str) -> str:
        """The query of a view with its steps as subqueries: Spark resolves it for each reader (steps.py)."""
        return nest_steps(query)

    @available  # type: ignore[untyped-decorator]
    def prepare_steps(
        self, query: str, schema: str, after_step: Callable[[str], object] | None = None
    ) -> str:
        """A query with its steps as subqueries: Spark plans it faster (steps.py).

        Steps that are to be computed once become temporary views, which last until the model has ended.

        Args:
            query: A query of Spark SQL that may begin with a `with` clause.
            schema: Of the model; there a Thrift server keeps, meanwhile, what such steps give.
            after_step: Is given the name of each step that has been computed: a macro of the model's project.

        Raises:
            DbtRuntimeError: with Spark's message.
        """
        views, rest = computed_once(query, in_parts=not self.is_over_thrift())
        # Of a model that writes several batches, the one before has been written.
        self._forget(self._model.views)
        self._model.views, self._model.makings = [], []
        for name, step in views:
            logger.debug(f"Computed once, for all that read {name}:\n{step}")
            make = partial(self._compute_step, schema, name, step)
            self._past_records_that_raise(make)
            self._model.views.append(name)
            self._model.makings.append(make)
            if after_step is not None and not step.startswith(RESOLVED) and not PLANNED.search(step):
                after_step(name)
        return rest

    def _compute_step(self, schema: str, name: str, step: str) -> None:
        if not self.is_over_thrift():
            # Much of it Spark computes at once, to see how to go on.
            with self._at_work(step):
                compute_once(name, step)
            return
        # A server keeps rows as a table: a temporary view it would plan again for each that reads it.
        table = f"{schema}.{name}_{uuid4().hex}"
        self._model.tables.append(table)
        self.connections.execute(f"create table {table} using parquet as {step}")
        self.execute(f"create or replace temporary view {name} as select * from {table}")

    @available.parse(lambda *_, **__: ("", empty_table()))  # type: ignore[untyped-decorator, no-untyped-call]
    def execute(
        self, sql: str, auto_begin: bool = False, fetch: bool = False, limit: int | None = None
    ) -> tuple[AdapterResponse, "agate.Table"]:
        """Runs a statement, past records that would end it.

        Raises:
            DbtRuntimeError: with Spark's message.
        """
        run = partial(self.connections.execute, sql, auto_begin, fetch, limit)
        if self._model.omitted_columns and (overwrite := OVERWRITES_PARTITIONS.match(sql)):
            run = partial(self._overwrite_narrowly, overwrite)
        answer: tuple[AdapterResponse, agate.Table] = self._past_records_that_raise(run)
        if _MAKES_MODELS_VIEW.match(sql):
            self._model.makings.append(run)
        return answer

    @available.parse_none  # type: ignore[untyped-decorator]
    def omit_columns(self, columns: Sequence[str]) -> None:
        """Leaves columns that are null in every row out of the files of this model's overwrite."""
        self._model.omitted_columns = columns

    @available  # type: ignore[untyped-decorator]
    def omits_columns(self) -> bool:
        """Whether the model at work has called omit_columns."""
        return bool(self._model.omitted_columns)

    def _overwrite_narrowly(self, statement: re.Match[str]) -> tuple[AdapterResponse, "agate.Table"]:
        omitted = self._model.omitted_columns
        logger.debug(f"Without the columns {', '.join(omitted)}:\n{statement[0]}")
        self.connections.check_overwrite_mode()
        with self._at_work(statement[0]):
            session = spark_session(self.config.credentials.server_side_parameters)
            overwrite_without(session, statement["table"], statement["query"], omitted)
        return AdapterResponse(_message="OK"), empty_table()  # type: ignore[no-untyped-call]

    @available.parse_none  # type: ignore[untyped-decorator]
    def error_of(self, query: str) -> str | None:
        """What Spark raises as it computes a query, in one line; None if it raises nothing.

        Raises:
            DbtRuntimeError: the query is wrong, or Spark cannot be reached.
        """
        try:
            self.connections.execute(query, fetch=True)
        except ComputationError as error:
            return error.gist
        return None

    def _past_records_that_raise(self, work: Callable[[], T]) -> T:
        """Does the work of one of our models; where Spark raises over records, once more without them.

        For what no SQL can catch (docs/decisions/0030-set-aside.md). Work that ends well pays nothing.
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
        """Whether the macro set_records_aside has found any.

        Raises:
            ConfigurationError: it has found too many.
        """
        self._model.is_seeking = True
        try:
            return bool(self.execute_macro("set_records_aside", project=_PACKAGE))
        except ConfigurationError:
            raise
        except DbtRuntimeError as error:
            # The model's own error is the one to be seen.
            logger.debug(f"Could not look for records that raise: {error}")
            return False
        finally:
            self._model.is_seeking = False

    @available.parse_none  # type: ignore[untyped-decorator]
    def session_setting(self, name: str) -> str | None:
        """What a setting of the session has been set to, if to anything; not over Thrift."""
        with self._at_work(f"set {name}"):
            value: str | None = session_settings().get(name, None)
            return value

    @available.parse_none  # type: ignore[untyped-decorator]
    def set_in_session(self, name: str, value: str | None) -> None:
        """Sets a setting of the session, or with None takes its value away; not over Thrift."""
        with self._at_work(f"set {name} = {value}"):
            if value is None:
                session_settings().unset(name)
            else:
                session_settings().set(name, value)

    @available.parse_none  # type: ignore[untyped-decorator]
    def kafka_partitions(
        self, setting: str, options: Mapping[str, str], topics: Sequence[str] | None
    ) -> list[Partition] | None:
        """Partitions and their offsets (kafka.py); None where this process has no JVM with Kafka's client.

        Raises:
            ConfigurationError: Kafka cannot be asked with the options of this setting.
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
    def survey_files(
        self, reader: Mapping[str, Any], files: Sequence[Mapping[str, Any]], contents: str | None
    ) -> dict[str, dict[str, Any]]:
        """Who reads each new landing file (landing.py); not over Thrift."""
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
    def is_encoding(self, name: str) -> bool:
        """Whether Python knows a text encoding of this name."""
        try:
            "a".encode(name)
        except (LookupError, ValueError):
            return False
        return True

    @available  # type: ignore[untyped-decorator]
    def project_variable_names(self) -> list[str]:
        """The names under `vars:` in the root project, with those under its key `resequencer`."""
        variables = self.config.vars.to_dict()
        return [str(name) for name in (*variables, *(variables.get(_PACKAGE) or {}))]

    @contextmanager
    def _at_work(self, what: str) -> Iterator[None]:
        """Within it the session stands, is interrupted and fails as in a statement."""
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
        """The method of a model that names none."""
        return "session"

    @property
    def python_submission_helpers(self) -> dict[str, type[PythonJobHelper]]:
        """The helper of each submission method."""
        return {"session": SessionPythonJobHelper}

    def post_model_hook(self, config: Mapping[str, Any], context: Any) -> None:
        """Drops what a model leaves behind, also where it failed: views of steps, a Python model's table.

        dbt-spark drops it after its last statement, so a failed merge would leave it behind.
        """
        super().post_model_hook(config, context)
        self._model.omitted_columns = ()
        views, self._model.views, self._model.makings = self._model.views, [], []
        if views or self._model.tables:
            self._clean_up(f"views {', '.join(views)}", lambda: self._forget(views))
        model: Any = getattr(config, "model", None)
        if getattr(model, "language", None) != "python" or config.get("materialized") != "incremental":
            return
        temporary = self.Relation.create(schema=model.schema, identifier=f"{model.alias}__dbt_tmp")
        self._clean_up(str(temporary), lambda: self.execute(f"drop table if exists {temporary}"))

    def _forget(self, views: list[str]) -> None:
        if not self.is_over_thrift():
            forget(views)
            return
        for view in views:
            self.execute(f"drop view if exists {view}")
        for table in self._model.tables:
            self.execute(f"drop table if exists {table}")
        self._model.tables = []

    def _clean_up(self, what: str, drop: Callable[[], object]) -> None:
        """Drops what a model leaves behind; where that fails, the model's own error is the one to be seen."""
        try:
            with self.connections.exception_handler(what):
                drop()
        except DbtRuntimeError as error:
            logger.debug(f"Could not drop {what}: {error}")
