"""resequence with sort_key, compared with the oracle, and the manual's page on it."""

import time
from collections import Counter
from operator import itemgetter

import pytest
from tests.oracle.simulator import newest_clocks
from tests.support.final_runs import (
    SECOND,
    VERDICTS,
    assert_equal,
    effective_arrivals,
    may_be_corrected,
    trade_off_of,
)
from tests.support.manual import blocks, first_table, read
from tests.support.sorted_runs import ARGUMENTS, BAKE_SECONDS, COLUMNS, by_the_oracle, draw_runs
from tests.support.user_project import FILE_FORMAT, call, merged_by

PAGE = read("docs/model/sort-key.md")


def test_sorted_keys_agree_with_the_oracle_and_mutants_do_not(user):
    rows = sorted(row for rows in draw_runs("whole") for row in rows)
    table, arguments = user.append("events", COLUMNS, rows), ARGUMENTS | {"bake_time": "4s"}
    load = itemgetter(-1)
    with_ids, without_ids = (by_the_oracle([rows], [4], has_ids, body=load)[0] for has_ids in (True, False))
    of_times = by_the_oracle([rows], [4], has_time_keys=True, body=load)[0]
    assert of_times != with_ids
    assert Counter(row[2] for row in with_ids).keys() >= {None, "late", "duplicate", "conflicting_duplicate"}
    queries = user.compiled(
        call("resequence", table, **arguments, sort_key="key", message_id="message", unique_ids=False),
        call("resequence", "'own'", **arguments, sort_key="timestamp_seconds(key)", message_id=["message", "upper(message)"], unique_ids=False),
        call("resequence", "'own'", **arguments, sort_key="string(date_from_unix_date(key))", planned_times=True),
        call("resequence", "'own'", **arguments, sort_key="string(key)"),
    )  # fmt: skip

    def verdicts(query):
        return user.rows(f"with own as (table {{s}}.events) select {VERDICTS} from ({query})")

    for query, wanted in zip(queries, [with_ids, of_times, without_ids, without_ids], strict=True):
        assert_equal(verdicts(query), wanted, query)
    for old, new in {
        "greatest(baking_since_us +": "greatest(least(overtaken_us, arrived_us) +",
        "over higher as overtaken_us": "over equal_or_higher as overtaken_us",
        "and lag(message_id) over copies = message_id": "",
    }.items():
        assert old in queries[0]
        assert Counter(map(tuple, verdicts(queries[0].replace(old, new)))) != Counter(with_ids), old


@pytest.mark.long(part="standalone")
@pytest.mark.parametrize("is_strict", [False, True])
def test_incremental_sorted_keys_agree_with_the_oracle_and_stay(user, is_strict):
    runs, settled = draw_runs("final"), set()
    wanted = by_the_oracle(runs, BAKE_SECONDS, is_strict=is_strict, has_time_keys=True)
    for run, bake_seconds in enumerate(BAKE_SECONDS):
        needed = runs[run] + may_be_corrected(runs, run, wanted.get(run - 1, []))
        kept = [
            row for rows in runs[: run + 1] for row in rows if row[-1] % 2 or row in needed or row[-1] > 11
        ]
        table = user.replace("readings", COLUMNS, kept)
        arguments = ARGUMENTS | {
            "sort_key": "timestamp_seconds(key)",
            "message_id": "message",
            "unique_ids": False,
            "bake_time": f"{bake_seconds}s",
        }
        user.models(ordered=call("resequence", table, **arguments, loaded_at="load_id", store=FILE_FORMAT, strict_bake_time=is_strict))  # fmt: skip
        user.dbt("run")
        assert_equal(user.rows(f"select {VERDICTS} from {{s}}.ordered"), wanted[run], run)
        now_settled = set(user.rows("select * from {s}.ordered where verdict <> 'pending'"))
        assert now_settled >= settled
        settled = now_settled

    preview = ("run-operation", "resequencer.preview_verdicts", "--args", "model: ordered")
    user.dbt(*preview)
    assert user.log[0].startswith("### 0 of")

    status, trade_off = user.compiled(
        call("status_of_verdicts", "ref('ordered')", sequence="id"),
        call("bake_time_trade_off", "ref('ordered')", sequence="id", bake_times=["1s", "3s", "8s"]),
    )
    clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in runs], time.time() * SECOND)
    assert user.rows(
        f"select late_count, late_rate, mean_wait_ms from ({trade_off}) order by bake_time_ms"
    ) == [
        trade_off_of(
            by_the_oracle(runs, [seconds] * len(runs), has_time_keys=True)[len(runs) - 1],
            effective_arrivals(runs, clocks),
        )
        for seconds in (1, 3, 8)
    ]
    status = f"select id, highest_released, released_count, pending_count from ({status}) order by id"
    before = user.rows(status)
    assert before == user.rows(
        "select id, max(if(verdict = 'released', timestamp_seconds(key), null)), count(release_position), count_if(verdict = 'pending')"
        " from {s}.ordered group by id order by id"
    )
    user.dbt("run-operation", "resequencer.delete_old_rows", "--args", "{model: ordered, older_than: 90d}")
    assert len(user.rows("select * from {s}.ordered where verdict <> 'pending'")) < len(settled)
    assert user.rows(status) == before


