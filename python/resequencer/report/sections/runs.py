"""The size and duration of runs."""

import pandas as pd

from resequencer.report import pictures
from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.tables import Origin
from resequencer.report.words import count, rate, several


def runs_section(runs: pd.DataFrame | None, origin: Origin) -> Exhibit:
    """The section on runs."""
    heading = "Runs"
    if runs is None:
        return Exhibit(heading, note=not_built("runs", origin))
    if not len(runs):
        return Exhibit(heading, note="No batch has been committed yet.")
    texts = [
        "The chart shows how many messages each run settled, and the time from its start to its commit. "
        "Run time should depend on the messages settled, not on the size of the history."
    ]
    if (unknown := int(runs["seconds"].isna().sum())) and unknown < len(runs):
        texts.append(
            f"The duration of {several(unknown, 'run')} is no longer in the table history "
            "(resequencer__keep_versions)."
        )
    elif unknown:
        texts.append("The run times are unknown.")
    columns: list[Column] = [
        ("number", "batch", count),
        ("ended_at", "ended", None),
        ("seconds", "seconds", rate),
        ("settled_count", "messages settled", count),
    ]
    table = table_of("Runs, the newest first", runs.sort_values("number", ascending=False), columns)
    return Exhibit(heading, texts, picture=pictures.runs(runs), behind=[table])
