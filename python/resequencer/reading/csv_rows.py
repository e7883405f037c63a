"""Splits CSV into rows of cells, with Python's `csv` module. A bad row does not swallow the next ones."""

import csv
import marshal
import re
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from itertools import chain
from tempfile import TemporaryFile
from typing import NamedTuple
from weakref import finalize

from resequencer.reading.limits import MAX_FIELDS, TOO_WIDE
from resequencer.reading.lines import Line

NO_CLOSING_QUOTE = "a quoted cell has no closing quote"
# The `csv` module takes separators of one character. This noncharacter stands for a longer one.
_LONG_SEPARATOR = "\uffff"
# It would end a row at any line break, also where the option lineSep makes that break a plain character.
_HIDE_BREAKS, _SHOW_BREAKS = str.maketrans("\r\n", "\ufdd0\ufdd1"), str.maketrans("\ufdd0\ufdd1", "\r\n")
_REST_OF_CELL = "the line ends a quoted cell that began in a faulty line above it"
_UNCLOSED = "unexpected end of data"


@dataclass(frozen=True)
class Dialect:
    """How a CSV file writes its cells."""

    separator: str = ","
    quote: str = '"'
    """Empty if cells are never quoted."""
    escape: str = '"'
    """Stands before a quote within quotes: the quote itself in RFC 4180, a backslash in Spark's files."""
    skips_blanks: bool = False
    """Blanks after a separator are no part of the cell."""
    comment: str = ""
    is_guessed: bool = False
    """No option names the escape character. Then a cell with a lone one keeps all but those before quotes."""

    @cached_property
    def _escaped_cell(self) -> re.Pattern[str]:
        separator, quote, escape = map(re.escape, (self.separator, self.quote, self.escape))
        start = f"(?:^|(?<={separator})){' *' if self.skips_blanks else ''}{quote}"
        return re.compile(f"({start})((?:[^{quote}{escape}]++|{escape}.?)*)({quote}{{0,2}})", re.DOTALL)

    def closes_unopened_cell(self, line: str) -> bool:
        """Whether the first quote of a line stands at the end of a cell."""
        before, quote, after = line.partition(self.quote)
        opens = not before.strip(" ") or before.rstrip(" ").endswith(self.separator)
        return bool(quote) and not opens and (not after or after.startswith(self.separator))

    def in_rfc_4180(self, line: str, is_in_quotes: bool) -> str:
        """Return a line of a dialect with an escape character, with doubled quotes instead."""
        escaped = re.compile(f"{re.escape(self.escape)}([{re.escape(self.escape + self.quote)}])")

        def doubled(cell: re.Match[str]) -> str:
            if self.is_guessed and self.escape in escaped.sub("", cell[2]):
                text = cell[2].replace(self.escape + self.quote, self.quote)
            else:
                text = escaped.sub(r"\1", cell[2])
            text = text.replace(self.quote, 2 * self.quote)
            # A doubled quote is a fault in this dialect. With a character between them, `csv` says so.
            return cell[1] + text + "?".join(cell[3])

        before = self.quote if is_in_quotes else ""
        return self._escaped_cell.sub(doubled, before + line)[len(before) :]


class Row(NamedTuple):
    """A row's first line number, its text, and its cells or its fault."""

    line: int
    text: str
    cells: list[str]
    fault: str | None
    is_open: bool


def rows_of(lines: Iterator[Line], dialect: Dialect, limit: int) -> Iterator[Row]:
    """Yield the rows. A row that is longer than the limit has no cells."""
    csv.field_size_limit(2**31 - 1)
    feed = _Feed(lines, dialect, limit)
    reader = csv.reader(
        feed,
        delimiter=dialect.separator if len(dialect.separator) == 1 else _LONG_SEPARATOR,
        quotechar=dialect.quote or None,
        quoting=csv.QUOTE_MINIMAL if dialect.quote else csv.QUOTE_NONE,
        skipinitialspace=dialect.skips_blanks,
        strict=True,
    )
    may_be_in_cell = False
    while first := feed.begin_row():
        number, text, end = first
        if dialect.comment and text.startswith(dialect.comment):
            continue
        if len(text) > limit:
            yield Row(number, text, [], None, not end)
            continue
        if may_be_in_cell and dialect.quote in text:
            may_be_in_cell = False
            if dialect.closes_unopened_cell(text):
                yield Row(number, text, [], _REST_OF_CELL, not end)
                continue
        try:
            cells = next(reader)
        except csv.Error as error:
            oversized = feed.oversized_row(str(error))
            may_be_in_cell = bool(dialect.quote) and not oversized
            yield oversized or feed.faulty_row(str(error))
            continue
        if len(feed.taken) > 1:
            text, end = feed.text(), feed.taken[-1][2]
        if len(cells) > MAX_FIELDS:
            yield Row(number, text, [], TOO_WIDE, not end)
            continue
        if len(dialect.separator) > 1:
            cells = [cell.replace(_LONG_SEPARATOR, dialect.separator) for cell in cells]
        if feed.hides_breaks:
            cells = [cell.translate(_SHOW_BREAKS) for cell in cells]
        yield Row(number, text, cells, None, not end)


