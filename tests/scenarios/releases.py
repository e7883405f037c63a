"""Lakes written by the real code of earlier releases, which git's history has."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from tests.java import FEW_ROWS, PLANS_ONCE, SHORT_LIFE
from tests.reporting import count_runs
from tests.scenarios.project import ROOT

FORMAT_1, FORMAT_2 = "1c889d8", "10a48da"
SCHEMA = "lake"
# Today's profile has these settings. They change no result, and format 1 plans for minutes without them.
PLANS_LESS = (
    "-Dspark.sql.constraintPropagation.enabled=false -Dspark.sql.optimizer.dynamicPartitionPruning.enabled=false"
    " -Dspark.sql.requireAllClusterKeysForCoPartition=false -Dspark.sql.ui.explainMode=simple"
)

# Runs in the release's folder, with its adapter and its profile. It parses once, since only the clock changes.
RUN_RELEASE = """
import json, sys
from pathlib import Path
from dbt.cli.main import dbtRunner
from pyspark.sql import SparkSession
import dbt.adapters.sparksession as adapter

assert Path(adapter.__file__).is_relative_to(Path.cwd()), adapter.__file__
asked = json.load(sys.stdin)

def dbt(manifest, command, variables, *arguments):
    done = dbtRunner(manifest=manifest).invoke(["--log-level-file", "none", "--no-write-json", command, "--vars", json.dumps(variables), *arguments])
    assert done.success, done.exception
    return done.result

manifest = dbt(None, "parse", asked["runs"][0]["variables"])
for run in asked["runs"]:
    for path, text in run["files"].items():
        Path(path).write_text(text)
    for node in manifest.nodes.values():
        if hasattr(node, "extra_ctes_injected"):
            node.compiled, node.compiled_code, node.extra_ctes, node.extra_ctes_injected = False, None, [], False
    dbt(manifest, "run", run["variables"], *run["arguments"])
shown = {view: SparkSession.active().sql(f"select to_json(struct(*)) from lake.resequencer__{view}").collect() for view in asked["views"]}
Path(asked["answer"]).write_text(json.dumps({view: [json.loads(row[0]) for row in rows] for view, rows in shown.items()}))
"""


@dataclass
class Step:
    """What lands before one run, and the run's clock."""

    as_of: str
    messages: list[Any] = field(default_factory=list)
    deliveries: list[Any] = field(default_factory=list)
    actions: list[Any] = field(default_factory=list)

    def files(self, folder: Path) -> dict[Path, str]:
        name = self.as_of.replace(":", "") + ".json"
        kinds = {"landing": self.messages, "deliveries": self.deliveries, "actions": self.actions}
        return {
            folder / kind / name: "".join(f"{json.dumps(record)}\n" for record in records)
            for kind, records in kinds.items()
            if records
        }

    def land(self, folder: Path) -> None:
        for path, text in self.files(folder).items():
            path.write_text(text)


def input_settings(folder: Path) -> dict[str, Any]:
    """The settings for the three input folders, which are made here."""
    kinds = ("landing", "deliveries", "actions")
    for kind in kinds:
        (folder / kind).mkdir(parents=True, exist_ok=True)
    return {kind: {"format": "json", "path": str(folder / kind)} for kind in kinds}


def write_lake(
    commit: str, folder: Path, settings: dict[str, Any], steps: list[Step], views: list[str]
) -> dict[str, list[dict[str, Any]]]:
    """Runs a release once per step on the lake `folder/home`. Returns the rows that it shows in `views` at the end."""
    code = folder / commit
    code.mkdir(parents=True)
    parts = ["dbt_project.yml", "profiles.yml", "macros", "models", "python", "tests/generic"]
    archive = subprocess.run(["git", "archive", commit, *parts], cwd=ROOT, capture_output=True, check=False)
    assert archive.returncode == 0, f"This test needs the whole git history: {archive.stderr!r}"
    subprocess.run(["tar", "-x", "--exclude=*unit_tests.yml"], cwd=code, input=archive.stdout, check=True)
    runs = [
        {
            "files": {str(path): text for path, text in step.files(folder).items()},
            "variables": {f"resequencer__{name}": value for name, value in {**settings, "as_of": step.as_of}.items()},
            "arguments": ["--select", *(f"+resequencer__{name}" for name in (views if step is steps[-1] else ["ledger"]))],
        }
        for step in steps
    ]  # fmt: skip
    environment = {
        **os.environ, "PYTHONPATH": str(code / "python"), "RESEQUENCER_HOME": str(folder / "home"), "RESEQUENCER_SCHEMA": SCHEMA,
        "RESEQUENCER_TARGET": "embedded", "RESEQUENCER_SHUFFLE_PARTITIONS": "2", "RESEQUENCER_DRIVER_MEMORY": "2g",
        "RESEQUENCER_JAVA_OPTIONS": f"{SHORT_LIFE} {FEW_ROWS} {PLANS_ONCE} {PLANS_LESS} -Xss64m",
    }  # fmt: skip
    count_runs(len(runs))
    asked = {"runs": runs, "views": views, "answer": str(folder / "shown.json")}
    done = subprocess.run(
        [sys.executable, "-c", RUN_RELEASE], input=json.dumps(asked), cwd=code, env=environment, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-4000:]
    return json.loads((folder / "shown.json").read_text())


def tables_in(folder: Path) -> Path:
    """The folder of the tables that `write_lake` has written."""
    return folder / "home" / "warehouse" / f"{SCHEMA}.db"
