"""Runs the project in separate dbt processes, which tests can kill, interrupt, race or connect to a server."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from threading import Timer
from typing import Any

import yaml
from tests.support.java import FEW_ROWS, PLANS_ONCE, SHORT_LIFE
from tests.support.project import ROOT, Project
from tests.support.reporting import count_runs

WAIT_SECONDS = 600
# This runs in a subprocess, because a process can have only one kind of Spark session.
READ_TABLES = """
import json, sys
from pyspark.sql import SparkSession
from tests.support.tables import table_contents
spark = SparkSession.builder.remote(sys.argv[1]).getOrCreate()
print(json.dumps(table_contents(spark.sql, sys.argv[2])))
"""


@dataclass
class ProcessProject:
    """A schema with a landing. `environment` selects the lake or the server."""

    schema: str
    landing: Path
    environment: Mapping[str, str] = field(default_factory=dict)
    # If false, dbt parses the project itself, and uses the memory, partitions and Java options of
    # profiles.yml.
    is_tuned: bool = True

    @classmethod
    def in_lake(cls, home: Path, landing: Path, **environment: str) -> ProcessProject:
        """A project on an embedded lake of its own."""
        return cls("lake", landing, {"RESEQUENCER_HOME": str(home), **environment})

    @classmethod
    def on_server(cls, remote: str, schema: str, landing: Path, **environment: str) -> ProcessProject:
        """A project on the lake of a Spark Connect server."""
        server = {"RESEQUENCER_TARGET": "connect", "RESEQUENCER_SPARK_REMOTE": remote}
        return cls(schema, landing, {**server, **environment})

    @classmethod
    def on_stock(
        cls, home: Path, landing: Path, warehouse: str | None = None, **output: Any
    ) -> ProcessProject:
        """A project on stock dbt-spark, with the profile of integration_tests: 2 GB, and only Delta enabled."""
        profile = yaml.safe_load((ROOT / "integration_tests/profiles.yml").read_text())
        profile["resequencer"]["outputs"]["stock"]["server_side_parameters"] |= {
            "spark.sql.warehouse.dir": warehouse or f"{home}/warehouse",
            "spark.hadoop.javax.jdo.option.ConnectionURL": f"jdbc:derby:;databaseName={home}/metastore;create=true",
        }
        profile["resequencer"]["outputs"]["stock"] |= output
        home.mkdir(exist_ok=True)
        (home / "profiles.yml").write_text(yaml.safe_dump(profile))
        java = {
            "SPARK_LOCAL_IP": "127.0.0.1",
            "SPARK_SUBMIT_OPTS": f"{SHORT_LIFE} -Dderby.stream.error.file=/dev/null",
        }
        return cls(
            "lake",
            landing,
            {"RESEQUENCER_HOME": str(home), "DBT_PROFILES_DIR": str(home), **java},
            is_tuned=False,
        )

    def start(self, *arguments: str, name: str = "run", **variables: Any) -> subprocess.Popen[str]:
        """Starts `dbt run` in its own process group. `name` selects the target and log folders."""
        count_runs()
        dbt = ["dbt.cli.main"]
        if self.is_tuned:
            manifest = Project(self.schema, self.landing).saved_manifest(**variables)
            dbt = ["tests.support.manifests", str(manifest)]
        return self._start([*dbt, "--no-use-colors", "run"], *self._arguments(name, variables), *arguments)

    def follow(self, every: str, *arguments: str, **variables: Any) -> subprocess.Popen[str]:
        """Starts continuous mode with its own target folder, log folder and process group."""
        return self._start(
            ["resequencer", "follow", "--every", every, "--"],
            *self._arguments("follow", variables),
            *arguments,
        )

    def _arguments(self, name: str, variables: Mapping[str, Any]) -> list[str]:
        settings = {"landing": {"format": "json", "path": str(self.landing)}, "as_of": "now", **variables}
        dbt_vars = json.dumps({f"resequencer__{key}": value for key, value in settings.items()})
        folder = self.landing.parent / f"{self.schema}-{name}"
        return [
            "--vars", dbt_vars, "--target-path", str(folder / "target"), "--log-path", str(folder / "logs"),
        ]  # fmt: skip

    def _start(self, command: list[str], *arguments: str) -> subprocess.Popen[str]:
        return subprocess.Popen(
            [sys.executable, "-m", *command, *arguments], cwd=ROOT, env=self._environment(), text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True, preexec_fn=restore_sigint,
        )  # fmt: skip

    def run(self, *arguments: str, **variables: Any) -> None:
        """One `dbt run` that must succeed."""
        process = self.start(*arguments, **variables)
        output = process.communicate(timeout=1800)[0]
        assert process.returncode == 0, output
        assert "Failed to set spark." not in output, "dbt's output contains Spark Connect warnings"

    def warehouse(self) -> Path:
        """The folder of the schema's tables in an embedded lake."""
        return Path(self.environment["RESEQUENCER_HOME"]) / "warehouse" / f"{self.schema}.db"

    def continue_in(self, project: Project) -> Path:
        """Copies the tables of an embedded lake into a project of this process, whose Spark is warm. Returns their folder."""
        self.warehouse().mkdir(parents=True, exist_ok=True)
        project.landing = self.landing
        return Path(shutil.copytree(self.warehouse(), tables_of(project)))

    def contents(self) -> dict[str, list[str]]:
        """Every row of the public tables of a server."""
        read = subprocess.run(
            [sys.executable, "-c", READ_TABLES, self.environment["RESEQUENCER_SPARK_REMOTE"], self.schema],
            env=self._environment(), cwd=ROOT, capture_output=True, text=True, timeout=300,
        )  # fmt: skip
        assert read.returncode == 0, read.stderr[-3000:]
        tables: dict[str, list[str]] = json.loads(read.stdout.splitlines()[-1])
        return tables

    def _environment(self) -> dict[str, str]:
        python_path = os.pathsep.join([str(ROOT / "python"), str(ROOT)])
        tuned = {
            **os.environ,
            "RESEQUENCER_DRIVER_MEMORY": "2g",
            "RESEQUENCER_JAVA_OPTIONS": f"{SHORT_LIFE} {FEW_ROWS} {PLANS_ONCE}",
        }
        untouched = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("RESEQUENCER_", "SPARK_SUBMIT_OPTS"))
        }
        return {
            **(tuned if self.is_tuned else untouched), "PYTHONPATH": python_path, "PYTHONUNBUFFERED": "1",
            "RESEQUENCER_SCHEMA": self.schema, **self.environment,
        }  # fmt: skip


