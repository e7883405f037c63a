"""How many consumers each load needs."""

from typing import Any

import pandas as pd

from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.tables import Origin
from resequencer.report.words import count, duration, percent, rate


def baseline_section(baseline: pd.DataFrame | None, origin: Origin) -> Exhibit:
    """The section on the throughput baseline."""
    heading = "Throughput baseline"
    if baseline is None:
        return Exhibit(heading, note=not_built("baseline", origin))
    if not len(baseline):
        return Exhibit(heading, note="No baseline was made.")
    # Keep one row per number of consumers and load. Measured rows take precedence.
    baseline = (
        baseline.sort_values(["consumer_replicas", "pressure_level", "basis"], kind="stable")
        .drop_duplicates(["consumer_replicas", "pressure_level"])
        .reset_index(drop=True)
    )
    said = f"Consumers advised for the present load: {count(baseline['advised_replicas'].iloc[0])}."
    if not baseline["is_wait_met"].iloc[0]:
        said += " They do not meet the wait target, and more would hardly help."
    texts = [
        said,
        "The table shows the share of arriving messages that is processed, by number of consumers and load "
        "(as a multiple of the present load). Below 100 %, consumers fall behind. An asterisk marks "
        "measured values. The rest are simulated.",
    ]
    levels = sorted(baseline["pressure_level"].unique())
    shares = []
    for replicas, rows in baseline.groupby("consumer_replicas"):
        cells: dict[str, Any] = {"consumers": replicas}
        for row in rows.to_dict("records"):
            offered = float(row["arrival_rate"])
            share = float(row["processing_rate"]) / offered if offered > 0 else 1.0
            cells[f"{row['pressure_level']}"] = (
                f"{min(share, 1) * 100:.0f} %{'*' if row['basis'] == 'measured' else ''}"
            )
        shares.append(cells)
    columns: list[Column] = [
        ("consumers", "consumers", count),
        *((f"{level}", f"{level:g} ×", _or_nothing) for level in levels),
    ]
    grid = table_of("Share of messages processed", pd.DataFrame(shares), columns)
    figures = table_of(
        "Throughput baseline in figures",
        baseline,
        [
            ("consumer_replicas", "consumers", count),
            ("pressure_level", "load (×)", rate),
            ("arrival_rate", "arrive / s", rate),
            ("processing_rate", "processed / s", rate),
            ("exception_rate", "given up", percent),
            ("utilisation", "busy", percent),
            ("p95_wait_ms", "p95 wait", duration),
            ("max_backlog", "most waiting", count),
            ("basis", "basis", None),
        ],
    )
    return Exhibit(heading, texts, tables=[grid], behind=[figures])


def _or_nothing(value: Any) -> str:
    return "–" if pd.isna(value) else str(value)
