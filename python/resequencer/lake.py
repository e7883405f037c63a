"""Gives programs that run outside dbt the Spark session of a dbt profile."""

import os
import re
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import unquote

from resequencer.dbt_variables import from_environment
from resequencer.processing.errors import ProcessorError

if TYPE_CHECKING:
    from pyspark.sql import SparkSession


class Lake(NamedTuple):
    """Where a project's tables are."""

    spark: SparkSession
    schema: str


def lake_of_profile(project: Path, profiles: Path | None, target: str | None) -> Lake:
    """The Spark and the schema that dbt would use in a project.

    Args:
        project: the folder of dbt_project.yml.
        profiles: the folder of profiles.yml. None means that of `profiles_folder`.
        target: the profile's target. None means that of dbt's variable, or else the default target.

    Raises:
        ProcessorError: the target does not provide a Spark session.
        DbtBaseException: the project or profile does not exist, or Spark is unavailable.
    """
    # Imported late: it takes seconds.
    from dbt.adapters.sparksession.errors import dbt_errors
    from dbt.adapters.sparksession.session import spark_session

    credentials = credentials_of_profile(project, profiles, target)
    with dbt_errors(credentials.server_side_parameters.get("spark.remote")):
        lake = Lake(spark_session(credentials.server_side_parameters), credentials.schema)
        if "spark.remote" in credentials.server_side_parameters:
            check_location(lake)
        return lake


def check_location(lake: Lake) -> None:
    """Refuses a copied lake whose catalog still names the original, as the macro check_lake_location does.

    Raises:
        ProcessorError: the warehouse has a ledger of its own, but the catalog names another folder.
    """
    warehouse = lake.spark.conf.get("spark.sql.warehouse.dir", None) or ""
    if ":/" not in warehouse or not lake.spark.catalog.databaseExists(lake.schema):
        return
    own = f"{warehouse.rstrip('/')}/{lake.schema.lower()}.db"
    listed = lake.spark.catalog.getDatabase(lake.schema).locationUri
    is_elsewhere = _plain_location(own) not in map(_plain_location, (listed, unquote(listed)))
    if is_elsewhere and _is_delta_table(lake.spark, f"{own}/resequencer__ledger"):
        remedy = (
            "call resequencer status --target embedded once"
            if own.startswith("file:") and listed.startswith("file:")
            else "call resequencer run once without the copy's metastore folder"
        )
        raise ProcessorError(
            f"The lake has been copied or moved to {own}, but its catalog still names {listed}.\n"
            f"Stop its server, and {remedy}."
        )


def _plain_location(location: str) -> str:
    """A location without its scheme and port. One folder may have several, such as s3 and s3a."""
    return re.sub(r"^\w+:(?://([^/:]*)(?::[0-9]+)?)?", r"\1", location).rstrip("/")


def _is_delta_table(spark: SparkSession, folder: str) -> bool:
    from py4j.protocol import Py4JJavaError
    from pyspark.errors import PySparkException

    try:
        return bool(spark.read.format("delta").load(folder).columns)
    except PySparkException, Py4JJavaError:
        return False


def profiles_folder(project: Path, given: Path | None) -> Path:
    """The folder of profiles.yml: the given one, that of dbt's variable, the project's, or dbt's default."""
    from dbt.cli.resolvers import default_profiles_dir

    default = project if (project / "profiles.yml").is_file() else default_profiles_dir()
    return Path(given or from_environment("profiles_dir") or default)


def load_credentials(
    project: Path,
    profiles: Path | None,
    target: str | None,
    profile: str | None = None,
    variables: dict[str, Any] | None = None,
) -> Any:
    """The target that dbt would use, of any type."""
    from argparse import Namespace

    from dbt.config.runtime import load_profile
    from dbt.flags import set_from_args
    from dbt_common.context import set_invocation_context

    # dbt's own commands start with the same setup.
    set_invocation_context(os.environ)
    set_from_args(Namespace(PROFILES_DIR=str(profiles_folder(project, profiles))), None)
    profile, target = profile or from_environment("profile"), target or from_environment("target")
    return load_profile(str(project), variables or {}, profile, target).credentials


def credentials_of_profile(project: Path, profiles: Path | None, target: str | None) -> Any:
    """A target with a Spark session. The arguments and errors are those of `lake_of_profile`."""
    credentials = load_credentials(project, profiles, target)
    # Other target types, and a Thrift server, accept only SQL.
    if getattr(credentials, "method", None) != "session":
        raise ProcessorError(
            f"The target is of type {credentials.type}{_by_method(credentials)}, through which this"
            " command cannot reach Spark.\nUse one of type sparksession and method session (--target)."
        )
    return credentials


def _by_method(credentials: object) -> str:
    method = getattr(credentials, "method", None)
    return f" and method {method}" if method else ""
