"""An endless feed behind a staging view, and models that read it. Any stretch of the feed can be computed on its own."""

from dataclasses import dataclass
from pathlib import Path

from bench.arrivals import BAKE_TIME
from bench.lake import ROOT, Lake
from bench.macro import model_seconds, user_project

SMALL = 1_000
BY_NUMBER = "number='number'"
BY_TIME = "sort_key='sent_at', message_id='id', unique_ids=false"
_START_US, _STEP_US, _LONGEST_DELAY = 1_767_225_600_000_000, 10_000, 67_000

# A time is the count of the messages that were sent before it. `draw` decides a message's fate.
_ARRIVALS = f"""
    with sent as (
        select id, pmod(xxhash64(id), 10000) as draw, 7000 + pmod(xxhash64(id, 1), {_LONGEST_DELAY - 7000}) as delay
        from range({{earliest}}, {{end}})
    ),
    arrived as (
        select *, explode(case
            when draw < 5 then array()
            when draw < 205 then array(id + delay)
            when draw < 255 then array(id, id + delay div 10)
            else array(id + draw % 100)
        end) as time
        from sent
    )
    select
        time * 100000 + time - id as position,
        'm' || id as message_id,
        if({{is_new}}, 'n' || id, 's' || {{sequence}}) as sequence_id,
        if({{is_new}}, 1, {{number}}) as sequence_number,
        timestamp_micros({_START_US} + id * {_STEP_US}) as sent_at,
        timestamp_micros({_START_US} + time * {_STEP_US}) as arrived_at,
        rpad(sha2(string(id), 256), 100, '-') as body
    from arrived
    where time >= {{begin}} and time < {{end}}
"""
_VIEW = """
    select position as _position, message_id as id, sequence_id as sender, sequence_number as number, sent_at, arrived_at as received_at, body
    from {}
"""
_CALL = "{{ resequencer.resequence(%s, sequence='sender', arrived_at='received_at', bake_time='%s', store='%s', %s) }}"


@dataclass(frozen=True)
class Shape:
    """SQL over `id` for a message's sequence and number."""

    sequence: str
    number: str
    has_new_sequences: bool = True


LONG = Shape("id % 10000", "id div 10000 + 1")
SHORT = Shape("(id div 5000 * 1000 + id % 1000)", "id % 5000 div 1000 + 1")


class Feed:
    """100 messages per second. 2% are delayed beyond the bake time, 0.5% come twice, and 0.05% are lost.

    After the first `count` messages, 1% begin a new sequence.
    """

    store = "delta"

    def __init__(self, lake: Lake, name: str, count: int, shape: Shape = LONG) -> None:
        self.lake, self.name, self._shape, self._time = lake, name, shape, 0
        self._history = count
        self.table, self.view = f"source.{name}_raw", f"source.{name}"
        lake.spark.sql("create database if not exists source")
        self.land(count)
        self.define_view()

    def define_view(self, old: str = "", new: str = "") -> None:
        """Create the staging view, with one edit of its text."""
        query = _VIEW.replace(old, new).format(self.table)
        self.lake.spark.sql(f"create or replace view {self.view} as {query}")

    @property
    def clock_us(self) -> int:
        """A time that no arrival exceeds."""
        return _START_US + self._time * _STEP_US

    def land(self, count: int = SMALL, more: str | None = None) -> None:
        """Append the arrivals of the next `count` steps, and the rows of the query `more`."""
        begin, self._time = self._time, self._time + count
        query = self.arrivals(begin, self._time)
        rows = self.lake.spark.sql(f"({query}) union all ({more})" if more else query)
        rows = rows.coalesce(1) if count <= SMALL else rows
        rows.write.format(self.store).mode("append").saveAsTable(self.table)
        # The first reader of a new version pays for Delta's list of files. That should be no model's cost alone.
        self.lake.spark.table(self.table).where("position < 0").collect()

    def arrivals(self, begin: int, end: int) -> str:
        """A query of the arrivals between two steps."""
        earliest = max(begin - _LONGEST_DELAY, 0)
        shape = self._shape
        is_new = f"draw >= 9900 and id >= {self._history}" if shape.has_new_sequences else "false"
        return _ARRIVALS.format(
            earliest=earliest,
            begin=begin,
            end=end,
            sequence=shape.sequence,
            number=shape.number,
            is_new=is_new,
        )

    def old_copy(self) -> str:
        """A query of a copy of an early row, which arrives with the next load."""
        return self._copy_of(500, self.clock_us)

    def late_commit(self) -> str:
        """A query of a copy of a recent row, which has arrived five seconds before the stored ones."""
        return self._copy_of(self._time - SMALL, self.clock_us - 5 * 10**6)

    def _copy_of(self, time: int, arrived_us: int) -> str:
        return (
            f"select -{self._time}L, message_id, sequence_id, sequence_number, sent_at, timestamp_micros({arrived_us}), body"
            f" from ({self.arrivals(time, time + 100)} order by sent_at desc limit 1)"
        )

    def call(self, order: str, as_cte: bool = False) -> str:
        """The README's call over the view."""
        cte = f"with feed as (select * from {self.view}) " if as_cte else ""
        return cte + _CALL % (repr("feed" if as_cte else self.view), BAKE_TIME, self.store, order)

    def model(self, name: str, order: str = BY_NUMBER, checkout: Path = ROOT) -> Model:
        """A model of that call, with the macros of a checkout."""
        return Model(self.lake, f"{self.name}_{name}", self.call(order), checkout)

    def check(self, model: Model) -> None:
        """Stop unless the model has each row of the input once, with late rows and copies among them."""
        digest = "select count(*), sum(hash(_position)) from {}"
        sql = self.lake.spark.sql
        if sql(digest.format(model.table)).head() != sql(digest.format(self.view)).head():
            raise SystemExit("The model and its input have different rows.")
        if (
            sql(f"select distinct reason from {model.table} where reason in ('late', 'duplicate')").count()
            < 2
        ):
            raise SystemExit("The model has no late row or no copy.")


class IcebergFeed(Feed):
    """The same feed and models on Iceberg."""

    store = "iceberg"

    def define_view(self, old: str = "", new: str = "") -> None:
        """Create a temporary staging view, because Iceberg's catalog has no views."""
        self.view = self.name
        self.lake.spark.sql(_VIEW.replace(old, new).format(self.table)).createOrReplaceTempView(self.view)


class Model:
    """A project with one model."""

    def __init__(self, lake: Lake, name: str, text: str, checkout: Path = ROOT) -> None:
        self._lake, self.table = lake, f"macro.{name}"
        self._project = user_project(lake.home / name, text, checkout)

    def run(self) -> float:
        """The seconds in which dbt compiles and executes the model, with its hooks."""
        return model_seconds(self._lake, self._project)

    def with_text(self, text: str) -> Model:
        """This model after an edit."""
        (self._project / f"models/{self._project.name}.sql").write_text(text)
        return self

    def build(self) -> float:
        """The seconds of a first run."""
        for table in (self.table, f"{self.table}__resequencer_summary"):
            self._lake.spark.sql(f"drop table if exists {table}")
        return self.run()
