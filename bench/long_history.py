"""Small runs after a long history, beside the same runs after a short one. Rows that are selected together share their tables."""

import statistics
from collections.abc import Callable, Collection, Iterator
from functools import cached_property, partial
from pathlib import Path

from bench.feed import BY_NUMBER, BY_TIME, LONG, SHORT, SMALL, Feed, Model, Shape
from bench.jvm_job import jvm_job_seconds
from bench.lake import Lake
from bench.measures import Measure, in_pairs
from bench.running_state import check_stock, stock_of

ROWS = (
    "long-number", "long-status", "long-gaps", "long-idle", "long-accumulate", "long-late-commit", "long-old-copy", "long-view",
    "long-filter", "long-computed", "long-join", "long-job", "long-merge", "long-cte", "long-time",
    "long-ids", "long-short", "long-state", "long-runs", "long-baseline",
)  # fmt: skip
_TIMES_AS_LONG = 20
_TABLE = "{{ config(materialized='table', file_format='delta') }}"
_PLAIN_MERGE = """
{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='_position') }}
select *, row_number() over (partition by sender order by number, _position) as release_position
from %(view)s
{%% if is_incremental() %%}
where sender in (select sender from %(view)s where received_at > (select max(received_at) from {{ this }}))
{%% endif %%}
"""
_STATE = "{{ resequencer.latest_state('%s', key='sender', order_by=['number', '_position'], loaded_at='received_at', store='delta') }}"
_KEYS = Shape("id % 50000", "id div 50000 + 1", has_new_sequences=False)

Side = tuple[Feed, Model]


