"""A team edits its project, checks the edit in a second schema, and merges it. The commands are the manual's."""

import json
import random
import shutil
from datetime import UTC, datetime, timedelta

import pytest
import yaml
from pyspark.sql import SparkSession
from tests.oracle.contract import Arrival, Ruleset, Run
from tests.oracle.simulator import simulate
from tests.support.manual import blocks, read
from tests.support.team import COLUMNS, Team, report_commands

LONG = pytest.mark.long(part="stock")
MINUTE = 60 * 10**6
NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)
# Version 2 comes 20 minutes after version 3.
ONE_LATE = [
    (1, "a", version, NOON + timedelta(minutes=at), "new") for version, at in ((1, 0), (3, 1), (2, 21))
]


@pytest.fixture
def team(project, tmp_path, request):
    project.start_spark()
    (tmp_path / "shop").mkdir()
    team = Team(SparkSession.active(), tmp_path / "shop")
    if request.node.get_closest_marker("long"):
        team.project["vars"]["resequencer__as_of"] = "now"
        team.save()
    return team


def keep_tables_in(team, root):
    team.project["models"] = {"resequencer": {"+location_root": str(root), "+meta": {"team": "orders"}}}
    team.save()


def random_loads():
    """Three loads of messages that arrived within the last hour. So the later loads land late, and some timers still run."""
    draw, now, loads = random.Random(1), datetime.now(UTC), [[], [], []]
    for order in range(40):
        for version in range(1, 7):
            load = draw.choices(range(3), [8, 1, 1])[0]
            arrived_at = now - timedelta(seconds=draw.uniform(0, 3600))
            loads[load].append((load + 1, f"o{order}", version, arrived_at, "new"))
    # The second run's clock must move. Otherwise the third load's verdicts would have the same time as the second's.
    loads[1].append((2, "newest", 1, now, "new"))
    return loads


def by_the_oracle(loads, clocks, bake_us):
    found = {}
    for order in {row[1] for rows in loads for row in rows}:
        landed = [[row for row in rows if row[1] == order] for rows in loads]
        runs = [
            Run(clock, tuple(Arrival(str(row[2]), row[2], round(row[3].timestamp() * 10**6)) for row in rows))
            for clock, rows in zip(clocks, landed, strict=True)
        ]
        verdicts = simulate(Ruleset(bake_time_us=bake_us), runs).verdicts
        for row, one in zip((row for rows in landed for row in rows), verdicts, strict=True):
            found[order, str(row[2])] = (one.outcome, one.event_time_us, one.release_position)
    return found


def test_a_team_builds_edits_compares_and_merges(team, tmp_path):
    team.project["flags"]["state_modified_compare_more_unrendered_values"] = True
    keep_tables_in(team, tmp_path / "shared_root")
    first, second, third = random_loads()
    team.land(first)
    team.dbt("run", "--select", "+resequencer__ledger")
    team.land(second)
    team.build_production()
    versions = team.versions()
    clocks = team.rows("select unix_micros(batch.clock) from {s}.resequencer__ledger where disposition = 'batch' order by 1")  # fmt: skip
    old, new = (by_the_oracle([first, second], [row[0] for row in clocks], n * MINUTE) for n in (10, 30))
    team.land(third)

    team.edit("models/stg_events.sql", "status as body", "upper(status) as body")
    team.project["vars"]["resequencer__rulesets"][0]["bake_time"] = "30m"
    team.save()
    said = team.refusal("run", "--target", "ci", "--select", "+resequencer__ledger")
    assert f"belongs to the schema {team.schema}," in said
    assert team.selected("state:modified") == {"stg_events", "stg_resequencer__records"}

    team.follow("docs/ledger/teams.md", 1)
    wanted = {key: (old[key], new[key]) for key in old if old[key] != new[key]}
    assert len(wanted) > 20
    other_verdicts = sum(before[0] != after[0] for before, after in wanted.values())
    assert team.log[-1].startswith(f"### {other_verdicts} of {len(old)} verdicts differ. Rows with")
    (changes,) = team.compiled(
        f"{{{{ resequencer.changed_verdicts('{team.schema}.resequencer__ledger', '{team.schema}_ci.resequencer__ledger') }}}}"
    )
    sides = [f"{side}_verdict, unix_micros({side}_settled_at), {side}_position" for side in ("old", "new")]
    rows = team.rows(f"select message, {', '.join(sides)} from ({changes})")
    assert {tuple(json.loads(row[0]).values())[:2]: (row[1:4], row[4:]) for row in rows} == wanted
    assert team.versions() == versions

    built = team.build_production()
    assert team.rows("select 1 from {s}.orders where status = 'NEW'")
    (test,) = (one.node.compiled_code for one in built if one.node.name.startswith("one_verdict_per_arrival"))
    ledger, some = f"{team.schema}.resequencer__ledger", "sequence_id = 'o1' and intake = 1"
    for broken in (
        f"(select * from {ledger} where not ({some}) or intake is null)",
        f"(select * from {ledger} union all select * from {ledger} where {some})",
    ):
        assert team.rows(test.replace(ledger, broken))

    team.rows("drop schema {s}_ci cascade")
    team.dbt("run-operation", "resequencer.take_over_lake", "--target", "ci", "--args", f"from_schema: {team.schema}")  # fmt: skip
    assert f"belongs to the schema {team.schema}_ci," in team.refusal("run")


