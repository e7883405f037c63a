"""The cost of mirroring one table from a growing log of Debezium's events."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

from bench.lake import ROOT, Lake, seconds
from bench.macro import model_seconds, user_project
from bench.measures import Measure, in_rounds

KEYS, CHANGES = 50_000, 1_000
_MODEL = """
{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='id') }}
{{ resequencer.latest_state(resequencer.debezium('%s', table='customers', key='id', columns={
    'id': 'int', 'name': 'text', 'email': 'text', 'balance': 'numeric(12,2)', 'born': 'date', 'updated_at': 'timestamptz', 'active': 'boolean'
}), loaded_at='load') }}
"""
_EVENTS = """
select {load} as load, to_json(struct(
    null as before,
    struct(
        int(id * 7919 % {keys}) as id, 'name ' || id as name, md5(string(id)) || '@example.org' as email,
        base64(unhex(lpad(hex(id), 8, '0'))) as balance, id % 20000 as born,
        date_format(timestamp_seconds(1767225600 + id), "yyyy-MM-dd'T'HH:mm:ssX") as updated_at, id % 2 = 0 as active
    ) as after,
    struct(
        '3.7.1.Final' as version, 'postgresql' as connector, 'shop' as name, 1767225600000 + id as ts_ms, 'false' as snapshot,
        'shop' as db, to_json(array(string(id * 100), string(id * 100 + 8))) as sequence, 'public' as schema, 'customers' as table,
        id as txId, id * 100 + 8 as lsn, null as xmin
    ) as source,
    null as transaction, 'u' as op, 1767225600100 + id as ts_ms, (1767225600100 + id) * 1000 as ts_us
), map('ignoreNullFields', 'false')) as value
from range({first}, {end})
"""
_NEWEST = """
select newest.* from (
    select max(struct(
        source.lsn, after.id, after.name, after.email,
        cast(bigint(conv(hex(after.balance), 16, 10)) * 0.01 as decimal(12, 2)) as balance,
        date_from_unix_date(after.born) as born, timestamp(after.updated_at) as updated_at, after.active
    )) as newest
    from {log}_copy
    lateral view inline(array(from_json(value, 'source struct<lsn bigint>,
        after struct<id int, name string, email string, balance binary, born int, updated_at string, active boolean>'))) event
    where load = {load}
    group by after.id
)
"""
_MERGE = """
merge into {log}_by_hand as old using ({newest}) as new on old.id = new.id
when matched and new.lsn > old.lsn then update set *
when not matched then insert *
"""


class _Mirror:
    """A log, its model and a hand-written copy. The methods return seconds."""

    def __init__(self, lake: Lake, name: str, count: int, checkout: Path = ROOT) -> None:
        self._lake, self._name, self._log, self._load, self._count = lake, name, f"default.{name}_log", 0, 0
        self._project = user_project(lake.home / name, _MODEL % self._log, checkout)
        self._land(count)

    def build(self) -> float:
        self._lake.spark.sql(f"drop table if exists macro.{self._name}")
        return model_seconds(self._lake, self._project)

    def build_by_hand(self) -> float:
        self._lake.spark.sql(f"drop table if exists {self._log}_by_hand")
        return self._by_hand("create table {log}_by_hand using delta as {newest}")

    def merge(self) -> float:
        self._land(CHANGES)
        return model_seconds(self._lake, self._project)

    def merge_by_hand(self) -> float:
        return self._by_hand(_MERGE)

    def check(self) -> None:
        digest = (
            "select count(*), bit_xor(xxhash64(id, name, email, balance, born, updated_at, active)) from "
        )
        tables = (f"macro.{self._name}", f"{self._log}_by_hand")
        own, other = (self._lake.spark.sql(digest + name).head() for name in tables)
        if own != other or not own[0]:
            raise SystemExit("The model and the merge gave different tables.")

    def _by_hand(self, statement: str) -> float:
        newest = _NEWEST.format(log=self._log, load=self._load)
        return seconds(partial(self._lake.spark.sql, statement.format(log=self._log, newest=newest)))

    def _land(self, count: int) -> None:
        self._load, self._count = self._load + 1, self._count + count
        events = _EVENTS.format(load=self._load, keys=KEYS, first=self._count - count, end=self._count)
        # The first reader of a commit also loads Delta's log, so each side has its own copy.
        for table in (self._log, f"{self._log}_copy"):
            self._lake.spark.sql(events).write.format("delta").mode("append").saveAsTable(table)


def mirror(lake: Lake, count: int, rounds: int, baseline: Path) -> Iterator[Measure]:
    """debezium-first, debezium-growth, debezium-merge: a first load, and small loads after a small load.

    With a baseline, two further rows compare the first and the small loads with that checkout.
    """
    short, long = _Mirror(lake, "short", count // 10), _Mirror(lake, "long", count)
    short.build()
    short.build_by_hand()
    builds = {"long": long.build, "merge": long.build_by_hand}
    merges = {"short": short.merge, "long": long.merge, "merge": long.merge_by_hand}
    if baseline != ROOT:
        before = _Mirror(lake, "before", count, baseline)
        builds["baseline"], merges["baseline"] = before.build, before.merge

    first = list(in_rounds(builds, rounds, warm_up=0))
    # The run after the first load reads that load again.
    _, *later = in_rounds(merges, rounds + 1, warm_up=0)
    long.check()
    first_load, small_load = f"a first load of {count:,} events", f"{CHANGES:,} events after {count:,}"
    for row, what, times, side, against in (
        ("first", first_load, first, "merge", "a hand-written one"),
        ("first-baseline", first_load, first, "baseline", "the baseline"),
        ("growth", small_load, later, "short", f"after {count // 10:,}"),
        ("merge", small_load, later, "merge", "a hand-written merge"),
        ("baseline", small_load, later, "baseline", "the baseline"),
    ):
        if side in times[0]:
            yield Measure(f"debezium-{row}", what, against, [(one["long"], one[side]) for one in times])
