"""The cost of ingesting and ordering a topic of a real Kafka broker."""

from __future__ import annotations

from tests.support.broker import broker_in

from bench.lake import Lake, seconds
from bench.measures import Measure, in_rounds

PARTITIONS = 4
TOPIC = "bench"


def from_a_topic(lake: Lake, count: int, rounds: int) -> list[Measure]:
    """k, k-ingest: a first run over a topic, and its ingest alone, compared with Spark's read and write.

    The ingest is the model `resequencer__arrivals`.

    Raises:
        SystemExit: the run has not released every message.
    """
    home = lake.home / "kafka"
    home.mkdir()
    with broker_in(home) as broker:
        broker.create(TOPIC, PARTITIONS)
        broker.send_numbers(TOPIC, 0, count)

        def run() -> float:
            lake.drop("topic")
            taken = lake.dbt(
                "run", schema="topic", landing=broker.landing(subscribe=TOPIC), rulesets=[{"name": "all"}]
            )
            released = lake.spark.table("topic.resequencer__released").count()
            if released != count:
                raise SystemExit(f"Of {count:,} messages, {released:,} were released.")
            return taken

        def copy() -> None:
            broker.read(TOPIC).write.format("delta").mode("overwrite").save(str(home / "copy"))

        sides = {
            "run": run,
            "its ingest": lambda: lake.execution("resequencer__arrivals", "compile", "execute"),
            "read and write": lambda: seconds(copy),
        }
        times = [tuple(one.values()) for one in in_rounds(sides, rounds)]
    what, against = (
        f"{count:,} messages in {PARTITIONS} partitions of a topic",
        "Spark: read the topic, write",
    )
    return [
        Measure("k", f"one run over {what}", against, None, [(own, other) for own, _, other in times]),
        Measure("k-ingest", f"ingesting {what}", against, None, [(own, other) for _, own, other in times]),
    ]
