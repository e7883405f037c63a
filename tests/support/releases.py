"""Lakes written by the real code of earlier releases, which git's history has."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from tests.support.project import ROOT, Project
from tests.support.reporting import count_runs
from tests.support.warm_spark import ATTACH, warm_spark

FORMAT_1, FORMAT_2, RELEASE_0_3, RELEASE_0_4 = "1c889d8", "10a48da", "7e7ca519", "d0ceab48"
RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, NEWEST = "4a1f08d4", "cc338f32", "741ba59a", "96a43fea"
# Of today's profile a release keeps only these settings. They change no result, and format 1 plans for minutes without them.
PLANS_LESS = {
    "spark.sql.constraintPropagation.enabled", "spark.sql.optimizer.dynamicPartitionPruning.enabled",
    "spark.sql.requireAllClusterKeysForCoPartition", "spark.sql.ui.explainMode",
}  # fmt: skip
# These edits let a release run on today's Spark and dbt. None of them changes what it stores.
FOR_TODAYS_LIBRARIES = {
    '"<1.12.0"': '"<1.13.0"',
    "    MacroNamespaceBuilder.build_namespace = build_namespace\n": "",
    "session, none, none\n": "session, none, none, False\n",
}

# Runs in the release's folder, with its adapter and its profile. It parses once, since only the clock changes.
RUN_RELEASE = """
import json, os, sys
from pathlib import Path
from dbt.cli.main import dbtRunner
import dbt.adapters.sparksession as adapter

assert Path(adapter.__file__).is_relative_to(Path.cwd()), adapter.__file__
asked = json.load(sys.stdin)
for name in filter(spark.conf.isModifiable, asked["todays_settings"]):
    spark.conf.unset(name)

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
schema = os.environ["RESEQUENCER_SCHEMA"]
shown = {view: spark.sql(f"select to_json(struct(*)) from {schema}.resequencer__{view}").collect() for view in asked["views"]}
Path(asked["answer"]).write_text(json.dumps({view: [json.loads(row[0]) for row in rows] for view, rows in shown.items()}))
"""


@dataclass
class Step:
    """What lands before one run, and the run's clock."""

    as_of: str
    messages: list[Any] = field(default_factory=list)
    deliveries: list[Any] = field(default_factory=list)
    actions: list[Any] = field(default_factory=list)

    def files(self, project: Project) -> dict[Path, str]:
        name = self.as_of.replace(":", "") + ".json"
        folders = {
            kind: project.variables[kind]["path"]
            for kind in ("deliveries", "actions")
            if kind in project.variables
        }
        return {
            Path(folder) / name: "".join(f"{json.dumps(record)}\n" for record in getattr(self, kind))
            for kind, folder in {"messages": project.landing, **folders}.items()
            if getattr(self, kind)
        }

    def land(self, project: Project) -> None:
        for path, text in self.files(project).items():
            path.write_text(text)


def unpack(commit: str, folder: Path) -> Path:
    """Writes a release's code into a new folder."""
    folder.mkdir(parents=True)
    parts = ["dbt_project.yml", "profiles.yml", "macros", "models", "python", "tests/generic"]
    if commit not in (FORMAT_1, FORMAT_2, RELEASE_0_3, RELEASE_0_4):
        parts.append("standalone")
    archive = subprocess.run(["git", "archive", commit, *parts], cwd=ROOT, capture_output=True, check=False)
    assert archive.returncode == 0, f"This test needs the whole git history: {archive.stderr!r}"
    subprocess.run(["tar", "-x", "--exclude=*unit_tests.yml"], cwd=folder, input=archive.stdout, check=True)
    for file in [folder / "dbt_project.yml", *folder.glob("python/dbt/adapters/sparksession/*.py")]:
        for old, new in FOR_TODAYS_LIBRARIES.items():
            file.write_text(file.read_text().replace(old, new))
    return folder


def write_lake(
    commit: str, project: Project, steps: list[Step], views: list[str]
) -> dict[str, list[dict[str, Any]]]:
    """Runs a release once per step with the project's schema and settings. Returns its rows of `views` at the end."""
    folder = project.landing.parent
    settings = {"landing": {"format": "json", "path": str(project.landing)}, **project.variables}
    code = unpack(commit, folder / commit)
    runs = [
        {
            "files": {str(path): text for path, text in step.files(project).items()},
            "variables": {f"resequencer__{name}": value for name, value in {**settings, "as_of": step.as_of}.items()},
            "arguments": ["--select", *(f"+resequencer__{name}" for name in (views if step is steps[-1] else ["ledger"]))],
        }
        for step in steps
    ]  # fmt: skip
    count_runs(len(runs))
    profile = yaml.safe_load((ROOT / "profiles.yml").read_text())["resequencer"]["outputs"]["embedded"]
    todays_settings = sorted(profile["server_side_parameters"].keys() - PLANS_LESS)
    asked = {
        "runs": runs,
        "views": views,
        "todays_settings": todays_settings,
        "answer": str(folder / "shown.json"),
    }
    with warm_spark(project) as gateway:
        environment = {
            **os.environ,
            **gateway,
            "PYTHONPATH": str(code / "python"),
            "RESEQUENCER_SCHEMA": project.schema,
        }
        done = subprocess.run(
            [sys.executable, "-c", ATTACH + RUN_RELEASE], input=json.dumps(asked), cwd=code, env=environment,
            capture_output=True, text=True, check=False,
        )  # fmt: skip
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-4000:]
    return json.loads((folder / "shown.json").read_text())
