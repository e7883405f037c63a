"""Whether the stated intervals hold what they state: shortly in every run, and at length."""

from __future__ import annotations

import pytest
from tests.advice.uplinks import uplinks
from tests.support.outside import needs_outside_data

from resequencer.advice.backtest import backtest
from resequencer.advice.bake_time import Settings
from resequencer.advice.calibration import Plan, calibrate, markdown, summary
from resequencer.advice.generators import HOUR_MS
from resequencer.advice.history import LatenessHistory, lateness_ms, slice_counts

REQUIRED = 0.93
SMOOTH = ["exponential", "heavy_tailed", "daily_cycle", "drifting"]


@pytest.mark.parametrize("kind", SMOOTH)
def test_intervals_hold_in_short(kind: str) -> None:
    # 72 slices. Were 95 % of them to be in the interval by chance, fewer than 63 come once in 2,000 times.
    row = calibrate(kind, Plan(seeds=1, days=20, long_run_days=0))
    assert row["slice_count"] == row["advised_count"] == 72
    assert row["coverage"] >= 63 / 72
    # An interval of everything would be in the right as well, but would say nothing.
    assert row["mean_width"] < 0.1
    assert row["mean_predicted"] < 0.01
    assert kind in markdown([row])


@pytest.mark.long(part="oracle")
def test_advice_for_bursty_arrivals_meets_its_target():
    row = calibrate("bursty", Plan(seeds=10, days=30, target_late_rate=0.001, long_run_days=1_000))
    assert row["met_share"] >= REQUIRED
    assert row["coverage"] >= REQUIRED
    assert row["ratio_to_best"] < 3
    assert row["advised_count"] > 0.75 * row["slice_count"]


@pytest.mark.long(part="oracle")
@pytest.mark.parametrize("target", [0.01, 0.001])
@pytest.mark.parametrize("kind", [*SMOOTH, "bursty"])
def test_intervals_hold(kind: str, target: float) -> None:
    row = calibrate(kind, Plan(seeds=6, target_late_rate=target, long_run_days=2_000))
    assert row["advised_count"] >= (0.95 if kind in SMOOTH else 0.85) * row["slice_count"]
    if kind != "drifting":
        assert row["met_share"] >= REQUIRED
        assert row["ratio_to_best"] < (1.3 if kind in SMOOTH else 3)
    assert row["coverage"] >= REQUIRED
    assert row["mean_width"] < 0.1


@needs_outside_data
@pytest.mark.parametrize("slice_hours", [6, 24])
def test_intervals_hold_on_real_arrivals(slice_hours: int) -> None:
    arrivals = uplinks().drop_duplicates(["sequence_id", "sequence_number"])
    counts = slice_counts(arrivals.assign(lateness_ms=lateness_ms(arrivals)), slice_hours * HOUR_MS)
    tested, _ = backtest(LatenessHistory.from_frame(counts), Settings(target_late_rate=0.01))
    row = summary("uplinks", tested)
    assert row["advised_count"] >= 40
    assert row["coverage"] >= REQUIRED
    assert row["mean_width"] < 0.1
