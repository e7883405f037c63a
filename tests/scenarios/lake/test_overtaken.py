"""A run that compiles its statement, is overtaken, and only then begins to write (G5)."""

from __future__ import annotations

import pytest
from tests.support.compiled import CLOCK
from tests.support.manifests import Edit
from tests.support.process import tables_of
from tests.support.project import Project
from tests.support.records import message

ARRIVALS = ("--select", "resequencer__arrivals")


def assert_overtaken(project, model, row):
    """Another run commits this row just before the model's write."""
    history = []

    def overtake(event):
        if f"{model} replace where" in event.info.msg and not history:
            project.query(f"insert into {{s}}.{model} by name select {row}")
            history.extend(project.query(f"describe history {{s}}.{model}"))

    project.callbacks = [overtake]
    assert "Another run wrote to this table" in project.refusal("--select", model, as_of=CLOCK)
    assert project.query(f"describe history {{s}}.{model}") == history


def test_an_overtaken_run_changes_nothing(project: Project) -> None:
    project.land("a.json", [message(1, 0)])
    project.run_for("ledger", as_of="2026-03-01T10:30:00Z")
    project.land("b.json", [message(2, 31)])
    assert_overtaken(
        project, "resequencer__arrivals", "'file' as kind, 2L as ingest_batch, shiftleft(2L, 24) as intake"
    )
    assert_overtaken(project, "resequencer__ledger", "'released' as disposition, 2L as batch_group")


def test_an_overtaken_empty_batch_deletes_nothing(project: Project) -> None:
    project.query("create schema {s}")
    project.query("create view {s}.events as select 1 as id")
    project.variables["counter"] = {
        "relation": f"{project.schema}.events",
        "cursor": "id",
        "by": "id",
        "order_by": "id",
    }
    project.run_for("counter")
    assert_overtaken(project, "resequencer__counter", "2 as id, 2L as counting_run")


@pytest.mark.long(part="histories")
def test_overtaken_requests_change_nothing(project: Project) -> None:
    requests = "int_resequencer__resend_requests"
    project.variables = {"resend": {}}
    project.land("a.json", [message(1, 0), message(3, 1), message(5, 2)])
    project.run("--select", f"+{requests}", as_of="2026-03-01T10:30:00Z")
    assert_overtaken(project, requests, "'open' as disposition, 0L as run_group, 2L as run_number")


@pytest.mark.long(part="kills")
def test_a_table_that_another_first_run_creates_is_not_replaced(project: Project) -> None:
    # The other run comes in after dbt has looked for the table, and before it creates it.
    looked = "{%- set ingest = plan_ingest() -%}"
    meanwhile = "{%- do run_query('create table ' ~ this ~ ' using delta as select 1 as others') -%}"
    project.edits = [Edit("models/staging/resequencer__arrivals.sql", looked, looked + meanwhile)]
    assert "Another run wrote to this table at the same time and committed first" in project.refusal(
        *ARRIVALS, as_of=CLOCK
    )
    assert project.query("select * from {s}.resequencer__arrivals") == [(1,)]


def test_a_first_run_that_commits_late_keeps_its_rows(project: Project) -> None:
    """Its files look like those of a killed run."""
    project.query("create schema {s}")
    (tables_of(project) / "resequencer__arrivals/kind=file").mkdir(parents=True)

    def commit(event):
        if event.info.name == "SQLQuery" and "create or replace table" in event.data.sql:
            project.query(
                "create or replace table {s}.resequencer__arrivals using delta as select 1 as others"
            )

    project.callbacks = [commit]
    assert "Another run has created" in project.refusal(*ARRIVALS, as_of=CLOCK)
    assert project.query("select * from {s}.resequencer__arrivals") == [(1,)]
