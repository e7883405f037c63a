"""The README's ways to install, from a fresh clone of the last commit. They download all packages and jars."""

import os
import pty
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from tests.support.manual import ROOT, blocks, python_imports, read
from tests.support.packing import workbook
from tests.support.reporting import count_runs

pytestmark = pytest.mark.long(part="install")

# make exports its arguments, so a `make test` in the clone would select the tests of the outer command.
OF_THIS_SUITE = (
    "RESEQUENCER_", "DBT_", "SPARK_", "PYSPARK_", "PYTEST_", "PYTHONPATH", "VIRTUAL_ENV", "MAKE", "MFLAGS", "ARGS", "PART", "TIMES",
)  # fmt: skip


def call(folder, *command, fails=False, **streams):
    """The output of a command. It cannot reach this checkout's environment."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(OF_THIS_SUITE)}
    ours = Path(sys.prefix, "bin").resolve()
    environment["PATH"] = os.pathsep.join(one for one in os.get_exec_path() if Path(one).resolve() != ours)
    streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT} | streams
    done = subprocess.run(command, cwd=folder, env=environment, text=True, timeout=3600, **streams)
    assert bool(done.returncode) == fails, done.stdout[-8000:]
    return done.stdout


@pytest.fixture
def clone(tmp_path):
    call(tmp_path, "git", "clone", "--quiet", ROOT, "clone")
    yield tmp_path / "clone"
    # pytest keeps its folders, and an environment has over a gigabyte.
    for environment in (tmp_path / ".venv", tmp_path / "clone/.venv"):
        shutil.rmtree(environment, ignore_errors=True)


def run_and_test(clone, **streams):
    count_runs()
    printed = call(clone, "make", "run", **streams)
    assert "data tests passed" in printed
    assert "Arrivals and where they went" in printed
    assert " passed" in call(clone, "make", "test").splitlines()[-1]
    assert call(clone, "git", "status", "--porcelain") == ""


def test_make_run_and_make_test_in_a_terminal(clone):
    """The run starts the lake's server, which stays during the tests."""
    screen, line = pty.openpty()
    with subprocess.Popen(["cat"], stdin=screen, stderr=subprocess.DEVNULL) as shown:
        try:
            run_and_test(clone, stdin=line, stderr=line)
            assert (clone / "logs/server.log").exists()
        finally:
            shown.kill()
            os.close(screen)
            os.close(line)
            if (clone / ".resequencer/server.json").exists():
                call(clone, ".venv/bin/resequencer", "stop")


def test_make_run_and_make_test_beside_a_busy_process(clone):
    spin = f"import os\nwhile os.getppid() == {os.getpid()}: pass"
    with subprocess.Popen([sys.executable, "-c", spin]) as busy:
        try:
            run_and_test(clone)
            assert busy.poll() is None
        finally:
            busy.kill()


def new_environment(folder):
    call(folder, sys.executable, "-m", "venv", ".venv")
    return folder / ".venv/bin"


def first_run(commands, folder):
    project = folder / "orders"
    (project / "in").mkdir(parents=True)
    (project / "in/monday.csv").write_text(blocks(read("docs/ledger/getting-started.md"), "csv")[0])
    call(project, commands / "resequencer", "init", "in")
    count_runs()
    assert "6 arrived: 4 released" in call(project, commands / "resequencer", "run")
    return project


@pytest.mark.parametrize("source", ["wheel", "git_url"])
def test_pip_installs_all_that_a_first_run_needs(clone, tmp_path, source):
    commands = new_environment(tmp_path)
    requirement = f"git+{clone.as_uri()}"
    if source == "wheel":
        call(tmp_path, commands / "pip", "wheel", "--no-deps", clone)
        (requirement,) = tmp_path.glob("*.whl")
    call(tmp_path, commands / "pip", "install", requirement)
    call(tmp_path, commands / "pip", "check")
    shutil.rmtree(clone)
    project = first_run(commands, tmp_path)

    # Any first run is the same, so only one of them goes on.
    if source != "wheel":
        return
    rows = [line.split(",") for line in (project / "in/monday.csv").read_text().splitlines()]
    (project / "in/tuesday.xlsx").write_bytes(workbook(rows))
    for command, extra in [("report", "advice"), ("run", "excel")]:
        (line,) = re.findall(".*is missing.*", call(project, commands / "resequencer", command, fails=True))
        assert line.endswith(f"Fix: pip install 'resequencer[{extra}]'")
    call(project, commands / "pip", "install", "resequencer[excel]")
    assert "duplicate" in call(project, commands / "resequencer", "run")

    (project / "imports.py").write_text(python_imports())
    mypy = [sys.executable, "-m", "mypy", "--python-executable", commands / "python", "imports.py"]
    assert "Success" in call(project, *mypy)


def test_the_command_runs_beside_dbt_databricks(clone, tmp_path):
    commands = new_environment(tmp_path)
    call(tmp_path, commands / "pip", "install", "dbt-databricks~=1.12.0", clone)
    call(tmp_path, commands / "pip", "check")
    first_run(commands, tmp_path)


def test_the_manual_installs_the_newest_dbt_core(clone, tmp_path):
    commands = new_environment(tmp_path)
    (script,) = (one for one in blocks(read("docs/ledger/deployment.md"), "sh") if "uv pip" in one)
    call(clone, "bash", "-ec", f'. "$0"\n{script}', commands / "activate")
    assert re.search(r"Version: 1\.12\.[1-9]", call(tmp_path, commands / "pip", "show", "dbt-core"))
    first_run(commands, tmp_path)
