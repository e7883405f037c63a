"""How well earlier advice would have worked."""

import pandas as pd

from resequencer.report import pictures
from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.pictures import MOST_SLICES
from resequencer.report.tables import Origin
from resequencer.report.words import count, duration, percent, several


def backtest_section(
    tested: pd.DataFrame | None, advice: pd.Series | None, now_ms: float | None, ruleset: str, origin: Origin
) -> Exhibit:
    """The section that compares predicted and actual late rates."""
    heading = "Backtest of the advice"
    if tested is None:
        return Exhibit(heading, note=not_built("backtest", origin))
    if advice is not None and pd.isna(advice["target_late_rate"]):
        return Exhibit(heading, note="Advice by cost has no backtest: there is no target to test it against.")
    known = tested.dropna(subset=["advised_ms", "late_rate", "is_covered"]).sort_values("slice_start")
    if not len(known):
        return Exhibit(heading, note="No earlier slice had advice, so there is nothing to test.")
    late, total = float(known["late_count"].sum()), float(known["message_count"].sum())
    target = float(known["target_late_rate"].iloc[-1])
    covered = int(known["is_covered"].astype(bool).sum())
    rating = "the target was met" if late <= target * total else "the target was missed"
    texts = [
        "For each slice of history, the chart shows the bake time advised from the earlier slices, and the "
        "late rate that followed.",
        f"In all, {percent(late / total)} of {several(int(total), 'message')} would have been late, with a "
        f"target of {percent(target)}: {rating}. The late rate was within its 95 % interval in {covered:,} "
        f"of {several(len(known), 'slice')} ({percent(covered / len(known))}).",
    ]
    shown = known.tail(MOST_SLICES)
    if len(shown) < len(known):
        texts.append(f"The newest {len(shown):,} are shown.")
    columns: list[Column] = [
        ("slice_start", "slice", None),
        ("advised_ms", "advised before", duration),
        ("predicted_late_rate", "predicted", percent),
        ("lower_late_rate", "from", percent),
        ("upper_late_rate", "to", percent),
        ("late_rate", "happened", percent),
        ("message_count", "messages", count),
        ("is_covered", "within", None),
    ]
    drawn = pictures.backtest(shown, now_ms, ruleset)
    return Exhibit(heading, texts, picture=drawn, behind=[table_of(f"Backtest of {ruleset}", shown, columns)])
