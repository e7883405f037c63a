"""Which verdicts an edit of a model of resequence would change."""

import pytest
from tests.support.manual import read
from tests.support.user_project import call, final_config

COLUMNS = "order_id string, version int, minute int, load_id int"
ARGUMENTS = {"sequence": "order_id", "number": "version", "arrived_at": "timestamp_seconds(60 * minute)"}
HOSTILE = "```\n| @all <b>\x1b[0m {{ 1 }}"


def test_the_preview_prints_the_report_of_the_manual(user):
    rows = [(7, 1, 0, 1), (7, 3, 1, 1), (7, 2, 21, 1)]
    table = user.append("events", COLUMNS.replace("string", "int"), rows)

    def preview(bake_time, more="", **edits):
        model = call("resequence", table, **ARGUMENTS | edits, bake_time=bake_time, loaded_at="load_id")
        user.models(ordered_versions=final_config() + model)
        return "run-operation", "resequencer.preview_verdicts", "--args", f"{{model: ordered_versions{more}}}"

    preview("10m")
    user.dbt("run")
    user.rows("drop table {s}.events")
    user.dbt(*preview("10m", ", fail_on_difference: true"))
    assert user.log[0].startswith("### 0 of 3 verdicts differ")
    assert "1 of 3 verdicts differ" in user.refusal(*preview("30m", ", fail_on_difference: true"))
    assert user.log[0].replace(user.schema, "shop") + "\n````" in read("docs/model/comparing-verdicts.md")

    user.dbt(*preview("10m", number="4 - version"))
    assert '{"order_id":7,"4 - version":1}' in user.log[0]

    user.rows("delete from {s}.ordered_versions where version = 1")
    assert "lacks released rows" in user.refusal(*preview("30m"))


def test_two_models_are_compared_by_their_key(user):
    rows = [(HOSTILE, 2, 0, 1), (HOSTILE, 2, 1, 1), ("same", 1, 0, 1), ("same", 1, 1, 1), ("gone", 1, 0, 1)]
    table = user.append("events", COLUMNS, rows)
    kept = repr(f"(select * from {user.schema}.events where order_id <> 'gone')")
    user.models(
        old=call("resequence", table, **ARGUMENTS, prefix="seq_"),
        new=call("resequence", kept, **ARGUMENTS, prefix="seq_", bake_time="1m"),
    )
    user.dbt("run")
    command = ("run-operation", "resequencer.print_verdict_changes", "--args")
    tables = f"old: {user.schema}.old, new: {user.schema}.new, prefix: seq_"
    user.dbt(*command, f"{{{tables}, key: [order_id, version]}}")
    assert user.log[0].split("\n")[6:] == [
        "| pending: waiting_for_predecessor | released | 1 | 0 | 0 |",
        "| released | absent | 1 | 0 | 0 |",
        "",
        "Examples:",
        "",
        "```text",
        "pending: waiting_for_predecessor -> released",
        r'    {"order_id":"```\n| @all <b>\u001B[0m {{ 1 }}","version":2}',
        "released -> absent",
        '    {"order_id":"gone","version":1}',
        "```",
    ]


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ("old: {s}.events, new: {s}.other", "The argument key is missing"),
        ("old: {s}.events, new: {s}.events", "another table than old"),
    ],
)
def test_a_comparison_of_the_wrong_tables_is_refused(user, arguments, said):
    user.append("events", COLUMNS, [])
    given = "{" + arguments.replace("{s}", user.schema) + "}"
    assert said in user.refusal("run-operation", "resequencer.print_verdict_changes", "--args", given)
