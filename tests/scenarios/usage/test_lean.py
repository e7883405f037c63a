"""The views and tests that `resequencer__lean` enables."""

import pytest
from dbt_common.exceptions import DbtRuntimeError
from tests.support.manual import read

FOLDER = {"format": "json", "path": "in"}
PLAIN = {
    "arrivals", "records", "routed", "ledger", "released", "pending", "bypass", "failure", "nohit", "newest_states",
    "next_expected", "missing_ranges", "sequence_completeness", "sequence_closure", "session_state",
}  # fmt: skip


def enabled(project, resource_type, **settings):
    parsed = project.invoke("parse", **settings)
    assert parsed.success, parsed.exception
    nodes = project.manifest.nodes.values()
    return [
        one
        for one in nodes
        if one.resource_type == resource_type and one.config.enabled and not one.is_ephemeral
    ]


def test_plain_ordering_has_fifteen_objects_and_six_tests(project):
    assert {one.name.partition("__")[2] for one in enabled(project, "model", lean=True)} == PLAIN
    tags = sorted(one.tags for one in enabled(project, "test", lean=True))
    assert tags == [["resequencer_alert"]] * 2 + [["resequencer_guarantee"]] * 4


def test_a_project_without_the_setting_keeps_its_views_and_tests(project):
    assert len(enabled(project, "model")) == 33
    tests = enabled(project, "test")
    assert len(tests) > 90
    assert not [one.name for one in tests if "resequencer_alert" in one.tags]


def test_all_tests_cover_an_extra_view(project):
    tests = enabled(
        project, "test", lean=True, all_tests=True, extra_views=["resequencer__flow_control", "handover"]
    )
    assert {"not_null_resequencer__flow_control_missing", "one_epoch_is_open"} < {one.name for one in tests}


@pytest.mark.parametrize(
    ("settings", "views"),
    [
        ({}, ""),
        ({"deliveries": FOLDER}, "dead_letter delivery delivery_attempts handover rejected_inputs"),
        ({"actions": FOLDER}, "actions_applied rejected_inputs"),
        ({"resend": {}}, "flow_control resend_requests"),
        ({"ruleset_defaults": {"session_size": 9}}, "flow_control"),
        ({"rulesets": [{"name": "a", "capacity": 9, "summary": ["a"]}]}, "handover ruleset_status"),
        ({"subscriptions": [{"name": "a", "match": "all", "ordered": {"session_size": 9}}]}, "flow_control"),
    ],
)
def test_a_setting_enables_its_views(call_macro, settings, views):
    used = call_macro("used_views", {f"resequencer__{name}": value for name, value in settings.items()})
    assert [view for view in used if used[view]] == views.split()
    assert all(f"`{view}`" in read("docs/reference/tables.md") for view in used)


@pytest.mark.parametrize(
    ("name", "value", "fix"),
    [
        ("lean", "false", "without quotes"),
        ("extra_views", "handover", "a list"),
        ("extra_views", ["x"], "session_history"),
    ],
)
def test_a_wrong_value_is_refused(call_macro, name, value, fix):
    with pytest.raises(DbtRuntimeError, match=f"resequencer__{name} .*Fix: .*{fix}"):
        call_macro("check_extra_views", {f"resequencer__{name}": value})


def test_a_page_of_the_manual_is_named_from_the_users_project(call_macro):
    page = call_macro("manual_page", context={"project_name": "shop"}, name="ledger/files")
    assert page == "dbt_packages/resequencer/docs/ledger/files.md"
