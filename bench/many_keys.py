"""The cost of a small run of `latest_state` as its number of keys grows."""

from collections.abc import Iterator
from pathlib import Path

from bench.lake import ROOT, Lake
from bench.macro import model_seconds, user_project
from bench.measures import Measure, in_rounds

CHANGES = 1_000
_MODEL = """
{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='id') }}
{{ resequencer.latest_state('%s', key='id', order_by='load', truncated_when="op = 'T'", loaded_at='load') }}
"""


class _Table:
    """An input and its model. The changes of a load are spread over all keys."""

    def __init__(self, lake: Lake, name: str, keys: int, checkout: Path) -> None:
        self._lake, self._name, self._keys, self._load = lake, name, keys, 0
        self._project = user_project(lake.home / name, _MODEL % f"default.{name}_input", checkout)
        self._land(keys)
        self.run()

    def run(self) -> float:
        """Land a small load, and return the seconds of the model."""
        self._land(CHANGES)
        return model_seconds(self._lake, self._project)

    def check(self) -> None:
        query = f"select count(*), count_if(load = {self._load}) from macro.{self._name}"
        if self._lake.spark.sql(query).collect() != [(self._keys, CHANGES)]:
            raise SystemExit(f"The model {self._name} lacks keys or changes.")

    def _land(self, count: int) -> None:
        self._load += 1
        self._lake.spark.range(0, self._keys, self._keys // count).selectExpr(
            "id", f"{self._load} as load", "'U' as op", f"md5(concat(id, '-', {self._load})) as body"
        ).write.format("delta").mode("append").saveAsTable(f"default.{self._name}_input")


def growth(lake: Lake, keys: int, rounds: int, baseline: Path) -> Iterator[Measure]:
    """state-keys: ten times the keys. With a baseline, both sizes are also compared with that checkout."""
    sizes = {"few": keys // 10, "many": keys}
    tables = {name: _Table(lake, name, size, ROOT) for name, size in sizes.items()}
    if baseline != ROOT:
        tables |= {
            f"{name}_before": _Table(lake, f"{name}_before", size, baseline) for name, size in sizes.items()
        }
    times = list(in_rounds({name: table.run for name, table in tables.items()}, rounds))
    for table in tables.values():
        table.check()

    for row, side, other, against in (
        ("state-keys", "many", "few", f"into {keys // 10:,}"),
        ("state-keys-few-baseline", "few", "few_before", "the baseline"),
        ("state-keys-many-baseline", "many", "many_before", "the baseline"),
    ):
        if other in tables:
            pairs = [(one[side], one[other]) for one in times]
            yield Measure(row, f"{CHANGES:,} changes into {sizes[side]:,} keys", against, pairs)
