"""Finds a CSV header by its shape. A run finds it by the mapped names, which are not known yet."""

from collections import Counter
from itertools import islice

from resequencer.proposing.values import is_time, number_of
from resequencer.reading.csv_layout import HEAD_LINES, SEPARATORS
from resequencer.reading.csv_rows import Dialect, rows_of
from resequencer.reading.lines import lines_of


def header_names(text: str) -> list[str]:
    """Return the names in the header at the start of a text, or nothing if it has none."""
    lines = list(islice(lines_of([text], len(text)), 2 * HEAD_LINES))
    headers, is_split = [], False
    for separator in SEPARATORS:
        rows = rows_of(iter(lines), Dialect(separator), len(text))
        table = [[cell.strip(' \t"') for cell in row.cells] for row in rows]
        headers.append(_header([cells for cells in table if any(cells)]))
        is_split = is_split or (bool(table) and len(table[0]) > 1 and not headers[-1])
    # With a wrong separator, a record looks like a header of one name.
    return max((names for names in headers if len(names) > is_split), key=len, default=[])


def _header(table: list[list[str]]) -> list[str]:
    """The fullest row above the first record. A record has the usual width, and a number or a time."""
    records = [cells for cells in table if any(number_of(one) is not None or is_time(one) for one in cells)]
    above = table[:1]
    if records:
        widths = Counter(map(len, records))
        width = max(widths, key=lambda one: (widths[one], one))
        full = (cells for cells in records if len(cells) == width and 2 * sum(map(bool, cells)) > width)
        above = table[: table.index(next(full, records[0]))]
    return max((list(filter(None, cells)) for cells in reversed(above)), key=len, default=[])
