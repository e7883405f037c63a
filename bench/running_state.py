"""`accumulate` beside a consumer with a window sum, and over one long sequence. long_history.py times its small run."""

from collections.abc import Collection, Iterator

from bench.feed import LONG, Feed, Model, Shape
from bench.lake import Lake
from bench.measures import Measure, in_pairs

ROWS = ("accumulate-window", "accumulate-single")
_ACCUMULATE = """
{{ resequencer.accumulate(
    '%s', sequence='sender', store='delta',
    initial={'stock': 'bigint(0)', 'is_low': 'false'},
    step={'stock': 'greatest(previous.stock + row._position %% 19 - 9, 0)', 'is_low': 'state.stock < 5'}
) }}
"""
_WINDOW = """
{{ config(materialized='incremental', file_format='delta', incremental_strategy='append') }}
select *, sum(_position %% 19 - 9) over (partition by sender order by release_position rows unbounded preceding) as stock
from ({{ resequencer.new_releases('%s') }})
"""
# A sum that never falls below zero is the plain sum, less its lowest value so far.
_DIFFERENCES = """
    select count_if(not stock <=> total - least(lowest, 0)), count(*) - (select count(release_position) from {model})
    from (select *, min(total) over earlier as lowest from (select *, sum(_position % 19 - 9) over earlier as total from {stock} {window}) {window})
"""
_EARLIER = "window earlier as (partition by sender order by release_position rows unbounded preceding)"
_SINGLE = Shape("0", "id + 1", has_new_sequences=False)


def stock_of(lake: Lake, model: Model) -> Model:
    """The manual's model of a stock, over a model of final verdicts."""
    return Model(lake, model.table.replace("macro.", "stock_of_"), _ACCUMULATE % model.table)


def check_stock(lake: Lake, model: Model, stock: Model) -> None:
    """Stop unless the stock has each released row, with the value that two windows give."""
    query = _DIFFERENCES.format(model=model.table, stock=stock.table, window=_EARLIER)
    if lake.spark.sql(query).head() != (0, 0):
        raise SystemExit("The stock is wrong.")


def first_builds(lake: Lake, chosen: Collection[str], count: int, rounds: int) -> Iterator[Measure]:
    """Measure the chosen rows."""
    if "accumulate-window" in chosen:
        model = _ordered(lake, "moves", count, LONG)
        stock, window = stock_of(lake, model), Model(lake, "window_sum", _WINDOW % model.table)
        pairs = in_pairs(stock.build, window.build, rounds)
        check_stock(lake, model, stock)
        yield Measure(
            "accumulate-window", f"accumulate over {count:,} rows", "a consumer with a window sum", pairs
        )
    if "accumulate-single" in chosen:
        long, short = (_ordered(lake, f"single_{size}", size, _SINGLE) for size in (2 * count, count // 5))
        stock = stock_of(lake, long)
        pairs = in_pairs(stock.build, stock_of(lake, short).build, rounds)
        check_stock(lake, long, stock)
        yield Measure("accumulate-single", f"one sequence of {2 * count:,} rows", f"of {count // 5:,}", pairs)


def _ordered(lake: Lake, name: str, count: int, shape: Shape) -> Model:
    model = Feed(lake, name, count, shape).model("ordered")
    model.run()
    return model