@LONG
def test_three_commands_compare_a_setting_a_macro_and_a_model(team, tmp_path):
    keep_tables_in(team, tmp_path / "{{ target.schema }}")
    team.project["models"]["shop"] = {"+location_root": str(tmp_path / "{{ target.schema }}")}
    team.save()
    team.land(ONE_LATE)
    team.build_production()
    # The first of these is released late only because it lands late.
    soon = datetime.now(UTC) + timedelta(seconds=1)
    team.land([(2, "b", 2, NOON, "new"), (2, "c", 2, soon, "new")])
    team.build_production()
    team.land([(3, "b", 1, NOON, "new")])
    versions = team.versions()
    team.follow("docs/ledger/teams.md", 1)
    assert team.log[-1].startswith("### 0 of 5 verdicts differ")

    (team.root / "macros").mkdir()
    (team.root / "macros/rule.sql").write_text(
        "{% macro spark__message_deadline(since_us, bake_us) %} {{ since_us }} + 3 * {{ bake_us }} {% endmacro %}"
    )
    assert "orders" in team.selected("state:modified+", "--no-partial-parse")
    assert "| bypass: late | released | 1 |" in team.compare()
    shutil.rmtree(team.root / "macros")

    step = "package/models/ordering/int_resequencer__entries_bounds_checked.sql"
    team.edit(step, "then 'before_start'", "then 'before_start' when kind = 'message' and sequence_id = 'c' then 'by_rule'")  # fmt: skip
    assert "| pending: waiting_for_predecessor | bypass: by_rule | 1 |" in team.compare()
    arguments = f"{{old: {team.schema}.resequencer__ledger, fail_on_difference: true}}"
    said = team.refusal("run-operation", "resequencer.print_verdict_changes", "--target", "ci", "--args", arguments)  # fmt: skip
    assert "1 of 5 verdicts differ" in said
    team.follow("docs/ledger/teams.md", 2)
    team.run_lines(report_commands()[:1])
    said = team.refusal("run-operation", "resequencer.print_verdict_changes", "--target", "ci", "--args", arguments)  # fmt: skip
    assert "a clone that was not rebuilt" in said
    assert team.versions() == versions


@LONG
def test_an_edit_may_filter_and_add_old_rows_but_not_move_them(team):
    team.land([*ONE_LATE, (1, "b", 1, NOON, "test"), (1, "c", 1, NOON, "hidden"), (2, "a", 4, NOON, "new")])
    team.edit("models/stg_events.sql", ".events", ".events where status <> 'hidden'")
    team.build_production()
    team.edit("models/stg_events.sql", "status <> 'hidden'", "status = 'new'")
    team.build_production()
    team.edit("models/stg_events.sql", "status = 'new'", "true")
    assert "Only the new ledger has 1 rows with old cursor values" in team.compare()
    team.dbt("build")
    assert team.rows("select body from {s}.resequencer__released where sequence_id = 'c'") == [("hidden",)]
    team.edit("models/stg_events.sql", "select load_id,", "select load_id + 1000 as load_id,")
    assert "one_verdict_per_arrival" in team.refusal("build")


@LONG
def test_a_lake_without_a_stored_owner_keeps_its_owner_through_a_copy_and_a_lost_catalog(team, tmp_path):
    """Releases up to 0.6.0 stored no owner."""
    root = tmp_path / "hourly"
    keep_tables_in(team, root)
    team.land(ONE_LATE)
    team.project["vars"]["resequencer__arrivals_cursor_by"] = "message_type"
    team.save()
    ledger = ("--select", "+resequencer__ledger")
    team.dbt("run", *ledger)
    for table in ("ledger", "arrivals"):
        team.rows(
            f"alter table {{s}}.resequencer__{table} unset tblproperties (resequencer.schema, resequencer.folder)"
        )

    refused = f"belongs to the schema {team.schema},"
    assert refused in team.refusal("run", "--target", "ci", *ledger)
    team.dbt("run", *ledger)
    for table in ("ledger", "arrivals"):
        team.rows(f"drop table {{s}}.resequencer__{table}")
    assert refused in team.refusal("run", "--target", "ci", *ledger)
    team.dbt("run", *ledger, "--full-refresh")
    assert refused in team.refusal("run", "--target", "ci", "--empty", *ledger)

    keep_tables_in(team, shutil.copytree(root, tmp_path / "copy"))
    team.land([(2, "a", 4, NOON, "new")])
    team.dbt("run", "--target", "ci", *ledger)
    released = "select count(*) from {}.resequencer__ledger where disposition = 'released'"
    assert [team.rows(released.format(schema))[0][0] for schema in ("{s}", "{s}_ci")] == [2, 3]


@LONG
def test_the_recipes_for_a_second_input(team):
    page = read("docs/ledger/second-input.md")
    rulesets, by_input = map(yaml.safe_load, blocks(page, "yaml"))
    team.land([(10, *row[1:]) for row in ONE_LATE])
    team.build_production()

    team.append("payments", COLUMNS, [(1, "p", 1, NOON, "paid")])
    team.models(
        order_events=f"select * from {team.schema}.events",
        payment_events=f"select *, order_id as payment_id, version as step from {team.schema}.payments",
        stg_events=blocks(page, "sql")[0],
    )
    team.project["vars"] |= rulesets
    team.save()
    assert "one_verdict_per_arrival" in team.refusal("build")
    team.dbt("build", "--full-refresh", "--select", "resequencer__ledger+")
    payments = "select sequence_number from {}.resequencer__released where ruleset = 'payments' order by 1"
    assert team.rows(payments.format("{s}")) == [(1,)]

    team.project["vars"] |= by_input["vars"]
    team.save()
    assert "docs/ledger/second-input.md" in team.refusal("build", "--full-refresh")
    team.project["models"] = by_input["models"]
    team.save()
    team.follow("docs/ledger/second-input.md", 0)
    team.append("payments", COLUMNS, [(2, "p", 2, NOON, "paid")])
    team.dbt("build")
    assert team.rows(payments.format("{s}_by_input")) == [(1,), (2,)]
