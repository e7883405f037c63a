"""Compares runs with Spark's own sort, and with streaming_job.py, which must give the same verdicts and times."""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from uuid import uuid4

from pyspark.sql import DataFrame, Row

from bench import streaming_job
from bench.arrivals import BAKE_SECONDS, COLUMNS
from bench.lake import Lake, seconds
from bench.macro import table_run
from bench.measures import (
    AS_OF_US,
    RULESETS,
    Measure,
    arrivals_table,
    fresh_run,
    in_rounds,
    plain_sort,
)

SMALL = 1000
LEDGER_VERDICTS = """
select intake, disposition, unix_micros(settled_at) from {schema}.resequencer__ledger where disposition in ('released', 'bypass')
"""


def against_peers(lake: Lake, count: int, rounds: int) -> Iterator[Measure]:
    """peers-sort, peers-macro, peers-ledger: the same rows, in the same Spark."""
    arrivals, folders = arrivals_table(lake, count, count // 100), []

    def job() -> float:
        folders.append(lake.home / uuid4().hex)
        return job_seconds(lake, arrivals, folders[-1], AS_OF_US)

    sides: dict[str, Callable[[], float]] = {
        "sort": plain_sort(lake, arrivals),
        "macro": table_run(lake, "ordered", arrivals),
        "ledger": fresh_run(lake, arrivals),
    }
    times = list(in_rounds({**sides, "job": job}, rounds))
    check_against_job(
        lake, "select position, verdict, unix_micros(settled_at) from macro.ordered", folders[-1]
    )
    check_against_job(lake, LEDGER_VERDICTS.format(schema="fresh"), folders[-1])
    for side in sides:
        pairs = [(one[side], one["job"]) for one in times]
        yield Measure(f"peers-{side}", f"the {side} over {count:,} rows", "the streaming job", pairs)


def against_streaming(lake: Lake, rounds: int) -> Measure:
    """stream: successive batches, with held messages between them."""
    arrivals = arrivals_table(lake, SMALL * (rounds + 3), 100)
    # The first two batches warm both sides up.
    pairs = [_batch(lake, "small", arrivals, SMALL * (turn + 1)) for turn in range(rounds + 2)][2:]
    return Measure("stream", f"a run over {SMALL:,} new messages", "the streaming job", pairs)


def _batch(lake: Lake, schema: str, arrivals: str, up_to: int) -> tuple[float, float]:
    """Land the arrivals up to about the given count, and return the seconds of both sides."""
    sql, source, folder = lake.spark.sql, f"source.stream_{schema}", lake.home / f"stream_{schema}"
    first = f"select arrived_at from {arrivals} order by arrived_at limit {up_to}"
    clock = sql(f"select unix_seconds(max(arrived_at)) from ({first})").collect()[0][0]
    sql(f"create table if not exists {source} ({COLUMNS}) using delta")
    sql(
        f"insert into {source} select * from {arrivals} where arrived_at <= timestamp_seconds({clock})"
        f" and position > (select coalesce(max(position), -1) from {source})"
    )
    run = partial(
        lake.run, source, schema, rulesets=RULESETS, as_of=datetime.fromtimestamp(clock, UTC).isoformat()
    )
    # New settings need one whole parse, which later runs skip.
    run("--select", "stg_resequencer__records")
    own, job = run(), job_seconds(lake, source, folder, clock * 10**6)
    check_against_job(lake, LEDGER_VERDICTS.format(schema=schema), folder)
    print(f"    run {own:.1f} s, job {job:.1f} s", flush=True)
    return own, job


def job_seconds(lake: Lake, source: str, folder: Path, clock_us: int) -> float:
    """Run the streaming job, which keeps its state and its verdicts in the folder."""
    return seconds(
        partial(streaming_job.run, lake.spark, source, str(folder), BAKE_SECONDS * 10**6, clock_us)
    )


def check_against_job(lake: Lake, verdicts: str, folder: Path) -> None:
    """Stop unless a query gives the job's verdicts and times."""
    ours = lake.spark.sql(verdicts)
    theirs = lake.spark.sql(f"select position, verdict, settled_us from delta.`{folder}/verdicts`")
    if ours.isEmpty() or _checksum(ours) != _checksum(theirs):
        own, other = ours.exceptAll(theirs).take(3), theirs.exceptAll(ours).take(3)
        raise SystemExit(f"The streaming job disagrees. Only we have {own}, and only the job has {other}.")


def _checksum(verdicts: DataFrame) -> list[Row]:
    """The number of rows and the sum of their hashes. Unlike a comparison of rows, they need no shuffle."""
    named = verdicts.toDF("position", "verdict", "settled_us")
    row_hash = "xxhash64(bigint(position), verdict, settled_us)"
    return list(named.selectExpr("count(*)", f"sum(cast({row_hash} as decimal(20)))").collect())
