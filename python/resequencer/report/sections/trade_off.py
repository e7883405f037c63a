"""The cost of each bake time, as a curve and as a table of those that were computed."""

from typing import Any

import numpy as np
import pandas as pd

from resequencer.advice.trade_off import interpolated
from resequencer.report import pictures
from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.pictures import Mark
from resequencer.report.tables import Origin
from resequencer.report.words import bake_time, duration, percent

_MOVED = 0.9
"""A bake time gets its own row if its late rate is at most this multiple of the previous row's."""


def trade_off_section(
    curve: pd.DataFrame | None, advice: pd.Series | None, now_ms: float | None, ruleset: str, origin: Origin
) -> Exhibit:
    """The section with the curves of late rate and mean wait."""
    heading = "What each bake time would have cost"
    if curve is None:
        return Exhibit(heading, note=not_built("curve", origin))
    curve = curve.dropna(subset=["late_rate", "mean_wait_ms"]).sort_values("bake_time_ms")
    if not len(curve):
        return Exhibit(
            heading,
            note="There is no trade-off curve. Either no message has been ordered yet, or releases "
            "depend on more than the bake time (such as sessions, claims or hold).",
        )

    def mark(label: str, at_ms: float, late_rate: Any, mean_wait_ms: Any) -> Mark:
        late, wait = (None if pd.isna(value) else float(value) for value in (late_rate, mean_wait_ms))
        return Mark(f"{label}: {duration(at_ms)}", at_ms, late, wait)

    now = recommended = None
    if now_ms is not None:
        now = mark(
            "set now",
            now_ms,
            *(float(interpolated(curve, name, [now_ms])[0]) for name in ("late_rate", "mean_wait_ms")),
        )
    target = None
    if advice is not None and not pd.isna(advice["advised_ms"]):
        recommended = mark(
            "advised",
            float(advice["advised_ms"]),
            advice["predicted_late_rate"],
            advice["predicted_mean_wait_ms"],
        )
    if advice is not None and not pd.isna(advice["target_late_rate"]):
        target = float(advice["target_late_rate"])
    texts = [
        "For each bake time, the curves show the share of all messages so far that would have been late, "
        "and the mean wait. The marker of the advised bake time shows its prediction, which gives recent "
        "messages more weight."
    ]
    if recommended is not None and recommended.mean_wait_ms is None:
        texts.append(f"The advised bake time ({duration(recommended.at_ms)}) is beyond the end of the curve.")
    columns: list[Column] = [
        ("bake_time_ms", "bake time", duration),
        ("late_rate", "late", percent),
        ("mean_wait_ms", "mean wait", duration),
    ]
    drawn = pictures.trade_off(curve, now, recommended, target, ruleset)
    return Exhibit(
        heading, texts, picture=drawn, behind=[table_of(f"Trade-off of {ruleset}", curve, columns)]
    )


def choices_section(
    curve: pd.DataFrame | None, advice: pd.Series | None, now_ms: float | None, ruleset: str
) -> list[Exhibit]:
    """Tabulate points of the curve. Nothing is interpolated, because the late rate falls in steps."""
    curve = (
        None
        if curve is None
        else curve.dropna(subset=["late_rate", "mean_wait_ms"]).sort_values("bake_time_ms")
    )
    if curve is None or not len(curve):
        return []
    labels = _labels(curve, advice, now_ms)
    is_labelled = curve["bake_time_ms"].isin(list(labels))
    first = pictures.where_it_matters(curve[curve["bake_time_ms"] > 0])["bake_time_ms"].min()
    frame = curve[is_labelled | (curve["bake_time_ms"] >= first)]
    frame = frame[_moves(frame["late_rate"], frame["bake_time_ms"].isin(list(labels)))]
    at_ms = frame["bake_time_ms"]
    frame = frame.assign(bake_time=at_ms.map(bake_time), what=[labels.get(at, "") for at in at_ms])
    columns: list[Column] = [
        ("bake_time", "bake_time", str),
        ("late_rate", "late", percent),
        ("mean_wait_ms", "mean wait", duration),
        ("what", "", None),
    ]
    said = (
        "Each row applies its bake time to all messages so far. The advice is "
        "computed from the lateness itself, and gives recent history more weight."
    )
    return [
        Exhibit(
            "What other bake times would cost",
            [said],
            tables=[table_of(f"Bake times for {ruleset}", frame, columns)],
        )
    ]


def _labels(curve: pd.DataFrame, advice: pd.Series | None, now_ms: float | None) -> dict[float, str]:
    """Label the bake times that always get a row: the current one, and the first that reaches the advice."""
    said: dict[float, list[str]] = {} if now_ms is None else {now_ms: ["set now"]}
    if advice is not None and not pd.isna(advised_ms := advice["advised_ms"]):
        for row in curve[curve["bake_time_ms"] >= advised_ms].head(1).to_dict("records"):
            at_ms = row["bake_time_ms"]
            near = "as advised" if at_ms == advised_ms else f"next above the advice ({duration(advised_ms)})"
            said.setdefault(at_ms, []).append(near + _why_not_as_read(advice, row["late_rate"]))
    return {at: ", and ".join(reasons) for at, reasons in said.items()}


def _moves(rates: pd.Series, is_kept: pd.Series) -> list[bool]:
    """Select rows of a falling curve: the required ones, and those that differ from both neighbours."""
    found: list[bool] = []
    before = np.inf
    # For each row, the rate of the next required row.
    after = rates.where(is_kept).bfill()
    for late, follows, kept in zip(rates, after, is_kept, strict=True):
        differs = late < _MOVED * before and not follows > _MOVED * late
        found.append(bool(kept or differs))
        if found[-1] and not pd.isna(late):
            before = late
    return found


def _why_not_as_read(advice: pd.Series, read_off: float) -> str:
    """Give the predicted late rate if the curve exceeds the target at the advised bake time."""
    if pd.isna(advice["target_late_rate"]) or not read_off > advice["target_late_rate"]:
        return ""
    by = "a fitted tail" if advice["basis"] == "fitted_tail" else "observed lateness"
    return f": {percent(advice['predicted_late_rate'])} predicted from {by}"
