"""Each kind of sort key, unique ids and bake times per sender, compared with the oracle."""

import json
import random
import time
from collections import Counter
from itertools import chain

import pytest
from tests.oracle.simulator import newest_clocks
from tests.support.final_runs import (
    SECOND,
    VERDICTS,
    assert_equal,
    effective_arrivals,
    may_be_corrected,
    tables_after_runs,
    trade_off_of,
)
from tests.support.plain_sequences import COLUMNS as NUMBERED
from tests.support.plain_sequences import draw_events
from tests.support.sorted_runs import ARGUMENTS, BAKE_SECONDS, COLUMNS, by_the_oracle, draw_runs
from tests.support.user_project import FILE_FORMAT, call

# Each has the order of `key`, which is -7, 0, 7, … 35. Several keys share a first part, a whole value or a microsecond.
KINDS = {
    "pair": ["timestamp_millis((key + 7) div 21)", "(key + 7) % 21"],
    "ulid": "'01KJQ0000' || chr(66 + key div 7) || '0000000000000000'",
    "nanoseconds": "'1970-01-01T00:00:00.00000' || lpad(string((key + 7) * 50), 4, '0') || 'Z'",
    "double": "key / 20D",
    "fraction_text": "string(cast(key / 2 as decimal(9, 1)))",
    "text_pair": ["'bin.00000' || string((key + 7) div 21)", "string((key + 7) % 21)"],
}
LONG = pytest.mark.long(part="standalone")


def override(run, id_):
    return random.Random(f"{run}{id_}").choice([None, None, 0, 1, 9])


def overrides_of(user, run, rows):
    seconds = {row[1]: override(run, row[1]) for row in rows}
    found = [(id_, 1000 * one, "a note") for id_, one in seconds.items() if one is not None]
    return user.replace("bake_times", "id string, bake_time_ms int, why string", found).strip("'")


def test_each_kind_of_key_gives_the_order_of_whole_numbers(user):
    rows = sorted(row for rows in draw_runs("whole") for row in rows)
    table, arguments = (
        user.append("events", COLUMNS, rows),
        ARGUMENTS | {"bake_time": "4s", "planned_times": True},
    )
    calls = [
        call("resequence", table, **arguments, sort_key=KINDS[kind]) for kind in ("double", "fraction_text")
    ]
    calls += [call("resequence", table, **arguments, sort_key=f"binary({KINDS['ulid']})")]
    calls += [call("resequence", table, **arguments, sort_key=KINDS["nanoseconds"])]
    wanted = by_the_oracle([rows], [4], has_ids=False)[0]
    for query in user.compiled(*calls):
        assert_equal(user.rows(f"select {VERDICTS} from ({query})"), wanted, query)


@pytest.mark.parametrize(
    ("kind", "unique_ids", "has_overrides"),
    [
        ("text_pair", True, True),
        *(
            pytest.param(kind, place % 2 == 0, place < 2, marks=LONG)
            for place, kind in enumerate(list(KINDS)[:5])
        ),
    ],
)
def test_incremental_keys_agree_with_the_oracle(user, kind, unique_ids, has_overrides):
    runs, settled = draw_runs(kind), set()
    if unique_ids:
        runs = [[(*row[:4], row[4] and f"{row[4]}{row[0] % 5}", row[5]) for row in rows] for rows in runs]
    options = {"is_strict": False, "unique_ids": unique_ids, "override": has_overrides and override}
    wanted = by_the_oracle(runs, BAKE_SECONDS, **options)
    assert Counter(row[2] for row in wanted[len(runs) - 1]).keys() >= {None, "late", "duplicate"}
    arguments = ARGUMENTS | {"sort_key": KINDS[kind], "message_id": "message", "planned_times": True}
    arguments |= {"unique_ids": unique_ids, "loaded_at": "load_id", "store": FILE_FORMAT}
    for run, bake_seconds in enumerate(BAKE_SECONDS):
        needed = runs[run] + may_be_corrected(
            runs, run, wanted.get(run - 1, []), lambda row: (row[1], row[4] or row[2])
        )
        kept = [
            row for rows in runs[: run + 1] for row in rows if row[-1] % 2 or row in needed or row[-1] > 11
        ]
        table = user.replace("readings", COLUMNS, kept)
        if has_overrides:
            arguments["bake_time_overrides"] = overrides_of(user, run, chain(*runs))
        user.models(ordered=call("resequence", table, **arguments, bake_time=f"{bake_seconds}s"))
        user.dbt("run")
        assert_equal(user.rows(f"select {VERDICTS} from {{s}}.ordered"), wanted[run], run)
        now_settled = set(user.rows("select * from {s}.ordered where verdict <> 'pending'"))
        assert now_settled >= settled
        settled = now_settled

    status, trade_off, order = user.compiled(
        call("status_of_verdicts", "ref('ordered')", sequence="id"),
        call("bake_time_trade_off", "ref('ordered')", sequence="id", bake_times=["3s"]),
        "{{ resequencer.test_in_sequence_order(ref('ordered'), ['id'], 'release_position', 'key') }}",
    )
    assert user.rows(order) == []
    late = [row for row in wanted[run] if row[2] == "late"]
    assert user.rows(f"select sum(late_count), count_if(is_all_released and late_count > 0) from ({status})") == [(len(late), 0)]  # fmt: skip
    clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in runs], time.time() * SECOND)
    strict = by_the_oracle(runs, [3] * len(runs), unique_ids=unique_ids)[run]
    assert user.rows(f"select late_count, late_rate, mean_wait_ms from ({trade_off})") == [
        trade_off_of(strict, effective_arrivals(runs, clocks))
    ]

    parts = KINDS[kind] if isinstance(KINDS[kind], list) else [KINDS[kind]]
    texts = ", ".join(f"string({part})" for part in parts)
    ((sequence, *key),) = user.rows(f"select id, {texts} from {{s}}.ordered where place = {late[0][0]}")
    asked = json.dumps({"model": "ordered", "sequence": sequence, "sort_key": key})
    user.dbt("run-operation", "resequencer.explain_message", "--args", asked)
    assert "It was overtaken by key" in " ".join(user.log)
    user.dbt("run-operation", "resequencer.preview_verdicts", "--args", "model: ordered")
    assert user.log[0].startswith("### 0 of")


