"""Format numbers for the report, and durations for settings."""

from datetime import datetime, timedelta
from typing import Any

import numpy as np
import pandas as pd

_UNITS = (("d", 86_400_000), ("h", 3_600_000), ("min", 60_000), ("s", 1_000), ("ms", 1))
_SETTING_UNITS = (("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1))
_STEPS_MS = (
    *(1, 2, 5, 10, 20, 50, 100, 200, 500),
    *(1_000, 2_000, 5_000, 10_000, 30_000),
    *(60_000, 120_000, 300_000, 600_000, 1_800_000),
    *(3_600_000, 7_200_000, 21_600_000, 86_400_000),
)
"""The steps that a bake time is rounded up to, in milliseconds."""

NOTHING = "–"


def duration(milliseconds: Any) -> str:
    """Format milliseconds with at most three significant figures."""
    if pd.isna(milliseconds):
        return NOTHING
    value = float(milliseconds)
    unit, size = next((one for one in _UNITS if value >= one[1]), _UNITS[-1])
    return f"{rate(value / size)} {unit}"


def bake_time(milliseconds: float) -> str:
    """Format milliseconds as a setting, such as 10m, in the largest unit that gives a whole number."""
    whole = int(milliseconds)
    unit, size = next((one for one in _SETTING_UNITS if whole % one[1] == 0 and whole >= one[1]), ("ms", 1))
    return f"{whole // size}{unit}"


def rounded_up(milliseconds: float) -> int:
    """Round a duration in milliseconds up to a round value, by less than a tenth."""
    step = max((step for step in _STEPS_MS if step <= milliseconds / 10), default=1)
    return -(-int(np.ceil(milliseconds)) // step) * step


def percent(share: Any) -> str:
    """Format a share as a percentage with at most three significant figures."""
    if pd.isna(share):
        return NOTHING
    # Avoid scientific notation, which small late rates would get.
    return np.format_float_positional(float(share) * 100, precision=3, fractional=False, trim="-") + " %"


def count(value: Any) -> str:
    """Write a whole number."""
    return NOTHING if pd.isna(value) else f"{int(value):,}"


def rate(value: Any) -> str:
    """Format a number with three significant figures. Large numbers are written out in full."""
    if pd.isna(value):
        return NOTHING
    return f"{float(value):,.0f}" if abs(value) >= 1000 else f"{float(value):.3g}"


def between(low: Any, high: Any) -> str:
    """Write the range of two durations in milliseconds, each of which may be null."""
    if pd.isna(low) and pd.isna(high):
        return NOTHING
    if pd.isna(high):
        return f"{duration(low)} or more"
    return f"up to {duration(high)}" if pd.isna(low) else f"{duration(low)} to {duration(high)}"


def text(value: Any) -> str:
    """Format any other value: times to the minute, and booleans as yes or no."""
    if pd.isna(value):
        return NOTHING
    if isinstance(value, pd.Timestamp | datetime):
        return f"{value:%Y-%m-%d %H:%M}"
    if isinstance(value, bool | np.bool_):
        return "yes" if value else "no"
    return str(value)


def spaced(name: Any) -> str:
    """Replace the underscores in a name with spaces."""
    return str(name).replace("_", " ")


def several(number: int, one: str, many: str | None = None) -> str:
    """A number of things: 1 message, 2 messages."""
    return f"{number:,} {one if number == 1 else many or one + 's'}"


def every(bucket: timedelta) -> str:
    """Name a period, such as "day" or "6 hours"."""
    for size, name in (
        (timedelta(weeks=1), "week"),
        (timedelta(days=1), "day"),
        (timedelta(hours=1), "hour"),
    ):
        if bucket >= size:
            return name if bucket == size else f"{bucket // size} {name}s"
    minutes = bucket // timedelta(minutes=1)
    return "minute" if minutes == 1 else f"{minutes} minutes"
