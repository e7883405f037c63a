"""The advice for a model of `resequence`, on data frames with its stored columns."""

from __future__ import annotations

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from pyspark.sql import DataFrame, SparkSession
from tests.support.manual import blocks, read
from tests.unit.ledger import Ledger
from tests.unit.ledger import spark as spark

from resequencer.advice.on_spark.lateness import lateness_by_ruleset
from resequencer.advice.on_spark.of_ledger import ledger_arrivals
from resequencer.advice.on_spark.of_model import model_advice, model_arrivals, model_tables

STORED = (
    "verdict string, reason string, release_position long, _number long, _arrived_us long, _start long, _run long,"
    " _last_run string, _last_number long, _row_key string"
)
# Number, second, verdict and reason. 3 is 90 s late. After 20, the counter restarts, and fills the lost 7.
ROWS = [
    *((number, 60 * number, "released", None) for number in range(1, 21) if number not in (3, 7)),
    (3, 330, "bypass", "late"),
    *(
        (number, 1200 + 60 * number, "bypass", "late" if number == 7 else "duplicate")
        for number in range(1, 11)
    ),
]


def stored(number: int, second: int, verdict: str, reason: str | None, run: int = 1) -> tuple[Any, ...]:
    facts = json.dumps(
        {"definition": {"sequence": 207136304}, "bake_us": 5_000_000, "clock_us": run * 2000_000_000}
    )
    return "a", verdict, reason, None, number, second * 1_000_000, 1, run, facts, None, f"{run}-A-{second}"


def verdicts(spark: SparkSession, rows: list[tuple[Any, ...]], prefix: str = "") -> DataFrame:
    columns = ", ".join(prefix + column.strip() for column in STORED.split(","))
    return spark.createDataFrame(rows, f"order_id string, {columns}")


def test_the_model_and_the_ledger_leave_out_the_same_rows(spark: SparkSession) -> None:
    ledger = Ledger()
    for row in ROWS:
        ledger.add("a", *row)
    ledger.add("a", 21, 2000, arrived=1900)
    rows = [*(stored(*row) for row in ROWS), stored(21, 2000, "released", None, run=2)]
    rows += [stored(30, 9000, "pending", "after_clock"), stored(40, 1, "failure", "invalid_key")]
    of_model = model_arrivals(verdicts(spark, rows, "my_"), ["order_id"], "my_", "orders")
    (found,) = lateness_by_ruleset(of_model).collect()
    assert [found] == lateness_by_ruleset(ledger_arrivals(ledger.frame(spark))).collect()
    assert (found["sample_size"], found["max_ms"], found["landed_late_count"]) == (19, 90_000, 1)
    assert (found["restarted_sequences"], found["messages_after_restarts"]) == (1, 10)


def test_the_model_in_the_manual_gives_the_public_columns(spark: SparkSession) -> None:
    class Dbt:
        def config(self, **_: Any) -> None: ...

        def ref(self, name: str) -> DataFrame:
            return {"ordered_versions": verdicts(spark, [stored(*row) for row in ROWS])}[name]

    names: dict[str, Any] = {}
    exec(blocks(read("docs/optional/advice.md"), "python")[0], names)
    advice = names["model"](Dbt(), spark)
    assert advice.dtypes == contract("resequencer__bake_time_advice")
    (row,) = advice.collect()
    assert (row["sample_size"], row["restarted_sequences"], row["exceeds_history"]) == (19, 1, False)


def test_rows_before_a_deleted_one_and_another_sequence_do_not_count(spark: SparkSession) -> None:
    rows = [stored(number, 10 * number, "released", None) for number in (1, 5, 7, 8)]
    rows = [(*row[:3], position, *row[4:]) for row, position in zip(rows, (1, 5, 6, 7), strict=True)]
    kept = model_arrivals(verdicts(spark, rows), "order_id", "", "orders")
    assert sorted(row["number"] for row in kept.collect()) == [7, 8]
    with pytest.raises(ValueError, match="sequence is None"):
        model_advice(verdicts(spark, rows), None)


