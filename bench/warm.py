"""Runs workloads on the warm Spark of any checkout, for releases.py.

It starts in that checkout, with that checkout's adapter. Each line of input names a workload, and each line
of output gives its seconds without dbt's parse.
"""

import sys
from contextlib import redirect_stdout
from pathlib import Path
from typing import Any

from bench.arrivals import SUBSCRIPTIONS, generate, messages
from bench.lake import BOX, Lake
from bench.measures import AS_OF, RULESETS

# 10,000 sequences. 2% of the messages are late, and 0.05% are lost.
_ARRIVALS = """
    select monotonically_increasing_id() as position, * from (
        select
            'm' || id as message_id,
            's' || id % 10000 as sequence_id,
            id div 10000 + 1 as sequence_number,
            timestamp_seconds(1767225600 + sequence_number * 10 + rand(1) * 30 + if(rand(2) < 0.02, 200, 0)) as arrived_at,
            rpad(sha2(string(id), 256), 100, '-') as body
        from range({count})
        where rand(3) > 0.0005
        order by arrived_at
    )
"""


class Workloads:
    """Each public method runs once, and returns its seconds."""

    def __init__(self, home: Path, count: int) -> None:
        self._lake, self._count, self._batches = Lake(home, Path.cwd(), Path.cwd()), count, 0
        self._continued = 0
        self._lake.spark.sql("create database source")

    def small(self) -> float:
        """1,000 further messages."""
        generate(self._lake.spark, "source.small", 100, 10, first=10 * self._batches + 1)
        self._batches += 1
        self._lake.run("source.small", "small", rulesets=RULESETS, as_of=AS_OF)
        return self._lake.elapsed()

    def continued(self) -> float:
        """1,000 further messages after a large table, with the default clock and lookback."""
        spark, length = self._lake.spark, max(self._count // 1000, 1)
        if not self._continued:
            generate(spark, "source.continued", 1000, length)
            self._lake.run("source.continued", "continued", rulesets=RULESETS)
        self._continued += 1
        generate(spark, "source.continued", 1000, 1, first=length + self._continued)
        self._lake.run("source.continued", "continued", rulesets=RULESETS)
        return self._lake.elapsed()

    def large(self) -> float:
        """A first run over a table."""
        return self._first_run("large", _ARRIVALS.format(count=self._count), rulesets=RULESETS)

    def acknowledged(self) -> float:
        """The same, with an outcome for each released message."""
        outcomes, spark = self._lake.home / "outcomes", self._lake.spark
        if not spark.catalog.databaseExists("large"):
            self.large()
        spark.table("large.resequencer__released").selectExpr(
            "message_id", "'delivered' as outcome", "released_at + interval 1 second as at"
        ).write.parquet(str(outcomes), "ignore")
        return self._first_run(
            "acknowledged",
            _ARRIVALS.format(count=self._count),
            rulesets=[{**RULESETS[0], "delivery": "acknowledged"}],
            deliveries={"format": "parquet", "path": str(outcomes)},
        )

    def routed(self) -> float:
        """Routing to 10 subscriptions."""
        return self._first_run(
            "routed", messages(0, self._count), "--select", f"+{BOX}", subscriptions=SUBSCRIPTIONS
        )

    def _first_run(self, name: str, query: str, *arguments: str, **settings: Any) -> float:
        self._lake.spark.sql(f"create table if not exists source.{name} using delta as {query}")
        self._lake.drop(name)
        self._lake.run(f"source.{name}", name, *arguments, as_of=AS_OF, **settings)
        return self._lake.elapsed()


if __name__ == "__main__":
    with redirect_stdout(sys.stderr):
        workloads = Workloads(Path(sys.argv[1]), int(sys.argv[2]))
        for line in sys.stdin:
            print(getattr(workloads, line.strip())(), file=sys.__stdout__, flush=True)
