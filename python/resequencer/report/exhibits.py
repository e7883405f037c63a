"""The parts that the templates render: sections, tables and cells."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

import pandas as pd

from resequencer.report.pictures import Picture
from resequencer.report.words import text

FOLDED_FROM = 4
"""With this many rulesets or more, each is collapsed to keep the page short."""

Column = tuple[str, str, Callable[[Any], str] | None]
"""A table column: its name in the frame, its heading, and its number format (None for text)."""


@dataclass(frozen=True)
class Cell:
    """A table cell."""

    said: str
    kind: str
    """`number`, `long` (may wrap), or empty."""


@dataclass(frozen=True)
class Table:
    """A formatted table."""

    caption: str
    heads: Sequence[Cell]
    rows: Sequence[Sequence[Cell]]


@dataclass(frozen=True)
class Exhibit:
    """A section with a heading, text, a chart, tables and collapsed tables."""

    heading: str
    texts: Sequence[str] = ()
    note: str | None = None
    """The reason why the section is incomplete."""
    picture: Picture | None = None
    tables: Sequence[Table] = ()
    behind: Sequence[Table] = ()
    """Tables that are collapsed."""


def table_of(caption: str, frame: pd.DataFrame, columns: Sequence[Column]) -> Table:
    """Format the given columns of a frame."""
    heads = [Cell(heading, "number" if write else "") for _, heading, write in columns]
    rows = []
    for row in frame.to_dict("records"):
        cells = []
        for name, _, write in columns:
            said = write(row[name]) if write else text(row[name])
            # Only long texts may wrap. Dates and ranges read better on one line.
            cells.append(Cell(said, "number" if write else "long" if len(said) > 24 else ""))
        rows.append(cells)
    return Table(caption, heads, rows)
