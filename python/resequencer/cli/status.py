"""`resequencer status`."""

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
from resequencer.cli.model import add_model_option, is_about_model, naming_models, opened_model
from resequencer.cli.outlets import table
from resequencer.cli.show import cell_text
from resequencer.verdicts import Verdicts, sequence_text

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
_HELD_IN_MODEL = """
    select
        {reason} as reason,
        count(*) as held,
        min({arrived_us}) as arrived_us,
        min_by(struct(struct({sequence}) as sequence, {key} as number), struct({arrived_us}, {number}))
            as oldest
    from {relation} where {verdict} = 'pending' group by 1
"""


def main(arguments: Sequence[str]) -> int:
    """Print the status. Return 1 if a message has waited too long."""
    parser = Parser("resequencer status", DESCRIPTION, "resequencer status --max-wait 15m")
    parser.add_argument("--max-wait", type=duration, metavar="DURATION", help="the longest acceptable wait")
    parser.add_argument("--json", action="store_true", help="print one JSON object")
    add_model_option(parser)
    parser.add_argument("--vars", metavar="YAML", help="with --model: variables that the project needs")
    add_profile_options(parser)
    add_server_option(parser)
    given = parser.parse_args(arguments)
    for_dbt = profile_arguments(given) + ([] if given.vars is None else ["--vars", given.vars])
    is_of_model = is_about_model(given, for_dbt)
    if given.vars is not None and not is_of_model:
        parser.error("--vars needs --model")
    if (code := run_in_server(["status", *arguments], given, for_dbt)) is not None:
        return code
    if is_of_model:
        with opened_model(given.model, for_dbt) as model:
            status = read_model_status(model)
    else:
        with naming_models(for_dbt), opened_lake(given) as lake:
            status = read_status(lake)
    oldest = status["oldest_wait"]
    status["exceeds_max_wait"] = bool(
        given.max_wait is not None and oldest and oldest["seconds"] > given.max_wait.total_seconds()
    )
    print(json.dumps(status) if given.json else _as_text(status), flush=True)
    if status["exceeds_max_wait"]:
        see = "resequencer why --model" if is_of_model else "resequencer show pending"
        print(f"The oldest wait exceeds --max-wait. See {see}.", file=sys.stderr)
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
            "seconds": _seconds_since(arrived_us),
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


def read_model_status(model: Verdicts) -> dict[str, Any]:
    """Ask a model of final verdicts for its status."""
    is_sorted = bool(model.arguments.get("sort_key"))
    held = model.rows(
        _HELD_IN_MODEL.format(
            relation=model.relation,
            sequence=", ".join(model.sequence) or "true",
            key=model.columns["sort_key" if is_sorted else "number"],
            **model.columns,
        )
    )
    oldest_wait = open_gaps = None
    if held:
        first = min(held, key=lambda row: row["arrived_us"])
        oldest_wait = {
            "seconds": _seconds_since(first["arrived_us"]),
            "sequence": list(first["oldest"]["sequence"].values())[: len(model.sequence)],
            "number": first["oldest"]["number"],
        }
    if not is_sorted:
        gaps = f"({model.sql_of('gaps_of_verdicts')}) where {model.prefix}status = 'open'"
        open_gaps = model.rows(f"select count(*) as gaps from {gaps}")[0]["gaps"]
    run = model.newest_run()
    stuck_count, stuck = model.needing_attention()
    return {
        "held_messages": sum(row["held"] for row in held),
        "held_by_reason": dict(sorted((row["reason"], row["held"]) for row in held)),
        "open_gaps": open_gaps,
        "oldest_wait": oldest_wait,
        "last_run": run and {"number": run["number"], "clock": _iso(run["clock_us"])},
        "stuck_count": stuck_count,
        "stuck_sequences": stuck,
    }


def _seconds_since(microseconds: int) -> float:
    return max(0.0, round(time.time() - microseconds / 1e6, 3))


def _iso(microseconds: int) -> str:
    return f"{datetime.fromtimestamp(microseconds // 10**6, UTC):%Y-%m-%dT%H:%M:%SZ}"


def _as_text(status: dict[str, Any]) -> str:
    reasons = ", ".join(f"{count:,} {reason}" for reason, count in status["held_by_reason"].items())
    lines = {
        "Held messages": f"{status['held_messages']:,}" + (f" ({reasons})" if reasons else ""),
        "Open gaps": "not known with sort_key" if status["open_gaps"] is None else f"{status['open_gaps']:,}",
        "Oldest wait": "none",
        "Last run": "none",
    }
    is_of_model = "stuck_count" in status
    if oldest := status["oldest_wait"]:
        if is_of_model:
            of_sequence = f" of sequence {sequence_text(oldest['sequence'])}" if oldest["sequence"] else ""
            message = f"message {oldest['number']}{of_sequence}"
        else:
            message = f"message {oldest['message_id']} of sequence {oldest['sequence_id']}"
        lines["Oldest wait"] = f"{timedelta(seconds=int(oldest['seconds']))} ({cell_text(message)})"
    if (run := status["last_run"]) and is_of_model:
        lines["Last run"] = f"{run['number']} (clock {run['clock']})"
    elif run:
        lines["Last run"] = f"{run['at']} (batch {run['batch_id']}, clock {run['clock']})"
    if is_of_model:
        lines["Need attention"] = _stuck_as_text(status["stuck_count"], status["stuck_sequences"])
    return "\n".join(f"{name:15}{value}" for name, value in lines.items())


def _stuck_as_text(count: int, stuck: list[dict[str, Any]]) -> str:
    lines = [f"{count:,} sequence{'s' * (count > 1)}" if count else "none"]
    if len(stuck) < count:
        lines[0] += f", of which these are the worst {len(stuck)}"
    for problem in dict.fromkeys(row["problem"] for row in stuck):
        names = (sequence_text(row["sequence"]) for row in stuck if row["problem"] == problem)
        lines += [f"  {problem}", *(f"    {cell_text(name)}" for name in names)]
    return "\n".join(lines)
