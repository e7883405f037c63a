"""How long a new user waits for the commands."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from bench.lake import ROOT, seconds
from bench.measures import Measure, in_rounds

RESEQUENCER = (sys.executable, "-m", "resequencer")
DBT = (sys.executable, "-m", "dbt.cli.main")


def served(folder: Path, rounds: int) -> list[Measure]:
    """served: `show` and `status` through a server, compared with `dbt show` without one."""
    folder.mkdir()
    timed = partial(_timed, folder)
    timed(*RESEQUENCER, "init", str(ROOT / "seeds" / "landing"))
    timed(*DBT, "run")
    # A lake admits one Spark, so the two sides cannot take turns.
    query = "select * from {{ ref('resequencer__released') }}"
    cold = [timed(*DBT, "show", "--inline", query) for _ in range(rounds)]
    sides = {
        "show": partial(timed, *RESEQUENCER, "show", "released"),
        "status": partial(timed, *RESEQUENCER, "status"),
    }
    with _server(folder):
        times = list(in_rounds(sides, rounds))
    measures = []
    for name in sides:
        pairs = [(own[name], other) for own, other in zip(times, cold, strict=True)]
        measures.append(Measure(f"served-{name}", f"`{name}` with a server", "a cold `dbt show`", 0.2, pairs))
    return measures


def first_run(folder: Path, rounds: int, baseline: Path) -> Measure:
    """first-run: `make run` in a new clone, compared with a clone of another checkout."""

    def run(checkout: Path) -> float:
        subprocess.run(["git", "clone", "--quiet", checkout, folder], check=True)
        taken = _timed(folder, "make", "run", f"PYTHON={Path(sys.executable).resolve()}")
        shutil.rmtree(folder)
        return taken

    sides = {"own": partial(run, ROOT), "other": partial(run, baseline)}
    pairs = [(one["own"], one["other"]) for one in in_rounds(sides, rounds, warm_up=0)]
    return Measure("first-run", "the first `make run` in a new clone", "the same with --baseline", 0.6, pairs)


def user_environment(folder: Path) -> dict[str, str]:
    """A user's environment: no settings of this process, and empty package caches."""
    of_bench = ("RESEQUENCER_", "PYSPARK_", "SPARK_", "PYTHON", "CI", "MAKE", "ARGS")
    kept = {name: value for name, value in os.environ.items() if not name.startswith(of_bench)}
    return kept | {"XDG_CACHE_HOME": str(folder / "target" / "cache")}


def _timed(folder: Path, *command: str) -> float:
    run = partial(
        subprocess.run,
        cwd=folder,
        env=user_environment(folder),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        check=True,
    )
    return seconds(lambda: run(command))


@contextmanager
def _server(folder: Path) -> Iterator[None]:
    command = [*RESEQUENCER, "serve"]
    with subprocess.Popen(
        command, cwd=folder, env=user_environment(folder), stdout=subprocess.PIPE
    ) as server:
        try:
            if not any(b"is ready" in line for line in server.stdout or ()):
                raise SystemExit("resequencer serve did not start")
            yield
        finally:
            server.terminate()
