"""The status and its data test notice a counter that restarts."""

import random

from tests.support.user_project import call, final_config

COLUMNS = "id string, n int, second int, load int"
ARGUMENTS = {
    "sequence": "id",
    "number": "n",
    "start": 1,
    "arrived_at": "timestamp_seconds(second)",
    "as_of": "newest",
}
TESTS = """
models:
  - {name: status, data_tests: [resequencer.no_stuck_sequence]}
  - {name: patient, data_tests: [resequencer.no_stuck_sequence: {arguments: {max_wait: 5m, max_bypassed: 100}}]}
"""


def test_the_status_warns_of_restarts_and_not_of_a_load_that_comes_again(user):
    draw, sent = random.Random(1), range(1, 81)
    counters = {
        "healthy": list(sent),
        "restarts": [n if n <= 50 else n - 50 for n in sent],
        "wraps": [n % 64 for n in sent],
        "resent": list(sent[:30]),
        "blocked": [1, 3],
    }
    rows = [
        (id_, n, second, 1 + second // 400)
        for id_, numbers in counters.items()
        for index, n in enumerate(numbers)
        for second in [10 * index + draw.randrange(25)]
    ]
    table = user.append("events", COLUMNS, [row for row in rows if row[-1] == 1])
    user.models(
        ordered=final_config() + call("resequence", table, **ARGUMENTS, bake_time="30s", loaded_at="load"),
        status=call("status_of_verdicts", "ref('ordered')", sequence="id"),
        patient=call("sequence_status", table, **ARGUMENTS),
    )
    (user.root / "models/tests.yml").write_text(TESTS)
    user.dbt("run", "--select", "ordered")
    again = [(*row[:-1], 4) for row in rows if row[0] == "resent"] + [("resent", 30, 450, 2)]
    user.append("events", COLUMNS, [row for row in rows if row[-1] > 1] + again)

    tests = [one for one in user.dbt("build") if one.node.resource_type == "test"]
    assert [one.status for one in tests] == ["warn", "warn"]
    warned = {one.node.attached_node.split(".")[-1]: user.rows(one.node.compiled_code) for one in tests}
    assert {row.id: "restarted" in row.problem for row in warned["status"]} == {
        "restarts": True,
        "wraps": True,
    }
    assert [(row.id, row.held_ms > 700_000) for row in warned["patient"]] == [("blocked", True)]

    newest_accepted = max(row[2] for row in [row for row in rows if row[0] == "restarts"][:50])
    streak = sorted(row[2] for row in rows if row[0] == "restarts" and row[2] > newest_accepted)
    assert user.rows(
        "select bypassed_in_a_row, unix_seconds(bypassed_since) from {s}.status where id = 'restarts'"
    ) == [(len(streak), streak[0])]