class _Spool:
    """Lines that may be needed again. They can exceed the memory, so they wait in a temporary file."""

    def __init__(self) -> None:
        self._file = TemporaryFile()  # noqa: SIM115
        finalize(self, self._file.close)

    def append(self, line: Line) -> None:
        marshal.dump(line, self._file)

    def __iter__(self) -> Iterator[Line]:
        self._file.seek(0)
        with suppress(EOFError):
            while True:
                yield marshal.load(self._file)


class _Feed:
    """Gives `csv.reader` the lines of one row, and takes them back after a fault."""

    def __init__(self, lines: Iterator[Line], dialect: Dialect, limit: int) -> None:
        self._lines, self._dialect, self._limit = lines, dialect, limit
        self._again: deque[Line] = deque()
        self._is_first, self._is_at_end, self._size = True, False, 0
        # Lines within a faulty row are rows of one line. Otherwise each could scan the whole file again.
        self._single_before = 0
        self.taken: list[Line] = []
        self.hides_breaks = False

    def begin_row(self) -> Line | None:
        line = self._next_line()
        # Files that were joined keep their byte order marks, and Windows' `copy` ends them with Ctrl-Z.
        if line and (not line[2] or line[1].startswith(("\ufeff", "\x1a"))) and len(line[1]) <= self._limit:
            number, text, end = line
            text = text.removesuffix("\x1a") if not end or text == "\x1a" else text
            line = number, text.removeprefix("\ufeff"), end
        self.taken, self._is_first, self._size = [line] if line else [], True, 0
        return line

    def _next_line(self) -> Line | None:
        return self._again.popleft() if self._again else next(self._lines, None)

    def __iter__(self) -> _Feed:
        return self

    def __next__(self) -> str:
        if not self._is_first:
            if self.taken[0][0] < self._single_before or self._size > self._limit:
                raise StopIteration
            line = self._next_line()
            if line is None:
                self._is_at_end = True
                raise StopIteration
            self.taken.append(line)
        _, text, end = self.taken[-1]
        dialect = self._dialect
        self._size += len(text) + len(end)
        if dialect.quote and dialect.escape != dialect.quote:
            text = dialect.in_rfc_4180(text, is_in_quotes=not self._is_first)
        if len(dialect.separator) > 1:
            text = text.replace(dialect.separator, _LONG_SEPARATOR)
        if "\n" in text or "\r" in text:
            text, self.hides_breaks = text.translate(_HIDE_BREAKS), True
        self._is_first = False
        return text + end

    def text(self) -> str:
        return "".join(text + end for _, text, end in self.taken[:-1]) + self.taken[-1][1]

    def oversized_row(self, error: str) -> Row | None:
        """Skip a quoted cell beyond the limit if the next lone quote ends it. Else its quote is stray."""
        if error != _UNCLOSED or self._size <= self._limit or self.taken[0][0] < self._single_before:
            return None
        dialect, skipped, last = self._dialect, _Spool(), self.taken[-1]
        while line := self._next_line():
            skipped.append(last := line)
            text = line[1] if dialect.escape == dialect.quote else dialect.in_rfc_4180(line[1], True)
            _, quote, after = text.replace(2 * dialect.quote, "").partition(dialect.quote)
            if quote and (not after or after.startswith(dialect.separator)):
                return Row(self.taken[0][0], self.text(), [], self._too_long(), not line[2])
            if quote:
                break
        self._lines, self._single_before = chain(skipped, list(self._again), self._lines), last[0]
        self._again.clear()
        return None

    def _too_long(self) -> str:
        return f"a quoted cell does not end within {self._limit:,} characters (max_record_size)"

    def faulty_row(self, error: str) -> Row:
        """Only the first line is faulty. The lines after it are read again."""
        (number, text, end), *others = self.taken
        self._again.extendleft(reversed(others))
        self._single_before = max(self._single_before, self.taken[-1][0])
        if error == _UNCLOSED and self._size > self._limit:
            fault = self._too_long()
        elif error == _UNCLOSED or others:
            fault = NO_CLOSING_QUOTE
        else:
            fault = (
                "text follows a closing quote. Fix: write a quote within quotes twice, or set options.escape"
            )
        return Row(number, text, [], fault, not end or self._is_at_end)
