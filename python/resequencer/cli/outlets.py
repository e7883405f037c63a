"""Reads an outlet or a sequence table in order, for `show`, `export` and `status`."""

import argparse
import re
from typing import TYPE_CHECKING

from resequencer.cli.arguments import CommandError
from resequencer.cli.connecting import OpenLake, add_profile_options
from resequencer.server.target import lacks_catalog

if TYPE_CHECKING:
    from pyspark.sql import Column, DataFrame

PREFIX = "resequencer__"
_NO_TABLES = "The lake has no tables yet. Call resequencer run first."
JSON_OPTIONS = {
    "ignoreNullFields": "false",
    "timeZone": "UTC",
    # Spark's defaults drop the microseconds.
    "timestampFormat": "yyyy-MM-dd'T'HH:mm:ss.SSSSSSXXX",
    "timestampNTZFormat": "yyyy-MM-dd'T'HH:mm:ss.SSSSSS",
}
# A table is sorted by those of these columns that it has. The ruleset follows the release position, because
# the rulesets of an order group share their positions.
_ORDER = (
    "host", "queue_position", "sequence_id", "release_position", "ruleset", "epoch", "sequence_number",
    "range_start", "arrived_at", "message_id", "attempt", "batch_id",
)  # fmt: skip
_VERDICTS = ("released", "bypass", "failure", "nohit", "pending")
# The outlets have passthrough columns, which may have the names that only other tables are sorted by.
_OUTLETS = (*_VERDICTS, "handover", "dead_letter")
_NOT_OF_OUTLETS = ("host", "queue_position", "range_start")


def add_outlet_options(parser: argparse.ArgumentParser) -> None:
    """Add the arguments that choose a table, its rows and its columns."""
    add = parser.add_argument
    add(
        "outlet", metavar="OUTLET", help="released, pending, bypass, failure, missing_ranges or another table"
    )
    add("--sequence", metavar="ID", help="only this sequence")
    add("--ruleset", metavar="NAME", help="only this ruleset")
    add("--columns", metavar="A,B", help="only these columns")
    add_profile_options(parser)


def require_lake(given: argparse.Namespace) -> None:
    """Raise CommandError if no command has opened the embedded lake yet. That takes no Spark."""
    if lacks_catalog(given.profiles_dir, given.target):
        raise CommandError(_NO_TABLES)


def table(lake: OpenLake, name: str) -> DataFrame:
    """A public model, by its name with or without the prefix. Raises CommandError if the lake lacks it."""
    name, catalog = name.removeprefix(PREFIX), lake.spark.catalog
    relation = lake.relations[PREFIX + name.lower()]
    if re.fullmatch(r"\w+", name, re.ASCII) and catalog.tableExists(relation):
        return lake.spark.table(relation)
    schema, named = lake.relations.schema, lake.relations.named
    listed = [model for model in named if model.startswith(PREFIX) and catalog.tableExists(named[model])]
    if not named and catalog.databaseExists(schema):
        listed = [
            row.tableName for row in lake.spark.sql(f"show tables in {schema} like '{PREFIX}*'").collect()
        ]
    if not listed:
        raise CommandError(_NO_TABLES)
    if name in _VERDICTS:
        raise CommandError(f"The lake has no table {name!r} yet. Let resequencer run finish first.")
    names = ", ".join(model.removeprefix(PREFIX) for model in sorted(listed))
    raise CommandError(
        f"The lake has no table {name!r}. It has {names}."
        " With resequencer__lean, resequencer__extra_views adds the views of unused features."
    )


def selection(lake: OpenLake, given: argparse.Namespace) -> tuple[DataFrame, list[Column], list[str]]:
    """The chosen rows, the order for them, and the chosen columns."""
    from pyspark.sql.functions import col, lit

    rows = table(lake, given.outlet)
    available = rows.columns
    columns = [name.strip() for name in given.columns.split(",")] if given.columns else available
    asked = {"sequence_id": given.sequence, "ruleset": given.ruleset}
    filters = {name: value for name, value in asked.items() if value is not None}
    if unknown := [name for name in (*columns, *filters) if name not in available]:
        raise CommandError(f"{given.outlet} has no column {unknown[0]!r}. It has {', '.join(available)}.")
    for name, value in filters.items():
        rows = rows.where(col(name) == lit(value))
    of_user = _NOT_OF_OUTLETS if given.outlet.removeprefix(PREFIX).lower() in _OUTLETS else ()
    order = [name for name in _ORDER if name in available and name not in of_user] or available[:1]
    return rows, [col(name).asc_nulls_last() for name in order], list(dict.fromkeys(columns))
