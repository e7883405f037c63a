"""The project under test: real dbt, real Spark, real Delta tables, one schema per test."""

from __future__ import annotations

import gc
import gzip
import json
import os
import shutil
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any, ClassVar
from unittest.mock import patch
from uuid import uuid4

import pytest
from dbt.adapters.factory import FACTORY
from dbt.cli.main import dbtRunner, dbtRunnerResult
from dbt.contracts.graph.manifest import Manifest
from dbt.contracts.graph.nodes import SqlNode
from dbt_common.exceptions import CompilationError
from pyspark.errors import PySparkRuntimeError
from pyspark.sql import Row, SparkSession
from tests.support.dbt_caches import without_debug_events
from tests.support.manifests import Edit, edited, load, put_into_schema
from tests.support.reporting import count_runs
from tests.support.shapes import Shapes, graph_settings
from tests.support.small_tables import tune_for_small_tables

from resequencer.cli.follow import forget_compiled

ROOT = Path(__file__).resolve().parents[2]
# The parsed manifests, by the shape of their settings. All projects in a process share them.
_parsed: dict[Path, Manifest] = {}
# This environment variable names the folder where pytest's workers share manifests.
PARSED_FOLDER = "RESEQUENCER_TEST_PARSED"
# Only their own tests read these views. Creating them would take most of a short run.
LEFT_OUT = ("path:models/flow", "path:models/delivery", "resequencer__session_history")
ABOUT_SEQUENCES = (
    "path:models/sequences", "path:models/processors", "resequencer__handover", "resequencer__acknowledgeable", "resequencer__ruleset_status",
    "resequencer__forwarded",
)  # fmt: skip
INLINE_QUERY = "sql_operation.resequencer.inline_query"


