"""Runs of some models, runs in which one fails, models that come later: no wrong rows, and the next run catches up."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from pyspark.sql import SparkSession
from tests.support.manifests import Edit
from tests.support.project import Project
from tests.support.records import message
from tests.support.tables import OUTLETS, table_contents

Contents = dict[str, list[str]]

RULESETS = [{"name": "all", "bake_time": "90s"}]
# Gaps, repeats, late ones, a sequence that ends and a record that cannot be read.
LANDINGS: list[list[dict[str, Any] | str]] = [
    [message(1, 0), message(3, 1), "not json", message(1, 1, "ends"), message(2, 1, "ends", is_last=True)],
    [message(2, 2), message(4, 3), message(7, 3), message(3, 3, "ends")],
]


def land(project: Project, number: int) -> None:
    project.land(f"{number}.json", LANDINGS[number])


def settings(number: int) -> dict[str, Any]:
    return {"rulesets": RULESETS, "as_of": f"2026-03-01T10:{2 * number + 2:02}:00Z"}


def contents(project: Project) -> Contents:
    """A failure names its file, and each lake has another landing folder."""
    tables = table_contents(SparkSession.active().sql, project.schema)
    return {name: [row.replace(str(project.landing), "") for row in rows] for name, rows in tables.items()}


@pytest.fixture(scope="module")
def undisturbed(lake: Path, tmp_path_factory: pytest.TempPathFactory) -> list[Contents]:
    """What the public tables hold after each landing and a whole run."""
    project = Project(f"undisturbed_{os.getpid()}", tmp_path_factory.mktemp("undisturbed"))
    held = []
    for number in range(len(LANDINGS)):
        land(project, number)
        project.run(**settings(number))
        held.append(contents(project))
    assert held[0] != held[1]
    return held


@pytest.mark.long(part="histories")
def test_runs_of_some_models(project: Project, undisturbed: list[Contents]) -> None:
    land(project, 0)
    for selection in (
        "resequencer__arrivals",
        "stg_resequencer__records int_resequencer__routed",
    ):
        project.run("--select", *selection.split(), **settings(0))
    project.run(**settings(0))
    assert contents(project) == undisturbed[0]

    land(project, 1)
    # A ledger that is not told what has landed (its clock would count: what it has not seen came later).
    project.run("--select", "resequencer__ledger", **settings(0))
    # Arrivals that nobody judges.
    project.run("--select", "resequencer__arrivals", "resequencer__released", **settings(1))
    assert contents(project) == undisturbed[0]
    project.run("--select", "resequencer__ledger", **settings(1))
    assert contents(project) == undisturbed[1]
    project.run(**settings(1))
    assert contents(project) == undisturbed[1]


@pytest.mark.long(part="kills")
def test_a_model_that_fails_in_the_middle(project: Project) -> None:
    before = {"released": 3, "pending/waiting_for_predecessor": 1, "failure/undecodable": 1}
    after = before | {"released": 6, "bypass/after_last": 1}
    outlets = ("--select", *(f"+resequencer__{outlet}" for outlet in OUTLETS))
    land(project, 0)
    project.run(*outlets, **settings(0))
    land(project, 1)
    # Before the ledger's commit nothing has changed, after it everything.
    for model, expected in [
        ("routing/int_resequencer__routed", before),
        ("ledger/resequencer__ledger", before),
        ("outlets/resequencer__bypass", after),
    ]:
        project.edits = [
            Edit(f"models/{model}.sql", "select * from final", "select *, no_such_column from final")
        ]
        assert "no_such_column" in project.refusal(*outlets, **settings(1))
        assert project.verdict_counts() == expected, model
    project.edits = []
    project.run(*outlets, **settings(1))
    assert project.verdict_counts() == after


@pytest.mark.long(part="histories")
def test_models_that_come_later(project: Project, undisturbed: list[Contents]) -> None:
    land(project, 0)
    project.run("--select", "+resequencer__ledger", **settings(0))
    land(project, 1)
    project.run(**settings(1))
    assert contents(project) == undisturbed[1]