def tables_of(project: Project) -> Path:
    """The folder of the tables of a project in this process."""
    return Path(os.environ["RESEQUENCER_HOME"]) / "warehouse" / f"{project.schema}.db"


def restore_sigint() -> None:
    """Restores the handling of SIGINT, which is ignored if the tests run in the background."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)


def wait_for(process: subprocess.Popen[str], text: str) -> str:
    """Reads output up to a line with this text, and returns the last line read. Kills the process on timeout."""
    assert process.stdout is not None
    last = ""
    limit = Timer(WAIT_SECONDS, os.killpg, (process.pid, signal.SIGKILL))
    limit.start()
    try:
        for line in process.stdout:
            last = line.strip()
            if text in last:
                break
    finally:
        limit.cancel()
    return last


def kill_while_writing(process: subprocess.Popen[str], text: str, table: Path) -> set[Path]:
    """Kills a run and its JVM once it has logged the text and started a file in the table. Returns the new files."""
    files = set(table.glob("*/*/*.parquet"))
    assert text in wait_for(process, text)
    while process.poll() is None and set(table.glob("*/*/*.parquet")) == files:
        time.sleep(0.02)
    os.killpg(process.pid, signal.SIGKILL)
    process.communicate()
    assert not left_running(process.pid)
    return set(table.glob("*/*/*.parquet")) - files


def left_running(group: int) -> list[str]:
    """The processes of a group that still run after a grace period of some seconds."""
    for _ in range(40):
        listed = subprocess.run(
            ["ps", "-A", "-o", "pgid=,stat=,args="], capture_output=True, text=True, check=True
        )
        rows = [line.split(maxsplit=2) for line in listed.stdout.splitlines()]
        # A zombie has ended, even though its exit status has not been collected.
        left = [row[2] for row in rows if row[0] == str(group) and not row[1].startswith("Z")]
        if not left:
            break
        time.sleep(0.25)
    return left
