"""A source table with a cursor for each partition."""

from __future__ import annotations

from collections import Counter
from typing import Any

from tests.support.project import Project

AFTER = "2100-01-01T00:00:00Z"
COLUMNS = "partition int, offset bigint, message_id string, sequence_id string, sequence_number bigint, arrived_at timestamp"


def create(project: Project, table: str = COLUMNS, **settings: Any) -> None:
    project.variables |= {
        "landing": None, "arrivals_relation": f"{project.schema}.events", "arrivals_cursor": "offset", "arrivals_cursor_by": "partition",
        "rulesets": [{"name": "ev", "key_type": "arrival"}], **settings,
    }  # fmt: skip
    project.query("create schema if not exists {s}")
    project.query(
        f"create table {{s}}.events ({table}) using delta tblproperties ('delta.columnMapping.mode' = 'name')"
    )


def row(partition: int | None, offset: int, name: str | None = None, number: int = 1) -> str:
    shown = "null" if partition is None else partition
    return f"({shown}, {offset}, '{name or f'{partition}-{offset}'}', 's{partition}', {number}, timestamp'2026-01-01T00:00:00Z')"


def insert(project: Project, *rows: str) -> None:
    project.query(f"insert into {{s}}.events values {', '.join(rows)}")


def read(project: Project) -> Counter[str]:
    """The messages that are released or pending."""
    rows = project.query(
        "select message_id from {s}.resequencer__released union all select message_id from {s}.resequencer__pending"
    )
    return Counter(row["message_id"] for row in rows)


def ingest(project: Project, *arguments: str) -> None:
    """Copies the new rows into the arrivals. That decides which rows are read, so no ledger is needed."""
    project.run("--select", "resequencer__arrivals", *arguments, as_of=AFTER)


def copied(project: Project) -> Counter[str]:
    ids = "select get_json_object(raw_record, '$.message_id') from {s}.resequencer__arrivals where kind = 'record'"
    return Counter(row[0] for row in project.query(ids))


def change_a_row(project: Project) -> None:
    """Ingests three rows, and then updates the second."""
    create(project)
    insert(project, row(0, 1), row(0, 2), row(0, 3))
    ingest(project)
    project.query("update {s}.events set sequence_number = 7 where message_id = '0-2'")
