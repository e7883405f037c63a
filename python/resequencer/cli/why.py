"""`resequencer why`: prints the output of the macro `why`, and writes nothing."""

from __future__ import annotations

import argparse
from collections.abc import Sequence

from resequencer.cli.arguments import DbtParser
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.invoking import as_argument, exit_code, reject_usage_error
from resequencer.cli.project import prepare_project


def _parse(arguments: Sequence[str]) -> tuple[argparse.Namespace, list[str]]:
    parser = DbtParser("resequencer why", main.__doc__, "resequencer why order-7-3", allow_abbrev=True)
    parser.add_argument("message_id", metavar="message", help="the message's id")
    parser.add_argument("--ruleset", help="the ruleset, if several messages have this id")
    parser.add_argument("--sequence", help="the sequence, if several messages have this id")
    add_server_option(parser)
    given, for_dbt = parser.split(arguments)
    if not given.message_id:
        parser.error("give a message id, such as order-7-3")
    return given, for_dbt


def operation_of(arguments: Sequence[str]) -> list[str]:
    """Translate this command's arguments into dbt arguments. Raises SystemExit without a message id."""
    given, for_dbt = _parse(arguments)
    asked = {name: value for name, value in vars(given).items() if isinstance(value, str)}
    return ["--quiet", "run-operation", "why", "--args", as_argument(asked), *for_dbt]


def main(arguments: Sequence[str]) -> int:
    """Explain where one message is, and why."""
    if (code := run_in_server(["why", *arguments], *_parse(arguments))) is not None:
        return code
    operation = operation_of(arguments)
    prepare_project(operation)
    # Import dbt late. It takes seconds, which would delay the messages above.
    from dbt.cli.main import dbtRunner

    done = dbtRunner().invoke(operation)
    reject_usage_error(done)
    return exit_code(done)
