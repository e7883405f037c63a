"""Reads the contents of tables, to compare lakes."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from tests.support.project import Project

OUTLETS = ("released", "bypass", "failure", "nohit", "pending")
TABLES = [
    *OUTLETS,
    "next_expected",
    "sequence_completeness",
    "missing_ranges",
    "sequence_closure",
    "acknowledgeable",
]

# These are optional (resequencer__advice), or excluded from most test runs (LEFT_OUT).
OTHERS = [
    "actions_applied", "dead_letter", "delivery", "delivery_attempts", "flow_control", "forwarded", "handover", "rejected_inputs",
    "resend_requests", "ruleset_status", "session_history", "session_state",
    "bake_time_advice", "advice_backtest", "bake_time_trade_off", "lateness", "reordering", "reorder_density", "what_if",
    "throughput_baseline",
]  # fmt: skip

# The stored tables, without file times, which may differ, and without maps, which cannot be compared.
STORED = {
    "resequencer__ledger": "select * except (batch, properties), batch.number, batch.clock, batch.arrivals_to, properties['kind'] from {}",
    "resequencer__arrivals": "select * except (file_modified_at, ingested_at) from {}",
    "resequencer__inputs": "select * except (record, place), to_json(record), if(kind = 'file', null, place) as place from {}",
    "resequencer__subscription_versions": "select * from {}",
    # The deciding run is omitted too, because a different run continues after a crash.
    "resequencer__messagebox": (
        "select * except (batch, input, moment, spells, status), to_json(input), moment.us, status.status, status.wanted, status.version,"
        " status.from_place.us as from_us, status.changed_by as status_changed_by, batch.number, batch.clock_us, batch.last_clock_us,"
        " batch.arrivals_to, batch.inputs_to, batch.is_whole,"
        " transform(spells, s -> struct(s.instance, s.subscription, s.correlation, s.from_place.us, s.until_place.us as until_us)) from {}"
    ),
}


def table_contents(sql: Callable[[str], Any], schema: str) -> dict[str, list[str]]:
    """The sorted rows of the public tables as text, without batch ids. `sql` is a Spark session's method."""
    there = {row["tableName"] for row in sql(f"show tables in {schema}").collect()}
    return {
        table: sorted(
            json.dumps(
                {k: v for k, v in row.asDict().items() if not k.endswith("batch_id") and k != "held_ms"},
                default=str,
                sort_keys=True,
            )
            for row in sql(f"select * from {schema}.resequencer__{table}").collect()
        )
        for table in [*TABLES, *(table for table in OTHERS if f"resequencer__{table}" in there)]
    }


def stored_differences(
    sql: Callable[[str], Any], schema: str, warehouse: Path, with_places: bool = True
) -> list[Any]:
    """The stored rows that differ between a schema and another lake's warehouse folder.

    A record's `place` only orders it within its file. Its value depends on how Spark has divided the files
    among tasks.
    """
    rows: list[Any] = []
    stored = {row["tableName"] for row in sql(f"show tables in {schema}").collect()} & STORED.keys()
    for table in sorted(stored):
        query = STORED[table]
        if not with_places:
            query = f"select regexp_replace(to_json(struct(*)), 'place.:[0-9]+', '') from ({query})"
        one, other = query.format(f"{schema}.{table}"), query.format(f"delta.`{warehouse / table}`")
        rows += sql(
            f"select 'lost', * from (({one}) except all ({other}))"
            f" union all select 'added', * from (({other}) except all ({one}))"
        ).collect()
    return rows


def contents(project: Project, table: str) -> list[str]:
    """The sorted rows of a public table as text, without batch ids."""
    rows = project.query(f"select * from {{s}}.resequencer__{table}")
    return sorted(
        json.dumps(
            {k: v for k, v in row.asDict().items() if k not in ("batch_id", "held_ms")},
            default=str,
            sort_keys=True,
        )
        for row in rows
    )


VERDICTS = (
    "select message_id, body, 'released' as outcome from {s}.resequencer__released"
    " union all select message_id, body, concat('failure/', reason) from {s}.resequencer__failure"
    " union all select message_id, body, concat('bypass/', reason) from {s}.resequencer__bypass"
    " union all select message_id, body, concat('pending/', reason) from {s}.resequencer__pending"
    " union all select message_id, body, 'nohit' from {s}.resequencer__nohit"
)
