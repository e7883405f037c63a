"""Final verdicts under both rules, run after run, compared with the oracle."""

import random
from collections import Counter

import pytest
from tests.support.final_runs import SECOND, VERDICTS, assert_equal, tables_after_runs
from tests.support.plain_sequences import ARGUMENTS, COLUMNS, RULES, SHOWN, draw_events
from tests.support.user_project import call, final_config

CLOCKS = [6, 11, 16, 21, 50]
LOOKBACK = 3
# The bake time of each run, in seconds.
CHANGING = {"shorter": [8, 8, 1, 1, 1], "longer": [1, 6, 6, 0, 2]}
CASES = RULES | dict.fromkeys(CHANGING, RULES["both"])
CASES |= {f"{name}_strict": rule | {"strict_bake_time": True} for name, rule in CASES.items()}
CHANGING |= {f"{name}_strict": seconds for name, seconds in CHANGING.items()}
IN_CI = ["shorter", "auto_strict"]


def draw_runs(name):
    """The rows that land before each run. Some land early or late, in an earlier load, or twice. The last run has none."""
    draw, runs = random.Random(name), [[] for _ in CLOCKS]
    rule = name.removesuffix("_strict")
    for event in draw_events(rule if rule in RULES else "both", 200):
        on_time = sum(clock < event.second for clock in CLOCKS)
        for _ in range(draw.choice([1] * 9 + [2])):
            run = min(max(on_time + draw.choice([0] * 7 + [-1, 1, 1]), 0), len(CLOCKS) - 2)
            load = 10 * run - draw.choice([0] * 4 + [10, 10 + LOOKBACK]) * (run > 0)
            runs[run].append((*event, load))
    return runs


def by_the_oracle(name, runs):
    bake_times = [f"{one}s" for one in CHANGING[name]] if name in CHANGING else None
    return tables_after_runs(CASES[name], runs, [clock * SECOND for clock in CLOCKS], bake_times)


def catch_mutants(user, wanted):
    (result,) = user.dbt("compile", "--select", "shorter")
    query = result.node.compiled_code
    for old, new in {
        "not goes_on and arrived_us <": "false and arrived_us <",
        "when number <= highest_released": "when false",
        "released_count + accepted_count": "accepted_count",
        "where is_loose or": "where stored is null or",
        "when last_number is null": "when true",
        "'-c([0-9]+)'": "'-x([0-9]+)'",
        "when number > ending.number then": "when number > ending.number and arrival >= ending.arrival then",
        "arrived_us, if(is_jump": "0, if(is_jump",
    }.items():
        assert old in query
        found = user.rows(f"select {VERDICTS} from ({query.replace(old, new)}) union all select {VERDICTS} from {{s}}.shorter where verdict <> 'pending'")  # fmt: skip
        assert Counter(map(tuple, found)) != Counter(wanted), old


def delete_old_rows(user, name):
    count = f"select count(release_position) from {{s}}.{name}"
    before = user.rows(count)
    user.dbt("run-operation", "resequencer.delete_old_rows", "--args", f"{{model: {name}, older_than: 90d}}")
    assert user.rows(count) < before


@pytest.mark.parametrize(
    "names",
    [
        IN_CI,
        pytest.param(
            [name for name in CASES if name != "auto_strict"], marks=pytest.mark.long(part="standalone")
        ),
    ],
)
def test_incremental_verdicts_agree_with_the_oracle_and_stay(user, names):
    has_mutants = names != IN_CI
    runs = {name: draw_runs(name) for name in names}
    wanted = {name: by_the_oracle(name, runs[name]) for name in names}
    settled = dict.fromkeys(names, frozenset())
    for run, clock in enumerate(CLOCKS):
        for name in names:
            kept = [
                row for rows in runs[name][: run + 1] for row in rows if row[-1] >= 10 * (run - 1) - LOOKBACK
            ]
            table = user.replace(f"{name}_input", f"{COLUMNS}, load int", kept)
            arguments = ARGUMENTS | CASES[name] | {"as_of": f"timestamp_seconds({clock})"}
            arguments |= {"bake_time": f"{CHANGING[name][run]}s"} if name in CHANGING else {}
            model = call("resequence", table, **arguments, loaded_at="load", lookback=LOOKBACK)
            user.models(**{name: final_config() + model})
        if run == 2 and has_mutants:
            catch_mutants(user, wanted["shorter"][run]["resequence"])
        user.dbt("run")
        assert user.log == []

        for name in names:
            assert_equal(
                user.rows(f"select {VERDICTS} from {{s}}.{name}"),
                wanted[name][run]["resequence"],
                (name, run),
            )
            rows = user.rows(f"select * from {{s}}.{name}")
            assert len({row._row_key for row in rows}) == len(rows)
            now_settled = frozenset(row for row in rows if row.verdict != "pending")
            assert now_settled >= settled[name]
            assert {row.settled_run for row in now_settled - settled[name]} <= {run + 1}
            settled[name] = now_settled

    if "baked" in names:
        again = call(
            "resequence",
            "ref('baked')",
            sequence="id",
            start=1,
            number="n",
            arrived_at="timestamp_micros(_arrived_us)",
            prefix="again_",
        )
        (query,) = user.compiled(again)
        lateness = user.rows(
            f"select lateness_ms, again_lateness_ms from ({query}) where lateness_ms + again_lateness_ms > 0"
        )
        assert {row[0] - row[1] for row in lateness} == {0}

    for name in names:
        user.dbt("run-operation", "resequencer.preview_verdicts", "--args", f"model: {name}")
        assert user.log[0].startswith(f"### 0 of {sum(map(len, runs[name])):,} verdicts differ"), user.log[0]

    def assert_summaries(name, count):
        summaries = {"sequence_status": "status_of_verdicts", "missing_numbers": "gaps_of_verdicts"}
        queries = user.compiled(
            *(call(macro, f"ref('{name}')", sequence="id") for macro in summaries.values())
        )
        for macro, query in zip(summaries, queries, strict=True):
            found = user.rows(f"select {SHOWN[macro].replace('unix_seconds', 'unix_micros')} from ({query})")
            assert_equal(map(count, found), map(count, wanted[name][-1][macro]), (name, macro))

    for name in names:
        assert_summaries(name, tuple)
    delete_old_rows(user, names[0])
    # Only the counts of bypassed and failed rows go down.
    assert_summaries(names[0], lambda row: (*row[:4], *row[6:]))
