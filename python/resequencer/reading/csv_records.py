"""The records of a CSV file."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice
from json.encoder import encode_basestring as quoted
from statistics import multimode

from resequencer.reading.content import BrokenFileError
from resequencer.reading.csv_headers import LaterHeaders
from resequencer.reading.csv_layout import HEAD_LINES, Layout, layout_of
from resequencer.reading.csv_rows import Row, rows_of
from resequencer.reading.limits import MAX_TEXT_SIZE, text_size_fault
from resequencer.reading.lines import Line, lines_of
from resequencer.reading.model import Record, Settings, other_spellings, too_long

_ABOVE_HEADER = "the row is above the header. Fix: move the header to the first line"
_BESIDE_TABLE = "the row is to the right of the table. Fix: move its cells below the header"
_OTHER_COLUMNS = "line {} is a header with other columns than the first. Fix: land each part as its own file"


def csv_records(
    chunks: Iterable[str], settings: Settings, escape: str | None = None, is_sheet: bool = False
) -> Iterator[Record]:
    """Yield the rows below the header. Empty rows and repeated headers are no records."""
    layout, lines = layout_and_lines(chunks, settings)
    dialect = replace(layout.dialect, escape=escape, is_guessed=True) if escape else layout.dialect
    names = layout.names
    spellings = other_spellings(names, settings)
    keys = [f"{quoted(name)}:" for name in (*names, *spellings)]
    copied = [names.index(alike[0]) for alike in spellings.values()]
    null = settings.options.get("nullvalue", "")
    trims_end = settings.is_on("ignoretrailingwhitespace")
    least, most = layout.widths(settings)
    rows = chain(
        (row._replace(fault=_ABOVE_HEADER) for row in layout.records_above),
        _in_first_order(rows_of(lines, dialect, settings.max_record_size), layout),
    )

    for line, text, cells, fault, is_open in rows:
        if len(text) > settings.max_record_size:
            yield too_long(text, line, settings)._replace(is_open=is_open)
            continue
        if is_sheet and dialect.quote and not fault and not layout.fault:
            # A sheet has no stray separators, so a cell beside the table is a note.
            cells, notes = cells[:most], list(filter(None, cells[most:]))
            if not any(cells):
                if len(notes) == 1:
                    continue
                fault = _BESIDE_TABLE
        if not fault and (
            len(cells) < least or any(cells[most:]) or len(cells) > max(most, layout.usual_width)
        ):
            fault = _width_fault(len(cells), most, layout)
        if not fault and len(text) > MAX_TEXT_SIZE:
            fault = text_size_fault(cells)
        if fault or layout.fault:
            fault = f"the record cannot be read as csv: {layout.fault or fault}"
            yield Record(text, fault=fault, line=line, is_readable=False, is_open=is_open)
            continue
        if len(cells) != len(names):
            cells = (cells + [""] * len(names))[: len(names)]
        if trims_end:
            cells = [cell if f"{cell}{dialect.quote}" in text else cell.rstrip(" \t") for cell in cells]
        if copied:
            cells += [cells[place] for place in copied]
        fields = [key + quoted(cell) for key, cell in zip(keys, cells, strict=True) if cell and cell != null]
        yield Record(text, f"{{{','.join(fields)}}}", line=line, is_open=is_open)


def _in_first_order(rows: Iterator[Row], layout: Layout) -> Iterator[Row]:
    """The rows without empty ones and the seams of joined files, with their cells in the first order."""
    headers = LaterHeaders(layout.header.cells) if layout.header else None
    seam = f"sep={layout.dialect.separator}"
    order: list[int] | None = None
    other_columns = None
    for row in rows:
        cells = row.cells
        is_too_long = bool(row.text) and not cells
        if row.fault or is_too_long:
            yield row
        elif row.text == seam or not "".join(cells).strip(" \t"):
            continue
        elif headers and headers.is_header(cells):
            order = headers.order_of(cells)
            other_columns = _OTHER_COLUMNS.format(row.line) if order is None else None
            if order is None:
                yield row._replace(fault=other_columns)
            elif order == sorted(order):
                order = None
        elif other_columns:
            yield row._replace(fault=other_columns)
        elif order and len(cells) != len(order):
            yield row._replace(fault=_width_fault(len(cells), len(order), layout))
        else:
            yield row._replace(cells=[cells[place] for place in order]) if order else row


def layout_and_lines(chunks: Iterable[str], settings: Settings) -> tuple[Layout, Iterator[Line]]:
    """Return a file's layout, and the lines below its header."""
    if given := settings.option("linesep"):
        line_end = re.compile("(\r?\n)" if given == "\n" else f"({re.escape(given)})")
        lines = lines_of(chunks, settings.max_record_size, line_end)
    else:
        lines = lines_of(chunks, settings.max_record_size)
    head: list[Line] = []
    try:
        for line in islice(lines, HEAD_LINES):
            head.append(line)
            if len(line[1]) > 1_000_000:
                break
    except BrokenFileError as error:
        lines = _raising(error)
    layout = layout_of(head, settings)
    below = head[layout.first_line - 1 :]
    rows = rows_of(iter(below), layout.dialect, settings.max_record_size)
    least, _ = layout.widths(settings)
    widths = [len(row.cells) for row in rows if len(row.cells) >= least and any(row.cells) and not row.fault]
    return replace(layout, usual_width=min(multimode(widths), default=len(layout.names))), chain(below, lines)


def _raising(error: Exception) -> Iterator[Line]:
    yield from ()
    raise error


def _width_fault(width: int, columns: int, layout: Layout) -> str:
    expected = f"{'the header names' if layout.header else 'the file has'} {columns} columns"
    fix = "quote each cell that contains the separator" if width > columns else "complete the row"
    return f"the row has {width} {'cell' if width == 1 else 'cells'}, and {expected}. Fix: {fix}"
