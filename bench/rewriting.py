"""The gain of the bundled adapter's rewriting of `with` clauses, where users wait."""

from __future__ import annotations

import os
from collections.abc import Iterator
from functools import partial
from unittest.mock import patch

from bench.arrivals import generate
from bench.lake import Lake, seconds
from bench.measures import AS_OF, RULESETS, Measure, in_pairs

_VIEWS = ("released", "pending", "missing_ranges", "sequence_completeness")


def gains(lake: Lake, rounds: int) -> Iterator[Measure]:
    """rewriting-run and a row per view: the time without the rewriting, divided by the time with it."""
    sent = 0

    def run(rewrites: str) -> float:
        nonlocal sent
        if rewrites == "false":
            generate(lake.spark, "default.rewriting", 100, 10, first=sent + 1)
            sent += 10
        with patch.dict(os.environ, RESEQUENCER_REWRITE_SQL=rewrites):
            lake.run("default.rewriting", f"rewrites_{rewrites}", rulesets=RULESETS, as_of=AS_OF)
        return lake.elapsed()

    def read(view: str, rewrites: str) -> float:
        return seconds(lambda: lake.spark.table(f"rewrites_{rewrites}.resequencer__{view}").take(20))

    pairs = in_pairs(partial(run, "false"), partial(run, "true"), rounds, warm_up=2)
    yield Measure("rewriting-run", "1,000 new messages without the rewriting", "with it", pairs)
    for view in _VIEWS:
        pairs = in_pairs(partial(read, view, "false"), partial(read, view, "true"), 3 * rounds)
        yield Measure(f"rewriting-{view}", "reading the view without the rewriting", "with it", pairs)
