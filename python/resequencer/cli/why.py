"""`resequencer why`: prints the output of the macro `why`, and writes nothing."""

from __future__ import annotations

from collections.abc import Sequence

from resequencer.cli.arguments import DbtParser
from resequencer.cli.invoking import as_argument, exit_code, reject_usage_error
from resequencer.cli.project import prepare_project


def operation_of(arguments: Sequence[str]) -> list[str]:
    """Translate this command's arguments into dbt arguments.

    Raises:
        SystemExit: no message id was given.
    """
    parser = DbtParser("resequencer why", main.__doc__, "resequencer why order-7-3", allow_abbrev=True)
    parser.add_argument("message_id", metavar="message", help="the message's id")
    parser.add_argument("--ruleset", help="the ruleset, if several messages have this id")
    parser.add_argument("--sequence", help="the sequence, if several messages have this id")
    given, for_dbt = parser.split(arguments)
    if not given.message_id:
        parser.error("give a message id, such as order-7-3")
    asked = {name: value for name, value in vars(given).items() if value is not None}
    return ["--quiet", "run-operation", "why", "--args", as_argument(asked), *for_dbt]


def main(arguments: Sequence[str]) -> int:
    """Explain where one message is, and why."""
    operation = operation_of(arguments)
    prepare_project(operation)
    # Import dbt late. It takes seconds, which would delay the messages above.
    from dbt.cli.main import dbtRunner

    done = dbtRunner().invoke(operation)
    reject_usage_error(done)
    return exit_code(done)
