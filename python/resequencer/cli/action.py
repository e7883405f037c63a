"""Write an operator action to the folder or table that `resequencer__actions` names.

The next run applies the action. See docs/optional/deliveries.md for the actions, and
docs/optional/messagebox.md for those of the MessageBox.
Any other tool can write actions too: they are JSON lines or table rows.
"""

import argparse
import getpass
import os
import sys
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import yaml

from resequencer.cli.arguments import Parser
from resequencer.cli.invoking import as_argument
from resequencer.cli.project import link_package, project_variables
from resequencer.landing import land, local_folder

NUMBERED = {"skip": True, "gap_fill": True, "drop": True, "resend": True, "reset": True, "resume": False}
"""The actions that take sequence numbers, and whether a number is required."""
OF_SEQUENCES = (*NUMBERED, "terminate", "close")
OF_MESSAGEBOX = {
    **dict.fromkeys(("enlist", "start", "stop", "unenlist"), ("subscription",)),
    "subscribe": ("subscription", "instance", "value"),
    **dict.fromkeys(("unsubscribe", "ready", "begin", "dehydrate", "break"), ("instance",)),
    **dict.fromkeys(("suspend", "complete"), ("instance",)),
    "reroute": (),
    "backfill": ("subscription",),
}  # fmt: skip
"""The MessageBox actions and their required options. `resume` and `terminate` also apply to instances."""
OF_BOTH = ("resume", "terminate")
OPTIONS = {
    "message": ("reroute",),
    "value": ("subscribe",),
    "process": ("begin",),
    **dict.fromkeys(("for_good", "error_code", "error_description"), ("suspend",)),
    **dict.fromkeys(("from_at", "to_at"), ("reroute", "backfill")),
}
"""Options that only some MessageBox actions accept, and those actions."""
ACTIONS = [*OF_SEQUENCES, *OF_MESSAGEBOX]


class ActionError(Exception):
    """The action cannot be written. The message explains the fix."""


def place_of_actions(project: Path) -> dict[str, Any]:
    """Read the setting `resequencer__actions` from a project's variables.

    Raises:
        ActionError: the project does not exist, or the setting is missing.
    """
    try:
        setting = project_variables(project).get("resequencer__actions")
    except OSError as error:
        raise ActionError("Run this from the project's root, where dbt_project.yml is.") from error
    except (yaml.YAMLError, AttributeError, TypeError) as error:
        raise ActionError("The project's settings are not valid. `dbt parse` shows the mistake.") from error
    if not isinstance(setting, dict):
        raise ActionError(
            "dbt_project.yml does not set resequencer__actions. "
            "Set it to {format: json, path: …} or {relation: …}, or pass --path or --relation."
        )
    return setting


def write_to_folder(path: str, action: dict[str, Any]) -> Path:
    """Write the action atomically as a one-line file.

    Raises:
        ActionError: the path is not a local folder, or is not writable.
    """
    # The action id may not be a valid file name, and a file that a run has read must not be overwritten.
    name = f"action-{uuid4().hex}.json"
    try:
        folder = local_folder(path)
        if folder is None:
            raise ActionError(f"{path} is not a local folder. Mount it, or use a table ({{relation: …}}).")
        return land(folder, name, [action])
    except OSError as error:
        raise ActionError(f"Cannot write to {path}: {error.strerror or error}.") from error


def write_to_table(relation: str, action: dict[str, Any]) -> None:
    """Insert the action into a table that has a column for each of its fields.

    Raises:
        ActionError: the insert failed.
    """
    from dbt.cli.main import dbtRunner

    link_package()
    arguments = as_argument({"relation": relation, "action": action})
    done = dbtRunner().invoke(["--quiet", "run-operation", "insert_action", "--args", arguments])
    if not done.success:
        raise ActionError(f"The action was not written to {relation}. See the error above.")


def action_of(chosen: argparse.Namespace) -> dict[str, Any]:
    """Build the action from the command line, without unset fields.

    Raises:
        ActionError: a required option is missing, or an option does not apply.
    """
    if chosen.action in OF_MESSAGEBOX or (chosen.instance is not None and chosen.action in OF_BOTH):
        return action_of_messagebox(chosen)
    unfit = [name for name in ("instance", *OPTIONS) if getattr(chosen, name)]
    if unfit:
        raise ActionError(f"{chosen.action} applies to a sequence: remove --{unfit[0].replace('_', '-')}.")
    needs = NUMBERED.get(chosen.action)
    if needs and chosen.from_number is None:
        raise ActionError(f"{chosen.action} needs --from with a sequence number.")
    if needs is None and chosen.from_number is not None:
        raise ActionError(f"{chosen.action} applies to a whole sequence: remove --from.")
    if chosen.to_number is not None and (
        chosen.action == "reset" or chosen.from_number is None or chosen.to_number < chosen.from_number
    ):
        raise ActionError("--to needs a --from that is not greater, and cannot be used with reset.")
    action = {
        "action_id": chosen.id or uuid4().hex, "action": chosen.action, "ruleset": chosen.ruleset,
        "subscription": chosen.subscription, "sequence_id": chosen.sequence,
        "from_number": chosen.from_number, "to_number": chosen.to_number,
        "by": chosen.by, "why": chosen.why, "at": chosen.at,
    }  # fmt: skip
    return {name: value for name, value in action.items() if value is not None}


