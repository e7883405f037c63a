"""The manual's page on monitoring, over the example's scans with fixed times."""

import csv
import json
import re

import pytest
from tests.support.manual import blocks, first_table, read
from tests.support.user_project import FILE_FORMAT, PACKAGE, call

PAGE = read("docs/model/monitoring.md")
HALF_PAST_NOON = 1_769_862_600
HOSTILE = "x' or '1\x1b[0m"
TESTS = """
models:
  - name: ordered_scans
    data_tests:
      - resequencer.max_late_rate: {name: tolerant, arguments: {rate: 0.17}}
      - resequencer.max_late_rate: {name: strict, arguments: {rate: 0.16}}
      - resequencer.max_late_rate: {name: recently, arguments: {rate: 0.17, recent: 1m}}
"""


def test_a_model_shows_what_it_did(user):
    def land(load):
        rows = [
            (one["parcel"], int(one["scan"]), one["received_at"] + "Z")
            for one in csv.DictReader((PACKAGE / "example/seeds/parcel_scans.csv").read_text().splitlines())
            if int(one["load_id"]) == load
        ]
        user.replace("landed", "parcel string, scan int, at string", rows)

    def explain(arguments):
        return (
            "run-operation",
            "resequencer.explain_message",
            "--args",
            str({"model": "ordered_scans"} | arguments),
        )

    (trade_off,), (counts, _, late) = blocks(PAGE, "sql"), blocks(PAGE, "text")
    user.models(
        scans=f"select parcel, scan, timestamp(at) as received_at from {user.schema}.landed",
        ordered_scans=blocks(read("README.md"), "sql")[0],
    )
    (user.root / "models/tests.yml").write_text(TESTS)
    land(1)
    user.dbt("run")
    land(2)
    assert sorted(user.errors("build")) == ["recently", "strict"]
    assert user.counts == counts.splitlines()[:1]
    user.dbt("run-operation", "resequencer.print_run_counts", "--args", "model: ordered_scans")
    assert user.log == counts.splitlines()[:1]
    user.dbt("run", "--select", "ordered_scans")
    assert user.counts == counts.splitlines()[1:]

    user.dbt(*explain({"sequence": "B", "number": 2}))
    assert user.log == late.splitlines()
    user.dbt(*explain({"sequence": "B", "number": 5}))
    assert "It waits for number 4.  It is due at 2026-01-31 12:40:00" in "".join(user.log)
    user.dbt(*explain({"sequence": "A", "number": 3}))
    assert re.search(
        "position 3.*waited for number 2.*arrival of number 2 ended.*bypassed: duplicate", "".join(user.log)
    )
    user.dbt(*explain({"sequence": "B", "number": 3}))
    assert user.log[-1] == "  The bake time ended its wait."
    assert "no row with number 2 of x' or '1" in user.refusal(*explain({"sequence": HOSTILE, "number": 2}))

    given, chosen, status = user.compiled(
        trade_off,
        call("bake_time_trade_off", "ref('ordered_scans')", sequence="parcel"),
        call("status_of_verdicts", "ref('ordered_scans')", sequence="parcel"),
    )
    header, *rows = first_table(PAGE)
    assert user.rows(f"select {', '.join(header)} from ({given}) order by 1") == [
        pytest.approx(tuple(map(float, row)), abs=0.005) for row in rows
    ]
    assert user.rows(f"select bake_time_ms div 60000, late_count from ({chosen}) order by 1") == [
        (2, 2), (5, 1), (10, 1), (30, 0),
    ]  # fmt: skip
    assert user.rows(
        f"select unix_seconds(held_since), unix_seconds(due_at) from ({status}) order by parcel"
    ) == [
        (None, None),
        (HALF_PAST_NOON, HALF_PAST_NOON + 600),
    ]

    # Only the scans that arrived after B3 count once its predecessor is deleted.
    user.rows("delete from {s}.ordered_scans where parcel = 'B' and scan in (1, 5)")
    assert user.rows(f"select message_count from ({given})") == [(3,)] * 3
    land(3)
    user.dbt("run", "--select", "ordered_scans")
    assert user.counts == ["ordered_scans: no new or pending rows."]


def test_an_incremental_run_warns_of_failures_conflicts_and_restarts(user):
    def run(*rows, **more):
        table = user.replace("scans", "parcel string, scan string, at string, depot string, _part int", rows)
        arguments = {"sequence": "parcel", "number": "scan", "arrived_at": "at", "store": FILE_FORMAT}
        user.models(ordered_scans=call("resequence", table, **arguments, **more))
        user.dbt("run")
        return [line.removeprefix("Warning for ordered_scans: ") for line in user.row_warnings]

    def explained(sequence, number):
        arguments = {"model": "ordered_scans", "sequence": sequence, "number": number}
        user.dbt("run-operation", "resequencer.explain_message", "--args", json.dumps(arguments))
        return "".join(user.log)

    def scans(minute, depot, count=10):
        return [("A", str(n), f"2026-01-31 12:{minute}:{n:02}", depot, minute) for n in range(1, count + 1)]

    run(
        *scans(10, "Oslo"),
        ("C", "1,200", "2026-01-31", None, 1),
        ("C", "2", "31.01.2026", None, 1),
        ("C", "1.000", "2026-01-31", None, 1),
    )
    assert user.row_warnings == blocks(PAGE, "text")[1].replace("2 rows", "3 rows").splitlines()
    assert 'Its number is "1,200", but' in explained("C", "1,200")
    assert 'Its arrival time is "31.01.2026", but' in explained("C", 2)

    assert run(*scans(20, "Oslo", 9)) == []
    conflict, restart = run(*scans(30, "Oslo", 9), ("A", "10.0", "2026-01-31 12:31", "Rome", 3))
    assert conflict.startswith(
        "1 row repeats a number with other contents, such as number 10 of the sequence A."
    )
    assert restart.startswith(
        "The newest 19 rows of the sequence A are all bypassed, most of them as duplicate."
    )
    assert "same number, but other contents" in explained("A", 10)

    # Only the id counts, also in the rows that are stored already.
    assert run(*scans(40, "Rome", 2), ("A", "11", "2026-01-31 12:41", None, 4), message_id="parcel") == []
    (conflict,) = run(*scans(50, "Rome", 2), message_id="depot")
    assert conflict.startswith(
        "2 rows repeat a number with another message_id, such as number 1 of the sequence A."
    )

    # Each load has one arrival time. The offsets of the sequence B restart below the skipped ones.
    run(("B", "900", "2026-01-31 13:00", None, 5), bake_time="0s")
    late, restart = run(*(("B", str(n), "2026-01-31 14:00", None, 6) for n in range(1, 11)), bake_time="0s")
    assert late.startswith("Most new rows are late: 10 of 10.")
    assert restart.startswith("The newest 10 rows of the sequence B are all bypassed, most of them as late.")
