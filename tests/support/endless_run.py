"""A dbt process that runs until a test ends it."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from tests.support.process import left_running, restore_sigint

from .small_project import environment

# Runs small tasks for many minutes. Spark can cancel a job at once between two tasks.
ENDLESS = "select count(*) as n from range(0, 200000000000, 1, 10000) where hash(id) = 5"
SOON = 60


def started(project: Path) -> subprocess.Popen[str]:
    """Starts `dbt run` and waits until its endless statement is running."""
    log = project / "logs" / "dbt.log"
    log.unlink(missing_ok=True)
    process = subprocess.Popen(
        [sys.executable, "-m", "dbt.cli.main", "--no-use-colors", "run"], cwd=project, env=environment(project),
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True,
        preexec_fn=restore_sigint,
    )  # fmt: skip
    while process.poll() is None and not (log.exists() and ENDLESS in log.read_text()):
        time.sleep(0.2)
    time.sleep(3)
    assert process.poll() is None, process.communicate()[0]
    return process


def ended(process: subprocess.Popen[str]) -> str:
    """Waits for the process and its children to end. Returns its output."""
    try:
        output = process.communicate(timeout=SOON)[0]
    finally:
        left = left_running(process.pid)
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
    assert not left, output
    assert process.returncode != 0
    assert "Traceback" not in output, output
    return output
