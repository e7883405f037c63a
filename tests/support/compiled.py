"""A model's compiled SQL."""

from __future__ import annotations

from contextlib import contextmanager

from tests.support.project import Project, failure_text, spark_settings

from dbt.adapters.sparksession.session import compute_once

CLOCK = "2026-03-01T11:00:00Z"


def compiled(project: Project, model: str) -> str:
    """The statement that a run would now use to write the model."""
    assert project.invoke("compile", "--select", model, as_of=CLOCK).success
    (path,) = (project.landing.parent / "target" / "compiled").rglob(f"{model}.sql")
    return path.read_text()


@contextmanager
def ledger_steps(project, partitions, **settings):
    """Makes a view of each step of the ledger, as a large run does. Yields each step's query, and the ledger's own."""
    done = project.invoke("compile", "--select", "resequencer__ledger", **settings)
    assert done.success, failure_text(done)
    (ledger,) = (one.node for one in done.result.results if one.node.name == "resequencer__ledger")
    steps = {}
    with spark_settings({"spark.sql.legacy.inlineCTEInCommands": "true"}) as spark:
        for cte in ledger.extra_ctes:
            name, _, body = cte.sql.strip().partition(" as (")
            steps[name] = body[:-1].replace("/*+ repartition(1, ", f"/*+ repartition({partitions}, ")
            if "/*+ repartition(" in body:
                compute_once(name, steps[name], is_lazy=False)
            else:
                spark.sql(f"create or replace temporary view {name} as {steps[name]}")
    yield steps, ledger._pre_injected_sql
    for name in steps:
        spark.catalog.dropTempView(name)
