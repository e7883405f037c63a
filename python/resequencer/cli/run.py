"""`resequencer run`: one dbt run with short progress lines, and then the summary."""

import re
from collections.abc import Sequence

from resequencer.cli.arguments import DbtParser
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.invoking import common_arguments, told_failure, with_variables
from resequencer.cli.progress import Progress
from resequencer.cli.project import is_lean, prepare_project

_CHECKS = "tag:resequencer_guarantee"
_ALERTS = "tag:resequencer_alert"
_SELECTS = re.compile("--select|--model|-s|-m")


def main(arguments: Sequence[str]) -> int:
    """Order the new messages, and print a summary."""
    parser = DbtParser("resequencer run", main.__doc__, "resequencer run --full-refresh")
    parser.add_argument("--test", action="store_true", help="also run all data tests")
    parser.add_argument("--check", action="store_true", help="also test ordering, uniqueness and closure")
    parser.add_argument("--verbose", action="store_true", help="print dbt's own log")
    add_server_option(parser)
    given, for_dbt = parser.split(arguments)
    if (code := run_in_server(["run", *arguments], given, for_dbt)) is not None:
        return code
    prepare_project(for_dbt)
    progress = Progress()
    progress.say("Reading the project")
    # This import takes seconds, so it comes after the checks.
    from dbt.adapters.factory import FACTORY
    from dbt.cli.main import dbtRunner

    # Unit tests check the SQL itself. They belong to development, not to every run.
    command = ["build", "--exclude-resource-type", "unit_test"] if given.test or given.check else ["run"]
    if given.check and not given.test and not any(map(_SELECTS.match, for_dbt)):
        command += [
            "--select",
            "+resource_type:model",
            _CHECKS,
            *([_ALERTS] if is_lean(for_dbt) else []),
            "--indirect-selection",
            "empty",
        ]
    if given.test and is_lean(for_dbt):
        for_dbt = with_variables(for_dbt, lambda variables: variables | {"resequencer__all_tests": True})
    done = progress.invoke(command, for_dbt, given.verbose)
    if not done.success:
        return told_failure(done)
    if done.result is None:
        return 0  # dbt has printed its help
    if given.test or given.check:
        progress.say(f"{sum(one.status == 'pass' for one in done.result.results)} data tests passed")

    manifest = next(iter(FACTORY.adapters.values())).get_macro_resolver()
    summary = ["--quiet", "--no-write-json", "run-operation", "resequencer.resequencer_summary"]
    if not dbtRunner(manifest=manifest).invoke([*summary, *common_arguments(for_dbt)]).success:
        print("The run succeeded, but its summary could not be shown. See logs/dbt.log.")
        return 1
    return 0
