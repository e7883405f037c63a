"""The manual's recipes equal plain loops, however the rows are cut into runs."""

import gzip
import json
import random
from decimal import Decimal
from itertools import groupby, pairwise

import pytest
from tests.oracle.recipes import RECIPES, balances, sessions
from tests.support.final_runs import assert_equal
from tests.support.manual import blocks, read
from tests.support.outside import UPLINKS, needs_outside_data
from tests.support.user_project import FILE_FORMAT, call, in_file_format

TEXTS = dict(
    zip(RECIPES, map(in_file_format, blocks(read("docs/model/accumulate.md"), "sql")[1:]), strict=True)
)
COLUMNS = (
    "account string, entry int, amount decimal(12, 2), action string, sent_at bigint, received_at bigint"
)
ACTIONS = ["open", "freeze", "thaw", "close", None]
ORDERS = {"numbers": {"number": "entry"}, "times": {"sort_key": ["sent_at", "entry"]}}
READS_SUMMARY = "__resequencer_summary version as of"
LONG = pytest.mark.long(part="standalone")


def drawn_rows(seed, longest):
    """Rows in arrival order, with times in milliseconds. Some are lost, late or copied."""
    draw, rows = random.Random(seed), []
    for account in range(12):
        sent_ms, length = draw.randrange(10**9), longest if account == 0 else draw.choice([1, 3, 16, 17, 60])
        for entry in range(1, length + 1):
            sent_ms += draw.choice([1000, 1_800_000, 1_800_001, 2 * 10**9 // length])
            amount = draw.choice([None, *[Decimal(draw.randint(-(10**9), 10**9)) / 100] * 9])
            row = (f"a{account}", entry, amount, draw.choice(ACTIONS), sent_ms)
            for _ in range(draw.choice([0, 2, *[1] * 18])):
                rows.append((*row, sent_ms + draw.choice([0, 0, 5000, 4_000_000, 10**8])))
    return sorted(rows, key=lambda row: row[-1])


def uplinks():
    with gzip.open(UPLINKS, "rt", encoding="utf-8") as lines:
        for row in map(json.loads, lines):
            payload = (row.get("decoded") or {}).get("payload") or {}
            temperature, action = payload.get("temperature"), ACTIONS[row["hotspots"][0]["channel"] % 5]
            amount = None if temperature is None else Decimal(temperature)
            yield row["devaddr"], row["fcnt"], amount, action, row["reported_at"], row["_timestamp"]


def assert_follows(user, recipe, rows):
    released = user.rows(
        "select * from {s}.ordered_entries where verdict = 'released' order by account, release_position"
    )
    wanted = []
    for _, group in groupby(released, lambda row: row.account):
        of_account = list(group)
        for row, state in zip(of_account, recipe(of_account), strict=True):
            wanted.append((row.account, row.release_position, row.entry, *state))
    found = user.rows(f"select account, release_position, entry, {RECIPES[recipe]} from {rows}")
    assert_equal(found, wanted, recipe.__name__)
    return len(wanted)


def follow_in_runs(user, rows, order, recipes, run_count, seed):
    """Some runs leave out the recipes, which then read two runs of the model at once."""
    draw, table = random.Random(seed), f"{user.schema}.entries"
    user.limit_upkeep(runs=3, later_rows=20)
    arguments = {"sequence": "account", "arrived_at": "received_at", "bake_time": "1h", "store": FILE_FORMAT}
    user.models(ordered_entries=call("resequence", repr(table), **arguments, **ORDERS[order]))
    user.models(**{recipe.__name__: TEXTS[recipe] for recipe in recipes})
    cuts = [0, *sorted(draw.sample(range(len(rows) // 10, len(rows)), run_count - 1)), len(rows)]
    for run, (first, last) in enumerate(pairwise(cuts), 1):
        frame = user.spark.createDataFrame(user.spark.sparkContext.parallelize(rows[first:last], 1), COLUMNS)
        times = [f"timestamp_millis({name}) as {name}" for name in frame.columns[-2:]]
        frame.selectExpr(*frame.columns[:-2], *times).write.format(FILE_FORMAT).saveAsTable(
            table, mode="append"
        )
        if 2 < run < run_count and draw.random() < 0.3:
            user.dbt("run", "--select", "ordered_entries")
            continue
        results = user.dbt("run")
        for recipe in recipes:
            count = assert_follows(user, recipe, f"{{s}}.{recipe.__name__}")
    assert count > len(rows) // 3
    assert all(READS_SUMMARY in one.node.compiled_code for one in results) == (FILE_FORMAT == "delta")

    # A view is read without the higher limit that a run sets on Spark 3.5.
    user.rows("reset spark.sql.analyzer.maxIterations")
    plain = user.compiled(*(TEXTS[recipe].replace(f" store={FILE_FORMAT!r},", "") for recipe in recipes))
    for recipe, query in zip(recipes, plain, strict=True):
        assert_follows(user, recipe, f"({query})")


@pytest.mark.parametrize(
    ("order", "recipes", "longest", "run_count"),
    [
        pytest.param("numbers", list(RECIPES), 1200, 2, id="numbers"),
        pytest.param("times", [sessions], 100, 3, id="times", marks=LONG),
        pytest.param("numbers", list(RECIPES), 300, 7, id="many_numbers", marks=LONG),
        pytest.param("times", list(RECIPES), 300, 5, id="many_times", marks=LONG),
        # The first pass sets its results aside after 4,096 parts.
        pytest.param("numbers", [balances], 150_000, 2, id="one_long", marks=LONG),
    ],
)
def test_incremental_recipes_equal_plain_loops(user, order, recipes, longest, run_count):
    follow_in_runs(user, drawn_rows(run_count, longest), order, recipes, run_count, seed=longest)


@LONG
@needs_outside_data
def test_incremental_recipes_follow_real_uplinks(user):
    follow_in_runs(user, list(uplinks()), "numbers", list(RECIPES), 4, seed=1)
