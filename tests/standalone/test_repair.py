"""Each procedure of the manual's page Repair leaves a consumer with every row once."""

import re
import shlex

import pytest
from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call, in_file_format

PAGE = read("docs/model/repair.md")
MODEL, STATUS, GAPS = map(in_file_format, blocks(read("docs/model/final-verdicts.md"), "sql")[:3])
CONSUMER = in_file_format(blocks(read("docs/model/consumers.md"), "sql")[0])
COLUMNS = "order_id int, version int, minute int, boot_id int"
INPUT = "select order_id, version, timestamp_seconds(60 * minute) as received_at{} from {}"


def section(title):
    return PAGE.split(f"## {title}\n")[1].split("\n## ")[0]


def commands(user, title):
    lines = blocks(section(title), "sh")[0].replace("shop.", f"{user.schema}.").splitlines()
    return [shlex.split(line)[1:] for line in lines]


def land(user, *rows, more=""):
    """The earlier loads expire."""
    table = user.replace("raw", COLUMNS, [(*row, None)[:4] for row in rows]).strip("'")
    user.models(order_events=INPUT.format(more, table))


def consumed(user):
    rows = user.rows(
        "select order_id, version from {s}.consumer order by order_id, settled_run, release_position"
    )
    return {order: [version for other, version in rows if other == order] for order, _ in rows}


def test_incremental_repairs_of_a_late_file_a_lost_number_and_a_wrong_one(user):
    # Order 6 announces two last numbers, and its version 300 gives the wrong one.
    model = MODEL.replace("store=", "total='if(order_id = 6, if(version = 300, 1, 3), null)', store=")
    user.models(ordered_versions=model, consumer=CONSUMER)
    land(user, (6, 300, 0), (7, 1, 0), (7, 4, 1), (8, 1, 0), (9, 1, 0), (9, 2, 1), (9, 300, 2), (8, 3, 20))
    user.dbt("run")
    land(user, (6, 1, 21), (6, 2, 21), (7, 2, 21), (7, 3, 21), (9, 3, 21), (9, 4, 21))
    user.dbt("run")
    assert consumed(user) == {7: [1, 4], 8: [1], 9: [1, 2, 300]}
    assert user.rows("select count(*) from {s}.ordered_versions where reason = 'last_conflict'") == [(2,)]
    status, gaps = user.compiled(STATUS, GAPS)
    whole = f"select late_count, is_all_released from ({status}) where order_id > 6 order by order_id"
    assert user.rows(whole) == [(2, False), (0, False), (2, False)]

    late_file, run = commands(user, "A late file")
    wrong_number = commands(user, "A wrong or far too high number")[0]
    user.dbt(*wrong_number)
    user.dbt(*wrong_number[:-1], wrong_number[-1].replace("sequence: 9", "sequence: 6"))
    user.dbt(*late_file)
    assert user.log[-1].startswith("ordered_versions: 3 rows are pending in 1 sequence, and 0 rejected.")
    (user.root / "seeds").mkdir()
    (user.root / "seeds/bake_times.csv").write_text(blocks(section("A lost number"), "csv")[0])
    user.models(ordered_versions=model.replace("store=", "bake_time_overrides=ref('bake_times'), store="))
    seed, run_again = commands(user, "A lost number")
    assert run == run_again
    user.dbt(*seed)
    user.dbt(*run)
    assert consumed(user) == {6: [1, 2], 7: [1, 2, 3, 4], 8: [1, 3], 9: [1, 2, 3, 4]}
    kept = user.rows("select order_id, version from {s}.consumer where settled_run = 1 order by 1, 2")
    assert kept == [(7, 1), (8, 1), (9, 1), (9, 2)]
    assert user.rows(whole) == [(0, True), (0, False), (0, True)]
    assert user.rows(f"select * from ({gaps}) order by 1") == [(6, 3, 3, "open"), (8, 2, 2, "skipped")]
    assert user.rows("select version from {s}.ordered_versions where reason = 'rejected'") == [(300,)] * 2

    refresh = ("run", "--select", "ordered_versions", "--full-refresh")
    user.rows(re.search("then run: (.*)", user.refusal(*refresh))[1])
    user.dbt(*refresh, "--vars", "resequencer__expired_rows: drop")
    assert "It was rebuilt or restored" in user.refusal("run", "--select", "consumer")


