"""The server that a command starts in a terminal. `status` on an empty lake needs Spark, but no dbt run."""

import json
import os
import pty
import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import pytest
from tests.support.java import FEW_ROWS, SHORT_LIFE
from tests.support.manual import ROOT
from tests.support.process import left_running, restore_sigint, wait_for

from resequencer.cli import delegating
from resequencer.cli.main import main
from resequencer.server.fingerprint import fingerprint
from resequencer.server.target import embedded_adapter

STARTED = "Starting this lake's server. It ends after 15 idle minutes, or with: resequencer stop\n"
EMPTY = "resequencer status: The lake has no tables yet. Call resequencer run first.\n"


class Terminal:
    """Types commands. Input and output are a terminal, and errors go into a pipe."""

    def __init__(self, folder):
        self.folder, self.servers = folder, []
        self.screen, self.line = pty.openpty()
        kept = {name: value for name, value in os.environ.items() if not name.startswith("RESEQUENCER_")}
        self.environment = kept | {"RESEQUENCER_JAVA_OPTIONS": f"{SHORT_LIFE} {FEW_ROWS}"}

    def start(self, *arguments, **options):
        options = {"stdin": self.line, "stdout": self.line, "stderr": subprocess.PIPE} | options
        return subprocess.Popen(
            [sys.executable, "-m", "resequencer", *arguments], cwd=self.folder, env=self.environment, text=True,
            start_new_session=True, preexec_fn=restore_sigint, **options,
        )  # fmt: skip

    def __call__(self, *arguments):
        errors = self.start(*arguments).communicate(timeout=300)[1]
        with suppress(FileNotFoundError):
            self.servers.append(json.loads((self.folder / ".resequencer/server.json").read_text())["pid"])
        return errors


@pytest.fixture
def terminal(tmp_path):
    terminal = Terminal(tmp_path)
    terminal("init", str(ROOT / "seeds/landing"))
    yield terminal
    for pid in terminal.servers:
        with suppress(ProcessLookupError):
            os.killpg(pid, signal.SIGKILL)


@pytest.mark.integration
def test_the_server_is_reused_until_the_profile_changes_and_ends_with_its_lake(terminal):
    starting = terminal.start("status")
    while starting.poll() is None and not (terminal.folder / ".resequencer/scratch").exists():
        time.sleep(0.1)
    assert terminal("status") == EMPTY
    assert starting.communicate(timeout=300)[1] == STARTED + EMPTY
    run = terminal.start("run", stdout=subprocess.PIPE)
    assert "Reading the project" in wait_for(run, "Reading the project")
    run.send_signal(signal.SIGINT)
    run.communicate(timeout=300)
    assert run.returncode != 0
    assert terminal("status") == EMPTY
    (first,) = set(terminal.servers)
    assert "--idle=15m" in Path(f"/proc/{first}/cmdline").read_text()

    with (terminal.folder / "profiles.yml").open("a") as profile:
        profile.write("# changed\n")
    assert terminal("status").endswith(f"other settings or older code.\n{STARTED}{EMPTY}")
    assert not left_running(first)
    assert "WARN" not in (terminal.folder / "logs/server.log").read_text()
    shutil.rmtree(terminal.folder / ".resequencer")
    assert not left_running(terminal.servers[-1])
    assert not (terminal.folder / ".resequencer").exists()


@pytest.mark.integration
def test_an_idle_server_ends(terminal):
    serve = terminal.start("serve", "--idle", "1s", stdout=subprocess.PIPE)
    terminal.servers.append(serve.pid)
    assert "is ready" in serve.communicate(timeout=300)[0]
    assert serve.returncode == 0
    assert not left_running(serve.pid)
    assert not (terminal.folder / ".resequencer/server.json").exists()


@pytest.mark.parametrize(
    ("terminals", "ci", "options", "starts"),
    [
        ({0, 1, 2}, "", [], True),
        ({0, 2}, "false", [], True),
        ({0, 1, 2}, "", ["--no-server"], False),
        ({0, 1, 2}, "true", [], False),
        ({0}, "", [], False),
        (set(), "", [], False),
    ],
)
@pytest.mark.parametrize(
    "command", ["run", "show released", "export released a.jsonl", "status", "why a", "report"]
)
def test_only_a_terminal_starts_a_server(monkeypatch, command, terminals, ci, options, starts):
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv("CI", ci)
    monkeypatch.setattr(os, "isatty", terminals.__contains__)
    monkeypatch.setattr(sys, "__stdout__", sys.stdout)
    monkeypatch.setattr("resequencer.cli.outlets.lacks_catalog", lambda *_: False)
    monkeypatch.setattr(delegating, "hand_over", lambda command, profile, may_start: 40 + may_start)
    assert main([*command.split(), *options]) == 40 + starts


def test_the_fingerprint_has_the_profiles_variables_and_the_code(tmp_path, monkeypatch):
    profile, code = tmp_path / "profiles.yml", tmp_path / "resequencer/server/fingerprint.py"
    profile.write_text("schema: {{ env_var('MINE') }}")
    code.parent.mkdir(parents=True)
    code.touch()
    monkeypatch.setattr("resequencer.server.fingerprint.__file__", str(code))
    first = fingerprint(profile)
    monkeypatch.setenv("UNRELATED", "1")
    assert fingerprint(profile) == first
    monkeypatch.setenv("MINE", "1")
    second = fingerprint(profile)
    os.utime(code, (0, 0))
    assert len({first, second, fingerprint(profile)}) == 3


def test_only_the_embedded_lake_is_served(monkeypatch):
    monkeypatch.chdir(ROOT)
    adapters = {"embedded": "sparksession", "plain": "spark", "connect": None, "thrift": None, "typo": None}
    assert {target: embedded_adapter(None, target) for target in adapters} == adapters
    monkeypatch.setenv("DBT_ENGINE_TARGET", "plain")
    assert embedded_adapter(None, None) == "spark"
    monkeypatch.setenv("DBT_PROFILE", "production")
    assert embedded_adapter(None, "embedded") is None
