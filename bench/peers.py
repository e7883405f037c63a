"""Compares runs with Spark's own sort, and with streaming_job.py, which must give the same verdicts and times."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial

from bench import streaming_job
from bench.arrivals import BAKE_SECONDS, COLUMNS
from bench.lake import Lake, seconds
from bench.measures import RULESETS, SEQUENCES, Measure, arrivals_table, fresh_run, in_pairs, plain_sort

SMALL = 1000


def against_sort(lake: Lake, count: int, rounds: int) -> Measure:
    """sort: a first run, from the arrivals table to the outlets."""
    arrivals = arrivals_table(lake, count, min(SEQUENCES, count // 100))
    pairs = in_pairs(fresh_run(lake, arrivals), plain_sort(lake, arrivals), rounds)
    return Measure("sort", f"a run over {count:,} messages", "the sort", pairs)


def against_streaming(lake: Lake, count: int, rounds: int) -> list[Measure]:
    """stream-small: successive batches, with held messages between them. stream-large: one first batch."""
    small = Measure("stream-small", f"a run over {SMALL:,} new messages", "the streaming job")
    arrivals = arrivals_table(lake, SMALL * (rounds + 3), 100)
    # The first two batches warm both sides up.
    small.pairs = [_batch(lake, "small", arrivals, SMALL * (turn + 1)) for turn in range(rounds + 2)][2:]
    large = Measure("stream-large", f"a run over {count:,} messages", "the streaming job")
    arrivals = arrivals_table(lake, count, count // 100)
    large.pairs = [_batch(lake, f"large_{turn}", arrivals, count) for turn in range(rounds)]
    return [small, large]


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
    own = run()
    job = seconds(
        partial(streaming_job.run, lake.spark, source, str(folder), BAKE_SECONDS * 10**6, clock * 10**6)
    )

    ours = sql(
        f"select intake, disposition, unix_micros(settled_at) from {schema}.resequencer__ledger"
        " where disposition in ('released', 'bypass')"
    )
    theirs = sql(f"select position, verdict, settled_us from delta.`{folder}/verdicts`")
    settled = ours.count()
    if not settled or settled != theirs.count() or not ours.exceptAll(theirs).isEmpty():
        raise SystemExit(f"The streaming job disagrees: {ours.exceptAll(theirs).take(3)}")
    print(f"    {settled:,} equal verdicts: run {own:.1f} s, job {job:.1f} s", flush=True)
    return own, job
