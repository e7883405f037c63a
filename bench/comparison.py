"""The cost of comparing verdicts, beside that of deciding them."""

import json
from collections.abc import Iterator

from bench.lake import Lake
from bench.measures import AS_OF, RULESETS, Measure, arrivals_table, in_pairs


def against_deciding(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """compare: the report on a ledger and its clone, which a rebuild has decided with another bake time."""
    arrivals = arrivals_table(lake, count, 10_000)
    settings = {"as_of": AS_OF, "lean": True, "rulesets": [RULESETS[0] | {"bake_time": "1s"}]}
    lake.run(arrivals, "production", rulesets=RULESETS, as_of=AS_OF, lean=True)
    lake.spark.sql("create schema edited")
    lake.spark.sql("create table edited.resequencer__ledger shallow clone production.resequencer__ledger")

    def decide() -> float:
        lake.run(arrivals, "edited", "--full-refresh", "--select", "+resequencer__ledger", **settings)
        return lake.elapsed()

    def compare() -> float:
        arguments = json.dumps({"old": "production.resequencer__ledger"})
        table = {"arrivals_relation": arrivals, "arrivals_cursor": "position"}
        command = ("run-operation", "print_verdict_changes", "--args", arguments)
        return lake.dbt(*command, schema="edited", project=None, **table, **settings)

    decide()
    pairs = in_pairs(compare, decide, rounds, warm_up=0)
    yield Measure("compare", f"comparing {count:,} verdicts", "deciding them", pairs)
