"""The advice of docs/model/loaders.md for a loader that updates rows in place."""

from datetime import UTC, datetime

import yaml
from tests.support.manual import blocks, read
from tests.support.user_project import call, final_config

PAGE = read("docs/model/loaders.md")
COLUMNS = "wallet string, entry int, amount int, _fivetran_synced timestamp"
ARGUMENTS = {
    "sequence": "wallet",
    "number": "entry",
    "arrived_at": "_fivetran_synced",
    "loaded_at": "_fivetran_synced",
    "as_of": "newest",
    "lookback": "all",
}
TESTS = """
models:
  - name: ordered_entries
    data_tests:
      - resequencer.one_verdict_per_arrival:
          arguments: {arrivals: "source('raw', 'entries')", arrival_columns: [wallet, entry, _fivetran_synced]}
"""
NINE, TEN, ELEVEN = (datetime(2026, 3, 2, hour, tzinfo=UTC) for hour in (9, 10, 11))


def test_a_held_row_is_replaced_and_the_data_test_fails_only_for_skipped_or_doubled_rows(user):
    sources = {"sources": [{"name": "raw", "schema": user.schema, "tables": [{"name": "entries"}]}]}
    (user.root / "models/sources.yml").write_text(yaml.safe_dump(sources))
    (user.root / "models/tests.yml").write_text(TESTS)
    user.models(
        ordered_entries=final_config() + call("resequence", "source('raw', 'entries')", **ARGUMENTS),
        corrected=blocks(PAGE, "sql")[0],
    )
    user.replace("entries", COLUMNS, [("a", 1, 10, TEN), ("a", 3, 900, TEN), ("b", 1, 700, TEN)])
    user.dbt("run", "--select", "ordered_entries")

    # The held row a-3 is updated with a new load, and b-1 within its load.
    updated = [("a", 1, 10, TEN), ("a", 2, 20, ELEVEN), ("a", 3, 90, ELEVEN)]
    user.replace("entries", COLUMNS, [*updated, ("b", 1, 70, TEN)])
    assert [one.status for one in user.dbt("build")].count("pass") == 1
    assert user.rows(
        "select wallet, entry, amount, verdict, reason from {s}.ordered_entries order by 1, 2, 3"
    ) == [
        ("a", 1, 10, "released", None),
        ("a", 2, 20, "released", None),
        ("a", 3, 90, "released", None),
        ("a", 3, 900, "bypass", "replaced"),
        ("b", 1, 700, "released", None),
    ]
    assert user.rows("select amount from {s}.corrected order by wallet, entry") == [
        (10,),
        (20,),
        (90,),
        (70,),
    ]

    # Neither the new row c-1 nor the further update of b-1 has a verdict, and a-1 gets two.
    user.replace("entries", COLUMNS, [*updated, ("b", 1, 7, ELEVEN), ("c", 1, 5, NINE)])
    user.rows("insert into {s}.ordered_entries select * from {s}.ordered_entries where amount = 10")
    (message,) = user.errors("test").values()
    assert "Got 3 results" in message
