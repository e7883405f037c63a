"""Arguments and results of dbt commands that run in this process."""

import argparse
import sys
from collections.abc import Callable, Mapping, Sequence
from traceback import extract_tb
from typing import Any

import yaml

from resequencer.cli.arguments import CommandError


def exit_code(outcome: Any) -> int:
    """Return what the dbt command would exit with: 0, 1 (something failed) or 2 (it could not run)."""
    if outcome.success:
        return 0
    return 1 if outcome.exception is None else 2


def reject_usage_error(outcome: Any) -> None:
    """Raise CommandError for wrong arguments or an unwritable folder. dbt fails on these before it logs."""
    from dbt.cli.exceptions import DbtUsageException

    if isinstance(outcome.exception, DbtUsageException | OSError):
        raise CommandError(" ".join(str(outcome.exception).split()))


def told_failure(outcome: Any) -> int:
    """Report a failed run, and return the exit code."""
    reject_usage_error(outcome)
    if outcome.exception is not None and not _is_logged(outcome.exception):
        print(outcome.exception, file=sys.stderr)
    print("\nThe run did not succeed. See the errors above, and logs/dbt.log for details.", file=sys.stderr)
    return exit_code(outcome)


def _is_logged(error: BaseException) -> bool:
    """dbt logs the errors of a task, but not those of reading its flags."""
    return not any(frame.filename.endswith("flags.py") for frame in extract_tb(error.__traceback__))


def common_arguments(build_arguments: Sequence[str]) -> list[str]:
    """Return the arguments that every dbt command accepts, so that all commands use the same lake."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    places = ("--log-path", "--profile", "--profiles-dir", "--project-dir", "--target-path")
    for option in (*places, "--threads", "--vars"):
        parser.add_argument(option)
    parser.add_argument("--target", "-t")
    chosen, _ = parser.parse_known_args(build_arguments)
    return [
        part
        for option, value in vars(chosen).items()
        if value is not None
        for part in (f"--{option.replace('_', '-')}", value)
    ]


def with_variables(
    arguments: Sequence[str], change: Callable[[dict[str, Any]], Mapping[str, Any]]
) -> list[str]:
    """Return dbt arguments with changed variables.

    Args:
        arguments: as on the command line, perhaps with --vars.
        change: maps the given variables to the new ones.
    """
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--vars", default="{}")
    given, rest = parser.parse_known_args(list(arguments))
    try:
        variables = change(dict(yaml.safe_load(given.vars) or {}))
    except (yaml.YAMLError, TypeError, ValueError) as error:
        raise CommandError("--vars must be a YAML mapping, such as '{resequencer__as_of: now}'.") from error
    return [*rest, "--vars", as_argument(variables)]


def as_argument(values: Mapping[str, Any]) -> str:
    """The text for dbt's --args or --vars. dbt reads it as YAML, which refuses JSON's escapes for emoji."""
    return yaml.safe_dump(dict(values), default_flow_style=True, sort_keys=False)
