"""The sequences of a model that need attention."""

import pandas as pd

from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.words import count, several
from resequencer.verdicts import sequence_text

HEADING = "Sequences that need attention"

_COLUMNS: list[Column] = [
    ("sequence", "sequence", None),
    ("next_expected", "next expected", count),
    ("bypassed_in_a_row", "bypassed in a row", count),
    ("pending_count", "held", count),
    ("held_since", "held since", None),
    ("due_at", "due", None),
    ("last_arrived_at", "last arrival", None),
]


def attention_section(stuck: pd.DataFrame, stuck_count: int) -> Exhibit:
    """The section on the sequences of which `no_stuck_sequence` warns, with a table for each problem."""
    if not stuck_count:
        return Exhibit(HEADING, note="None. The data test `no_stuck_sequence` would not warn.")
    said = f"The data test no_stuck_sequence, with its defaults, warns of {several(stuck_count, 'sequence')}."
    if len(stuck) < stuck_count:
        said += f" The worst {len(stuck)} are listed."
    times = {
        name: pd.to_datetime(stuck[name], utc=True) for name in ("held_since", "due_at", "last_arrived_at")
    }
    frame = stuck.assign(sequence=stuck["sequence"].map(sequence_text), **times)
    tables = [
        table_of(str(problem), rows, [column for column in _COLUMNS if rows[column[0]].notna().any()])
        for problem, rows in frame.groupby("problem", sort=False)
    ]
    return Exhibit(HEADING, [said], tables=tables)
