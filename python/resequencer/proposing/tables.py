"""Recognizes the folder of a lakehouse table, whose Parquet files must not be read as they are."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote

from resequencer.proposing.model import ProposalError
from resequencer.reading.content import File

METADATA = {
    "_delta_log/*.json": "Delta",
    "metadata/*.metadata.json": "Iceberg",
    ".hoodie/hoodie.properties": "Hudi",
}
_COMMITS_READ = 200


@dataclass(frozen=True)
class DeltaTable:
    """What the newest commits show. That is enough for a sample; a run asks Delta itself."""

    removed: set[Path]
    names: dict[str, str]
    """The name of each column by its name in the files."""


def delta_table(metadata: Sequence[File], folder: Path) -> DeltaTable | None:
    """Return the Delta table in a folder, or None. Raises ProposalError for a table of another kind."""
    kinds = {kind for pattern, kind in METADATA.items() for file in metadata if file.path.match(pattern)}
    if not kinds:
        return None
    if "Delta" not in kinds:
        raise ProposalError(
            f"{folder} is a table in the {min(kinds)} format, and its files include deleted rows. Register it"
            " in Spark's catalog, and set resequencer__arrivals_relation and resequencer__arrivals_cursor."
        )
    table = DeltaTable(set(), {})
    commits = sorted((file for file in metadata if file.path.stem.isdigit()), key=lambda file: file.path)
    for commit in commits[:1] + commits[-_COMMITS_READ:]:
        try:
            actions = [json.loads(line) for line in b"".join(commit.chunks()).splitlines() if line]
        except ValueError as error:
            raise ProposalError(f"{commit.path} is not a valid commit of a Delta table.") from error
        for kind, change in (("remove", table.removed.update), ("add", table.removed.difference_update)):
            change(folder / unquote(action[kind]["path"]) for action in actions if action.get(kind))
        for schema in (action["metaData"]["schemaString"] for action in actions if action.get("metaData")):
            for column in json.loads(schema)["fields"]:
                stored = column["metadata"].get("delta.columnMapping.physicalName", column["name"])
                table.names[stored] = column["name"]
    return table
