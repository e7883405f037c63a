"""How a run ends that is told to, or whose Java goes away: soon, with a message, nothing left."""

from __future__ import annotations

import fcntl
import os
import signal
import subprocess
from pathlib import Path

import pytest
from tests.support.endless_run import ENDLESS, ended, started
from tests.support.small_project import small_project
from tests.support.spark_home import spark_settings

# What Spark computes before the model's own statement.
ENDLESS_STEP = "{% do adapter.store_step('s', '" + ENDLESS + "', false) %} select n from s"


# test_over_connect.py sends SIGTERM to a run in a model's own statement.
@pytest.mark.parametrize(
    ("number", "where"),
    [
        (signal.SIGINT, "in a step"),
        pytest.param(signal.SIGTERM, "in a hook", marks=pytest.mark.long(part="servers")),
    ],
)
def test_a_signal_ends_an_embedded_run(number: signal.Signals, where: str, tmp_path: Path) -> None:
    hook = {"on-run-start": "{% do run_query('" + ENDLESS + "') %}"} if where == "in a hook" else {}
    query = "select 1 as n" if hook else ENDLESS_STEP
    project = small_project(tmp_path / "project", spark_settings(tmp_path), query, hook)
    process = started(project)
    # To all of its processes, as a terminal and most schedulers do.
    os.killpg(process.pid, number)
    assert "The run was interrupted (Ctrl-C or SIGTERM)" in ended(process)
    with (tmp_path / "metastore" / "dbex.lck").open("r+b") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)  # raises where Java still has it


@pytest.mark.long(part="targets")
def test_a_java_that_is_killed_is_said(tmp_path: Path) -> None:
    process = started(small_project(tmp_path / "project", spark_settings(tmp_path), ENDLESS))
    listed = subprocess.run(
        ["pgrep", "-g", str(process.pid), "java"], capture_output=True, text=True, check=True
    )
    os.kill(int(listed.stdout), signal.SIGKILL)
    assert "Spark's Java process exited in the middle of the run" in ended(process)
