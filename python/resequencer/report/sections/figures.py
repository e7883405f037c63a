"""The advice for all rulesets in one table."""

from collections.abc import Mapping
from typing import Any

from resequencer.report.advice import aim, in_force_ms
from resequencer.report.exhibits import Table, table_of
from resequencer.report.tables import Origin, Tables
from resequencer.report.words import between, count, duration, percent, spaced


def advice_figures(tables: Tables, origin: Origin) -> Table | None:
    """The table of advice figures, or None if there is no advice."""
    if tables.advice is None or not len(tables.advice):
        return None
    # Without the settings, the target is still known from the advice table.
    known = (
        {} if tables.asked is None else {str(row["ruleset"]): row for row in tables.asked.to_dict("records")}
    )
    rows = [(row, known.get(str(row["ruleset"]))) for row in tables.advice.to_dict("records")]
    frame = tables.advice.assign(
        asked=[aim(row["target_late_rate"], settings) for row, settings in rows],
        set_to=["–" if settings is None else _set_to(settings) for _, settings in rows],
        range=[between(row["lower_ms"], row["upper_ms"]) for row, _ in rows],
        basis=[
            "too few outages" if row.get("has_too_few_outages") else spaced(row["basis"]) for row, _ in rows
        ],
    ).sort_values("ruleset")
    return table_of(
        "Advice for each ruleset" if origin.model is None else "Advice for the model",
        frame,
        [
            ("ruleset", "ruleset" if origin.model is None else "model", None),
            ("advised_ms", "advised", duration),
            ("range", "range", None),
            ("set_to", "set now", str),
            ("asked", "goal", None),
            ("predicted_late_rate", "late rate", percent),
            ("predicted_mean_wait_ms", "mean wait", duration),
            ("predicted_max_buffer", "most held", count),
            ("basis", "basis", None),
            ("sample_size", "messages seen", count),
            ("landed_late_count", "landed late", count),
            ("slice_ms", "slice length", duration),
            ("drift", "drift", None),
        ],
    )


def _set_to(settings: Mapping[str, Any]) -> str:
    now_ms = in_force_ms(settings)
    return "none" if now_ms is None else duration(now_ms)
