"""resequence, sequence_status and missing_numbers, compared with the oracle."""

from collections import Counter
from itertools import groupby

import pytest
from tests.oracle.contract import Ruleset, Run
from tests.oracle.simulator import simulate
from tests.support.manual import blocks, read
from tests.support.outside import SHARED, needs_outside_data
from tests.support.plain_sequences import (
    ARGUMENTS,
    CLOCK,
    COLUMNS,
    RULES,
    SHOWN,
    arrival_of,
    draw_events,
    tables_of,
)
from tests.support.user_project import call


def by_the_oracle(rule, events):
    bake_time = RULES[rule].get("bake_time")
    ruleset = Ruleset(
        start=RULES[rule].get("start", 1),
        bake_time_us=bake_time and int(bake_time[:-1]),
        compares_every_copy=True,
    )
    tables = {macro: [] for macro in SHOWN}
    for name, group in groupby(events, lambda one: one.id):
        sent = list(group)
        arrivals = tuple(map(arrival_of, sent))
        final = simulate(ruleset, [Run(CLOCK, arrivals)]).final
        for macro, rows in tables_of(name, sent, final, ruleset.start).items():
            tables[macro] += rows
    return tables


def differences(user, macro, query, expected):
    found, wanted = Counter(user.rows(f"select {SHOWN[macro]} from ({query})")), Counter(expected[macro])
    return sorted((found - wanted) + (wanted - found), key=lambda row: row[0])[:6]


@pytest.mark.parametrize("rule", RULES)
def test_random_sequences_agree_with_the_oracle(user, rule):
    events = draw_events(rule, 600)
    table, expected = user.append("events", COLUMNS, events), by_the_oracle(rule, events)
    typed, untyped = [(macro, table) for macro in SHOWN], [("resequence", "'own'")]
    queries = user.compiled(*(call(*one, **ARGUMENTS, **RULES[rule]) for one in typed + untyped))
    assert ["string(given_number)" in query for query in queries[::3]] == [False, True]
    for (macro, _), query in zip(typed + untyped, queries, strict=True):
        assert expected[macro]
        assert differences(user, macro, f"with own as (table {user.schema}.events) {query}", expected) == []


def test_the_comparison_catches_mutants(user):
    events = draw_events("both", 600)
    table, expected = user.append("events", COLUMNS, events), by_the_oracle("both", events)
    (query,) = user.compiled(call("resequence", table, **ARGUMENTS, **RULES["both"]))
    for old, new in {
        "<= arrived_us then false": "< arrived_us then false",
        "least(overtaken_us, arrived_us)": "arrived_us",
        "max(waits_until_us) over up_to": "waits_until_us",
        "was_held_at_ending or": "",
        "last(if(is_first_copy, nvl(content": "last(if(true, nvl(content",
        "<= ending.arrival.us as has_timer": "> 0 as has_timer",
    }.items():
        assert old in query
        assert differences(user, "resequence", query.replace(old, new), expected), old


def test_the_newest_arrival_is_the_clock(user):
    rows = "('a', 2, 60), ('b', 2, 50), ('c', 1, 45), ('future', 1, -5), ('invalid', 1, null)"
    events = f"with events as (select id, n, now() - make_dt_interval(0, 0, age) as at from values {rows} as given (id, n, age))"
    arguments = {"sequence": "id", "number": "n", "arrived_at": "at", "bake_time": "10m", "as_of": "newest"}
    ordered, lagging, status, gaps = user.compiled(
        call("resequence", "'events'", **arguments),
        call("resequence", "'events'", **arguments, max_lag="30m"),
        call("sequence_status", "'events'", **arguments),
        call("missing_numbers", "'events'", **arguments),
    )
    for query, shown, wanted in [
        (ordered, "reason", [None, "waiting_for_predecessor", None, "after_clock", "no_arrival_time"]),
        (lagging, "reason", [None, None, None, "after_clock", "no_arrival_time"]),
        (status, "next_expected", [3, 1, 2, 1, 1]),
        (gaps, "status", ["skipped", "open"]),
    ]:
        assert [row[0] for row in user.rows(f"{events} select {shown} from ({query}) order by id")] == wanted


