"""The alternative that a user would write: a stateful Structured Streaming job with the bake-time rule.

Sequences start at 1. A message waits for lower numbers until its bake time ends. Missing numbers are then
skipped. Late messages and duplicates are bypassed.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import pandas as pd
from pyspark.sql import SparkSession
from pyspark.sql.streaming.state import GroupState, GroupStateTimeout

_MESSAGE = "arrived_us long, position long, number long, message_id string, body string"
_STATE = f"expected long, held array<struct<{_MESSAGE}>>"
_OUTPUT = f"{_MESSAGE}, verdict string, settled_us long, sequence_id string"


class Message(NamedTuple):
    """Messages sort in order of arrival."""

    arrived_us: int
    position: int
    number: int
    message_id: str
    body: str


@dataclass
class Sequence:
    """One sequence. `held` is in order of arrival, which is also the order of the deadlines."""

    bake_us: int
    expected: int = 1
    held: dict[int, Message] = field(default_factory=dict)
    settled: list[tuple[Any, ...]] = field(default_factory=list)

    def receive(self, message: Message) -> None:
        """Release, hold or bypass the next arrival."""
        self.advance(message.arrived_us)
        if message.number < self.expected or message.number in self.held:
            self.settled.append((*message, "bypass", message.arrived_us))
        else:
            self.held[message.number] = message
            self._release(message.arrived_us)

    def advance(self, clock_us: int) -> None:
        """Skip the gaps below each message whose bake time has ended."""
        while self.held:
            deadline_us = next(iter(self.held.values())).arrived_us + self.bake_us
            if deadline_us > clock_us:
                break
            self.expected = min(self.held)
            self._release(deadline_us)

    def _release(self, at_us: int) -> None:
        while self.expected in self.held:
            self.settled.append((*self.held.pop(self.expected), "released", at_us))
            self.expected += 1


def run(spark: SparkSession, source: str, folder: str, bake_us: int, clock_us: int) -> None:
    """Order the new rows of a Delta table up to a clock, and append the verdicts to `folder`/verdicts."""

    def order(key: Any, frames: Iterable[pd.DataFrame], state: GroupState) -> Iterator[pd.DataFrame]:
        expected, held = state.get if state.exists else (1, [])
        sequence = Sequence(bake_us, expected, {one.number: one for one in map(Message._make, held)})
        rows = (
            row
            for frame in frames
            for row in zip(*(frame[name].tolist() for name in Message._fields), strict=True)
        )
        for row in sorted(rows):
            sequence.receive(Message._make(row))
        sequence.advance(clock_us)
        state.update((sequence.expected, [tuple(one) for one in sequence.held.values()]))
        if sequence.held:
            # The next batch looks at the deadlines, even if it has no message of this sequence.
            state.setTimeoutDuration(1)
        if sequence.settled:
            names = [*Message._fields, "verdict", "settled_us", "sequence_id"]
            yield pd.DataFrame([(*one, key[0]) for one in sequence.settled], columns=names)

    session = spark.newSession()
    # Each partition has a state store, and Spark does not merge the partitions of a stream.
    session.conf.set("spark.sql.shuffle.partitions", spark.sparkContext.defaultParallelism)
    session.conf.set("spark.sql.streaming.noDataMicroBatches.enabled", "false")
    (
        session.readStream.table(source)
        .selectExpr(
            "sequence_id",
            "unix_micros(arrived_at) as arrived_us",
            "position",
            "sequence_number as number",
            "message_id",
            "body",
        )
        .groupBy("sequence_id")
        .applyInPandasWithState(order, _OUTPUT, _STATE, "append", GroupStateTimeout.ProcessingTimeTimeout)
        .writeStream.trigger(availableNow=True)
        .start(f"{folder}/verdicts", "delta", checkpointLocation=f"{folder}/checkpoint")
        .awaitTermination()
    )
