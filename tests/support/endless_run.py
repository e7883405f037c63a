"""A dbt process that runs until a test ends it."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from tests.support.process import heed_interrupts, left_running

from .small_project import environment

# Small tasks for many minutes; between two of them Spark ends a job at once.
ENDLESS = "select count(*) as n from range(0, 200000000000, 1, 10000) where hash(id) = 5"
SOON = 60


def started(project: Path) -> subprocess.Popen[str]:
    """A `dbt run` whose endless statement is at work."""
    log = project / "logs" / "dbt.log"
    log.unlink(missing_ok=True)
    process = subprocess.Popen(
        [sys.executable, "-m", "dbt.cli.main", "--no-use-colors", "run"], cwd=project, env=environment(project),
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True,
        preexec_fn=heed_interrupts,
    )  # fmt: skip
    while process.poll() is None and not (log.exists() and ENDLESS in log.read_text()):
        time.sleep(0.2)
    time.sleep(3)
    assert process.poll() is None, process.communicate()[0]
    return process


def ended(process: subprocess.Popen[str]) -> str:
    """What it printed, once it and all it started have ended."""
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