def test_lateness_predicts_the_late_rows_of_a_bake_time(user):
    events = draw_events("baked", 200)
    (query,) = user.compiled(call("resequence", user.append("events", COLUMNS, events), **ARGUMENTS, start=1))
    late = [row[:1] for row in by_the_oracle("baked", events)["resequence"] if row[2] == "late"]
    assert user.rows(f"select place from ({query}) where lateness_ms >= 3000 order by place") == late != []


@pytest.mark.parametrize("ansi", ["true", "false"])
def test_a_bad_value_fails_only_its_row(user, session_settings, ansi):
    noon = "2026-01-31T12:00:00Z"
    rows = [
        ("a", "1", noon, None, None),
        ("a", "2.0", "2026-01-31 12:00", "no", None),
        ("a", " 0.3e1 ", "2026-01-31T13:00+01:00", None, None),
        ("b", str(2**63 - 1), noon, "true", "waiting_for_predecessor"),
        ("b", str(2**63 - 1), "2026-02-01", None, "conflicting_duplicate"),
        ("b", str(-(2**63)), noon, None, "before_start"),
        ("a", "4", noon, "perhaps", "undecodable"),
        *((key, "1", noon, None, "missing_sequence_id") for key in (None, None, "")),
        *(("a", n, noon, None, "missing_key") for n in (None, "")),
        *(("a", n, noon, None, "invalid_key") for n in ("x", "4.5", "NaN", "1e-30", "1e99", str(2**63))),
        *(
            ("a", "4", at, None, "no_arrival_time")
            for at in (None, "now", "2026", "2026-02-30", "2026-01-31 12:00:00 BST", "12:00")
        ),
    ]
    table = user.append("events", "id string, n string, at string, flag string, wanted string", rows)
    arguments = {"sequence": "id", "number": "n", "arrived_at": "at", "is_last": "flag"}
    ordered, gaps, status = user.compiled(*(call(macro, table, **arguments) for macro in SHOWN))
    session_settings({"spark.sql.ansi.enabled": ansi, "spark.sql.session.timeZone": "Asia/Tokyo"})

    found = user.rows(f"select *, settled_at = timestamp '{noon}' as is_at_noon from ({ordered})")
    assert Counter((*row[:4], row.reason) for row in found) == Counter(rows)
    assert Counter(row.verdict for row in found)["failure"] == len(rows) - 6
    assert [row.is_at_noon for row in found if row.verdict == "released"] == [True] * 3
    assert user.rows(gaps) == [("b", 1, 2**63 - 2, "open")]
    assert sum(row.failure_count for row in user.rows(status)) == len(rows) - 6


def test_gaps_need_no_time(user):
    table = user.append("invoices", "invoice_no string", [(f"INV-000{n}",) for n in (9, 5, 6, 6)])
    model = blocks(read("docs/model/resequence.md"), "sql")[1].replace("ref('invoices')", table)
    status = model.replace("missing_numbers", "sequence_status")
    assert [user.rows(one) for one in user.compiled(model, model.replace(", start='auto'", ""), status)] == [
        [(7, 8, "open")],
        [(1, 4, "open"), (7, 8, "open")],
        [(7, 2, 1, 1, 0, 2, None, False, None, 6, *[None] * 7, 0, False)],
    ]


def test_an_expected_end_and_a_total_show_missing_numbers(user):
    rows = "('early', 0, false), ('whole', 1, false), ('whole', 2, false), ('whole', 3, true), ('headless', 2, false), ('headless', 3, true), (null, 1, false)"
    parts = {"sequence": "id", "number": "n", "start": 1}
    to_end, by_total, of_nothing, status = (
        user.rows(
            f"with parts (id, n, is_last) as (values {rows}), nothing as (select * from parts limit 0) {query} order by 1, 2"
        )
        for query in user.compiled(
            call("missing_numbers", "'parts'", **parts, end="2 + 2"),
            call("missing_numbers", "'parts'", **parts, total=3),
            call("missing_numbers", "'nothing'", number="n", end=5),
            call("sequence_status", "'parts'", **parts | {"start": "auto"}, total=3, is_last="is_last"),
        )
    )
    assert [row[:3] for row in to_end] == [
        ("early", 1, 4),
        ("headless", 1, 1),
        ("headless", 4, 4),
        ("whole", 4, 4),
    ]
    assert [row[:3] for row in by_total] == [("early", 1, 3), ("headless", 1, 1)]
    assert of_nothing == [(1, 5, "open")]
    assert [row.id for row in status if row.is_complete] == ["whole"]


