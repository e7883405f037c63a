"""Chooses the subcommand, and turns its errors into plain messages."""

import logging
import os
import sys
from collections.abc import Sequence
from difflib import get_close_matches
from importlib import import_module
from importlib.metadata import version

from dotenv import find_dotenv, load_dotenv

from resequencer.cli.arguments import CommandError
from resequencer.extras import missing_extra
from resequencer.setup.environment import EnvironmentProblemError

COMMANDS = {
    "init": "Write a dbt project for your files into the current folder.",
    "run": "Order the new messages, and print a summary.",
    "show": "Print an outlet or a sequence table.",
    "export": "Write an outlet to a JSON Lines or Parquet file.",
    "status": "Show held messages, open gaps, the oldest wait and the last run.",
    "why": "Explain where one message is, and why.",
    "serve": "Keep Spark running, so that the other commands start fast.",
    "stop": "Stop the lake's server.",
    "follow": "Run whenever data arrives or a timer expires.",
    "action": "Write an operator action, such as skip or resume.",
    "process": "Hand released messages to your own command, in order.",
    "report": "Write the bake time advice as an HTML page.",
    "docs": "Write the documentation and lineage graph as an HTML page.",
    "setup": "Check Java, and install Spark's jars and the dbt package.",
}
HELP = """\
usage: resequencer COMMAND [ARGUMENTS]

Resequencer puts messages back in order. Each command has its own --help.

commands:
{commands}

example:
  resequencer init /data/events
  resequencer run
  resequencer show released"""


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a subcommand, and return its exit code."""
    name, *rest = (sys.argv[1:] if arguments is None else arguments) or ["--help"]
    if name in ("-h", "--help", "help"):
        print(HELP.format(commands="\n".join(f"  {one:9}{what}" for one, what in COMMANDS.items())))
        return 0
    if name == "--version":
        print(f"resequencer {version('resequencer')}")
        return 0
    if name not in COMMANDS:
        near = get_close_matches(name, COMMANDS, n=1)
        advice = f"Did you mean {near[0]}?" if near else "See resequencer --help."
        print(f"resequencer: {name!r} is not a command. {advice}", file=sys.stderr)
        return 2
    return _run(name, rest)


def _run(name: str, arguments: Sequence[str]) -> int:
    # After a reader such as `head` has left, dbt's logger would print a traceback for each line.
    logging.raiseExceptions = False
    try:
        # dbt loads this file on import. By then a command would have chosen its lake and its server.
        load_dotenv(find_dotenv(usecwd=True))
        # Only the chosen module is imported, because dbt and pyspark take seconds.
        code: int = import_module(f"resequencer.cli.{name}").main(arguments)
        sys.stdout.flush()
    except BrokenPipeError:
        # A reader such as `head` has seen enough. Python would complain when it flushes at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 141
    except (CommandError, EnvironmentProblemError, OSError) as error:
        print(f"resequencer {name}: {error}", file=sys.stderr)
        return 2
    except ModuleNotFoundError as error:
        print(f"resequencer {name}: {missing_extra(error) or error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        return 130
    return code
