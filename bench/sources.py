"""The cost of a Delta source's history, and of Avro values in a topic."""

from __future__ import annotations

import json
from functools import partial
from typing import Any

import pyarrow as pa
from deltalake import DeltaTable, write_deltalake
from tests.support.broker import broker_in

from bench.lake import Lake
from bench.measures import Measure, in_rounds

_FIELDS = [{"name": "sequence_number", "type": "long"}, {"name": "note", "type": "string"}]
_SCHEMA = json.dumps({"type": "record", "name": "Change", "fields": _FIELDS})


def after_many_commits(lake: Lake, rounds: int) -> Measure:
    """delta: a run over one new commit of 100 rows, after 1,000 commits and after 100. Nothing compacts them."""

    def run(commits: int) -> float:
        folder = lake.home / f"delta_{commits}"
        table = DeltaTable(folder) if folder.exists() else DeltaTable.create(folder, _rows(0).schema)
        for _ in range(1 if table.version() else commits):
            write_deltalake(table, _rows(table.version() + 1), mode="append")
        lake.dbt("run", schema=folder.name, landing={"format": "delta", "path": str(folder)})
        return lake.elapsed()

    sides = {str(commits): partial(run, commits) for commits in (1000, 100)}
    for side in sides.values():
        side()
    pairs = [(one["1000"], one["100"]) for one in in_rounds(sides, rounds)]
    return Measure("delta", "a run after 1,000 source commits", "one after 100", 1.2, pairs)


def _rows(number: int) -> Any:
    return pa.table({"sequence_id": [f"s{one}" for one in range(100)], "sequence_number": [number] * 100})


def avro_against_json(lake: Lake, count: int, rounds: int) -> Measure:
    """k-avro: a first run over framed Avro values, and one over the same values as JSON."""
    home = lake.home / "kafka_avro"
    home.mkdir()
    (home / "change.avsc").write_text(_SCHEMA)
    record = "struct(coalesce(id div 10000, 0) + 1 as sequence_number, sha2(string(id), 256) as note)"
    values = {"avro": f"concat(X'0000000001', to_avro({record}, '{_SCHEMA}'))", "json": f"to_json({record})"}
    with broker_in(home) as broker:
        for topic, value in values.items():
            broker.create(topic, 4)
            rows = lake.spark.range(count).selectExpr("concat('s', id % 10000) as key", f"{value} as value")
            rows.write.format("kafka").option("kafka.bootstrap.servers", broker.servers).save(topic=topic)

        def run(topic: str) -> float:
            lake.drop("topic")
            value = {"format": "avro", "schemas": {1: str(home / "change.avsc")}} if topic == "avro" else None
            lake.dbt("run", schema="topic", landing=broker.landing(subscribe=topic) | {"value": value})
            if lake.spark.table("topic.resequencer__released").count() != count:
                raise SystemExit(f"Not all messages of the topic {topic} were released.")
            return lake.elapsed()

        times = list(in_rounds({topic: partial(run, topic) for topic in values}, rounds))
    return Measure(
        "k-avro",
        f"one run over {count:,} Avro values",
        "JSON",
        1.3,
        [(one["avro"], one["json"]) for one in times],
    )
