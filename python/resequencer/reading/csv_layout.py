"""Finds a CSV file's separator, header and column names in its first lines."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from resequencer.reading.content import UNDECODED
from resequencer.reading.csv_rows import Dialect, Row, rows_of
from resequencer.reading.limits import TOO_WIDE
from resequencer.reading.lines import Line
from resequencer.reading.model import Settings, ambiguous, plain_name

HEAD_LINES = 50
"""The header must be within this many lines."""

SEPARATORS = (",", ";", "\t", "|")
_SEPARATOR_LINE = re.compile(r'"?sep=(.)"?[,;\t]*', re.IGNORECASE)
_SPARK_SPELLINGS = {
    r"\t": "\t",
    r"\\": "\\",
    r"\u0000": "\0",
    r"\"": '"',
    r"\'": "'",
    r"\b": "\b",
    r"\f": "\f",
}


@dataclass(frozen=True)
class Layout:
    """What a CSV file's first lines show."""

    dialect: Dialect
    names: Sequence[str]
    first_line: int = 1
    """The number of the first line that may be a record."""
    header: Row | None = None
    fault: str | None = None
    """Why no line can be read."""
    records_above: Sequence[Row] = ()
    """The rows above the header that are no titles."""
    usual_width: int = 0
    """The commonest number of cells in the first rows. A wider row has a stray separator."""

    def widths(self, settings: Settings) -> tuple[int, int]:
        """The least and the most cells of a row, without empty ones at its end.

        A separator at the end of the header makes no column, unless a setting uses its name.
        """
        cells = self.header.cells if self.header else self.names
        used = {name.lower() for name in (*settings.mapped, *settings.declared)}
        least = max((place for place, cell in enumerate(cells, 1) if cell.strip()), default=0)
        most = max((place for place, name in enumerate(self.names, 1) if name.lower() in used), default=0)
        return least, max(least, most)


def given_dialect(settings: Settings) -> Dialect:
    """Return the dialect of the options, with RFC 4180 for those that are not set."""
    separator = settings.option("sep", "delimiter") or ","
    quote = settings.options.get("quote", '"').strip("\0")
    return Dialect(
        separator=_SPARK_SPELLINGS.get(separator, separator),
        quote=quote,
        escape=settings.options.get("escape", "").strip("\0") or quote,
        skips_blanks=settings.is_on("ignoreleadingwhitespace"),
        comment=settings.options.get("comment", "").strip("\0"),
    )


def layout_of(head: Sequence[Line], settings: Settings) -> Layout:
    """Return the layout under which the first lines have the most of the expected columns."""
    given = given_dialect(settings)
    named = _SEPARATOR_LINE.fullmatch(head[0][1]) if head else None
    if named:
        head = head[1:]
    if settings.option("sep", "delimiter"):
        separators: Sequence[str] = [given.separator]
    else:
        separators = [named[1]] if named and named[1] != given.quote else SEPARATORS
    tables = {}
    for separator in separators:
        dialect = replace(given, separator=separator)
        rows = rows_of(iter(head), dialect, settings.max_record_size)
        tables[dialect] = [row for row in rows if row.fault or "".join(row.cells).strip()]
    first_line = 2 if named else 1
    if any(rows and rows[0].fault == TOO_WIDE for rows in tables.values()):
        return Layout(given, [], first_line, fault=f"the file's first line is too wide: {TOO_WIDE}")
    if settings.options.get("header", "true").lower() != "true":
        return _without_header(tables, first_line, settings)
    return _with_header(tables, first_line, settings)


def _without_header(tables: dict[Dialect, list[Row]], first_line: int, settings: Settings) -> Layout:
    def width(dialect: Dialect) -> int:
        widths = Counter(len(row.cells) for row in tables[dialect] if not row.fault)
        return widths.most_common(1)[0][0] if widths else 0

    fitting = (dialect for dialect in tables if width(dialect) == len(settings.declared) > 0)
    dialect = next(fitting, None) or next((one for one in tables if width(one) > 1), next(iter(tables)))
    # Decimal commas split `1;2,5;a` evenly, too. HL7 bodies are full of `|`, so it must fit a schema.
    for rival, rows in tables.items():
        is_even = all(len(row.cells) == width(rival) for row in rows)
        fits = width(rival) == len(settings.declared) if settings.declared else width(rival) >= width(dialect)
        counts = rival.separator != "|" or settings.declared
        if rival != dialect and counts and width(rival) > 1 and is_even and fits:
            fault = f"the separator may be {dialect.separator!r} or {rival.separator!r}. Fix: set options.sep"
            return Layout(dialect, [], first_line, fault=fault)
    return Layout(dialect, settings.declared or column_names([""] * width(dialect)), first_line)


