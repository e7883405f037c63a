"""Turns the first sheet of an Excel workbook into CSV text."""

import warnings
from collections.abc import Callable, Iterator, Sequence
from itertools import chain, islice
from typing import IO, Any

from resequencer.reading.csv_layout import HEAD_LINES, given_dialect
from resequencer.reading.csv_rows import Dialect
from resequencer.reading.model import Settings

_MOST_ROWS = 1 << 20


class SheetRow(str):
    """A row as a line of CSV."""

    errors: Sequence[str] = ()
    """The texts of its error cells, such as `#N/A`."""


def first_sheet(
    stream: IO[bytes], settings: Settings, on_unread: Callable[[str], None]
) -> Iterator[SheetRow]:
    """Yield one line per row, in the dialect of the options. A formula gives its stored result.

    `on_unread` gets the name of each further visible sheet that is not empty.
    """
    from openpyxl import load_workbook  # slow to import

    warnings.filterwarnings("ignore", module="openpyxl")
    sheets = load_workbook(stream, read_only=True, data_only=True, keep_links=False).worksheets
    sheet, *others = [one for one in sheets if one.sheet_state == "visible"] or sheets[:1]
    dialect, line_end = given_dialect(settings), settings.option("linesep") or "\n"
    rows = ((_cells(row, dialect), _errors(row)) for row in _rows(sheet))
    head = list(islice(rows, HEAD_LINES))
    width = max((len(cells) for cells, _ in head), default=0)
    for number, (cells, errors) in enumerate(chain(head, rows)):
        if number == _MOST_ROWS:
            raise ValueError("it has more rows than Excel allows")
        line = SheetRow(dialect.separator.join(cells + [""] * (width - len(cells))) + line_end)
        line.errors = errors
        yield line
    for other in others:
        if any(cell.value is not None for row in islice(_rows(other), _MOST_ROWS) for cell in row):
            on_unread(other.title)


def _rows(sheet: Any) -> Iterator[Sequence[Any]]:
    # Some writers state a wrong size, which would hide rows.
    sheet.reset_dimensions()
    yield from sheet.iter_rows()


def _errors(row: Sequence[Any]) -> list[str]:
    return [cell.value for cell in row if cell.data_type == "e"]


def _cells(row: Sequence[Any], dialect: Dialect) -> list[str]:
    cells = [_quoted(_text(cell.value), dialect) for cell in row]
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
