"""Check the advice and its intervals by backtesting on generated arrivals.

`python -m resequencer.advice.calibration` prints a table, which README.md in this folder explains.
"""

import argparse
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

import numpy as np
import pandas as pd

from resequencer.advice.backtest import backtest
from resequencer.advice.bake_time import Estimates, Settings
from resequencer.advice.generators import DAY_MS, HOUR_MS, KINDS, Traffic, generate
from resequencer.advice.history import LatenessHistory, slice_counts

WITHOUT_LONG_RUN = ("drifting",)
"""Kinds of arrivals that have no long-run late rate."""

_PART_DAYS, _LONG_RUN_SEED = 200, 1_000_000
"""The long run is generated in parts of this length, from seeds that no backtested history uses."""


@dataclass(frozen=True)
class Plan:
    """The parameters of a calibration."""

    seeds: int = 10
    """Histories of each kind."""
    days: int = 60
    """Length of each."""
    slice_hours: int = 6
    """Length of a slice."""
    target_late_rate: float = 0.01
    """The target of the advice."""
    long_run_days: int = 10_000
    """The days from which the long-run late rate is counted. Long outages are rare, so it takes many."""
    first_seed: int = 0
    """The seed of the first history."""


def history_of(kind: str, days: int, slice_hours: int, seed: int) -> LatenessHistory:
    """Generate the lateness history of one kind of arrivals, up to the time at which sending ends."""
    arrivals = generate(kind, Traffic(days * DAY_MS), seed)
    there = arrivals[arrivals["arrived_ms"] < days * DAY_MS]
    return LatenessHistory.from_frame(slice_counts(there, slice_hours * HOUR_MS))


def calibrate(kind: str, plan: Plan) -> dict[str, Any]:
    """Generate, backtest and summarise one kind of arrivals. Return a row as described in `summary`."""
    settings = Settings(target_late_rate=plan.target_late_rate)
    frames = []
    for seed in range(plan.first_seed, plan.first_seed + plan.seeds):
        history = history_of(kind, plan.days, plan.slice_hours, seed)
        frames.append(backtest(history, settings)[0])
    backtested = pd.concat(frames, ignore_index=True)
    row = summary(kind, backtested)
    if kind not in WITHOUT_LONG_RUN and plan.long_run_days:
        advised_ms = backtested["advised_ms"].dropna().to_numpy(dtype=np.float64)
        best_ms = Estimates(_long_run(kind, plan.long_run_days), 1.0, settings).first_met_ms
        if len(advised_ms):
            row["met_share"] = float(np.mean(advised_ms >= best_ms))
            row["ratio_to_best"] = float(np.median(advised_ms) / best_ms)
    return row


@cache
def _long_run(kind: str, days: int) -> LatenessHistory:
    parts = (
        generate(kind, Traffic(_PART_DAYS * DAY_MS), _LONG_RUN_SEED + day)
        for day in range(0, days, _PART_DAYS)
    )
    return LatenessHistory.from_frame(pd.concat(slice_counts(part, days * DAY_MS) for part in parts))


def summary(name: str, backtested: pd.DataFrame) -> dict[str, Any]:
    """Summarise a backtest.

    Args:
        name: the name of the arrivals.
        backtested: rows of `backtest`, with one target, possibly of several histories.

    Returns:
        `arrivals`, `target_late_rate`, `slice_count` (slices with enough predecessors) and `advised_count`
        (those with advice). The advised slices give `coverage` (share whose late rate was in the interval),
        `mean_width` (of the interval), `mean_predicted` and `mean_late_rate`. `calibrate` adds `met_share`
        (share of the advised bake times that meet the target in the long run) and `ratio_to_best` (their
        median, divided by the shortest that does).
    """
    advised = backtested[backtested["advised_ms"].notna()]
    width = (advised["upper_late_rate"] - advised["lower_late_rate"]).astype("float64")
    return {
        "arrivals": name,
        "target_late_rate": float(backtested["target_late_rate"].iloc[0]) if len(backtested) else None,
        "slice_count": len(backtested),
        "advised_count": len(advised),
        "coverage": float(advised["is_covered"].astype("float64").mean()),
        "mean_predicted": float(advised["predicted_late_rate"].astype("float64").mean()),
        "mean_late_rate": float(advised["late_rate"].astype("float64").mean()),
        "mean_width": float(width.mean()),
        "met_share": None,
        "ratio_to_best": None,
    }


def markdown(rows: Sequence[dict[str, Any]]) -> str:
    """Write rows of `summary` as a table."""
    lines = [
        "| arrivals | target | target met | ratio to best | no advice | in the interval"
        " | predicted | happened |",
        "|---|---|---|---|---|---|---|---|",
    ]
    for row in rows:
        met = "–" if row["met_share"] is None else f"{row['met_share']:.1%}"
        ratio = "–" if row["ratio_to_best"] is None else f"{row['ratio_to_best']:.2f}"
        without = f"{1 - row['advised_count'] / row['slice_count']:.1%}" if row["slice_count"] else "–"
        lines.append(
            f"| `{row['arrivals']}` | {row['target_late_rate']:.2%} | {met} | {ratio} | {without}"
            f" | {row['coverage']:.1%} | {row['mean_predicted']:.3%} | {row['mean_late_rate']:.3%} |"
        )
    return "\n".join(lines)


def main(arguments: Sequence[str] | None = None) -> int:
    """Print the calibration of all kinds of arrivals."""
    parser = argparse.ArgumentParser(prog="resequencer.advice.calibration", description=main.__doc__)
    parser.add_argument("--seeds", type=int, default=100, help="number of histories per kind")
    parser.add_argument("--first-seed", type=int, default=1000, help="seed of the first history")
    parser.add_argument("--days", type=int, default=60, help="length of each history in days")
    parser.add_argument("--slice-hours", type=int, default=6, help="length of a slice in hours")
    parser.add_argument("--targets", type=float, nargs="+", default=[0.01, 0.001], help="target late rates")
    parser.add_argument("--kinds", nargs="+", default=list(KINDS), choices=list(KINDS))
    given = parser.parse_args(arguments)
    rows = []
    for target in given.targets:
        for kind in given.kinds:
            plan = Plan(given.seeds, given.days, given.slice_hours, target, first_seed=given.first_seed)
            rows.append(calibrate(kind, plan))
            print(markdown(rows[-1:]).splitlines()[-1], flush=True)
    print(f"\n{markdown(rows)}")
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
