"""A user's project on stock dbt-spark, with only `standalone/` installed. It shares this process's Spark."""

import os
import re
import shutil
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch
from uuid import uuid4

import yaml
from dbt.adapters.factory import FACTORY
from dbt.cli.main import dbtRunner
from tests.support.dbt_caches import without_debug_events
from tests.support.reporting import count_runs

PACKAGE = Path(__file__).resolve().parents[2] / "standalone"
FILE_FORMAT = os.environ.get("RESEQUENCER_TEST_FORMAT", "delta")
COUNTS = re.compile(r"\w+(, run \d+: |: no new or pending rows|: no new rows|: [\d,]+ pending rows? wait)")
OF_ROWS = re.compile(r"Warning for \w+: ([\d,]+ rows? (has|have|repeat)|The newest|Most new)")
# Final verdicts add these columns. Spark 3.5 has no `* except`, so tests list them.
ADDED = (
    "verdict, reason, settled_at, release_position, lateness_ms, _row_key, settled_run, _number, _arrived_us,"
    " _last_number, _total, _start, _run, _last_load, _last_run"
)


def call(macro, relation, **arguments):
    """The text of a model. `relation` is Jinja."""
    named = "".join(f", {name}={value!r}" for name, value in arguments.items())
    return f"{{{{ resequencer.{macro}({relation}{named}) }}}}"


def in_file_format(text):
    """A model of the manual, in the format under test. The manual says what an append becomes on Iceberg."""
    if FILE_FORMAT == "iceberg":
        text = text.replace("'append'", "'merge', unique_key='settled_run'")
    return text.replace("'delta'", repr(FILE_FORMAT))


def merged_by(key, **more):
    config = {"materialized": "incremental", "file_format": FILE_FORMAT, "incremental_strategy": "merge"}
    return f"{{{{ config({config | more | {'unique_key': key}}) }}}}\n"


def final_config():
    """The written-out config of final verdicts, for a call without `store`."""
    predicates = ["DBT_INTERNAL_DEST.verdict = 'pending'"] * (FILE_FORMAT == "delta")
    return merged_by("_row_key", partition_by="verdict", incremental_predicates=predicates)


class UserProject:
    def __init__(self, spark, root, output=None, schema=None):
        self.spark, self.root, self.schema = spark, root, schema or f"user_{uuid4().hex[:12]}"
        for folder in ("models", "dbt_packages"):
            (root / folder).mkdir()
        self.install(PACKAGE)
        project = {"name": "shop", "profile": "shop", "flags": {"send_anonymous_usage_stats": False}}
        (root / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
        if FILE_FORMAT == "iceberg":
            # Iceberg's catalog has no views.
            project["models"] = {"+materialized": "table", "+file_format": "iceberg"}
        output = (output or {"type": "spark", "method": "session", "host": "NA"}) | {"schema": self.schema}
        (root / "dbt_project.yml").write_text(yaml.safe_dump(project))
        (root / "profiles.yml").write_text(yaml.safe_dump({"shop": {"outputs": {"default": output}}}))
        spark.sql(f"create schema {self.schema}")

    def models(self, **texts):
        for name, text in texts.items():
            (self.root / f"models/{name}.sql").write_text(text)

    def limit_upkeep(self, **limits):
        """With other upkeep_limits, a few rows get a summary."""
        self.edit_macros(
            "tables/upkeep.sql", {rf"'{name}': \d+": f"'{name}': {value}" for name, value in limits.items()}
        )

    def edit_macros(self, name, changes):
        """Installs a copy of the macros, in which each pattern is replaced once."""
        copy = self.root / "edited"
        shutil.copytree(PACKAGE, copy, dirs_exist_ok=True, ignore=shutil.ignore_patterns("example"))
        text = (copy / "macros" / name).read_text()
        for pattern, new in changes.items():
            text, count = re.subn(pattern, new, text)
            assert count == 1, pattern
        (copy / "macros" / name).write_text(text)
        self.install(copy)

    @contextmanager
    def statements(self, before_each=lambda _: None):
        """Yields the list of the statements that dbt sends meanwhile. `before_each` may act first, or raise an error."""
        # An environment with dbt-fabricspark lacks this module.
        from dbt.adapters.spark.session import Cursor

        sent, execute = [], Cursor.execute

        def noted(cursor, sql, *parameters):
            sent.append(sql)
            before_each(sql)
            execute(cursor, sql, *parameters)

        with patch.object(Cursor, "execute", noted):
            yield sent

    def install(self, package):
        link = self.root / "dbt_packages/resequencer"
        link.unlink(missing_ok=True)
        link.symlink_to(package)
        (self.root / "target/partial_parse.msgpack").unlink(missing_ok=True)

    def replace(self, table, columns, rows):
        """Leaves only these rows in a table. Returns its name as Jinja."""
        self.spark.sql(f"drop table if exists {self.schema}.{table}")
        return self.append(table, columns, rows)

    def append(self, table, columns, rows):
        """Adds rows to a table. Returns its name as Jinja."""
        name = f"{self.schema}.{table}"
        frame = self.spark.createDataFrame(self.spark.sparkContext.parallelize(rows, 1), columns)
        frame.write.format("parquet").mode("append").saveAsTable(name)
        return repr(name)

    def rows(self, query):
        return self.spark.sql(query.replace("{s}", self.schema)).collect()

    def dbt(self, *arguments):
        result = self._invoke(arguments)
        assert result.success, _messages(result) + self._operation_error
        return getattr(result.result, "results", result.result)

    def refusal(self, *arguments):
        result = self._invoke(arguments)
        assert not result.success
        return _messages(result) + self._operation_error

    def errors(self, *arguments):
        """The error of each node that fails. The other nodes are built."""
        result = self._invoke(arguments)
        assert not result.exception, result.exception
        return {one.node.name: one.message for one in result.result if one.status in ("error", "fail")}

    def compiled(self, *texts):
        (result,) = self.dbt("compile", "--no-populate-cache", "--inline", "\n--next\n".join(texts))
        return result.node.compiled_code.split("\n--next\n")

    def _invoke(self, arguments):
        count_runs(arguments[0] in ("run", "build"))
        folders = ["--project-dir", str(self.root), "--profiles-dir", str(self.root)]
        quiet = ["--log-level", "none", "--log-level-file", "none"]
        quiet += ["--no-write-json"] * ("--write-json" not in arguments)
        self.log, self.counts, self.row_warnings, self._operation_error = [], [], [], ""
        # dbt unregisters the bundled adapter, which later tests look up.
        with patch.dict(FACTORY.adapters), without_debug_events():
            return dbtRunner(callbacks=[self._note]).invoke([*quiet, *arguments, *folders])

    def _note(self, event):
        if event.info.name == "JinjaLogInfo" and COUNTS.match(event.info.msg):
            self.counts.append(event.info.msg)
        elif event.info.name == "JinjaLogWarning" and OF_ROWS.match(event.data.msg):
            self.row_warnings.append(event.data.msg)
        elif event.info.name in ("JinjaLogWarning", "JinjaLogInfo", "PrintEvent"):
            self.log.append(event.data.msg)
        elif event.info.name == "RunningOperationCaughtError":
            self._operation_error = event.info.msg


def _messages(result):
    # An operation's result has no node.
    nodes = [one for one in getattr(result.result, "results", []) if hasattr(one, "node")]
    failed = [
        f"{one.node.name}: {one.message}" for one in nodes if one.message and one.status in ("error", "fail")
    ]
    return "\n".join([str(result.exception or ""), *failed])
