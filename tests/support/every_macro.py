"""The example project with a model for each further macro, for tests of other adapters and engines."""

import shutil

from tests.support.change_events import debezium
from tests.support.manual import read
from tests.support.user_project import PACKAGE, call

TYPES = {"id": "int", "total": "numeric(12,2)", "body": "text", "seen": "timestamptz", "opens": "time(3)", "tags": "text[]", "photo": "bytea"}  # fmt: skip
STATE_TESTS = """
  - name: history
    data_tests: [resequencer.contiguous_periods: {arguments: {sequence_columns: [id]}}]
  - name: final_events
    data_tests: [resequencer.max_late_rate: {arguments: {rate: 0.5, recent: 36500d}}]
  - name: mirror
    data_tests: [resequencer.events_are_readable]
"""


def write_models(root, events, config_of):
    """`events` is Jinja for a table of Debezium's events. `config_of` gives a model's config from its unique key."""
    shutil.copytree(PACKAGE / "example/seeds", root / "seeds")
    ordered = read("standalone/example/models/ordered_events.sql")
    table = "{{ config(materialized='table', file_format='delta') }}"
    state = {"key": "id", "order_by": "lsn", "columns": ["tier"], "deleted_when": "op = 'D'"}
    versions = {"initial": {"versions": "''"}, "step": {"versions": "previous.versions || row.version"}}
    models = {
        "ordered_events": config_of("_row_key") + ordered,
        "final_events": config_of("_row_key")
        + ordered.replace("bake_time", "store='delta', as_of='now', bake_time"),
        "final_status": call("status_of_verdicts", "ref('final_events')", sequence=["shop", "order_id"]),
        "seen": call(
            "accumulate", "ref('final_events')", sequence=["shop", "order_id"], store="delta", **versions
        ),
        "trade_off": call("bake_time_trade_off", "ref('final_events')", sequence=["shop", "order_id"]),
        "order_gaps": table + ordered.replace(".resequence(", ".missing_numbers("),
        "order_status": ordered.replace(".resequence(", ".sequence_status("),
        "customers": config_of("id") + call("latest_state", "ref('changes')", **state),
        "history": config_of(["id", "version_number"]) + call("state_history", "ref('changes')", **state),
        "mirror": config_of("id")
        + call("latest_state", debezium(events, "shop.notes*", "id", TYPES), loaded_at="load"),
    }
    for name, text in models.items():
        (root / f"models/{name}.sql").write_text(text)
    (root / "models/tests.yml").write_text(read("tests/support/ordering_tests.yml") + STATE_TESTS)