@dataclass
class Project:
    """One lake's schema with its own landing.

    Every call of `run` is a whole `dbt run` in this process. The Spark session takes longest to start, so all
    tests of a pytest worker share it.
    """

    schema: str
    landing: Path
    variables: dict[str, Any] = field(default_factory=dict)
    format: str = "json"
    root: Path = ROOT
    profiles: Path = ROOT
    has_fixed_files: bool = False  # no file of `root` changes between two calls
    excluded: list[str] = field(default_factory=lambda: list(LEFT_OUT))
    edits: list[Edit] = field(default_factory=list)
    parsed_with: dict[str, Any] = field(default_factory=dict, repr=False)
    manifest: Manifest | None = field(default=None, repr=False)
    quiet: bool = True
    callbacks: list[Callable[[Any], None]] = field(default_factory=list, repr=False)
    _shapes: ClassVar[Shapes | None] = None

    @classmethod
    def in_folder(cls, folder: Path, **fields: Any) -> Project:
        """A project with a new schema, whose landing is in the folder."""
        (folder / "landing").mkdir(parents=True)
        return cls(f"test_{uuid4().hex[:12]}", folder / "landing", **fields)

    def add_inputs(self, *kinds: str) -> None:
        """Adds an input folder for `deliveries`, for `actions`, or for each."""
        for kind in kinds:
            folder = self.landing.with_name(f"{self.landing.name}_{kind}")
            folder.mkdir()
            self.variables[kind] = {"format": "json", "path": str(folder)}

    def report(self, kind: str, name: str, records: Sequence[dict[str, Any]]) -> None:
        """Puts one file of `deliveries` or `actions` into their folder."""
        replace(self, landing=Path(self.variables[kind]["path"])).land(name, records)

    def land(self, name: str, records: Sequence[dict[str, Any] | str]) -> Path:
        """Lands one file of records, which are JSON objects or raw lines."""
        lines = [record if isinstance(record, str) else json.dumps(record) for record in records]
        text = "".join(f"{line}\n" for line in lines)
        path = self.landing / name
        # The file appears atomically, because Spark ignores names with a leading underscore.
        hidden = self.landing / f"_{name}"
        if name.endswith(".gz"):
            hidden.write_bytes(gzip.compress(text.encode()))
        else:
            hidden.write_text(text, encoding="utf-8")
        hidden.rename(path)
        return path

    def invoke(self, command: str, *arguments: str, **variables: Any) -> dbtRunnerResult:
        """Calls dbt. Keyword arguments are settings without their prefix."""
        settings = self._settings(variables)
        os.environ["RESEQUENCER_SCHEMA"] = self.schema
        if self.root != ROOT and not self.has_fixed_files:  # its files may have changed
            return self._dbt(None, command, settings, *arguments)
        if not self._is_parsed_with(settings):
            file = self._manifest_file(settings)
            if not file.exists() and not (parsed := self._parse(settings)).success:
                return parsed
            if file not in _parsed:
                _parsed[file] = load(file)
                # The manifest is never freed, so the garbage collector need not scan it again.
                gc.collect()
                gc.freeze()
            self.manifest, self.parsed_with = _parsed[file], without_clock(settings)
        assert self.manifest is not None
        self.manifest.nodes.pop(INLINE_QUERY, None)  # dbt keeps it, and would reject a second one
        put_into_schema(self.manifest, self.schema)
        with edited(self.manifest, self.edits):
            return self._dbt(self.manifest, command, settings, *arguments)

    def saved_manifest(self, **variables: Any) -> Path:
        """A file with the manifest of these settings, for another process."""
        settings = self._settings(variables)
        file = self._manifest_file(settings)
        if not file.exists():
            parsed = self._parse(settings)
            assert parsed.success, parsed.exception
        return file

    def start_spark(self) -> None:
        """Starts this process's Spark through dbt, unless it is already running."""
        try:
            SparkSession.active()
        except PySparkRuntimeError:
            assert Project(self.schema, self.landing).invoke("run-operation", "start_run").success

    def _manifest_file(self, settings: dict[str, Any]) -> Path:
        shape = graph_settings(settings)
        if shape:
            if Project._shapes is None:
                default = Project(self.schema, self.landing)
                parsed = default.invoke("parse")
                assert parsed.success, parsed.exception
                Project._shapes = Shapes(FACTORY.lookup_adapter("sparksession").config, default.manifest)
            shape = Project._shapes.of(shape)
        asked = f"{self.root} {json.dumps(shape, sort_keys=True, default=str)}"
        return Path(os.environ[PARSED_FOLDER]) / sha256(asked.encode()).hexdigest()

    def _parse(self, settings: dict[str, Any]) -> dbtRunnerResult:
        """Parses the project, and saves the manifest for all workers."""
        parsed = self._dbt(None, "parse", settings)
        if parsed.success:
            file = self._manifest_file(settings)
            unfinished = file.with_suffix(f".{os.getpid()}")
            shutil.copy(self.landing.parent / "target" / "partial_parse.msgpack", unfinished)
            unfinished.replace(file)
        return parsed

    def _settings(self, variables: dict[str, Any]) -> dict[str, Any]:
        landing = {"format": self.format, "path": str(self.landing)}
        # Most tests land all their records at once, with times of the past.
        return {"landing": landing, "as_of": "now", **self.variables, **variables}

    def _is_parsed_with(self, settings: dict[str, Any]) -> bool:
        """Ignores the clock, which parsing never reads. dbt itself would parse again whenever a variable differs."""
        return self.manifest is not None and without_clock(settings) == self.parsed_with

    def _dbt(
        self, manifest: Manifest | None, command: str, settings: dict[str, Any], *arguments: str
    ) -> dbtRunnerResult:
        dbt_vars = {f"resequencer__{name}": value for name, value in settings.items()}
        count_runs(command in ("run", "build"))
        if manifest is not None:
            forget_compiled(manifest)
        with nullcontext() if self.callbacks else without_debug_events():
            result = dbtRunner(manifest=manifest, callbacks=self.callbacks).invoke(
                ["--quiet" if self.quiet else "--no-quiet", "--no-write-json", "--log-level-file", "none", command, "--project-dir", str(self.root), "--profiles-dir", str(self.profiles),
                 "--target-path", str(self.landing.parent / "target"), "--vars", json.dumps(dbt_vars), *arguments]
            )  # fmt: skip
        tune_for_small_tables()
        return result

    @contextmanager
    def captured_logs(self) -> Iterator[list[str]]:
        """Collects the messages that dbt and the project log within the block."""
        lines: list[str] = []
        before = self.quiet, self.callbacks
        self.quiet, self.callbacks = False, [lambda event: lines.append(event.info.msg)]
        try:
            yield lines
        finally:
            self.quiet, self.callbacks = before

    def run(self, *arguments: str, **variables: Any) -> dbtRunnerResult:
        """One `dbt run` that must succeed."""
        if self.excluded and "--select" not in arguments:
            arguments = (*arguments, "--exclude", *self.excluded)
        result = self.invoke("run", *arguments, **variables)
        assert result.success, failure_text(result)
        return result

    def run_for(self, *views: str, **variables: Any) -> dbtRunnerResult:
        """A `dbt run` of only what these models need. They are named without `resequencer__`."""
        return self.run("--select", *(f"+resequencer__{view}" for view in views), **variables)

    def run_again(self, *arguments: str, **variables: Any) -> dbtRunnerResult:
        """A `dbt run` of the stored tables only.

        If the settings have changed, the views that feed the ledger run too.
        """
        settings = self._settings(variables)
        stored = ["resequencer__arrivals", "resequencer__ledger"]
        if "deliveries" in settings or "actions" in settings:
            stored.append("resequencer__inputs")
        if not self._is_parsed_with(settings):
            stored = ["+resequencer__ledger"]
        return self.run("--select", *stored, *arguments, **variables)

    def ingest(self, shown: str, **variables: Any) -> list[Row]:
        """Reads and decodes the landed records. It skips ordering, which saves most of a run.

        Returns columns of int_resequencer__routed in landing order. `reason` and `detail` explain a failure.
        """
        self.run("--select", "+int_resequencer__routed", **variables)
        routed = "select *, rejection_reason as reason, rejection_detail as detail from {s}.int_resequencer__routed"
        return self.query(f"select {shown} from ({routed}) order by intake, place")

    def test(self, *arguments: str, **variables: Any) -> None:
        """dbt's data tests must pass."""
        result = self.invoke("test", *arguments, "--exclude", "test_type:unit", **variables)
        assert result.success, failure_text(result)
        assert any(one.node.resource_type == "test" for one in result.result.results), "no test is selected"

    def refusal(self, *arguments: str, **variables: Any) -> str:
        """One `dbt run` that must fail. Returns its error text."""
        result = self.invoke("run", *arguments, **variables)
        assert not result.success
        return failure_text(result)

    def start_error(self, full_refresh: bool = False, **variables: Any) -> str:
        """Why the start hook refuses these settings on this lake. It needs neither a run nor a new parse."""
        self.start_spark()
        assert self.invoke("parse").success
        adapter = FACTORY.lookup_adapter("sparksession")
        given = {f"resequencer__{name}": value for name, value in self._settings(variables).items()}
        as_in_a_run = {
            "flags": SimpleNamespace(WHICH="run", FULL_REFRESH=full_refresh),
            "selected_resources": ["model.resequencer.resequencer__ledger"],
        }
        with (
            patch.dict(adapter.config.cli_vars, given),
            adapter.connection_named("hook"),
            pytest.raises(CompilationError) as raised,
        ):
            adapter.execute_macro("start_run", self.manifest, "resequencer", as_in_a_run)
        return str(raised.value)

    def compiled(self, texts: Iterable[str]) -> list[str]:
        """Renders all texts with Jinja in one dbt call."""
        inline = "{# one text #} " + " as next_one, ".join(texts)
        outcome = self.invoke("compile", "--inline", inline)
        assert outcome.success, outcome.exception
        node: Any = outcome.result.results[0].node
        assert isinstance(node, SqlNode)
        assert node.compiled_code is not None
        parts: list[str] = node.compiled_code.strip().split(" as next_one, ")
        return parts

    def query(self, sql: str) -> list[Row]:
        """Rows of a query; `{s}` stands for the schema."""
        self.start_spark()
        rows: list[Row] = SparkSession.active().sql(sql.format(s=self.schema)).collect()
        return rows

    def verdict_counts(self, ruleset: str | None = None) -> dict[str, int]:
        """Messages (of one ruleset) by outlet and reason, such as `bypass/late`, and `released`."""
        where = "" if ruleset is None else f"where ruleset = '{ruleset}'"
        rows = self.query(
            f"select 'released' as outlet, count(*) as n from {{s}}.resequencer__released {where}"
            f" union all select concat('bypass/', reason), count(*) from {{s}}.resequencer__bypass {where} group by reason"
            f" union all select concat('failure/', reason), count(*) from {{s}}.resequencer__failure {where} group by reason"
            f" union all select concat('pending/', reason), count(*) from {{s}}.resequencer__pending {where} group by reason"
            f" union all select 'nohit', count(*) from {{s}}.resequencer__nohit {where}"
        )
        return {row["outlet"]: row["n"] for row in rows if row["n"]}


