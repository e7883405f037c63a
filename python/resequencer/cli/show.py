"""`resequencer show`."""

import json
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from resequencer.cli.arguments import Parser
from resequencer.cli.connecting import opened_lake, profile_arguments
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.fitting import GAP, fitted, terminal_width
from resequencer.cli.outlets import JSON_OPTIONS, add_outlet_options, require_lake, selection

DESCRIPTION = """\
Print an outlet or a sequence table, in order. Times are UTC.
A table leaves out the columns that are empty in all of its rows.
In a terminal it is cut to fit, and a note names what is missing. Piped output is whole."""
LIMIT = 100
MOST_ROWS = 1_000_000
# One long value pushes the rest of its own row to the right, and does not widen all rows.
_WIDEST = 120
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]")


def main(arguments: Sequence[str]) -> int:
    """Print the rows."""
    parser = Parser("resequencer show", DESCRIPTION, "resequencer show released --sequence order-7")
    add_outlet_options(parser)
    parser.add_argument("--format", choices=("table", "jsonl"), default="table", help="default: table")
    parser.add_argument("--limit", type=int, metavar="ROWS", help=f"default: {LIMIT}, or all rows for jsonl")
    parser.add_argument("--wide", action="store_true", help="print all columns whole, also in a terminal")
    add_server_option(parser)
    given = parser.parse_args(arguments)
    if given.limit is not None and not 1 <= given.limit <= MOST_ROWS:
        parser.error(f"--limit must be from 1 to {MOST_ROWS}")
    limit = given.limit or (LIMIT if given.format == "table" else None)

    require_lake(given)
    if (code := run_in_server(["show", *arguments], given, profile_arguments(given))) is not None:
        return code
    with opened_lake(given) as lake:
        from pyspark.sql.functions import struct, to_json

        rows, order, columns = selection(lake, given)
        options = JSON_OPTIONS
        if given.format == "table":
            options = options | {"timestampFormat": "yyyy-MM-dd HH:mm:ss.SSSSSS"}
        as_json = to_json(struct(*columns), options)
        if limit is None:
            for (line,) in rows.orderBy(*order).select(as_json).toLocalIterator():
                print(line)
            return 0
        found = [line for (line,) in rows.orderBy(*order).limit(limit + 1).select(as_json).collect()]
        times = {name for name, kind in rows.dtypes if kind == "timestamp"}

    lines, notes = found[:limit], list[str]()
    if given.format == "table":
        # A float would round a decimal.
        records = [json.loads(line, parse_float=str) for line in lines]
        width = None if given.wide else terminal_width()
        if width and records:
            lines, notes = fitted(_cells(records, times, bool(given.columns)), width, bool(given.columns))
        else:
            lines = list(table_lines(records, times, keeps_empty=bool(given.columns)))
    if len(found) > limit and given.limit is None:
        notes.append(f"These are the first {limit} rows. Use --limit or --format jsonl for more.")
    for line in lines:
        print(line)
    sys.stdout.flush()
    for note in notes:
        print(note, file=sys.stderr)
    return 0


def table_lines(records: Sequence[Mapping[str, Any]], times: set[str], keeps_empty: bool) -> Iterator[str]:
    """Align the records under their column names. `times` names the timestamp columns."""
    if not records:
        yield "No rows."
        return
    columns = []
    for name, cells in _cells(records, times, keeps_empty).items():
        width = min(max(map(len, [name, *cells])), _WIDEST)
        columns.append([cell.ljust(width) for cell in (name, "-" * width, *cells)])
    for row in zip(*columns, strict=True):
        yield GAP.join(row).rstrip()


def _cells(records: Sequence[Mapping[str, Any]], times: set[str], keeps_empty: bool) -> dict[str, list[str]]:
    columns = {}
    for name in records[0]:
        cells = [cell_text(record[name]) for record in records]
        if name in times:
            cells = [cell.rstrip("0").removesuffix(".") for cell in cells]
        if keeps_empty or any(cells):
            columns[name] = cells
    return columns


def cell_text(value: Any) -> str:
    """A value in one line. Control characters are escaped, so that no message can drive the terminal."""
    if value is None or value == {}:
        return ""
    text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    return _CONTROL.sub(lambda found: repr(found[0])[1:-1], text)
