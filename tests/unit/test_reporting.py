"""The suite's own report: a skip fails in CI, and runs are counted."""

import os
import subprocess
import sys

import pytest
from tests.support.outside import NO_OUTSIDE_DATA
from tests.support.project import ROOT

TESTS = """
import pytest
from tests.support.reporting import count_runs

def test_runs():
    count_runs(3)

@pytest.mark.skip(reason="no browser")
def test_skips():
    pass
"""


def run_pytest(folder, tests, ci):
    (folder / "test_two.py").write_text(tests)
    environment = {
        **os.environ,
        "RESEQUENCER_TEST_NO_SKIPS": ci,
        "PYTHONPATH": str(ROOT),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
    }
    return subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "tests.support.reporting"], cwd=folder, env=environment, capture_output=True, text=True, check=False,
    )  # fmt: skip


@pytest.mark.parametrize(("ci", "exit_code", "said"), [("", 0, "1 skipped"), ("true", 1, "fails. Skipped: no browser")])  # fmt: skip
def test_a_skip_fails_in_ci_only(tmp_path, ci, exit_code, said):
    done = run_pytest(tmp_path, TESTS, ci)
    assert done.returncode == exit_code, done.stdout
    assert said in done.stdout
    assert "3 test_two.py" in done.stdout


def test_a_skipped_file_fails_in_ci(tmp_path):
    done = run_pytest(tmp_path, "import pytest; pytest.importorskip('no_such_package')", "true")
    assert done.returncode == pytest.ExitCode.INTERRUPTED
    assert "In CI a skipped test fails" in done.stdout


def test_missing_outside_data_is_a_skip_even_in_ci(tmp_path):
    done = run_pytest(tmp_path, TESTS.replace("no browser", NO_OUTSIDE_DATA), "true")
    assert (done.returncode, "1 skipped" in done.stdout) == (0, True)
    assert "test_two.py::test_skips" in done.stdout.partition("lack of public data")[2]
