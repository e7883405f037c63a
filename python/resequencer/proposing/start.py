"""Proposes where sequences start."""

from collections.abc import Sequence
from statistics import median
from typing import Any

START_AFTER = "1m"
_NEAR = 10
"""A sequence that begins at or below this number may just lack its first messages."""


def start_of(starts: Sequence[int], is_whole: bool) -> tuple[dict[str, Any], str]:
    """Return ruleset fields and their reason, for the lowest sampled number of each sequence."""
    zeros, ones = starts.count(0), starts.count(1)
    # The first messages may be outside a partial sample.
    if starts and not 0 <= median(starts) <= _NEAR and (is_whole or not zeros + ones):
        reason = (
            f"Sequences start at numbers such as {max(starts)}, so each starts at the lowest number"
            f" that arrives within {START_AFTER} of its first message."
        )
        return {"start": "auto", "start_after": START_AFTER}, reason
    start = 0 if zeros and 2 * zeros >= ones else 1
    reason = f"Sequences start at {start}, as {starts.count(start):,} of {len(starts):,} do in the sample."
    if not zeros + ones:
        reason = "Sequences start at 1 by default, but the sample has no 1, so check start in the ruleset."
    if lower := sum(first < start for first in starts):
        reason += f" Lower numbers will be bypassed, and the sample has them in {lower:,} of its sequences."
    return {} if start and not lower else {"start": start}, reason
