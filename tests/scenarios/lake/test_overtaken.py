"""A run that compiles its statement, is overtaken, and only then begins to write (G5)."""

from __future__ import annotations

import pytest
from py4j.protocol import Py4JJavaError
from pyspark.errors import PySparkException
from pyspark.sql import SparkSession
from tests.support.compiled import CLOCK, compiled
from tests.support.manifests import Edit
from tests.support.project import Project
from tests.support.records import message

from dbt.adapters.sparksession.steps import nest_steps

ARRIVALS = ("--select", "resequencer__arrivals")
LEDGER = ("--select", "+resequencer__ledger")

# Which of the two depends on whether Spark evaluates the guard while it plans or in a task.
REFUSALS = (PySparkException, Py4JJavaError)


def write(project: Project, model: str, statement: str) -> None:
    """Write it as dbt-spark writes an incremental model."""
    session = SparkSession.active()
    session.sql("set spark.sql.sources.partitionOverwriteMode = DYNAMIC")
    session.sql(f"insert overwrite table {project.schema}.{model} select * from ({nest_steps(statement)})")


def assert_refused(project: Project, model: str, statement: str) -> None:
    before = project.query(f"describe history {{s}}.{model}")
    with pytest.raises(REFUSALS, match=r"Another run wrote to this table.*run again"):
        write(project, model, statement)
    assert project.query(f"describe history {{s}}.{model}") == before


def test_an_overtaken_run_changes_nothing(project: Project) -> None:
    """The first ingest is overtaken in an empty table. The second, and its batch, in tables with rows."""
    project.run(*ARRIVALS, as_of=CLOCK)
    project.land("a.json", [message(1, 0)])
    arrivals = compiled(project, "resequencer__arrivals")
    project.land("b.json", [message(3, 1)])
    project.run(*LEDGER, as_of="2026-03-01T10:30:00Z")
    assert_refused(project, "resequencer__arrivals", arrivals)

    project.land("c.json", [message(2, 31)])
    arrivals = compiled(project, "resequencer__arrivals")
    project.run(*ARRIVALS, as_of=CLOCK)
    ledger = compiled(project, "resequencer__ledger")
    project.run(*LEDGER, as_of=CLOCK)
    assert_refused(project, "resequencer__arrivals", arrivals)
    assert_refused(project, "resequencer__ledger", ledger)
    decided = "select sequence_number, disposition from {s}.resequencer__ledger where disposition in ('released', 'bypass') order by 1"
    assert project.query(decided) == [(1, "released"), (2, "released"), (3, "released")]


@pytest.mark.long(part="histories")
def test_overtaken_requests_change_nothing(project: Project) -> None:
    requests = "int_resequencer__resend_requests"
    project.variables = {"resend": {}}
    project.land("a.json", [message(1, 0), message(3, 1), message(5, 2)])
    project.run("--select", f"+{requests}", as_of="2026-03-01T10:30:00Z")
    project.land("b.json", [message(2, 31)])
    project.run(*ARRIVALS, as_of=CLOCK)
    statement = compiled(project, requests)
    project.run("--select", f"+{requests}", as_of=CLOCK)
    assert_refused(project, requests, statement)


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