def test_an_incremental_sequence_never_mixes_times_and_numbers(user):
    def run(*rows):
        table = user.replace("readings", "id string, key string, second int", rows)
        arguments = {
            "sequence": "id",
            "sort_key": "key",
            "arrived_at": "timestamp_seconds(second)",
            "bake_time": "1s",
        }
        user.models(ordered=call("resequence", table, **arguments, store=FILE_FORMAT))
        user.dbt("run")

    times = [("a", "1970-01-01 00:00:01", 1), ("a", "19700101000002", 2), ("a", "1970/01/01 00:00:03", 3)]
    run(
        *times,
        ("b", "7", 1),
        ("b", "8", 2),
        ("b", "1970-01-01", 3),
        ("future", "2062-01-01", 1),
        ("clock", "1", 10),
    )
    run(("a", "11", 11), ("a", "12", 12), ("future", "1970-01-01 00:00:12", 12), ("clock", "2", 20))
    assert user.rows("select id, key, reason from {s}.ordered where reason is not null and id <> 'clock' order by 1, 2") == [
        ("a", "11", "invalid_key"), ("a", "12", "invalid_key"), ("a", "19700101000002", "invalid_key"),
        ("b", "1970-01-01", "invalid_key"), ("future", "2062-01-01", "baking"),
    ]  # fmt: skip
    user.dbt(
        "run-operation",
        "resequencer.explain_message",
        "--args",
        "{model: ordered, sequence: future, sort_key: '2062-01-01'}",
    )
    assert "It is due at 2062-01-01 00:00:01 UTC" in user.log[-1]
    (status,) = user.compiled(call("status_of_verdicts", "ref('ordered')", sequence="id"))
    assert user.rows(f"select year(due_at + interval 1 day) from ({status}) where id = 'future'") == [(2062,)]


def test_the_manual_s_readings_are_ordered_by_time(user):
    header, *rows = first_table(PAGE)
    values = ", ".join(f"('{id_}', timestamp '2026-01-31 {one}:00', timestamp '2026-01-31 {other}:00')" for id_, one, other, *_ in rows)  # fmt: skip
    model = blocks(PAGE, "sql")[0]
    whole = model.replace("store='delta'", "as_of='newest'")
    readings = f"select 's' as sensor, * from values {values} as given (reading_id, measured_at, received_at)"
    # Another sensor moves the clock of the first run.
    first = f"{readings} where reading_id in ('a', 'c') union all select 't', 'x', now(), timestamp '2026-01-31 12:08:00'"
    user.models(readings=first, ordered=model)
    user.dbt("run")
    user.models(
        readings=readings,
        merged=merged_by("_row_key") + whole,
        status=whole.replace(".resequence(", ".sequence_status("),
        gaps=call("gaps_of_verdicts", "ref('ordered')", sequence="sensor"),
        by_number=model.replace("sort_key='measured_at', message_id='reading_id'", "number='measured_at'"),
    )
    errors = user.errors("run")
    assert "gaps_of_verdicts needs consecutive numbers" in errors.pop("gaps")
    assert "Fix: give a time as sort_key instead of number" in errors.pop("by_number")
    assert errors == {}

    shown = ", ".join(f"nvl(date_format({name}, 'HH:mm'), '')" if name.endswith("_at") else f"nvl(string({name}), '')" for name in header)  # fmt: skip
    for name in ("ordered", "merged"):
        assert (
            list(
                map(
                    list,
                    user.rows(f"select {shown} from {{s}}.{name} where sensor = 's' order by received_at"),
                )
            )
            == rows
        )
    assert user.rows("select date_format(highest_released, 'HH:mm'), released_count, next_expected from {s}.status") == [("12:02", 2, None)]  # fmt: skip
