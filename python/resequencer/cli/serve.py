"""`resequencer serve`."""

import argparse
import os
import secrets
import socket
from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from resequencer.cli import delegating
from resequencer.cli.arguments import CommandError, Parser, duration
from resequencer.cli.connecting import add_profile_options, plain_errors, profile_arguments
from resequencer.cli.main import main as run_command
from resequencer.cli.project import prepare_project
from resequencer.lake import credentials_of_profile, profiles_folder
from resequencer.server.client import retire
from resequencer.server.discovery import (
    TOKEN_VARIABLE,
    Server,
    default_home,
    profile_selection,
    running_server,
)
from resequencer.server.fingerprint import digest, fingerprint

DESCRIPTION = """\
Keep Spark running for this lake, until Ctrl-C, SIGTERM or resequencer stop.
The other commands and plain dbt then start fast, and can use the lake at the same time.
The server listens on loopback, and needs a token that only you can read."""


def main(arguments: Sequence[str]) -> int:
    """Serve until a signal arrives."""
    parser = Parser("resequencer serve", DESCRIPTION, "resequencer serve &")
    add_profile_options(parser)
    parser.add_argument(
        "--idle",
        type=duration,
        default=timedelta.max,
        metavar="DURATION",
        help="end after this long without use",
    )
    parser.add_argument("--for-connection", type=int, help=argparse.SUPPRESS)
    given = parser.parse_args(arguments)
    prepare_project(profile_arguments(given))
    first = None if given.for_connection is None else socket.socket(fileno=given.for_connection)
    if first is None and (other := running_server(default_home())) and other.is_automatic:
        retire(other, default_home())
    with suppress(KeyboardInterrupt), plain_errors():
        _serve(given, first)
    return 0


def _serve(given: argparse.Namespace, first: socket.socket | None) -> None:
    from dbt.adapters.sparksession.session import lake_home
    from resequencer.server.lifetime import serve

    credentials = credentials_of_profile(Path(), given.profiles_dir, given.target)
    parameters = credentials.server_side_parameters
    home = lake_home(parameters)
    if home and running_server(home):
        raise CommandError("This lake already has a server. Stop it with: resequencer stop")
    if home is None or credentials.type != "sparksession" or "spark.remote" in parameters:
        raise CommandError("This target cannot be served. Use --target embedded.")

    print("Starting Spark ...", flush=True)
    delegating.is_server = True
    os.environ[TOKEN_VARIABLE] = secrets.token_urlsafe()
    profile = profiles_folder(Path(), given.profiles_dir) / "profiles.yml"
    server = Server(
        pid=os.getpid(),
        port=0,
        token=os.environ[TOKEN_VARIABLE],
        folder=str(Path.cwd()),
        schema=credentials.schema,
        selection=None if profile_arguments(given) else profile_selection(),
        is_automatic=first is not None,
        arguments=profile_arguments(given),
        profile=str(profile),
        fingerprint=fingerprint(profile),
        settings=digest(parameters),
    )
    serve(server, home, parameters, run_command, first, given.idle)
