"""Opens the lake for commands that only read."""

import argparse
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from resequencer.cli.arguments import CommandError
from resequencer.cli.project import prepare_project, require_project
from resequencer.lake import lake_of_profile
from resequencer.relations import Relations, named_by_dbt
from resequencer.server.discovery import default_home, profile_selection, running_server

if TYPE_CHECKING:
    from pyspark.sql import SparkSession


class OpenLake(NamedTuple):
    """A session, and the names of the models in it."""

    spark: SparkSession
    relations: Relations


def add_profile_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that choose a lake."""
    parser.add_argument("--target", help="the target in profiles.yml")
    parser.add_argument("--profiles-dir", type=Path, metavar="FOLDER", help="the folder of profiles.yml")


def profile_arguments(given: argparse.Namespace) -> list[str]:
    """Those options as arguments for dbt."""
    options = {"--target": given.target, "--profiles-dir": given.profiles_dir}
    return [f"{name}={value}" for name, value in options.items() if value]


@contextmanager
def opened_lake(given: argparse.Namespace) -> Iterator[OpenLake]:
    """The lake that the options choose. With a running server, dbt is rarely imported."""
    require_project()
    server = running_server(default_home())
    is_chosen = server and not profile_arguments(given) and server.selection == profile_selection()
    with plain_errors():
        if server is None or not is_chosen or server.pid == os.getpid():
            prepare_project(profile_arguments(given))
            spark, schema = lake_of_profile(Path(), given.profiles_dir, given.target)
            yield OpenLake(spark, Relations(schema, named_by_dbt(Path(), profile_arguments(given))))
            return
        from pyspark.sql import SparkSession
        from pyspark.sql.connect.client.retries import DefaultPolicy

        spark = SparkSession.builder.remote(server.authorize(default_home())).getOrCreate()
        # pyspark would wait ten minutes for a server that has stopped.
        spark.client.set_retry_policies([DefaultPolicy(max_retries=2)])
        try:
            yield OpenLake(spark, Relations(server.schema, named_by_dbt(Path(), [])))
        finally:
            spark.stop()


@contextmanager
def plain_errors() -> Iterator[None]:
    """Turn the errors of Spark and dbt into a CommandError of one line."""
    try:
        yield
    except CommandError, BrokenPipeError:
        raise
    except Exception as error:
        from dbt.adapters.sparksession.errors import as_dbt_error

        converted = as_dbt_error(error)
        raise CommandError(" ".join(str(getattr(converted, "msg", converted)).split())) from error
