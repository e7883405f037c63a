"""`resequencer serve`: the profile's embedded Spark, with a Spark Connect server inside."""

from __future__ import annotations

import os
import secrets
import signal
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from resequencer.cli.arguments import CommandError, Parser
from resequencer.cli.connecting import OpenLake, add_profile_options, plain_errors, profile_arguments
from resequencer.cli.project import prepare_project
from resequencer.cli.status import read_status
from resequencer.lake import credentials_of_profile
from resequencer.relations import Relations
from resequencer.serving import TOKEN_VARIABLE, Server, announced, profile_selection, running_server

DESCRIPTION = """\
Keep Spark running for this lake, until Ctrl-C or SIGTERM.
The other commands and plain dbt then start fast, and can use the lake at the same time.
The server listens on loopback, and needs a token that only you can read."""

READY = """\
Spark is ready on 127.0.0.1:{port}. Stop it with Ctrl-C, or with: kill {pid}
The other commands use it when you call them in this folder.
So does plain dbt, with the same profile and no options: dbt run"""

_CONNECT = {
    "spark.connect.grpc.binding.address": "127.0.0.1",
    "spark.connect.grpc.binding.port": "0",
}


def main(arguments: Sequence[str]) -> int:
    """Serve until a signal arrives."""
    parser = Parser("resequencer serve", DESCRIPTION, "resequencer serve &")
    add_profile_options(parser)
    given = parser.parse_args(arguments)
    prepare_project(profile_arguments(given))
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    with suppress(KeyboardInterrupt), plain_errors():
        _serve(given.profiles_dir, given.target)
    return 0


def _serve(profiles: Path | None, target: str | None) -> None:
    from dbt.adapters.sparksession import session

    credentials = credentials_of_profile(Path(), profiles, target)
    parameters = credentials.server_side_parameters
    home = session.lake_home(parameters)
    if home is None or credentials.type != "sparksession":
        raise CommandError("This target cannot be served. Use --target embedded.")
    if other := running_server(home):
        raise CommandError(f"This lake already has a server. Stop it with: kill {other.pid}")

    print("Starting Spark ...", flush=True)
    token = os.environ[TOKEN_VARIABLE] = secrets.token_urlsafe()
    spark = session.spark_session({**parameters, **_CONNECT})
    # The metastore creates its own tables on first use. Clients cannot alter them.
    spark.sql("show tables").collect()
    session.make_room_for_long_views(parameters)
    # The first queries are slow. A lake that no run has completed cannot answer them.
    with suppress(CommandError), plain_errors():
        read_status(OpenLake(spark, Relations(credentials.schema)))

    service = spark._jvm.org.apache.spark.sql.connect.service.SparkConnectService
    service.start(spark._jsc.sc())
    port = getattr(
        getattr(spark._jvm, "org.apache.spark.sql.connect.service.SparkConnectService$"), "MODULE$"
    ).localPort()
    selection = None if profiles or target else profile_selection()
    with announced(home, Server(os.getpid(), port, token, str(Path.cwd()), credentials.schema, selection)):
        print(READY.format(port=port, pid=os.getpid()), flush=True)
        spark.sparkContext._gateway.proc.wait()
    raise CommandError("Spark has stopped. If it ran out of memory, raise RESEQUENCER_DRIVER_MEMORY.")
