"""The gain of the bundled adapter's rewriting of `with` clauses, where users wait."""

import os
from collections.abc import Iterator
from functools import partial
from typing import Any
from unittest.mock import patch

from bench.arrivals import acknowledge, generate
from bench.history import acknowledged_settings
from bench.lake import Lake, seconds
from bench.measures import AS_OF, RULESETS, Measure, in_pairs

_VIEWS = {
    "plain": ("resequencer__released", "resequencer__pending", "resequencer__sequence_completeness"),
    "acknowledged": ("resequencer__delivery", "resequencer__ruleset_status", "int_resequencer__in_line"),
}


def gains(lake: Lake, rounds: int) -> Iterator[Measure]:
    """A row for each run and view: the time without the rewriting, divided by the time with it."""
    yield from _gains(lake, rounds, "plain", {"rulesets": RULESETS})
    yield from _gains(lake, rounds, "acknowledged", acknowledged_settings(lake.home / "acknowledged"))


def _gains(lake: Lake, rounds: int, kind: str, settings: dict[str, Any]) -> Iterator[Measure]:
    sent, arrivals = 0, f"default.{kind}"

    def run(rewrites: str) -> float:
        nonlocal sent
        if rewrites == "false":
            generate(lake.spark, arrivals, 100, 10, first=sent + 1)
            if "deliveries" in settings:
                acknowledge(lake.spark, arrivals, lake.home / kind, sent, sent + 9)
            sent += 10
        with patch.dict(os.environ, RESEQUENCER_REWRITE_SQL=rewrites):
            lake.run(arrivals, f"{kind}_{rewrites}", as_of=AS_OF, **settings)
        return lake.elapsed()

    def read(view: str, rewrites: str) -> float:
        return seconds(lambda: lake.spark.table(f"{kind}_{rewrites}.{view}").take(20))

    pairs = in_pairs(partial(run, "false"), partial(run, "true"), rounds, warm_up=2)
    yield Measure(f"rewriting-{kind}", "1,000 new messages without the rewriting", "with it", pairs)
    for view in _VIEWS[kind]:
        pairs = in_pairs(partial(read, view, "false"), partial(read, view, "true"), 3 * rounds)
        name = f"rewriting-{view.partition('__')[2]}"
        yield Measure(name, "reading the view without the rewriting", "with it", pairs)