@contextmanager
def spark_settings(settings: Mapping[str, str]) -> Iterator[SparkSession]:
    """Changes the session's settings within the block."""
    spark = SparkSession.active()
    before = {name: spark.conf.get(name) for name in settings}
    for name, value in settings.items():
        spark.conf.set(name, value)
    try:
        yield spark
    finally:
        for name, previous in before.items():
            spark.conf.set(name, str(previous))


@contextmanager
def compiling(project: Project) -> Iterator[None]:
    """Within the block Spark compiles the project's queries, and adapts them, as it does in a large run."""
    project.start_spark()
    settings = {
        "spark.sql.codegen.wholeStage": "true",
        "spark.sql.codegen.factoryMode": "FALLBACK",
        "spark.sql.adaptive.enabled": "true",
        "spark.sql.files.minPartitionNum": "2",
    }
    project.variables["compile_from"] = 0
    with spark_settings(settings):
        yield
    del project.variables["compile_from"]


def without_clock(settings: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in settings.items() if name not in ("as_of", "compile_from")}


def copy_of_project(root: Path) -> Path:
    """Copies the project's SQL to a folder where a test can change it."""
    for part in ("models", "macros", "standalone", "tests/generic"):
        shutil.copytree(ROOT / part, root / part)
    shutil.copy(ROOT / "dbt_project.yml", root)
    return root


def failure_text(result: dbtRunnerResult) -> str:
    """All error messages of a failed dbt invocation."""
    texts = [str(result.exception)] if result.exception else []
    for node in getattr(result.result, "results", None) or []:
        if node.message and str(node.status) not in ("success", "pass"):
            texts.append(f"{node.node.name if hasattr(node, 'node') else 'operation'}: {node.message}")
    return "\n".join(texts)