def action_of_messagebox(chosen: argparse.Namespace) -> dict[str, Any]:
    """Build an action on a subscription, an instance or messages.

    Raises:
        ActionError: a required option is missing, or an option does not apply.
    """
    for name in OF_MESSAGEBOX.get(chosen.action, ("instance",)):
        if not getattr(chosen, name):
            raise ActionError(f"{chosen.action} needs --{name}.")
    if chosen.action == "reroute" and not (chosen.message or chosen.from_at or chosen.to_at):
        raise ActionError("reroute needs --message, or --from-at and --to-at, to select messages.")
    if chosen.from_number is not None or chosen.sequence is not None or chosen.ruleset is not None:
        raise ActionError(
            f"{chosen.action} does not apply to a sequence: remove --ruleset, --sequence and --from."
        )
    unfit = [name for name, those in OPTIONS.items() if getattr(chosen, name) and chosen.action not in those]
    if unfit:
        option, those = unfit[0].replace("_", "-"), " and ".join(OPTIONS[unfit[0]])
        raise ActionError(f"--{option} applies only to {those}: remove it from {chosen.action}.")
    values = [value.partition("=") for value in chosen.value or ()]
    if any(not name or not sign for name, sign, _ in values):
        raise ActionError("--value must be NAME=VALUE, such as order_id=7.")
    action = {
        "action_id": chosen.id or uuid4().hex, "action": chosen.action, "subscription": chosen.subscription,
        "instance_uid": chosen.instance, "message_uid": chosen.message,
        "values": {name: value for name, _, value in values} or None, "process_id": chosen.process,
        "resumable": "false" if chosen.for_good else None, "error_code": chosen.error_code,
        "error_description": chosen.error_description, "from_at": chosen.from_at, "to_at": chosen.to_at,
        "by": chosen.by, "why": chosen.why, "at": chosen.at,
    }  # fmt: skip
    return {name: value for name, value in action.items() if value is not None}


def _user_name() -> str:
    try:
        return getpass.getuser()
    except KeyError, OSError:  # a container's uid often has no name
        return f"uid {os.getuid()}"


def _time(text: str) -> str:
    """Validate an ISO 8601 time for argparse, and return it unchanged."""
    try:
        datetime.fromisoformat(text)
    except ValueError as error:
        raise argparse.ArgumentTypeError(
            f"{text!r} is not a valid time. Example: 2026-03-01T12:10:00Z (the default zone is UTC)"
        ) from error
    return text


def arguments(command: Sequence[str]) -> argparse.Namespace:
    """Parse the command line."""
    example = "resequencer action skip --sequence order-7 --from 3 --why 'the sender lost it'"
    parser = Parser("resequencer action", (__doc__ or "").splitlines()[0], example)
    parser.add_argument("action", choices=ACTIONS)
    parser.add_argument("--ruleset", help="optional if there is only one ruleset and no subscriptions")
    parser.add_argument("--sequence", help="the sequence_id; omit it if the ruleset has only one sequence")
    parser.add_argument("--from", dest="from_number", type=int, metavar="NUMBER", help="the first number")
    parser.add_argument("--to", dest="to_number", type=int, metavar="NUMBER", help="default: --from")
    box = parser.add_argument_group("MessageBox options (resequencer__subscriptions)")
    box.add_argument("--subscription", metavar="NAME", help="with --sequence: an ordered subscription")
    box.add_argument("--instance", metavar="UID", help="an instance_uid, or an id chosen by the host")
    box.add_argument("--message", metavar="UID", help="for reroute: the message_uid")
    box.add_argument("--value", action="append", metavar="NAME=VALUE", help="for subscribe; repeatable")
    box.add_argument("--from-at", metavar="TIME", type=_time, help="for reroute, backfill: published since")
    box.add_argument("--to-at", metavar="TIME", type=_time, help="for reroute, backfill: published until")
    box.add_argument("--process", metavar="ID", help="for begin: the process that runs the instance")
    box.add_argument("--for-good", action="store_true", help="for suspend: the instance cannot be resumed")
    box.add_argument("--error-code", metavar="CODE", help="for suspend: any text")
    box.add_argument("--error-description", metavar="TEXT", help="for suspend: any text")
    parser.add_argument("--why", help="the reason, which is stored with the action")
    parser.add_argument("--by", default=_user_name(), help="default: %(default)s")
    now = datetime.now(UTC).isoformat(timespec="milliseconds")
    parser.add_argument("--at", type=_time, default=now, help="timestamp; default: now")
    parser.add_argument("--id", help="action id; actions with the same id are applied once")
    place = parser.add_mutually_exclusive_group()
    place.add_argument("--path", help="folder for actions (default: resequencer__actions in dbt_project.yml)")
    place.add_argument("--relation", help="table for actions")
    return parser.parse_args(command)


def main(command: Sequence[str]) -> int:
    """Write one action, and return the exit code."""
    chosen = arguments(command)
    try:
        action = action_of(chosen)
        if chosen.path or chosen.relation:
            place = {"format": "json", "path": chosen.path} if chosen.path else {"relation": chosen.relation}
        else:
            place = place_of_actions(Path())
        if "relation" in place:
            write_to_table(str(place["relation"]), action)
            where = f"a row of {place['relation']}"
        elif place.get("format", "json") != "json":
            raise ActionError(
                f"Actions are read as {place['format']}, but this command writes only JSON. Use json or a "
                "table."
            )
        else:
            where = f"in {write_to_folder(str(place['path']), action)}"
        print(f"{action['action']} {action['action_id']} is {where}; the next run applies it.")
    except ActionError as error:
        print(error, file=sys.stderr)
        return 2
    return 0
