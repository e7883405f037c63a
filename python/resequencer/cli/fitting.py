"""Fits the table of `resequencer show` into a terminal, and says what it has left out."""

import io
import os
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from textwrap import wrap

from rich.box import Box
from rich.cells import cell_len
from rich.console import Console
from rich.table import Table
from rich.text import Text

GAP = "  "
_RULE_BELOW_NAMES = Box("    \n    \n -- \n" + "    \n" * 5, ascii=True)
# A time with microseconds and a 64-bit number stay whole.
_NARROWEST = 26
# These columns get room first. The others follow in the table's order.
_FIRST = (
    "sequence_id", "sequence_number", "sort_key", "range_start", "range_end", "release_position", "reason",
    "status", "blocked_by", "detail", "body", "arrived_at", "message_id",
)  # fmt: skip


def terminal_width() -> int | None:
    """The width of the terminal that gets the output, or None for a pipe or a file."""
    if not sys.stdout.isatty():
        return None
    with suppress(KeyError, ValueError):
        if (width := int(os.environ["COLUMNS"])) > 0:
            return width
    # In the lake's server only `sys.stdout` leads to the terminal, so rich would not find it.
    return os.get_terminal_size(sys.stdout.fileno()).columns or 80


def fitted(columns: Mapping[str, Sequence[str]], width: int, is_chosen: bool) -> tuple[list[str], list[str]]:
    """Return the lines of the table, and those of a note on what is missing from it.

    Args:
        columns: the cells of each column.
        width: the longest line.
        is_chosen: the user has named the columns, so they get room in that order.
    """
    # rich would squeeze all columns until none can be read, so those that do not fit are left out.
    needed, room = dict[str, int](), width + len(GAP)
    for name in columns if is_chosen else _by_importance(columns):
        whole = max(map(cell_len, [name, *columns[name]]))
        if (least := min(whole, _NARROWEST, width) + len(GAP)) <= room:
            needed[name], room = whole + len(GAP), room - least

    table = Table(box=_RULE_BELOW_NAMES, show_edge=False, pad_edge=False, padding=(0, 1, 0, 0))
    shown = [name for name in columns if name in needed]
    for name in shown:
        table.add_column(Text(name, no_wrap=True))
    for row in zip(*(columns[name] for name in shown), strict=True):
        table.add_row(*(Text(cell, no_wrap=True) for cell in row))
    Console(file=(printed := io.StringIO()), width=width, color_system=None, force_terminal=False).print(
        table
    )

    notes = ["Values that end in … are cut."] if sum(needed.values()) > width + len(GAP) else []
    if hidden := [name for name in columns if name not in needed]:
        notes.append(f"These columns do not fit: {', '.join(hidden)}.")
    if notes:
        notes.append("Use --wide to see everything, or --columns to choose.")
    lines = [line.rstrip() for line in printed.getvalue().splitlines()]
    return lines, [line for note in notes for line in wrap(note, width, break_on_hyphens=False)]


def _by_importance(columns: Mapping[str, Sequence[str]]) -> list[str]:
    repeats_number = columns.get("sort_key") == columns.get("sequence_number")
    first = [name for name in _FIRST if name in columns and not (name == "sort_key" and repeats_number)]
    return first + [name for name in columns if name not in first]
