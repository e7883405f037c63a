"""Keeps the tests independent of the variable CI, of earlier runs and of each other's threads."""

import os
import threading
from contextlib import suppress

import pytest
from hypothesis import settings

from resequencer.setup import class_archive


def pytest_configure(config):
    os.environ.pop("CI", None)

    # Hypothesis would use that variable to decide whether to replay earlier failures, and to fail on a slow
    # machine.
    is_long = "RESEQUENCER_TIMES_EXAMPLES" in os.environ
    settings.register_profile("everywhere", settings.get_profile("ci"), derandomize=not is_long)
    settings.load_profile("everywhere")

    # The tests' runs must not build the environment's class archive. With workers, their parent has the lock.
    with suppress(OSError):
        lock = class_archive.background_lock()
        lock.acquire()
        config.add_cleanup(lock.release)


@pytest.fixture(autouse=True)
def no_starting_spark():
    """A dbt command that fails early leaves Spark starting. That thread must not see this test's patches."""
    for thread in threading.enumerate():
        if thread.name == "spark-start":
            thread.join()
