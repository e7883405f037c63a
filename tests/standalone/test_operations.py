"""After any command, each table equals the oracle, or its run has stopped and the error's fix works."""

import json
import random
import re
from copy import deepcopy

import pytest
from tests.oracle.upkeep import Model
from tests.support.final_runs import assert_equal
from tests.support.user_project import FILE_FORMAT, call, in_file_format

APPENDING = in_file_format(
    "{{ config(materialized='incremental', file_format='delta', incremental_strategy='append') }}"
)
ORDER = {"sequence": "id", "number": "n", "arrived_at": "timestamp_seconds(second)", "bake_time": "5s"}
SEEN = {"sequence": "id", "initial": {"seen": "''"}, "step": {"seen": "previous.seen || ' ' || row.n"}}
READERS = ["lagging", "seen", "behind"]
SEQUENCES = "abcdef"
DROP = ("--vars", "resequencer__expired_rows: drop")
LONG = pytest.mark.long(part="standalone")


class Project:
    """A model with a consumer that lags, a model of accumulate, and a consumer behind that. Each step is a method."""

    def __init__(self, user, seed):
        self.user, self.draw, self.oracle = user, random.Random(seed), Model(bake_time=5)
        self.input, self.delayed, self.sent, self.now = {}, [], dict.fromkeys(SEQUENCES, 0), 0
        self.stops, self.lost = [], set()
        user.rows(f"create table {{s}}.events (id string, n int, second int) using {FILE_FORMAT}")
        user.models(
            ordered=call("resequence", repr(f"{user.schema}.events"), **ORDER, store=FILE_FORMAT),
            lagging=APPENDING + call("new_releases", "ref('ordered')"),
            seen=call("accumulate", "ref('ordered')", **SEEN, store=FILE_FORMAT),
            behind=APPENDING + call("new_releases", "ref('seen')"),
        )

    def land(self, keys):
        """The last row moves the clock past most waits."""
        self.now += 10
        rows = {key: self.now + self.draw.choice([0, 0, 0, 4]) for key in keys} | {("clock", self.now // 10): self.now + 6}  # fmt: skip
        values = ", ".join(str((*key, second)) for key, second in rows.items())
        self.user.rows(f"insert into {{s}}.events select /*+ coalesce(1) */ * from values {values}")
        self.input |= rows

    def load(self):
        """One number of most sequences is delayed."""
        keys = []
        for sequence, last in self.sent.items():
            new = [(sequence, last + step) for step in range(1, 7)]
            self.sent[sequence] += len(new)
            if sequence != "a" and self.draw.random() < 0.7:
                self.delayed.append(new.pop(self.draw.randrange(5)))
            keys += new
        # This sequence falls silent after its first load.
        self.sent.pop("a", None)
        self.land(keys)

    def late_file(self):
        count = len(self.delayed) // 2
        keys, self.delayed = self.delayed[count:], self.delayed[:count]
        self.land(keys)

    def very_late_file(self):
        keys, self.delayed = self.delayed, []
        self.land(keys)

    def command(self, name, **arguments):
        return "run-operation", f"resequencer.{name}", "--args", json.dumps(arguments | {"model": "ordered"})

    def judge_again(self, also, **more):
        tables = [f"{self.user.schema}.{name}" for name in also]
        return self.command("judge_again", late=True, **({"also": tables} if tables else {}), **more)

    def repair(self):
        self.user.dbt(*self.judge_again(["lagging", "behind"]))
        self.oracle.judge_again()

    def repair_without_also(self):
        before = deepcopy(self.oracle)
        self.oracle.judge_again()
        if self.has_deleted_rows() and before != self.oracle:
            assert "would need a refresh, which loses" in self.user.refusal(*self.judge_again([]))
        self.user.dbt(*self.judge_again([], will_refresh=True))

    def reject(self):
        sequence = self.draw.choice(sorted(self.sent))
        key = max(key for key, row in self.oracle.rows.items() if row.sequence == sequence and row.position)
        self.user.dbt(*self.judge_again(["lagging", "behind"], reject=f"(id, n) = {key}"))
        self.oracle.judge_again(rejected=key)

    def interrupted(self, command, write_count):
        """Sends a command's first writes, and returns them."""
        writes = []

        def interrupt(sql):
            if re.search(r"^\s*(alter table|merge into)", sql, re.MULTILINE):
                if len(writes) == write_count:
                    raise RuntimeError("interrupted")
                writes.append(sql)

        with self.user.statements(interrupt):
            assert "interrupted" in self.user.refusal(*command)
        return writes

    def interrupted_repair(self):
        """Each of the three readers takes two writes, and the model three."""
        command, before = self.judge_again(["lagging", "behind"]), deepcopy(self.oracle)
        self.oracle.judge_again()
        if self.oracle == before:
            return
        writes = self.interrupted(command, self.draw.randrange(1, 9))
        if len(writes) < 8:
            self.oracle = before
        errors = self.user.errors("run")
        self.oracle.run(self.input)
        assert errors
        assert all("repeat an interrupted command" in error for error in errors.values())
        self.compare(
            ["ordered", *(set(READERS) - errors.keys() - ({"behind"} if "seen" in errors else set()))]
        )
        self.repair()

    def expire(self):
        self.input = {key: second for key, second in self.input.items() if second >= self.now}
        self.user.rows(f"delete from {{s}}.events where second < {self.now}")

    def delete_old_rows(self, **more):
        self.expire()
        self.user.dbt(*self.command("delete_old_rows", older_than="1d", **more))
        self.oracle.keep_only(map(tuple, self.user.rows("select id, n from {s}.ordered")))

    def delete_sequences(self):
        self.delete_old_rows(whole_sequences=True)

    def has_deleted_rows(self):
        return any(row.is_deleted for row in self.oracle.rows.values())

    def erase(self):
        sequence = self.draw.choice(sorted(self.sent))
        del self.sent[sequence]
        tables = [f"{self.user.schema}.{name}" for name in ("events", *READERS)]
        self.user.dbt(*self.command("erase", sequence=sequence, also=tables))
        self.oracle.erase(sequence)
        self.input = {key: second for key, second in self.input.items() if key[0] != sequence}
        self.delayed = [key for key in self.delayed if key[0] != sequence]

    def optimize(self):
        for name in ("events", "ordered", *READERS):
            self.user.rows(f"optimize {{s}}.{name}")
        self.user.rows("vacuum {s}.ordered")

    def refresh(self):
        self.expire()
        command = "run", "--select", "ordered", "--full-refresh", "--vars", "resequencer__expired_rows: keep"
        if any(row.state == "rejected" and not row.is_deleted for row in self.oracle.rows.values()):
            assert "judge_again has rejected" in self.user.refusal(*command)
        elif self.has_deleted_rows():
            assert "Released rows have been deleted" in self.user.refusal(*command)
        else:
            self.user.dbt(*command)
            self.oracle.refresh()

    def refresh_consumer(self):
        if self.has_deleted_rows():
            assert "have been deleted" in self.user.refusal("run", "--select", "lagging", "--full-refresh")
        self.fix("lagging", "--full-refresh")

    def restore_a_load(self):
        self.restore(self.load)

    def restore_a_repair(self):
        self.restore(self.repair)

    def restore(self, step):
        """The readers have seen the step. They are restored only if a refresh would need deleted rows."""
        before = deepcopy(self.oracle)
        history = "describe history {{s}}.{} limit 1"
        versions = {name: self.user.rows(history.format(name))[0].version for name in ("ordered", *READERS)}
        step()
        self.run_and_compare(READERS)
        self.oracle = before
        for name in versions if self.has_deleted_rows() else ["ordered"]:
            self.user.rows(f"restore table {{s}}.{name} to version as of {versions[name]}")

    def fix(self, name, error):
        assert "--full-refresh" in error
        refresh = "run", "--select", name, "--full-refresh"
        if name == "lagging" and self.has_deleted_rows():
            self.lost = {key for key, row in self.oracle.rows.items() if row.is_deleted}
            refresh += DROP
        self.user.dbt(*refresh)

    def run_and_compare(self, readers):
        errors = self.user.errors("run", "--select", "ordered", *readers)
        self.oracle.run(self.input)
        self.stops.append(set(errors))
        for name, error in errors.items():
            self.fix(name, error)
        for name, error in self.user.errors("run", "--select", "behind").items() if "seen" in errors else ():
            self.fix(name, error)
        self.compare(["ordered", *readers])

    def compare(self, names):
        states = self.oracle.states()
        stored = [row for row in self.oracle.rows.values() if not row.is_deleted]
        tables = {
            "ordered": (
                ", if(verdict = 'pending', verdict, nvl(reason, verdict))",
                [(row.sequence, row.number, row.position, row.state) for row in stored],
            ),
            "lagging": ("", [row[:3] for row in states if row[:2] not in self.lost]),
            "seen": (", seen", states),
            "behind": (", seen", states),
        }
        for name in names:
            columns, wanted = tables[name]
            assert_equal(
                self.user.rows(f"select id, n, release_position{columns} from {{s}}.{name}"), wanted, name
            )

    def take(self, *steps, lags):
        for step in steps:
            getattr(self, step)()
        self.run_and_compare(READERS[lags:])


def test_incremental_tables_stay_right_through_a_repair_and_a_deletion(user):
    project = Project(user, seed=1)
    project.take("load", lags=False)
    project.take("load", lags=False)
    project.take("load", "late_file", lags=True)
    assert any(row.state == "late" for row in project.oracle.rows.values())
    project.take("delete_sequences", "interrupted_repair", lags=False)
    assert all(row.is_deleted for row in project.oracle.rows.values() if row.sequence == "a")
    assert not any(row.state == "late" for row in project.oracle.rows.values())
    assert not any(project.stops)

    errors = user.errors("run", "--select", "lagging", "seen", "--full-refresh")
    assert ["have been deleted" in error for error in errors.values()] == [True, True]
    project.refresh()


STEPS = [
    "load", "load", "late_file", "very_late_file", "optimize", "refresh", "refresh_consumer", "restore_a_load", "erase", "reject",
    "late_file repair", "late_file repair_without_also", "late_file interrupted_repair", "very_late_file repair",
    "late_file restore_a_repair", "load delete_old_rows", "load delete_sequences",
]  # fmt: skip


@LONG
@pytest.mark.skipif(FILE_FORMAT != "delta", reason="Only Delta has these statements.")
@pytest.mark.parametrize("seed", [1, 2])
def test_random_operations_leave_each_table_right(user, session_settings, seed):
    session_settings({"spark.sql.sources.parallelPartitionDiscovery.parallelism": "2"})
    user.limit_upkeep(runs=4, later_rows=3)
    project, draw = Project(user, seed), random.Random(seed)
    steps = " ".join(["load load", *draw.sample(STEPS, len(STEPS)), "load"]).split()
    for number, step in enumerate(steps):
        print(number, step)
        project.take(step, lags=0 < number < len(steps) - 1 and draw.random() < 0.5)
    assert any(project.stops)
    assert project.has_deleted_rows()
