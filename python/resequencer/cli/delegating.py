"""Lets the lake's server run a command whose arguments have been checked."""

import argparse
import sys
from collections.abc import Sequence

from resequencer.cli.connecting import add_profile_options, profile_arguments
from resequencer.cli.invoking import common_arguments
from resequencer.cli.project import prepare_project, require_project
from resequencer.server.client import hand_over, is_in_terminal, retire
from resequencer.server.discovery import default_home, running_server
from resequencer.server.target import embedded_adapter
from resequencer.setup.environment import lacks_jars

is_server = False
"""Whether this process is the server."""


def add_server_option(parser: argparse.ArgumentParser) -> None:
    """Add --no-server."""
    parser.add_argument("--no-server", action="store_true", help="start no server, even in a terminal")


def run_in_server(command: Sequence[str], given: argparse.Namespace, for_dbt: Sequence[str]) -> int | None:
    """Return the command's exit code, or None if this process has to run it."""
    require_project()
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    add_profile_options(parser)
    chosen, others = parser.parse_known_args(common_arguments(for_dbt))
    # A Python caller may collect the output, which a server would not know.
    is_collected = sys.stdout is not sys.__stdout__
    if is_server or is_collected or {"--profile", "--project-dir"} & set(others):
        return None
    adapter = embedded_adapter(chosen.profiles_dir, chosen.target)
    if adapter != "sparksession":
        # Stock dbt-spark needs the lake for itself.
        if adapter and (server := running_server(default_home())):
            retire(server, default_home())
        return None
    may_start = is_in_terminal() and not given.no_server
    if may_start and lacks_jars():
        # A server would download them in silence.
        prepare_project(for_dbt)
    return hand_over(command, profile_arguments(chosen), may_start)
