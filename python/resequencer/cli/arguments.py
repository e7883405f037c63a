"""Command-line parsing and errors that all subcommands share."""

import argparse
import re
from collections.abc import Sequence
from datetime import timedelta
from typing import Any, NoReturn

_UNITS = {"ms": "milliseconds", "s": "seconds", "m": "minutes", "h": "hours", "d": "days"}
_LONGEST = timedelta(days=36500)


class CommandError(Exception):
    """A command cannot do its work. The message is one line that names the fix."""


class Parser(argparse.ArgumentParser):
    """A parser whose help ends with an example, and whose errors are one line."""

    def __init__(self, prog: str, description: str | None, example: str, **options: Any) -> None:
        super().__init__(
            prog=prog,
            description=description,
            epilog=f"example:\n  {example}",
            formatter_class=argparse.RawDescriptionHelpFormatter,
            **options,
        )

    def error(self, message: str) -> NoReturn:
        """Print the mistake, and exit with 2."""
        self.exit(2, f"{self.prog}: {message.rstrip('.')}. See {self.prog} --help.\n")


class DbtParser(Parser):
    """The parser of a command that passes its other arguments to dbt."""

    def __init__(self, prog: str, description: str | None, example: str, allow_abbrev: bool = False) -> None:
        passed_on = "Other arguments, such as --vars and --target, go to dbt."
        super().__init__(prog, f"{description}\n{passed_on}", example, allow_abbrev=allow_abbrev)

    def split(self, arguments: Sequence[str]) -> tuple[argparse.Namespace, list[str]]:
        """Return this command's arguments, and dbt's. Everything after `--` is dbt's."""
        end = arguments.index("--") if "--" in arguments else len(arguments)
        own, others = self.parse_known_args(arguments[:end])
        return own, [*others, *arguments[end + 1 :]]


def duration(text: str) -> timedelta:
    """Parse a duration such as 500ms, 1.5h or 1d, for argparse."""
    found = re.fullmatch(r"(\d+(?:\.\d+)?)(ms|s|m|h|d)", text)
    if found is None:
        raise argparse.ArgumentTypeError(f"{text!r} is not a duration, such as 500ms, 30s, 10m, 1.5h or 1d")
    count, unit = float(found[1]), timedelta(**{_UNITS[found[2]]: 1})
    if count > _LONGEST / unit:
        raise argparse.ArgumentTypeError(f"{text!r} is longer than {_LONGEST.days}d")
    return count * unit