@pytest.mark.long(part="standalone")
@pytest.mark.parametrize("sequence", [None, ["shop", "nvl(till, 0)"]])
def test_an_incremental_repair_of_sort_keys_begins_at_the_late_key(user, sequence):
    def release(*rows):
        user.append(
            "sales", "shop string, till int, second int, id string", [("a", None, *row) for row in rows]
        )
        user.append(
            "sales", "shop string, till int, second int, id string", [("a", None, 100, f"z{len(rows)}")]
        )
        user.dbt("run")

    arguments = {"sequence": sequence, "prefix": "seq_", "store": FILE_FORMAT}
    order = {"sort_key": ["timestamp_seconds(second)", "id"], "arrived_at": "timestamp_seconds(second)", "bake_time": "5s"}  # fmt: skip
    user.models(
        ordered=call("resequence", repr(f"{user.schema}.sales"), **order, **arguments),
        passed_on=f"{{{{ config(materialized='table', file_format='{FILE_FORMAT}') }}}} select * from {{{{ ref('ordered') }}}}",
        seen=call("accumulate", "ref('passed_on')", initial={"seen": "''"}, step={"seen": "previous.seen || row.id"}, **arguments),
    )  # fmt: skip
    release((1, "a"), (2, "b"), (2, "d"), (3, "e"))
    release((2, "c"))
    user.dbt("run-operation", "resequencer.judge_again", "--args", "{model: ordered, late: true}")
    assert "may still have the reopened rows" in user.refusal("run", "--select", "seen", "--full-refresh")
    user.dbt("run")
    assert user.rows("select seen, seq_settled_run from {s}.seen order by 1") == [
        ("a", 1), ("ab", 1), ("abc", 3), ("abcd", 3), ("abcde", 3),
    ]  # fmt: skip


@pytest.mark.skipif(FILE_FORMAT != "delta", reason="Only Delta has the statement restore.")
@pytest.mark.long(part="standalone")
def test_repairs_of_a_restart_a_renamed_column_and_a_bad_load(user):
    user.models(ordered_versions=MODEL, consumer=CONSUMER, status=STATUS, gaps=GAPS)
    land(user, (7, 1, 0), (7, 2, 1))
    user.dbt("run")
    land(user, (7, 1, 2, 1), (7, 2, 3, 1), more=", boot_id")
    user.dbt("run")
    assert consumed(user) == {7: [1, 2]}
    (sequence,) = blocks(section("A restart"), "text")
    edited = {"ordered_versions": MODEL, "status": STATUS, "gaps": GAPS}
    user.models(
        **{name: text.replace("sequence='order_id'", sequence.strip()) for name, text in edited.items()}
    )
    user.dbt(*commands(user, "A restart")[0])
    assert sorted(consumed(user)[7]) == [1, 1, 2, 2]

    table = user.replace("renamed", "order_id int, revision int, received_at string, boot_id int", [(7, 3, "1970-01-01 00:04:00Z", 1)])  # fmt: skip
    user.models(
        raw_events=f"select order_id, revision, boot_id, timestamp(received_at) as received_at from {table[1:-1]}"
    )
    user.models(order_events="select * from {{ ref('raw_events') }}")
    assert "version" in user.refusal("run")
    user.models(order_events=blocks(section("A renamed column"), "sql")[0].replace(" from", ", boot_id from"))
    before = user.rows("describe history {s}.ordered_versions limit 1")[0].version
    user.dbt(*commands(user, "A renamed column")[0])
    assert sorted(consumed(user)[7]) == [1, 1, 2, 2, 3]

    user.rows(f"restore table {{s}}.ordered_versions to version as of {before}")
    user.dbt("run", "--select", "ordered_versions")
    assert "It was rebuilt or restored" in user.refusal("run", "--select", "consumer")
    user.rows("delete from {s}.consumer where settled_run > 1")
    user.dbt("run", "--select", "consumer")
    assert sorted(consumed(user)[7]) == [1, 1, 2, 2, 3]
