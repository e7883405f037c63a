"""The summary changes no result, whatever happens to it and to the model.

Outside a build, a model compiles to a query that reads neither a summary nor a proof. Each run must give that query's rows.
"""

import json
import random
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest
from tests.oracle.simulator import newest_clocks
from tests.support.final_runs import SECOND, VERDICTS, assert_equal, tables_after_runs
from tests.support.plain_sequences import COLUMNS, RULES, SHOWN
from tests.support.sorted_runs import by_the_oracle
from tests.support.user_project import FILE_FORMAT, call

pytestmark = pytest.mark.skipif(FILE_FORMAT != "delta", reason="Only a Delta model has a summary.")

ARGUMENTS = {
    "sequence": "id",
    "arrived_at": "timestamp_seconds(second)",
    "tiebreak": "place",
    "store": "delta",
}
BY_TIME = {"sort_key": "timestamp_seconds(n)", "message_id": "message", "bake_time": "2s"}
CALLS = {
    "numbers": RULES["both"] | {"number": "n"},
    "auto": RULES["auto"] | {"number": "n", "bake_time": "3s", "strict_bake_time": True},
    "times": BY_TIME | {"unique_ids": False},
    "ids": BY_TIME | {"unique_ids": True},
}
SECONDS_PER_RUN = 8
LIMITS = {"runs": 2, "later_rows": 3, "recent_rows": 25}
AS_TABLE = "{{ config(materialized='table') }}"
OF_MODEL = "place, verdict, reason, settled_at, release_position, lateness_ms, _arrived_us, _last_number"
READS_SUMMARY = "__resequencer_summary version as of"
KILLS = ("leave_behind", "interrupt")
STEPS = [
    "drop", "leave_behind", "interrupt", "halve", "optimize", "race", "restore", "refresh", "clone",
    "judge_again", "erase", "delete_rows", "merge_by_hand", "delete_old_rows",
]  # fmt: skip


