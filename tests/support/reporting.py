"""Makes pytest report the number of dbt runs and the tests that lack public data, and treat a skip as a failure in CI."""

import os
from collections import Counter

import pytest
from tests.support.outside import NO_OUTSIDE_DATA

_uncounted_runs = 0
_runs_by_file = Counter()


def count_runs(count=1):
    """Notes that a test has started `dbt run`. Runs take nearly all of the suite's time."""
    global _uncounted_runs
    _uncounted_runs += count


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport():
    global _uncounted_runs
    report = yield
    # The report takes the number from a worker to the process that prints the summary.
    report.dbt_runs, _uncounted_runs = _uncounted_runs, 0
    return without_skip(report)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report():
    return without_skip((yield))


def without_skip(report):
    is_expected = hasattr(report, "wasxfail") or NO_OUTSIDE_DATA in str(report.longrepr)
    if report.skipped and os.environ.get("RESEQUENCER_TEST_NO_SKIPS") and not is_expected:
        report.outcome, report.longrepr = "failed", f"In CI a skipped test fails. {report.longrepr[2]}"
    return report


def pytest_runtest_logreport(report):
    _runs_by_file[report.location[0]] += getattr(report, "dbt_runs", 0)


def pytest_terminal_summary(terminalreporter):
    skipped = [
        one for one in terminalreporter.stats.get("skipped", []) if NO_OUTSIDE_DATA in str(one.longrepr)
    ]
    if skipped:
        terminalreporter.section("skipped for lack of public data")
        for one in skipped:
            terminalreporter.line(one.nodeid)
    if _runs_by_file.total():
        terminalreporter.section(f"{_runs_by_file.total()} dbt runs")
        for file, count in (+_runs_by_file).most_common():
            terminalreporter.line(f"{count:4} {file}")