def _with_header(tables: dict[Dialect, list[Row]], first_line: int, settings: Settings) -> Layout:
    expected = {plain_name(name) for name in (*settings.unmapped, *settings.mapped, *settings.declared)}
    candidates = []
    for dialect, rows in tables.items():
        is_below_titles = True
        for row in rows:
            known = len(_known(row, dialect, expected))
            # One known name may be a record's text, or the name of a group of columns.
            if known > 1 or (known and is_below_titles):
                is_comment = row.text.startswith("#")
                candidates.append(((min(known, 2), not is_comment, -row.line, known), dialect, row))
            is_below_titles = is_below_titles and sum(map(bool, row.cells)) < 2
    if candidates:
        _, dialect, header = max(candidates, key=lambda candidate: candidate[0])
        header = _after_title(header, tables[dialect], dialect, expected)
        above = [row for row in tables[dialect] if row.line < header.line and _is_record(row, header)]
        return replace(_below(header, dialect, settings), records_above=above)
    dialect = max(tables, key=lambda one: len(tables[one][0].cells) if tables[one] else 0)
    if not tables[dialect]:
        return Layout(dialect, [], first_line, fault=f"the first {HEAD_LINES} lines have no header")
    first = tables[dialect][0]
    if "header" in settings.options or "_raw" in settings.mapped or not expected:
        return _below(first, dialect, settings)
    if first.text.lstrip().startswith(("{", "[")):
        return Layout(dialect, [], first_line, fault="the file looks like JSON. Fix: set format: json")
    fault = (
        f"the file has no header with a known column. Its first line is: {first.text[:200]}. Fix: map its"
        " columns in resequencer__columns, or set options.sep"
        "; for a file without a header, set options.header: false and schema"
    )
    return Layout(dialect, [], first_line, fault=fault)


def _known(row: Row, dialect: Dialect, expected: set[str]) -> set[str]:
    return expected & {plain_name(cell.strip().strip(dialect.quote)) for cell in row.cells}


def _after_title(header: Row, rows: Sequence[Row], dialect: Dialect, expected: set[str]) -> Row:
    """The next row if it has these known names and more. A title may say `Sorted by,id,number`."""
    below = next((row for row in rows if row.line > header.line), header)
    named = _known(header, dialect, expected)
    return below if len(named) > 1 and _known(below, dialect, expected) > named else header


def _is_record(row: Row, header: Row) -> bool:
    """Whether a row fills most of the header's columns, and has a whole number."""
    is_full = len(row.cells) == len(header.cells) < 2 * sum(map(bool, row.cells))
    return is_full and any(map(str.isdigit, row.cells)) and not row.text.startswith("#")


def _below(header: Row, dialect: Dialect, settings: Settings) -> Layout:
    """The layout of the rows below a header. A blank after each of its separators is part of the dialect."""
    has_blanks = len(header.cells) > 1 and all(cell.startswith(" ") for cell in header.cells[1:])
    if has_blanks and "ignoreleadingwhitespace" not in settings.options:
        dialect = replace(dialect, skips_blanks=True)
        header = next(rows_of(iter([(header.line, header.text, "\n")]), dialect, len(header.text)))
    # numpy writes its header as a comment.
    first = header.cells[0] if header.cells else ""
    if first.startswith("#") and first not in (*settings.mapped, *settings.declared):
        known = map(plain_name, (*settings.unmapped, *settings.mapped, *settings.declared))
        if plain_name(first[1:]) in known:
            header = header._replace(cells=[first[1:], *header.cells[1:]])
    names, first_line = column_names(header.cells), header.line + 1 + header.text.count("\n")
    return Layout(dialect, names, first_line, header, _ambiguity(header.cells, names, settings))


def _ambiguity(cells: Sequence[str], names: Sequence[str], settings: Settings) -> str | None:
    """The fault if several columns could be one canonical column. Messages would silently lack it."""
    for column in settings.unmapped:
        alike = [
            name for cell, name in zip(cells, names, strict=True) if plain_name(cell) == plain_name(column)
        ]
        if len(alike) > 1 and column not in map(str.lower, alike):
            return ambiguous(column, alike)
    return None


def column_names(cells: Sequence[str]) -> list[str]:
    """Return the names of a header. An empty or repeated name gets its place, as in Spark."""
    names = [UNDECODED.sub("\ufffd", cell.strip()) for cell in cells]
    counts = Counter(name.lower() for name in names)
    return [
        f"_c{place}" if not name else f"{name}{place}" if counts[name.lower()] > 1 else name
        for place, name in enumerate(names)
    ]
