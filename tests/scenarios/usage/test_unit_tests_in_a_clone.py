"""dbt's unit tests pass whatever the settings of a clone are. A failing one would stop its `dbt build`."""

import pytest
from tests.support.project import failure_text

MODES = [
    {"start": "auto", "bake_time": "1s", "previous": "##p##", "restart": {"declared_by": "r"}},
    {"wrap_at": 65536, "bake_time": "1s", "unique_ids": "1m", "max_gap": 100, "restart": {"forward": 100}},
    {"bake_time": "1s", "expire_after": "1m", "reopen": True, "reopen_after": "1s"},
    {"key_type": "string", "bake_time": "1s", "heartbeat": "5s"},
    {"key_type": "time", "bake_time": "1s", "session_size": 5},
    {"key_type": "arrival", "delivery": "acknowledged", "max_attempts": 3},
    {"hold": "whole_sequence", "partial_after": "1m"},
    {"bake_time": "1s", "on_gap": "stand_in"},
    {"bake_time": "1s", "span_to": "##to##"},
    {"bake_time": "1s", "start": "auto", "start_after": "1m", "on_gap": "suspend"},
    {"key_type": "long", "session_timeout": "1m"},
    {"duplicates": "replace", "max_ahead": "5m"},
    {"order": "descending", "start": 100, "step": 2},
]
COLUMNS = {"sequence_id": "device", "message_type": "kind", "body": "payload", "properties": "map('a', a)"}
SETTINGS = {
    "modes": {
        "columns": COLUMNS,
        "max_skipped_ranges": 3,
        "retain": "30d",
        "rulesets": [
            {"name": f"r{n}", "match": {"properties": [{"a": f"^{n}$"}]}, **mode}
            for n, mode in enumerate(MODES)
        ],
    },
    "defaults": {"ruleset_defaults": {"bake_time": "7s", "start": "auto"}, "advice": True},
    "table": {
        "arrivals_cursor": "id",
        "arrivals_lookback": 5,
        "rulesets": [{"name": "mine", "bake_time": "auto"}],
        "passthrough_columns": ["amount"],
        "forwarding": [{"name": "all", "filter": "1 = 1", "set": "SessionId = {Name}"}],
        "advice": True,
        "policies": [{"name": "patient", "rulesets": ["mine"], "bake_time": "10m"}],
        "sequence_class": "left(sequence_id, 1)",
        "throughput": {"service_time": "120ms"},
        "producer": "sequence_id",
        "resend": {"chunk": 7},
    },
    "partitions": {"arrivals_cursor": "id", "arrivals_cursor_by": "amount"},
    "subscriptions_of_partitions": {
        "arrivals_cursor": "id",
        "arrivals_cursor_by": "amount",
        "arrivals_lookback": 5,
        "subscriptions": [{"name": "mine", "match": "all"}],
    },
    "subscriptions": {
        "columns": COLUMNS,
        "message_identity": "message_id",
        "subscriptions": [{"name": "mine", "match": "all", "ordered": {"restart": {"backward": 10}}}],
    },
}


def passed(project, selection, settings):
    if "arrivals_cursor" in settings:
        project.start_spark()
        project.query("create schema {s}")
        project.query(
            "create table {s}.events (id bigint, sequence_id string, sequence_number bigint,"
            " arrived_at timestamp, amount int) using delta"
        )
        project.variables |= {"landing": None, "arrivals_relation": f"{project.schema}.events"}
    else:
        project.add_inputs("deliveries", "actions")
    tested = project.invoke("test", "--select", *selection, **settings)
    assert tested.success, failure_text(tested)
    return [one for one in tested.result if one.node.resource_type == "unit_test" and one.status == "pass"]


def test_unit_tests_pass_with_restarts_outcomes_and_a_mapped_body(project):
    names = [
        "verdicts_explained__why_held",
        "current_batch__this_run",
        "routed__names_what_is_wrong_with_a_template",
    ]
    results = passed(project, [f"int_resequencer__{name}" for name in names], SETTINGS["modes"])
    assert len(results) == len(names)


@pytest.mark.long(part="variants")
@pytest.mark.parametrize("all_features", [False, True])
@pytest.mark.parametrize("name", SETTINGS)
def test_all_unit_tests_pass(project, name, all_features):
    assert passed(project, ["test_type:unit"], SETTINGS[name] | {"all_features": all_features})
