"""`resequencer status`."""

from __future__ import annotations

import json
import sys
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from typing import Any

from resequencer.cli.arguments import Parser, duration
from resequencer.cli.connecting import OpenLake, add_profile_options, opened_lake, profile_arguments
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.outlets import table
from resequencer.cli.show import cell_text

DESCRIPTION = """\
Show held messages, open gaps, the oldest wait and the last run.
A wait lasts from a held message's arrival time until now.
The exit code is 1 if a wait exceeds --max-wait, and 2 if the lake cannot be read."""

_HELD = """
    select reason, count(*) as held, min(struct(unix_micros(arrived_at), ruleset, sequence_id, message_id))
    from {0[resequencer__pending]} group by reason
"""
_GAPS = "select count(*) from {0[resequencer__missing_ranges]} where status = 'open'"
_LAST_RUN = """
    select batch.number, unix_micros(batch.last_clock), unix_micros(_metadata.file_modification_time)
    from {0[resequencer__ledger]} where disposition = 'current'
"""


def main(arguments: Sequence[str]) -> int:
    """Print the status. Return 1 if a message has waited too long."""
    parser = Parser("resequencer status", DESCRIPTION, "resequencer status --max-wait 15m")
    parser.add_argument("--max-wait", type=duration, metavar="DURATION", help="the longest acceptable wait")
    parser.add_argument("--json", action="store_true", help="print one JSON object")
    add_profile_options(parser)
    add_server_option(parser)
    given = parser.parse_args(arguments)
    if (code := run_in_server(["status", *arguments], given, profile_arguments(given))) is not None:
        return code
    with opened_lake(given) as lake:
        status = read_status(lake)
    oldest = status["oldest_wait"]
    status["exceeds_max_wait"] = bool(
        given.max_wait is not None and oldest and oldest["seconds"] > given.max_wait.total_seconds()
    )
    print(json.dumps(status) if given.json else _as_text(status), flush=True)
    if status["exceeds_max_wait"]:
        print("The oldest wait exceeds --max-wait. See resequencer show pending.", file=sys.stderr)
    return int(status["exceeds_max_wait"])


def read_status(lake: OpenLake) -> dict[str, Any]:
    """Ask the lake for its status."""
    table(lake, "ledger")
    queries = [query.format(lake.relations) for query in (_HELD, _GAPS, _LAST_RUN)]
    with ThreadPoolExecutor() as pool:
        held, gaps, runs = pool.map(lambda query: lake.spark.sql(query).collect(), queries)
    oldest_wait = last_run = None
    if held:
        arrived_us, ruleset, sequence_id, message_id = min((row[2] for row in held), key=lambda one: one[0])
        oldest_wait = {
            "seconds": max(0.0, round(time.time() - arrived_us / 1e6, 3)),
            "ruleset": ruleset,
            "sequence_id": sequence_id,
            "message_id": message_id,
        }
    if runs:
        batch_id, clock_us, written_us = runs[0]
        last_run = {"at": _iso(written_us), "batch_id": batch_id, "clock": _iso(clock_us)}
    return {
        "held_messages": sum(row.held for row in held),
        "held_by_reason": dict(sorted((row.reason, row.held) for row in held)),
        "open_gaps": gaps[0][0],
        "oldest_wait": oldest_wait,
        "last_run": last_run,
    }


def _iso(microseconds: int) -> str:
    return f"{datetime.fromtimestamp(microseconds // 10**6, UTC):%Y-%m-%dT%H:%M:%SZ}"


def _as_text(status: dict[str, Any]) -> str:
    reasons = ", ".join(f"{count:,} {reason}" for reason, count in status["held_by_reason"].items())
    lines = {
        "Held messages": f"{status['held_messages']:,}" + (f" ({reasons})" if reasons else ""),
        "Open gaps": f"{status['open_gaps']:,}",
        "Oldest wait": "none",
        "Last run": "none",
    }
    if oldest := status["oldest_wait"]:
        message = cell_text(f"message {oldest['message_id']} of sequence {oldest['sequence_id']}")
        lines["Oldest wait"] = f"{timedelta(seconds=int(oldest['seconds']))} ({message})"
    if run := status["last_run"]:
        lines["Last run"] = f"{run['at']} (batch {run['batch_id']}, clock {run['clock']})"
    return "\n".join(f"{name:15}{value}" for name, value in lines.items())
