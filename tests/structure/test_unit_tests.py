"""Checks that dbt's unit tests override enough settings to pass in any project."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml
from dbt.clients.checked_load import checked_load

MODELS = Path(__file__).resolve().parents[2] / "models"


def unit_tests() -> Iterator[tuple[str, dict[str, Any]]]:
    """Yields the name and the overridden settings of each dbt unit test."""
    for path in sorted(MODELS.rglob("*.yml")):
        for test in yaml.safe_load(path.read_text(encoding="utf-8")).get("unit_tests") or []:
            yield test["name"], (test.get("overrides") or {}).get("vars") or {}


def test_a_unit_test_that_overrides_rulesets_also_overrides_policies_and_defaults() -> None:
    """A project's policies and defaults fit its own rulesets.

    With other rulesets they are rejected, and the unit test fails.
    """
    settings = dict(unit_tests())
    assert any("resequencer__rulesets" in given for given in settings.values())
    wrong = [
        name
        for name, given in settings.items()
        if "resequencer__rulesets" in given
        and not {"resequencer__policies", "resequencer__ruleset_defaults"} <= given.keys()
    ]
    assert wrong == []


def test_no_key_is_given_twice() -> None:
    """dbt would warn about it in every project, and `--warn-error` would fail."""
    failures = {
        path.name: checked_load(path.read_text(encoding="utf-8"))[1] for path in MODELS.rglob("*.yml")
    }
    assert {name: found for name, found in failures.items() if found} == {}
