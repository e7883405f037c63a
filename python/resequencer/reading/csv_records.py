"""The records of a CSV file."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice
from json.encoder import encode_basestring as quoted

from resequencer.reading.content import BrokenFileError
from resequencer.reading.csv_layout import HEAD_LINES, Layout, layout_of
from resequencer.reading.csv_rows import rows_of
from resequencer.reading.lines import Line, lines_of
from resequencer.reading.model import Record, Settings, other_spellings, text_size_fault, too_long


def csv_records(chunks: Iterable[str], settings: Settings, escape: str | None = None) -> Iterator[Record]:
    """Yield the rows below the header. Empty rows and repeated headers are no records."""
    layout, lines = layout_and_lines(chunks, settings)
    dialect = replace(layout.dialect, escape=escape, is_guessed=True) if escape else layout.dialect
    names, header = layout.names, layout.header.cells if layout.header else None
    spellings = other_spellings(names, settings)
    keys = [f"{quoted(name)}:" for name in (*names, *spellings)]
    copied = [names.index(name) for name in spellings.values()]
    null = settings.options.get("nullvalue", "")
    trims_end = settings.is_on("ignoretrailingwhitespace")
    # Files that were joined keep their byte order marks.
    marked_header = f"\ufeff{layout.header.text}" if layout.header else None
    # They keep their `sep=` lines as well, and Windows' `copy` ends them with Ctrl-Z.
    seams = (f"sep={dialect.separator}", f"\ufeffsep={dialect.separator}", "\x1a")
    least, most = layout.widths(settings)
    # Files that were joined may have their columns in different orders.
    header_cells, order = set(header or ()), None

    for line, text, cells, fault, is_open in rows_of(lines, dialect, settings.max_record_size):
        if len(text) > settings.max_record_size:
            yield too_long(text, line, settings)._replace(is_open=is_open)
            continue
        if text in seams or (not fault and not "".join(cells).strip(" \t")):
            continue
        if not fault and header and (cells == header or text == marked_header):
            order = None
            continue
        if header and cells and cells[0] in header_cells and sorted(cells) == sorted(header):
            order = [cells.index(cell) for cell in header]
            continue
        if order and len(cells) == len(order):
            cells = [cells[place] for place in order]
        elif order and not fault:
            fault = _width_fault(len(cells), len(order), layout)
        if not fault and (len(cells) < least or any(cells[most:])):
            fault = _width_fault(len(cells), most, layout)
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
        yield Record(text, f"{{{','.join(fields)}}}", text_size_fault(text), line, True, is_open)


def layout_and_lines(chunks: Iterable[str], settings: Settings) -> tuple[Layout, Iterator[Line]]:
    """Return a file's layout, and the lines below its header."""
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
    return layout, chain(head[layout.first_line - 1 :], lines)


def _raising(error: Exception) -> Iterator[Line]:
    yield from ()
    raise error


def _width_fault(width: int, columns: int, layout: Layout) -> str:
    expected = f"{'the header names' if layout.header else 'the file has'} {columns} columns"
    fix = "quote each cell that contains the separator" if width > columns else "complete the row"
    return f"the row has {width} cells, and {expected}. Fix: {fix}"