def test_the_manual_finds_missing_days(user):
    table = f"{user.schema}.daily_totals"
    user.rows(f"create table {table} using parquet as select date '2026-01-01' + n as day from values (0), (1), (4), (29) as days (n)")  # fmt: skip
    model = blocks(read("docs/model/resequence.md"), "sql")[2]
    (query,) = user.compiled(model.replace("ref('daily_totals')", repr(table)))
    assert sorted(map(tuple, user.spark.sql(query).selectExpr("string(struct(*))").collect())) == [
        ("{2026-01-03, 2026-01-04}",),
        ("{2026-01-06, 2026-01-29}",),
        ("{2026-01-31, 2026-01-31}",),
    ]
    with pytest.raises(Exception, match=r"such as unix_date\(date\(day\)\)"):
        user.rows(*user.compiled(call("missing_numbers", repr(table), number="day")))


def test_a_gap_report_of_a_cte_without_valid_rows_stops(user):
    (query,) = user.compiled(call("missing_numbers", "'invoices'", number="n"))
    with pytest.raises(Exception, match="give whole numbers in the argument number"):
        user.rows(f"with invoices (n) as (values ('INV-1'), ('INV-5')) {query}")


def test_the_spellings_of_a_collated_key_are_one_sequence(user):
    if user.spark.version < "4":
        pytest.skip("Spark 3.5 has no collations.")
    rows = "select collate(id, 'UTF8_LCASE') as id, n, at from values ('a', 1, 1), ('A', 1, 2), ('A', 2, 3) as t (id, n, at)"
    ordered, latest = user.compiled(
        call("resequence", "'events'", sequence="id", number="n", arrived_at="timestamp_seconds(at)"),
        call("latest_state", "'events'", key="id", order_by="at"),
    )
    assert [row.release_position for row in user.rows(f"with events as ({rows}) {ordered} order by at")] == [
        1,
        None,
        2,
    ]
    assert [row.at for row in user.rows(f"with events as ({rows}) {latest}")] == [3]


def test_the_data_tests_need_one_direction_for_a_whole_sequence(user):
    def faulty(query, *sequences):
        rows = [
            (id_, at, *pair)
            for id_, one in enumerate(sequences)
            for at, pair in enumerate(zip(one, [*one[1:], None], strict=True))
        ]
        values = str(rows)[1:-1].replace("None", "null")
        return {
            row.id
            for row in user.rows(
                f"with given (id, at, valid_from, valid_to) as (values {values}) select * from ({query})"
            )
        }

    periods, order = user.compiled(
        call("test_contiguous_periods", "'given'", sequence_columns=["id"], order_by="at"),
        call(
            "test_in_sequence_order",
            "'given'",
            sequence_columns=["id"],
            position_column="at",
            number_column="valid_from",
        ),
    )
    assert faulty(periods, [1, 10, 5], [1, 5, 10], [10, 5, 1]) == {0}
    assert faulty(order, ["9", "10", "2", "3"], ["2", "9", "10"], ["10", "2", "9"]) == {0}


@needs_outside_data
def test_real_uplinks_get_the_verdicts_of_an_independent_program(user):
    uplinks = user.spark.read.schema("dev_eui string, devaddr string, fcnt long, _timestamp long")
    uplinks.json(str(SHARED / "data/lorawan_uplinks.ndjson.gz")).createOrReplaceTempView("uplinks")
    arguments = {
        "sequence": ["dev_eui", "devaddr"],
        "number": "fcnt",
        "arrived_at": "timestamp_millis(_timestamp)",
    }
    counts = (
        "count_if(verdict = 'released'), count_if(reason = 'duplicate'), count_if(reason = 'late'),"
        " count_if(verdict = 'pending'), sum(unix_millis(settled_at) - _timestamp)"
    )
    queries = user.compiled(
        *(call("resequence", "'uplinks'", **arguments, bake_time=one) for one in (None, "60s"))
    )
    assert [user.rows(f"select {counts} from ({query})")[0] for query in queries] == [
        (1561, 6412, 0, 8981, 0),
        (10533, 6412, 9, 0, 43953767),
    ]