class LongHistory:
    """The rows, for a short history of `count` rows."""

    def __init__(self, lake: Lake, count: int, rounds: int, baseline: Path, feed: type[Feed] = Feed) -> None:
        self._lake, self._count, self._rounds, self._baseline = lake, count, rounds, baseline
        self._feed = feed
        self._after = f"after {_TIMES_AS_LONG * count:,} rows"

    def measure(self, chosen: Collection[str]) -> Iterator[Measure]:
        """Measure the chosen rows."""
        rows: dict[str, Callable[[str], Iterator[Measure]]] = {
            "long-number": lambda row: self._growth(row, "a small run", self._by_number),
            "long-status": partial(self._reader, "status_of_verdicts"),
            "long-gaps": partial(self._reader, "gaps_of_verdicts"),
            "long-idle": self._idle,
            "long-accumulate": self._accumulate,
            "long-late-commit": lambda row: self._growth(row, "a run with a late commit", self._by_number, Feed.late_commit),
            "long-old-copy": lambda row: self._growth(row, "a run with a copy of an old row", self._by_number, Feed.old_copy),
            "long-view": self._status_as_view,
            "long-filter": partial(self._edited_view, "a filter", "{}", "{} where sequence_number > 0"),
            "long-computed": partial(self._edited_view, "a computed load", "arrived_at", "timestamp(string(arrived_at))"),
            "long-join": partial(self._edited_view, "a join", "{}", "{} left join values ('s1') as vip(name) on name = sequence_id"),
            "long-job": self._against_job,
            "long-merge": self._against_merge,
            "long-cte": lambda row: self._edited(row, "a small run over a CTE", self._by_number, BY_NUMBER, as_cte=True),
            "long-time": lambda row: self._growth(row, "a small run with a time as sort_key", self._by_time),
            "long-ids": lambda row: self._edited(row, "the same with unique_ids=true", self._by_time, BY_TIME.replace("false", "true")),
            "long-short": lambda row: self._growth(row, "a small run over sequences of five rows", self._built("short", SHORT)),
            "long-state": self._state,
            "long-runs": self._many_runs,
            "long-baseline": self._against_baseline,
        }  # fmt: skip
        for row, measure in rows.items():
            if row in chosen:
                yield from measure(row)

    @cached_property
    def _by_number(self) -> list[Side]:
        return self._built("number", LONG)

    @cached_property
    def _by_time(self) -> list[Side]:
        return self._built("time", LONG, BY_TIME)

    def _feeds(self, name: str, shape: Shape) -> list[Feed]:
        sizes = {"long": _TIMES_AS_LONG * self._count, "short": self._count}
        return [self._feed(self._lake, f"{name}_{length}", size, shape) for length, size in sizes.items()]

    def _built(self, name: str, shape: Shape, order: str = BY_NUMBER) -> list[Side]:
        """The long and the short history, each with its model."""
        sides = [(feed, feed.model("ordered", order)) for feed in self._feeds(name, shape)]
        for _, model in sides:
            print(f"    built {model.table} in {model.run():.1f} s", flush=True)
        return sides

    def _in_turn(
        self, sides: list[Side], more: Callable[[Feed], str] | None = None
    ) -> list[tuple[float, float]]:
        long, short = (partial(_land_and_run, feed, model, more) for feed, model in sides)
        return in_pairs(long, short, self._rounds)

    def _growth(
        self, row: str, what: str, sides: list[Side], more: Callable[[Feed], str] | None = None
    ) -> Iterator[Measure]:
        pairs = self._in_turn(sides, more)
        for feed, model in sides:
            feed.check(model)
        yield Measure(row, f"{what}, {self._after}", f"after {self._count:,}", pairs)

    def _edited(
        self, row: str, what: str, sides: list[Side], order: str, as_cte: bool = False
    ) -> Iterator[Measure]:
        """The same models, continued with another call. No later row can use them."""
        edited = [(feed, model.with_text(feed.call(order, as_cte))) for feed, model in sides]
        yield from self._growth(row, what, edited)

    def _edited_view(self, what: str, old: str, new: str, row: str) -> Iterator[Measure]:
        for feed, _ in self._by_number:
            feed.define_view(old, new)
        yield from self._growth(row, f"a small run over a view with {what}", self._by_number)
        for feed, _ in self._by_number:
            feed.define_view()

    def _reader(self, macro: str, row: str) -> Iterator[Measure]:
        readers = [
            Model(
                self._lake,
                f"{feed.name}_{macro}",
                f"{_TABLE}{{{{ resequencer.{macro}('{model.table}', sequence='sender') }}}}",
            )
            for feed, model in self._by_number
        ]
        pairs = in_pairs(readers[0].run, readers[1].run, self._rounds)
        yield Measure(row, f"{macro} as a table, {self._after}", f"after {self._count:,}", pairs)

    def _status_as_view(self, row: str) -> Iterator[Measure]:
        readers = []
        for feed, model in self._by_number:
            view = Model(
                self._lake,
                f"{feed.name}_view",
                f"{{{{ resequencer.status_of_verdicts('{model.table}', sequence='sender') }}}}",
            )
            view.run()
            readers.append(Model(self._lake, f"{feed.name}_of_view", f"{_TABLE} select * from {view.table}"))
        pairs = in_pairs(readers[0].run, readers[1].run, self._rounds)
        yield Measure(row, f"reading the status as a view, {self._after}", f"after {self._count:,}", pairs)

    def _idle(self, row: str) -> Iterator[Measure]:
        feed, model = self._by_number[0]
        pairs = [
            pair[::-1] for pair in in_pairs(partial(_land_and_run, feed, model), model.run, self._rounds)
        ]
        if self._lake.spark.table(model.table).where("verdict = 'pending'").isEmpty():
            raise SystemExit("The model has no pending row.")
        yield Measure(row, f"a run with pending rows and no new row, {self._after}", "a small run", pairs)

    def _accumulate(self, row: str) -> Iterator[Measure]:
        def run(feed: Feed, model: Model, stock: Model) -> float:
            _land_and_run(feed, model)
            return stock.run()

        long, short = [(feed, model, stock_of(self._lake, model)) for feed, model in self._by_number]
        for *_, stock in (long, short):
            print(f"    built {stock.table} in {stock.run():.1f} s", flush=True)
        pairs = in_pairs(partial(run, *long), partial(run, *short), self._rounds)
        for _, model, stock in (long, short):
            check_stock(self._lake, model, stock)
        yield Measure(row, f"a small run of accumulate, {self._after}", f"after {self._count:,}", pairs)

    def _against_job(self, row: str) -> Iterator[Measure]:
        feed, model = self._by_number[0]

        def job() -> float:
            return jvm_job_seconds(self._lake, feed.table, self._lake.home / "long_job", feed.clock_us)

        print(f"    the job read the history in {job():.1f} s", flush=True)
        pairs = in_pairs(partial(_land_and_run, feed, model), job, self._rounds)
        yield Measure(row, f"a small run {self._after}", "the JVM job", pairs)

    def _against_merge(self, row: str) -> Iterator[Measure]:
        feed, model = self._by_number[0]
        plain = Model(self._lake, "plain_merge", _PLAIN_MERGE % {"view": feed.view})
        plain.run()
        pairs = in_pairs(partial(_land_and_run, feed, model), plain.run, self._rounds)
        yield Measure(row, f"a small run {self._after}", "a plain dbt merge", pairs)

    def _state(self, row: str) -> Iterator[Measure]:
        sides = [
            (feed, Model(self._lake, f"{feed.name}_state", _STATE % feed.view))
            for feed in self._feeds("changes", _KEYS)
        ]
        for _, model in sides:
            model.run()
        pairs = self._in_turn(sides)
        yield Measure(row, f"latest_state of 50,000 keys, {self._after}", f"after {self._count:,}", pairs)

    def _many_runs(self, row: str) -> Iterator[Measure]:
        """Runs 276 to 300 of one model, in turn with runs 8 to 32 of another. Each stretch has one upkeep."""
        sides = []
        for name, earlier_runs in (("many", 275), ("few", 7)):
            feed = Feed(self._lake, name, SMALL)
            model = feed.model("ordered")
            model.run()
            sides.append(partial(_land_and_run, feed, model))
            for _ in range(earlier_runs - 1):
                sides[-1]()
        many, few = zip(*in_pairs(sides[0], sides[1], 25, warm_up=0), strict=True)
        pair = (statistics.mean(many), statistics.mean(few))
        yield Measure(row, "the mean of runs 276 to 300", "of runs 8 to 32", [pair])

    def _against_baseline(self, row: str) -> Iterator[Measure]:
        feed = Feed(self._lake, "both", self._count)
        own, other = feed.model("own"), feed.model("other", checkout=self._baseline)
        pairs = in_pairs(own.build, other.build, self._rounds)
        yield Measure(f"{row}-first", f"a first {self._count:,} rows", "the baseline", pairs)
        pairs = in_pairs(partial(_land_and_run, feed, own), other.run, self._rounds)
        yield Measure(f"{row}-small", f"a small run after {self._count:,} rows", "the baseline", pairs)


def _land_and_run(feed: Feed, model: Model, more: Callable[[Feed], str] | None = None) -> float:
    feed.land(more=more(feed) if more else None)
    return model.run()
