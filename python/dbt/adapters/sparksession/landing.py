"""Gives the macros that ingest files the Python readers (`resequencer.reading`)."""

import json
import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from dbt.adapters.sparksession.session import SERVED, has_workers_here, ship_package, spark_session
from resequencer.reading.model import Settings

Listed = Sequence[Mapping[str, Any]]


def survey(
    parameters: Mapping[str, str], reader: Mapping[str, Any], files: Listed, contents: str | None
) -> dict[str, dict[str, Any]]:
    """The plan of each file that the storage returns, by its path."""
    # A run without new files need not import pyarrow.
    from resequencer.reading.on_spark import plans_of

    spark = spark_session(parameters)
    ship_package(parameters)
    return plans_of(spark, Settings(**_plain(reader)), _plain(files), contents, _shares_disk(parameters))


def read(
    parameters: Mapping[str, str], view: str, reader: Mapping[str, Any], files: Listed, contents: str | None
) -> None:
    """Creates a temporary view of the files' planned records."""
    from resequencer.reading.on_spark import create_view

    create_view(spark_session(parameters), view, Settings(**_plain(reader)), _plain(files), contents)


def is_local_folder(parameters: Mapping[str, str], path: str) -> bool:
    """Whether Spark runs on this machine, and the path is a readable folder."""
    return _shares_disk(parameters) and os.access(path, os.R_OK | os.X_OK) and Path(path).is_dir()


def _shares_disk(parameters: Mapping[str, str]) -> bool:
    return has_workers_here(parameters) and ("spark.remote" not in parameters or SERVED in parameters)


def _plain(value: Any) -> Any:
    """A copy without Jinja's and dbt's types, which the workers may not have."""
    return json.loads(json.dumps(value))