def draw_runs(seed, name, count):
    """The rows that land before each run. Numbers are lost, late and copied, and some loads commit late."""
    draw, runs, has_times = (
        random.Random(f"{seed}{name}"),
        [[] for _ in range(count)],
        "sort_key" in CALLS[name],
    )
    for sequence in range(40):
        begin, length = draw.randrange(count * SECONDS_PER_RUN // 2), draw.choice([3, 6, 12, 40])
        for n in range(1, length + 1):
            is_last = draw.random() < (0.7 if n == length else 0.01)
            total = draw.choice([length, length - 1]) if draw.random() < 0.04 else None
            for copy in range(draw.choice([0, 1, 1, 1, 1, 1, 1, 2, 3])):
                second = begin + n + draw.choice([0, 0, 0, 0, 1, 2, 9, 25]) + copy * draw.choice([0, 3, 20])
                run = second // SECONDS_PER_RUN + (draw.random() < 0.03)
                number, flag = (begin + n) // 2 * 2 if has_times else n, is_last and draw.random() < 0.9
                if run < count:
                    place = sum(map(len, runs))
                    runs[run].append((place, f"s{sequence}", number, second, flag, total, f"m{n}"))
    return runs


class History:
    """A model and its input, with what the oracle needs to know about them."""

    def __init__(self, user, name, seed, count):
        self.user, self.name, self.draw = user, name, random.Random(seed)
        self.table = f"{user.schema}.{name}"
        self.input, self.summary = f"{self.table}_input", f"{self.table}__resequencer_summary"
        self.unlanded, self.runs, self.edited = draw_runs(seed, name, count), [], set()
        self.undone_runs, self.has_deleted_rows, self.version = 0, False, None
        user.rows(f"create table {self.input} ({COLUMNS}, message string) using delta")
        user.models(**{name: call("resequence", repr(self.input), **ARGUMENTS | CALLS[name])})
        self.readers = {"status_of_verdicts": "sequence_status"}
        self.readers |= {"gaps_of_verdicts": "missing_numbers"} if "number" in CALLS[name] else {}
        for macro in self.readers:
            user.models(
                **{
                    f"{name}_{macro}": AS_TABLE
                    + call(macro, f"ref('{name}')", sequence="id", sort_key=CALLS[name].get("sort_key"))
                }
            )

    def land(self):
        if self.runs:
            self.version = self.user.rows(f"describe history {self.table} limit 1")[0].version
        rows = self.unlanded.pop(0)
        self.user.spark.createDataFrame(rows, f"{COLUMNS}, message string").coalesce(1).write.insertInto(
            self.input
        )
        kept, self.undone_runs = len(self.runs) - self.undone_runs, 0
        self.runs = [*self.runs[:kept], sorted(rows + [row for run in self.runs[kept:] for row in run])]

    def operation(self, name, **arguments):
        self.user.dbt(
            "run-operation", f"resequencer.{name}", "--args", json.dumps(arguments | {"model": self.name})
        )

    def edited_sequence(self):
        """A sequence with several released rows and further ones to come. The oracle does not follow it from now on."""
        rows = self.user.rows(
            f"select id from {self.table} group by id having count(release_position) > 2 order by id"
        )
        coming = {row[1] for row in self.unlanded[0]} - self.edited
        sequence = self.draw.choice([row.id for row in rows if row.id in coming])
        self.edited.add(sequence)
        return sequence

    def drop(self):
        self.user.rows(f"drop table if exists {self.summary}")

    def halve(self):
        self.user.rows(f"delete from {self.summary} where hash(sequence_key) % 2 = 0")

    def optimize(self):
        for table in (self.input, self.table):
            self.user.rows(f"optimize {table}")

    def restore(self):
        self.user.rows(f"restore table {self.table} to version as of {self.version}")
        self.undone_runs = 1

    def refresh(self):
        self.undone_runs = len(self.runs)

    def clone(self):
        self.user.rows(
            f"create table {self.table}_copy using delta partitioned by (verdict) as select * from {self.table}"
        )
        self.user.rows(f"drop table {self.table}")
        self.user.rows(f"create table {self.table} shallow clone {self.table}_copy")

    def judge_again(self):
        self.operation("judge_again", sequence=self.edited_sequence(), also=[])

    def erase(self):
        arguments = {"model": self.name, "sequence": self.edited_sequence(), "also": [self.input]}
        error = self.user.refusal("run-operation", "resequencer.erase", "--args", json.dumps(arguments))
        assert "The named tables are erased" in error
        assert f"{self.table}_status_of_verdicts" in error

    def delete_rows(self):
        rows = f"id = '{self.edited_sequence()}' and n % 3 = 0"
        for table in (self.input, self.table):
            self.user.rows(f"delete from {table} where {rows}")

    def merge_by_hand(self):
        self.user.rows(
            f"merge into {self.table} using (select '{self.edited_sequence()}' as edited) on id = edited and release_position > 1"
            " when matched then update set release_position = release_position + 100"
        )

    def delete_old_rows(self):
        newest = self.user.rows(f"select max(second) from {self.input}")[0][0]
        self.user.rows(f"delete from {self.input} where second < {newest - SECONDS_PER_RUN}")
        self.operation("delete_old_rows", older_than="1d")
        self.has_deleted_rows = True

    def next_rows(self, query):
        """The number of the newest run, and the rows that the next one must write."""
        (newest,) = self.user.rows(f"select max(_run) from {self.table}")[0]
        return newest, self.user.rows(f"select {OF_MODEL} from ({query})")

    def compare(self, step, queries, next_rows):
        if next_rows:
            earlier_run, wanted = next_rows
            found = self.user.rows(f"select {OF_MODEL} from {self.table} where _run > {earlier_run}")
            assert_equal(found, map(tuple, wanted), (self.name, step))
        for macro in self.readers:
            found = self.user.rows(f"select * from {self.table}_{macro}")
            assert_equal(
                found, map(tuple, self.user.rows(queries[f"{self.name}_{macro}"])), (self.name, macro, step)
            )
        if not self.has_deleted_rows:
            self.compare_with_oracle(step)

    def compare_with_oracle(self, step):
        user, name, runs = self.user, self.name, self.runs
        followed = f"id not in ({', '.join(map(repr, ['', *self.edited]))})"
        places = {row[0] for run in runs for row in run if row[1] not in self.edited}
        if "sort_key" in CALLS[name]:
            keyed = [[(*row[:4], row[6], row[4:6]) for row in run] for run in runs]
            options = {"is_strict": False, "has_time_keys": True, "unique_ids": CALLS[name]["unique_ids"]}
            options["body"] = lambda row: None if options["unique_ids"] else row[-1]
            verdicts = by_the_oracle(keyed, [2] * len(runs), **options)[len(runs) - 1]
        else:
            clocks = newest_clocks([[row[3] * SECOND for row in run] for run in runs], time.time() * SECOND)
            wanted = tables_after_runs(CALLS[name], runs, clocks)[-1]
            verdicts = wanted["resequence"]
            for macro, table in self.readers.items():
                shown = SHOWN[table].replace("unix_seconds", "unix_micros")
                found = user.rows(f"select {shown} from {{s}}.{name}_{macro} where {followed}")
                assert_equal(
                    found, [row for row in wanted[table] if row[0] not in self.edited], (name, macro, step)
                )
        found = user.rows(f"select {VERDICTS} from {self.table} where {followed}")
        assert_equal(found, [row for row in verdicts if row[0] in places], (name, step))


def run_beside_another(user, histories):
    """Two further merges of each model race with each other, just before dbt's own."""

    def race(sql):
        if "merge into" in sql:
            with ThreadPoolExecutor(2) as threads:
                list(threads.map(attempt, [sql] * 2))

    def attempt(sql):
        with suppress(Exception):
            user.spark.sql(sql)

    with user.statements(race):
        errors = user.errors("run")
    assert errors.keys() == {one.name for one in histories}
    assert all("Another run has written" in error for error in errors.values())


def run_without_summary(user, histories, step):
    """The hook is killed before it writes the summary, or within that write."""

    def kill(sql):
        if "create or replace table" in sql and "__resequencer_summary using" in sql:
            if step == "interrupt":
                select, _, groups = sql.rpartition("group by")
                failing = "where raise_error('kil' || 'led' || string(sequence_key)) is null"
                user.spark.sql(f"{select} {failing} group by {groups}")
            raise RuntimeError("killed")

    user.limit_upkeep(**LIMITS | {"runs": 1})
    with user.statements(kill):
        errors = user.errors("run")
    user.limit_upkeep(**LIMITS)
    assert errors.keys() == {one.name for one in histories}
    assert all("killed" in error for error in errors.values())


def drawn_steps(seed):
    """The input must have all rows for a refresh and a restore, so old rows are deleted last."""
    steps = random.Random(seed).sample(STEPS[:-1], len(STEPS) - 1)
    steps = [one for step in steps for one in (["nothing", step] if step == "restore" else [step])]
    return ["nothing", "nothing", *steps, "nothing", STEPS[-1], "nothing", "nothing"]


@pytest.mark.parametrize(
    ("names", "seed", "steps"),
    [
        pytest.param(["numbers"], 0, ["nothing", "nothing", "merge_by_hand"], id="short"),
        *(
            pytest.param([name], seed, drawn_steps(seed), marks=pytest.mark.long(part="standalone"), id=name)
            for seed, name in enumerate(CALLS, 1)
        ),
    ],
)
def test_the_summary_changes_no_result(user, session_settings, names, seed, steps):
    session_settings({"spark.sql.sources.parallelPartitionDiscovery.parallelism": "2"})
    user.limit_upkeep(**LIMITS)
    histories = [History(user, name, seed, len(steps)) for name in names]
    for number, step in enumerate(steps):
        for one in histories:
            getattr(one, step, lambda: None)()
            one.land()
        queries = {one.node.name: one.node.compiled_code for one in user.dbt("compile")}
        assert not any(READS_SUMMARY in query for query in queries.values())
        wanted = {
            one.name: one.next_rows(queries[one.name]) for one in histories if number and step != "refresh"
        }

        if step == "race":
            run_beside_another(user, histories)
        elif step in KILLS:
            run_without_summary(user, histories, step)
        results = user.dbt("run", *["--full-refresh"] * (step == "refresh"))
        for one in histories:
            one.compare((number, step), queries, wanted.get(one.name))
        if step in ("nothing", "optimize") and number and steps[number - 1] not in (*KILLS, "race"):
            readers = [one.node.compiled_code for one in results]
            # Only a run with new rows reads a summary, or replaces an outdated one.
            has_rows = all(rows for one in histories for rows in one.runs[-2:])
            assert all(READS_SUMMARY in query for query in readers) or not has_rows, (number, step)
