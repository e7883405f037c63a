"""How late a ruleset's messages arrived."""

import numpy as np
import pandas as pd

from resequencer.report import pictures
from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.tables import Origin
from resequencer.report.words import duration, percent, several


def lateness_section(lateness: pd.DataFrame | None, ruleset: str, origin: Origin) -> Exhibit:
    """The section on the distribution of lateness."""
    heading = "Lateness of messages"
    if lateness is None:
        return Exhibit(heading, note=not_built("lateness", origin))
    by_lateness = lateness.groupby("lateness_ms")["message_count"].sum().sort_index().astype(float)
    total = float(by_lateness.sum())
    if not total:
        return Exhibit(heading, note="No message has been ordered yet.")
    # Share of messages with at least that lateness.
    beyond = by_lateness[::-1].cumsum()[::-1] / total
    beyond = beyond[(beyond.index > 0) & (beyond > 0)]
    if not len(beyond):
        return Exhibit(heading, note=f"No message arrived after a higher number ({int(total):,} checked).")
    said = (
        f"{percent(beyond.iloc[0])} of {several(int(total), 'message')} arrived after a higher number of "
        f"their sequence. The longest lateness was about {duration(beyond.index[-1])}."
    )
    picked = beyond.iloc[np.unique(np.linspace(0, len(beyond) - 1, 40).round().astype(int))]
    columns: list[Column] = [("lateness_ms", "lateness", duration), ("share", "at least this late", percent)]
    table = table_of(f"Lateness of {ruleset}", picked.rename("share").reset_index(), columns)
    return Exhibit(heading, [said], picture=pictures.lateness(beyond, ruleset), behind=[table])
