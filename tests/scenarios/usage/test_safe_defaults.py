"""The ledger loses nothing and gives no wrong verdict if only the README's settings are given."""

from datetime import UTC, datetime, timedelta

import pytest
from pyspark.sql import SparkSession
from tests.support.project import failure_text
from tests.support.team import COLUMNS, Team

LEDGER = ("--select", "+resequencer__ledger")
VERDICTS = (
    "select concat(sequence_id, sequence_number), coalesce(reason, disposition) from {s}.resequencer__ledger"
    " where disposition in ('released', 'bypass', 'failure') or (disposition = 'pending' and batch_group ="
    " (select batch.number from {s}.resequencer__ledger where disposition = 'current'))"
)
README = {
    "landing": None, "as_of": None, "arrivals_cursor": "load_id", "rulesets": [{"name": "orders", "bake_time": "10m"}],
}  # fmt: skip


def ago(minutes):
    return f"{datetime.now(UTC) - timedelta(minutes=minutes):%Y-%m-%dT%H:%M:%SZ}"


def create(project, **settings):
    """The input is a view, as a staging model is."""
    project.variables = {**README, "arrivals_relation": f"{project.schema}.staged", **settings}
    project.query("create schema {s}")
    project.query(
        "create table {s}.raw (load_id int, sequence_id string, sequence_number string, arrived_at timestamp) using delta"
    )
    project.query("create view {s}.staged as select * from {s}.raw")


def load(project, load_id, *rows):
    values = (f"({load_id}, '{name}', '{number}', timestamp'{ago(age)}')" for name, number, age in rows)
    project.query(f"insert into {{s}}.raw values {', '.join(values)}")


def verdicts(project):
    rows = project.query(VERDICTS)
    assert len(rows) == len(dict(rows))
    return dict(rows)


def test_a_lagging_loader_a_late_commit_and_a_refresh_lose_nothing(project):
    create(project)
    load(project, 1, ("a", 1, 60), ("a", 3, 59))
    with project.captured_logs() as told:
        project.run(*LEDGER)
    assert verdicts(project) == {"a1": "released", "a3": "waiting_for_predecessor"}
    assert any("1 held message waits only for a newer arrival" in line for line in told)

    load(project, 3, ("a", 2, 58), ("z", 0, 58))
    with project.captured_logs() as told:
        project.run_again()
    assert any("has the number 0" in line for line in told)
    load(project, 2, ("a", 4, 57))
    project.run_again()
    released = {f"a{number}": "released" for number in (1, 2, 3, 4)}
    assert verdicts(project) == released | {"z0": "before_start"}

    project.query("delete from {s}.raw where load_id = 1")
    assert "lacks 2 rows that the lake has" in project.start_error(full_refresh=True)
    assert "must also act while no message arrives" in project.start_error(
        rulesets=[{"name": "orders", "bake_time": "10m", "expire_after": "1h"}]
    )


@pytest.mark.long(part="stock")
def test_the_same_troubles_on_stock_dbt_spark(project, tmp_path):
    project.start_spark()
    (tmp_path / "shop").mkdir()
    team, now = Team(SparkSession.active(), tmp_path / "shop"), datetime.now(UTC)
    rows = [
        (load_id, "a", number, now - timedelta(minutes=age), "new")
        for load_id, number, age in [(1, 1, 60), (1, 3, 59), (3, 2, 58), (2, 4, 57)]
    ]
    for landed in (rows[:2], rows[2:3], rows[3:]):
        team.land(landed)
        team.dbt("run", *LEDGER)
    team.replace("events", COLUMNS, rows[2:])
    assert "lacks 2 rows that the lake has" in team.refusal("run", *LEDGER, "--full-refresh")
    assert sorted(map(tuple, team.rows(VERDICTS))) == [(f"a{number}", "released") for number in (1, 2, 3, 4)]


def test_max_lag_ends_a_wait_and_a_refresh_may_drop_rows(project):
    create(project)
    load(project, 1, ("a", 2, 180))
    load(project, 2, ("b", 2, 175))
    project.run(*LEDGER, max_lag="4h")
    assert set(verdicts(project).values()) == {"waiting_for_predecessor"}
    project.run_again(max_lag="168m")
    assert verdicts(project) == {"a2": "released", "b2": "waiting_for_predecessor"}

    project.query("delete from {s}.raw where load_id = 1")
    assert "lacks 1 row that the lake has" in project.refusal(*LEDGER, "--full-refresh")
    assert "a2" in verdicts(project)
    project.run(*LEDGER, "--full-refresh", expired_rows="drop", as_of="now")
    assert verdicts(project) == {"b2": "released"}


def test_a_sample_writes_nothing_and_a_zero_needs_a_start(project):
    create(project)
    load(project, 1, ("a", 0, 60), ("a", 1, 60), ("x" * 10_001, 1, 60))
    project.run(*LEDGER, "--sample", "3 days")
    assert verdicts(project) == {}
    assert "has the number 0, but its ruleset has no start" in failure_text(project.invoke("run", *LEDGER))
    assert verdicts(project) == {}

    load(project, 2, *(("a", 1, 59) for _ in range(10)))
    with project.captured_logs() as told:
        project.run(*LEDGER, rulesets=[{"name": "orders", "start": 0}])
    counts = project.query(
        f"select reason, count(*) from ({VERDICTS}) as rows (name, reason) group by reason"
    )
    assert dict(counts) == {"released": 2, "duplicate": 10, "undecodable": 1}
    assert any("The last 10 messages of orders / a were all bypassed" in line for line in told)


def test_a_time_key_in_the_future_waits(project):
    rulesets = [
        {"name": "planned", "match": {"properties": [{"sequence_id": "^p$"}]}, "planned_times": True},
        {"name": "measured"},
    ]
    create(project, as_of="now", rulesets=[one | {"key_type": "time", "bake_time": "1m"} for one in rulesets])
    future, past = ago(-600), ago(50)
    load(project, 1, ("m", future, 60), ("p", future, 60))
    project.run(*LEDGER)
    load(project, 2, ("m", past, 50))
    project.run_again()
    found = project.query(
        "select sequence_id, disposition, count(*) from {s}.resequencer__ledger"
        " where disposition in ('released', 'bypass') or (disposition = 'pending' and batch_group = 2) group by all"
    )
    # The second message of m counts from the first run's clock, so it is still baking. It is not late.
    assert sorted(map(tuple, found)) == [("m", "pending", 2), ("p", "released", 1)]


def test_files_without_times_follow_the_current_time(project):
    project.variables = {
        "as_of": None,
        "rulesets": [{"name": "all", "bake_time": "1ms", "expire_after": "1d"}],
    }
    project.land("1.json", [{"sequence_id": "a", "sequence_number": 2}])
    project.run(*LEDGER)
    assert verdicts(project) == {"a2": "released"}
