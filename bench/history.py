"""How the cost of a run grows with the history of the lake and of its source."""

import json
import os
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pyarrow as pa
from deltalake import DeltaTable, write_deltalake

from bench.arrivals import SUBSCRIPTIONS, acknowledge, generate, messages
from bench.lake import BOX, Lake
from bench.measures import AS_OF, RULESETS, SEQUENCES, Measure, in_pairs

NEW_MESSAGES = 10_000
DAY_SECONDS = 86_400


def after_history(
    lake: Lake, count: int, rounds: int, *, acknowledged: bool = False, times: int | None = None
) -> Measure:
    """history: new arrivals after a long history, and after a short one. Equally many sequences are open.

    With `acknowledged`, the last message of each sequence waits for an outcome. Each run reads the outcomes
    of 10,000 sequences, and the next message of each. With `times`, the long history is so many times as long.
    """
    sequences = min(SEQUENCES, count // 100)
    short_length = count // sequences // times if times else 1
    lake.spark.sql("create database if not exists source")
    numbers = {}
    settings: dict[str, dict[str, Any]] = {}
    for size, length in (("long", count // sequences), ("short", short_length)):
        lake.drop(f"after_{size}")
        lake.spark.sql(f"drop table if exists source.{size}")
        generate(lake.spark, f"source.{size}", sequences, length)
        settings[size] = {"rulesets": RULESETS}
        if acknowledged:
            outcomes = lake.home / f"outcomes_{size}"
            settings[size] = acknowledged_settings(outcomes)
            acknowledge(lake.spark, f"source.{size}", outcomes, to=length - 1)
        lake.run(f"source.{size}", f"after_{size}", as_of=AS_OF, **settings[size])
        numbers[size] = length

    def more(size: str) -> Callable[[], float]:
        def run() -> float:
            numbers[size] += 1
            new = min(NEW_MESSAGES, sequences)
            if acknowledged:
                before = numbers[size] - 1
                acknowledge(lake.spark, f"source.{size}", lake.home / f"outcomes_{size}", before, before, new)
            generate(lake.spark, f"source.{size}", new, 1, first=numbers[size])
            lake.run(f"source.{size}", f"after_{size}", as_of=AS_OF, **settings[size])
            return lake.elapsed()

        return run

    return Measure(
        "history-acknowledged" if acknowledged else "history-table" if times else "history",
        f"{NEW_MESSAGES:,} new arrivals{' and acknowledgements' if acknowledged else ''} after {count:,}",
        f"the same after {sequences * short_length:,}",
        in_pairs(more("long"), more("short"), rounds, warm_up=2),
    )


def acknowledged_settings(folder: Path) -> dict[str, Any]:
    """The settings of a run that takes outcomes of deliveries from a folder, and waits for each."""
    return {
        "rulesets": [dict(ruleset, delivery="acknowledged") for ruleset in RULESETS],
        "deliveries": {"format": "parquet", "path": str(folder)},
    }


def after_routed(lake: Lake, count: int, rounds: int) -> Measure:
    """history-routed: new messages after `count` routed ones, and after a hundredth. No reference is open."""
    spark, few = lake.spark, max(count // 100, 1)
    spark.sql("create database if not exists source")
    rows = [(one["name"], json.dumps(one["match"]), None) for one in SUBSCRIPTIONS]
    subscriptions = spark.createDataFrame(rows, "name string, match string, delivery string")
    subscriptions.write.format("delta").saveAsTable("source.subscriptions")

    def route(schema: str, new: int) -> float:
        table = f"source.{schema}"
        first = spark.table(table).count() if spark.catalog.tableExists(table) else 0
        spark.sql(messages(first, new)).write.format("delta").mode("append").saveAsTable(table)
        lake.run(
            table,
            schema,
            "--select",
            f"+{BOX}",
            subscriptions={"relation": "source.subscriptions"},
            as_of=AS_OF,
        )
        return lake.elapsed()

    route("routed_long", count)
    route("routed_short", few)
    long, short = (partial(route, schema, NEW_MESSAGES) for schema in ("routed_long", "routed_short"))
    what = f"{NEW_MESSAGES:,} new messages after {count:,} routed"
    return Measure(
        "history-routed", what, f"the same after {few:,}", in_pairs(long, short, rounds, warm_up=2)
    )


def after_many_commits(lake: Lake, rounds: int) -> Measure:
    """history-delta: a run over one new commit of 100 rows, after 1,000 commits and after 100. Nothing compacts them."""

    def run(commits: int) -> float:
        folder = lake.home / f"delta_{commits}"
        table = DeltaTable(folder) if folder.exists() else DeltaTable.create(folder, _rows(0).schema)
        for _ in range(1 if table.version() else commits):
            write_deltalake(table, _rows(table.version() + 1), mode="append")
        lake.dbt("run", schema=folder.name, landing={"format": "delta", "path": str(folder)})
        return lake.elapsed()

    run(1000)
    run(100)
    pairs = in_pairs(partial(run, 1000), partial(run, 100), rounds)
    return Measure("history-delta", "a run after 1,000 source commits", "one after 100", pairs)


def _rows(number: int) -> Any:
    return pa.table({"sequence_id": [f"s{one}" for one in range(100)], "sequence_number": [number] * 100})


def after_many_files(lake: Lake, count: int, rounds: int) -> Measure:
    """history-files: a run with nothing new among `count` files, and among a tenth as many."""

    def run(folder: Path) -> float:
        landing = {"format": "json", "path": str(folder)}
        lake.dbt("run", schema=folder.name, landing=landing, rulesets=RULESETS, as_of=AS_OF)
        return lake.elapsed()

    def already_read(files: int) -> Callable[[], float]:
        folder = lake.home / f"files_{files}"
        folder.mkdir()
        for number, record in enumerate(_records(files)):
            (folder / f"{number}.json").write_text(f"{json.dumps(record)}\n")
        print(f"    first run over {files:,} files: {run(folder):.0f} s", flush=True)
        released = lake.spark.table(f"{folder.name}.resequencer__released").count()
        if released != files:
            raise SystemExit(f"{released:,} of {files:,} records are released")
        return partial(run, folder)

    pairs = in_pairs(already_read(count), already_read(count // 10), rounds)
    return Measure("history-files", f"nothing new among {count:,} files", f"among {count // 10:,}", pairs)


def _records(count: int) -> Iterator[dict[str, Any]]:
    """Sequences of 100 messages, with each pair of neighbours swapped."""
    for number in range(count):
        yield {
            "message_id": f"m{number}",
            "sequence_id": f"s{number // 100}",
            "sequence_number": (number % 100 ^ 1) + 1,
            "arrived_at": f"2026-02-01T00:00:{number % 100 // 2:02}Z",
            "body": "x",
        }


def soak(lake: Lake, runs: int) -> list[dict[str, Any]]:
    """Many runs on endless sequences with lost messages. Returns seconds and files per run.

    Delta keeps a replaced data file for an hour after the time in its log. So the number of files can only
    level off in a soak that takes longer than that.
    """
    landing = lake.home / "landing_soak"
    landing.mkdir()
    figures = []
    for number in range(1, runs + 1):
        records = [
            {"sequence_id": f"s{s}", "sequence_number": 20 * number + i, "arrived_at": f"2026-01-{1 + number // 1440:02}T{number // 60 % 24:02}:{number % 60:02}:{i:02}Z"}
            for s in range(20) for i in range(20) if (i + number + s) % 7
        ]  # fmt: skip
        (landing / f"{number:04}.json").write_text("".join(json.dumps(record) + "\n" for record in records))
        clock = f"2026-01-{1 + number // 1440:02}T{number // 60 % 24:02}:{number % 60:02}:59Z"
        started = time.perf_counter()
        lake.dbt(
            "run", schema="soak", landing={"format": "json", "path": str(landing)}, as_of=clock,
            rulesets=[{"name": "soak", "bake_time": "30s"}], retain="32m", keep_versions="0s", tidy_every=8,
            max_skipped_ranges=50,
        )  # fmt: skip
        taken = time.perf_counter() - started
        warehouse = Path(str(lake.spark.conf.get("spark.sql.warehouse.dir")).removeprefix("file:"))
        files = [
            path for path in (warehouse / "soak.db").rglob("*") if path.is_file() and path.suffix != ".crc"
        ]
        figures.append({"run": number, "seconds": round(taken, 2), "files": len(files)})
        # Delta removes the log entries of past days by file modification time, so age the files.
        for path in files:
            written = path.stat().st_mtime - DAY_SECONDS
            os.utime(path, (written, written))
        if number % 10 == 0:
            print(f"    run {number}: {taken:.1f} s, {len(files)} files", flush=True)
    return figures
