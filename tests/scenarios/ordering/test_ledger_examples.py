"""Ledgers by example, end to end: given messages, what was carried over, and every row that is written (ledger_examples.yml)."""

from __future__ import annotations

import csv
import io
import json
from collections import Counter
from pathlib import Path
from typing import Any

import pytest
import yaml
from pyspark.sql import SparkSession
from tests.support.compiled import ledger_steps
from tests.support.manifests import Edit
from tests.support.project import Project, copy_of_project, failure_text

EXAMPLES: dict[str, dict[str, Any]] = yaml.safe_load(
    Path(__file__).with_name("ledger_examples.yml").read_text(encoding="utf-8")
)
STATES = ("head", "state", "closed")

ROUTED = """{{{{ config(materialized='ephemeral') }}}}
select
    *,
    cast(null as {{{{ row_type('key_value') }}}}) as key_value,
    cast(null as bigint) as linked_number,
    cast(null as {{{{ row_type('claim') }}}}) as claim
from ({routed})
"""
BATCH = "{{% macro current_batch() -%}}{{%- do return(fromjson('{batch}')) -%}}{{%- endmacro %}}"
PREVIOUS = "{{% macro previous_ledger() -%}}\n{previous}\n{{%- endmacro %}}"
MAKE_LEDGER = """{% macro make_ledger() -%}
    {%- do run_query('create schema if not exists ' ~ target.schema) -%}
    {%- do run_query('create or replace table ' ~ target.schema ~ '.resequencer__ledger using delta as ' ~ previous_ledger()) -%}
{%- endmacro %}
"""
NO_LEDGER = "select {{ ledger_row({}) }} where false"


def given_by(example: dict[str, Any]) -> dict[str, str]:
    """The files of the project that an example replaces: the routed messages, and what the run is about."""
    batch, previous = json.dumps(example["batch"]), example.get("this", NO_LEDGER)
    return {
        "models/routing/int_resequencer__routed.sql": ROUTED.format(routed=example["routed"]),
        "macros/batch/given_batch.sql": BATCH.format(batch=batch),
        "macros/batch/previous_ledger.sql": PREVIOUS.format(previous=previous),
    }


FIRST = given_by(next(iter(EXAMPLES.values())))


@pytest.fixture(scope="module")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A copy of the project with the first example's files. The others edit its manifest, which saves a parse each."""
    root = copy_of_project(tmp_path_factory.mktemp("examples"))
    for tests in (root / "models/routing").glob("int_resequencer__routed*.yml"):
        tests.unlink()
    real = root / "macros/batch/current_batch.sql"
    real.write_text(real.read_text().replace("macro current_batch(", "macro real_batch("))
    for path, text in FIRST.items():
        (root / path).write_text(text)
    (root / "macros/batch/make_ledger.sql").write_text(MAKE_LEDGER)
    return root


def expected_rows(example: dict[str, Any]) -> tuple[list[str], list[dict[str, Any]]]:
    """The columns that are compared, and the rows; a state beside the row that has it."""
    rows: list[dict[str, Any]] = list(csv.DictReader(io.StringIO(example["rows"])))
    columns = list(rows[0])
    for row in rows:
        if "states" in example:
            has_state = row["disposition"] in STATES and not row.get("gap")
            row["head"] = example["states"][row["sequence_id"]] if has_state else None
    return [*columns, *(["head"] if "states" in example else [])], rows


def as_relation(columns: list[str], rows: list[dict[str, Any]], types: dict[str, str]) -> str:
    """A query of the expected rows: texts are read as the type that the ledger has there."""

    def literal(column: str, value: Any) -> str:
        if not value:
            return f"cast(null as {types[column]})"
        if column == "head":
            return f"from_json('{json.dumps(value)}', '{types[column]}')"
        if column == "gap":
            return f"cast({value} as {types[column]})"
        return f"cast('{value}' as {types[column]})"

    return " union all ".join(
        "select " + ", ".join(f"{literal(column, row[column])} as {column}" for column in columns)
        for row in rows
    )


def texts(session: SparkSession, columns: list[str], query: str) -> Counter[str]:
    """Each row of a query as text, and how often it is there."""
    rows = session.sql(query).select(*columns).selectExpr("to_json(struct(*))").collect()
    return Counter(text for (text,) in rows)


@pytest.mark.long(part="variants")
@pytest.mark.parametrize("name", EXAMPLES)
def test_a_ledger_is_as_its_example_says(project: Project, root: Path, name: str) -> None:
    example = EXAMPLES[name]
    project.root, project.has_fixed_files = root, True
    project.edits = [
        Edit(path, FIRST[path].strip(), text.strip()) for path, text in given_by(example).items()
    ]
    project.variables |= example["settings"]
    made = project.invoke("run-operation", "make_ledger")
    assert made.success, failure_text(made)
    session = SparkSession.active()
    types = {
        f.name: f.dataType.simpleString()
        for f in session.table(f"{project.schema}.resequencer__ledger").schema
    }
    columns, rows = expected_rows(example)
    wanted = texts(session, columns, as_relation(columns, rows, types))
    with ledger_steps(project, 3) as (_, query):
        found = texts(session, columns, query)
    missing, unexpected = sorted((wanted - found).elements()), sorted((found - wanted).elements())
    differing = [*(f"missing: {row}" for row in missing), *(f"unexpected: {row}" for row in unexpected)]
    assert not differing, "\n".join(differing)
