"""A lake to measure on: one Spark session, dbt in this process, timed."""

import json
import os
import time
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from typing import Any

from dbt.cli.main import dbtRunner
from pyspark.sql import SparkSession

ROOT = Path(__file__).resolve().parents[1]
BOX, LEDGER = "resequencer__messagebox", "resequencer__ledger"


class Lake:
    """Tables, dbt runs and the session of one home folder."""

    def __init__(self, home: Path, profiles: Path = ROOT, project: Path = ROOT) -> None:
        os.environ["RESEQUENCER_HOME"] = str(home / "lake")
        os.environ.setdefault("RESEQUENCER_TARGET", "embedded")
        self.home, self.profiles, self.project = home, profiles, project
        self.dbt("show", "--inline", "select 1 as one", "--output", "json")

    @property
    def spark(self) -> SparkSession:
        """The session dbt started."""
        return SparkSession.active()

    def dbt(
        self, *arguments: str, schema: str = "bench", project: Path | None = None, **settings: Any
    ) -> float:
        """Run a dbt command, which must succeed, and return its seconds. Settings omit their prefix."""
        os.environ["RESEQUENCER_SCHEMA"] = schema
        dbt_vars = json.dumps({f"resequencer__{name}": value for name, value in settings.items()})
        started = time.perf_counter()
        result = dbtRunner().invoke(
            ["--quiet", *arguments, "--project-dir", str(project or self.project), "--profiles-dir", str(self.profiles),
             "--target-path", str(self.target(project)), "--vars", dbt_vars]
        )  # fmt: skip
        seconds = time.perf_counter() - started
        if not result.success:
            messages = [node.message for node in getattr(result.result, "results", []) if node.message]
            raise SystemExit(f"dbt {arguments[0]} failed: {result.exception or messages}")
        return seconds

    def target(self, project: Path | None = None) -> Path:
        """The folder for dbt's compiled files and run results."""
        return self.home / "target" / (project or self.project).name

    def execution(self, model: str, *phases: str, project: Path | None = None) -> float:
        """Seconds that a model spent in the given phases of the last command.

        The default phase is its execution, which excludes compiling and includes hooks.
        """
        (result,) = (
            one for one in _run_results(self.target(project)) if one["unique_id"].endswith(f".{model}")
        )
        return sum(
            (
                datetime.fromisoformat(timing["completed_at"]) - datetime.fromisoformat(timing["started_at"])
            ).total_seconds()
            for timing in result["timing"]
            if timing["name"] in (phases or ("execute",))
        )

    def elapsed(self, project: Path | None = None) -> float:
        """Seconds of the last command, without the parse. dbt parses again only if settings have changed."""
        return float(json.loads((self.target(project) / "run_results.json").read_text())["elapsed_time"])

    def run(self, arrivals: str, schema: str, *arguments: str, **settings: Any) -> float:
        """One `dbt run` of the project over an arrivals table; seconds."""
        return self.dbt(
            "run",
            *arguments,
            schema=schema,
            arrivals_relation=arrivals,
            arrivals_cursor="position",
            **settings,
        )

    def drop(self, schema: str) -> None:
        """Remove what runs left in a schema."""
        self.spark.sql(f"drop database if exists {schema} cascade")


def _run_results(target: Path) -> list[dict[str, Any]]:
    results: list[dict[str, Any]] = json.loads((target / "run_results.json").read_text())["results"]
    return results


def seconds(work: Callable[[], object]) -> float:
    """How long a call takes."""
    started = time.perf_counter()
    work()
    return time.perf_counter() - started
