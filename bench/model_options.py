"""The cost of a sort key, and of the trade-off and the report over a stored model."""

from collections.abc import Callable, Iterator
from contextlib import chdir
from functools import partial

from bench.arrivals import BAKE_TIME
from bench.lake import Lake, seconds
from bench.macro import model_seconds, user_project
from bench.measures import Measure, arrivals_table, in_pairs
from resequencer.cli import report

_MODEL = """
{{ resequencer.resequence('%s', sequence='sequence_id', arrived_at='arrived_at', bake_time='%s', store='delta', %s) }}
"""
_TRADE_OFF = """
{{ config(materialized='table', file_format='delta') }}
{{ resequencer.bake_time_trade_off('macro.%s', sequence='sequence_id', bake_times=['10s', '1m', '10m']) }}
"""
_BY_NUMBER = "number='sequence_number'"


def first_build(lake: Lake, name: str, count: int, order: str = _BY_NUMBER) -> Callable[[], float]:
    """A first build of the model `macro.<name>`, over sequences of 100 rows."""
    project = user_project(
        lake.home / name, _MODEL % (arrivals_table(lake, count, count // 100), BAKE_TIME, order)
    )

    def build() -> float:
        lake.spark.sql(f"drop table if exists macro.{name}")
        return model_seconds(lake, project)

    return build


def sort_key(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """sort-key, sort-pair: the numbers as a sort key with a message id, as numbers, and as a key of two parts."""
    by_key = first_build(lake, "by_key", count, "sort_key='sequence_number', message_id='message_id'")
    pairs = in_pairs(by_key, first_build(lake, "by_number", count), rounds)
    yield Measure("sort-key", f"a first {count:,} rows with sort_key and message_id", "with number", pairs)
    by_pair = first_build(
        lake,
        "by_pair",
        count,
        "sort_key=['sequence_number div 10', 'sequence_number % 10'], message_id='message_id'",
    )
    yield Measure(
        "sort-pair",
        f"a first {count:,} rows with a key of two parts",
        "of one",
        in_pairs(by_pair, by_key, rounds),
    )


def trade_off(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """trade-off, model-report: both over a stored model, and over one with a tenth of its rows."""
    trade_offs, reports = [], []
    for size in (count, count // 10):
        name = f"stored_{size}"
        first_build(lake, name, size)()
        project = user_project(lake.home / f"trade_off_{size}", _TRADE_OFF % name)
        trade_offs.append(partial(model_seconds, lake, project))
        reports.append(partial(seconds, partial(_report, lake, name)))

    smaller = f"over {count // 10:,}"
    pairs = in_pairs(trade_offs[0], trade_offs[1], rounds)
    yield Measure("trade-off", f"three bake times over {count:,} rows", smaller, pairs)
    yield Measure(
        "model-report", f"the report over {count:,} rows", smaller, in_pairs(reports[0], reports[1], 1)
    )


def _report(lake: Lake, name: str) -> None:
    with chdir(lake.home / name):
        if report.main(["--model", name, "--profiles-dir", str(lake.profiles), "--no-server"]):
            raise SystemExit("The report has failed.")
