"""`resequencer export`."""

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from resequencer.cli.arguments import CommandError, Parser
from resequencer.cli.connecting import opened_lake, profile_arguments
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.outlets import JSON_OPTIONS, add_outlet_options, require_lake, selection
from resequencer.cli.project import input_paths
from resequencer.globs import covers

DESCRIPTION = """\
Write an outlet or a sequence table to one JSON Lines or Parquet file, in order.
An existing file is replaced once the new one is complete."""
FORMATS = {".jsonl": "json", ".ndjson": "json", ".json": "json", ".parquet": "parquet"}


def main(arguments: Sequence[str]) -> int:
    """Write the file."""
    parser = Parser("resequencer export", DESCRIPTION, "resequencer export released ordered.jsonl")
    add_outlet_options(parser)
    parser.add_argument("file", type=Path, metavar="FILE", help="a name that ends in .jsonl or .parquet")
    add_server_option(parser)
    given = parser.parse_args(arguments)
    file: Path = given.file.absolute()
    format = FORMATS.get(file.suffix.lower())
    if format is None or file.is_dir():
        raise CommandError(f"{given.file} must be a file whose name ends in .jsonl or .parquet.")
    if not file.parent.is_dir():
        raise CommandError(f"The folder {given.file.parent} does not exist. Create it first.")
    if any(covers(path, file) for path in input_paths()):
        raise CommandError(f"{given.file} is in the landing folder, so a run would read it. Choose another.")

    require_lake(given)
    if (code := run_in_server(["export", *arguments], given, profile_arguments(given))) is not None:
        return code
    with TemporaryDirectory(prefix=".export-", dir=file.parent) as folder, opened_lake(given) as lake:
        rows, order, columns = selection(lake, given)
        # One task sorts and writes all rows. It spills to disk, so the rows need not fit into memory.
        ordered = rows.repartition(1).sortWithinPartitions(*order).select(*columns)
        ordered.write.save(f"file:{folder}/rows", format, maxRecordsPerFile=0, **JSON_OPTIONS)
        written = next(Path(folder).glob("rows/part-*"), None)
        if written is None:
            raise CommandError(
                f"Spark wrote to {folder} on another machine."
                " Export to a shared folder, or use resequencer show --format jsonl."
            )
        written.replace(file)
    print(f"{given.file} has {_row_count(file, format):,} rows.")
    return 0


def _row_count(file: Path, format: str) -> int:
    if format == "parquet":
        from pyarrow.parquet import read_metadata

        return int(read_metadata(file).num_rows)
    with file.open("rb") as lines:
        return sum(1 for _ in lines)
