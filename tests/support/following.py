"""Continuous mode's check for new input."""

from __future__ import annotations

from functools import partial
from typing import Any

from tests.support.project import Project

from resequencer.cli.follow import LOOK_MACRO, News, keep_news


def check_for_input(project: Project, **settings: Any) -> News:
    """The result of one check of the test's lake."""
    found: list[News] = []
    project.callbacks = [partial(keep_news, found.append)]
    assert project.invoke("run-operation", LOOK_MACRO, **settings).success
    return found[0]
