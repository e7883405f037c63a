"""Where one message is and why, in a screen's length.

`python -m resequencer.why MESSAGE [--ruleset R] [--sequence S] [-- ARGUMENTS FOR DBT]`, from the project's
root; `make why MESSAGE=order-7-3` is the same. It prints what the macro `why` finds, and writes nothing.
"""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Sequence

from resequencer.main_job import exit_code, problem_before_start


def operation_of(arguments: Sequence[str]) -> list[str]:
    """The arguments of dbt that ask what those of this command do.

    Raises:
        SystemExit: they name no message.
    """
    parser = argparse.ArgumentParser(
        prog="resequencer.why", description=main.__doc__, epilog="Arguments for dbt stand after --."
    )
    parser.add_argument("message_id", metavar="message", help="the message's id")
    parser.add_argument("--ruleset", help="where several messages have the id: of which ruleset")
    parser.add_argument("--sequence", help="where several messages have the id: of which sequence")
    # argparse takes nothing after -- once an option has followed the message.
    end = arguments.index("--") if "--" in arguments else len(arguments)
    given = parser.parse_args(arguments[:end])
    if not given.message_id:
        parser.error("which message? MESSAGE=order-7-3")
    asked = {name: value for name, value in vars(given).items() if value is not None}
    return ["--quiet", "run-operation", "why", "--args", json.dumps(asked), *arguments[end + 1 :]]


def main(arguments: Sequence[str] | None = None) -> int:
    """Tell of one message where it is and why; return the exit code."""
    operation = operation_of(sys.argv[1:] if arguments is None else arguments)
    problem = problem_before_start()
    if problem is not None:
        print(problem, file=sys.stderr)
        return 2
    # Imported late: it takes seconds, and the messages above should not have to wait for it.
    from dbt.cli.main import dbtRunner

    return exit_code(dbtRunner().invoke(operation))


if __name__ == "__main__":
    raise SystemExit(main())