@LONG
@pytest.mark.parametrize("bake_time", [None, "12s"])
def test_incremental_overrides_of_numbers_agree_with_the_oracle(user, bake_time):
    events = [tuple(one) for one in draw_events("baked", 150)]
    # The last run has no new row, so its clock stands still.
    runs = [[one for one in events if min((one[3] + one[0] % 7) // 12, 1) == run] for run in range(3)]
    clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in runs], time.time() * SECOND)
    rule = {"start": 1, "bake_time": bake_time}
    wanted = tables_after_runs(rule, runs, clocks, override=override)
    assert wanted[1]["resequence"] != wanted[2]["resequence"]
    for run, rows in enumerate(runs):
        table = user.append("events", f"{NUMBERED}, load int", [(*row, run) for row in rows])
        arguments = {
            "number": "n",
            "loaded_at": "load",
            "bake_time_overrides": overrides_of(user, run, events),
        }
        user.models(ordered=call("resequence", table, **ARGUMENTS, **rule, **arguments, store=FILE_FORMAT))
        user.dbt("run")
        assert_equal(user.rows(f"select {VERDICTS} from {{s}}.ordered"), wanted[run]["resequence"], run)


def test_only_ids_and_padded_words_are_text(user):
    texts = [
        "01KJQ0000B0000000000000001",
        "0190c1a2-7b3e-7000-8000-123456789012",
        "mysql-bin.000003",
        "apple",
    ]
    others = [
        "31JAN2026",
        "2026-W9",
        "INV-2026-9",
        "item-0",
        "EUR 9.50",
        "1,5",
        "0x1f",
        "20260131T120000123456Z",
        "007",
    ]
    (is_text,) = user.compiled("{{ resequencer.is_plain_text('col') }}")
    assert user.rows(f"select col from explode(array{(*texts, *others)}) where {is_text}") == [
        (one,) for one in texts
    ]


def test_a_call_with_two_meanings_stops(user):
    rows = [("a", "u1", 1, "31/01/2026", "item-9"), ("a", "u1", 2, "01/02/2026", "item-10")]
    table = user.append("events", "id string, uuid string, second int, day string, item string", rows)
    twice = user.append("bake_times", "id string, bake_time_ms int", [("a", 0), ("a", 1)]).strip("'")
    arguments = {
        "sequence": "id",
        "arrived_at": "timestamp_seconds(second)",
        "bake_time": "1s",
        "store": FILE_FORMAT,
    }
    wrong = {
        "retried": ({"sort_key": "second", "message_id": "uuid"}, "The message_id u1 has two sort keys"),
        "day": ({"sort_key": "day"}, "Convert other forms"),
        "item": ({"sort_key": ["second", "item"]}, "write binary() around it"),
        "twice": ({"number": "second", "bake_time_overrides": twice}, "has two rows for [a]"),
        "other": ({"number": "second", "bake_time_overrides": table.strip("'")}, "the column bake_time_ms"),
    }
    user.models(**{name: call("resequence", table, **arguments, **more) for name, (more, _) in wrong.items()})
    errors = user.errors("run")
    assert [name for name, (_, said) in wrong.items() if said not in errors.get(name, "")] == [], errors
