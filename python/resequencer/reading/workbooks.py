"""Turns the first sheet of an Excel workbook into CSV text."""

from __future__ import annotations

import warnings
from collections.abc import Iterator, Sequence
from itertools import chain, islice
from typing import IO

from resequencer.reading.csv_layout import HEAD_LINES, given_dialect
from resequencer.reading.csv_rows import Dialect
from resequencer.reading.model import Settings

_MOST_ROWS = 1 << 20


def first_sheet(stream: IO[bytes], settings: Settings) -> Iterator[str]:
    """Yield one line per row, in the dialect of the options. A formula gives its stored result."""
    from openpyxl import load_workbook  # slow to import

    warnings.filterwarnings("ignore", module="openpyxl")
    sheets = load_workbook(stream, read_only=True, data_only=True, keep_links=False).worksheets
    sheet = next((one for one in sheets if one.sheet_state == "visible"), sheets[0])
    # Some writers state a wrong size, which would hide rows.
    sheet.reset_dimensions()
    dialect, line_end = given_dialect(settings), settings.option("linesep") or "\n"
    rows = (_cells(row, dialect) for row in sheet.iter_rows(values_only=True))
    head = list(islice(rows, HEAD_LINES))
    width = max(map(len, head), default=0)
    for number, cells in enumerate(chain(head, rows)):
        if number == _MOST_ROWS:
            raise ValueError("it has more rows than Excel allows")
        yield dialect.separator.join(cells + [""] * (width - len(cells))) + line_end


def _cells(values: Sequence[object], dialect: Dialect) -> list[str]:
    cells = [_quoted(_text(value), dialect) for value in values]
    while cells and not cells[-1]:
        cells.pop()
    return cells


def _text(value: object) -> str:
    if isinstance(value, float) and value.is_integer() and abs(value) < 2**53:
        return str(int(value))
    return (
        ""
        if value is None
        else str(value).lower()
        if isinstance(value, bool)
        else str(value).replace("_x000D_", "\r")
    )


def _quoted(text: str, dialect: Dialect) -> str:
    quote, escape = dialect.quote, dialect.escape
    if not quote or not any(sign in text for sign in (dialect.separator, quote, *";|\t\r\n")):
        return text
    escaped = text if escape == quote else text.replace(escape, 2 * escape)
    return quote + escaped.replace(quote, escape + quote) + quote