def test_advice_per_sender_is_never_below_a_free_wait_and_becomes_a_seed(spark, tmp_path, monkeypatch):
    """Every tenth row of `slow` is a minute late, and that of `quick` a second. Runs are 2,000 s apart."""
    rows = [
        (sender, *stored(number, 2 * number + delay * (number % 10 == 0), "released", None, 1 + number // 1000)[1:])
        for sender, delay in {"slow": 62, "quick": 3}.items()
        for number in range(1, 3000)
    ]  # fmt: skip
    advice = model_advice(verdicts(spark, rows), "order_id", group_by="order_id").localCheckpoint()
    found = {row["order_id"]: row for row in advice.collect()}
    assert (found["quick"]["basis"], found["quick"]["advised_ms"]) == ("run_interval", 20_000)
    assert found["quick"]["predicted_late_rate"] == 0
    assert (found["slow"]["basis"], found["slow"]["advised_ms"] // 10_000) == ("empirical", 6)

    (tmp_path / "seeds").mkdir()
    monkeypatch.chdir(tmp_path)
    session = SimpleNamespace(table={"shop.advised_bake_time": advice}.get)
    exec(blocks(read("docs/optional/advice.md"), "python")[1], {"spark": session})
    assert {"order_id,bake_time_ms", "quick,20000"} < set(Path("seeds/bake_times.csv").read_text().split())
    with pytest.raises(ValueError, match="Use columns of the sequence"):
        model_advice(verdicts(spark, rows), "order_id", group_by="site")


def test_the_advice_orders_by_all_parts_of_a_key(spark):
    keys = ["struct(0 as part_1, '10' as part_2)", "struct(0 as part_1, '9' as part_2)"]
    first, second = (
        verdicts(spark, [stored(0, place, "released", None)]).selectExpr("*", f"{key} as _sort_key")
        for place, key in enumerate(keys)
    )
    (found,) = lateness_by_ruleset(model_arrivals(first.union(second), "order_id", "", "orders")).collect()
    assert found["max_ms"] == 1000


def contract(model: str) -> list[tuple[str, str]]:
    (described,) = yaml.safe_load(read(f"models/advice/{model}.yml"))["models"]
    return [(column["name"], column["data_type"]) for column in described["columns"]]


@pytest.mark.long(part="oracle")
def test_an_empty_model_has_the_public_tables(spark: SparkSession) -> None:
    tables = model_tables(verdicts(spark, []), None)
    for name in filter(lambda name: name.startswith("resequencer__"), tables):
        assert tables[name].dtypes == contract(name)
    (row,) = tables["resequencer__bake_time_advice"].collect()
    assert (row["basis"], row["advised_ms"], row["exceeds_history"]) == ("too_little_data", None, False)


@pytest.mark.long(part="oracle")
def test_advice_beyond_the_history_is_flagged(spark: SparkSession) -> None:
    """Lateness has a heavy tail within 20 minutes, and the target needs a fitted one."""
    rows = [
        (
            str(sender),
            *stored(number, 0, "released", None)[1:5],
            int(second * 1e6),
            *stored(1, 0, "", None)[6:],
        )
        for sender in range(2000)
        for late in [1000 / (1 + sender * 761 % 2000) ** 0.9]
        for begin in [sender * 0.6 * (1 - late / 1200)]
        for number, second in [(2, begin), (1, begin + late)]
    ]
    (row,) = model_advice(verdicts(spark, rows), "order_id", target_late_rate=0.0002).collect()
    assert (row["basis"], row["exceeds_history"]) == ("fitted_tail", True)
    assert row["advised_ms"] > 1_200_000


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"prefix": "my_"}, "no column my_verdict"),
        ({"target_late_rate": 5}, "target_late_rate is 5"),
        ({"late_cost": 20}, "wait_cost is None"),
    ],
)
def test_a_wrong_argument_is_named(spark: SparkSession, arguments: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        model_advice(verdicts(spark, []), "order_id", **arguments)
