"""Plain sequences: the classic example, their ends, and dbt's data tests over all scenarios."""

from collections import Counter

from tests.support.project import failure_text
from tests.support.scenario import FIRST, VIEWS, Scenario, message, messages

CLASSIC = [3, 5, 1, 2, 4, 8, 9, 11, 23]


@Scenario({"r": {}}, messages(*((number, 2 * place) for place, number in enumerate(CLASSIC))))
def test_the_classic_example(seen):
    assert seen.after(FIRST).released() == [(1, 4)]
    assert seen.released() == [(1, 4), (2, 6), (3, 6), (4, 8), (5, 8)]
    assert seen.rows("pending", "sequence_number, blocked_by, blocked_count") == [
        (n, 6, 4) for n in (8, 9, 11, 23)
    ]
    assert seen.rows("next_expected", "next_expected") == [(6,)]
    assert seen.rows("missing_ranges", "range_start, range_end, status") == [
        (6, 7, "open"), (10, 10, "open"), (12, 22, "open"),
    ]  # fmt: skip


def assembled(project, prefix):
    (query,) = project.compiled([f"{{{{ assembled_sequences('{prefix}r') }}}}"])
    return dict(
        project.query(f"select sequence_id, is_complete from ({query.replace('{', '{{').replace('}', '}}')})")
    )


def span(sequence, first, last, **fields):
    return message(
        first,
        1,
        sequence,
        properties={"to": str(last)},
        **fields,
    )


@Scenario(
    {"r": {"span_to": "##to##", "bake_time": "1s"}},
    [
        span("whole", 1, 4),
        span("whole", 5, 9, is_last=True),
        span("holed", 1, 3),
        span("holed", 5, 9, is_last=True),
    ],
    look=assembled,
)
def test_an_assembled_sequence_of_spans_is_complete_as_in_the_view(seen):
    assert seen.looked == {"whole": True, "holed": False}
    assert seen.looked == dict(seen.rows("sequence_completeness", "sequence_id, is_complete"))


@Scenario({"r": {}}, [message(2, 2, is_last=True), *messages((1, 1), (1, 11), (3, 11), (2, 21))])
def test_a_closed_sequence_is_remembered(seen):
    closure = seen.after(FIRST).rows("sequence_closure", "closed_by, last_number, closed_at")
    assert closure == [("completion", 2, 2)]
    assert seen.released() == [(1, 1), (2, 2)]
    assert seen.reasons("bypass") == {"s-1": "duplicate", "s-2": "duplicate", "s-3": "after_last"}
    assert seen.rows("sequence_completeness", "received_count, duplicate_count, is_complete") == [
        (5, 2, True)
    ]


@Scenario({"r": {}}, [message(5, 0, sequence_total=5), message(6, 0)])
def test_a_total_names_the_last_number(seen):
    assert seen.rows("missing_ranges", "range_start, range_end") == [(1, 4)]
    assert seen.reasons("bypass") == {"s-6": "after_last"}
    assert seen.reasons("pending") == {"s-5": "waiting_for_predecessor"}


@Scenario(
    {"r": {"key_type": "time", "bake_time": "1m"}},
    [
        message(f"1970-01-01T00:00:0{key}Z", second, is_last=key == 2)
        for key, second in [(5, 1), (2, 8), (9, 9)]
    ],
)
def test_a_time_key_above_the_last_was_received_if_it_came_first(seen):
    assert seen.rows("bypass", "reason") == [("after_last",)] * 2
    assert seen.rows("next_expected", "highest_received, last_number") == [(5_000_000, 2_000_000)]


LARGEST = 2**63 - 1


@Scenario({"r": {"start": LARGEST - 6, "step": 2, "bake_time": "1h"}}, [message(LARGEST, 0, is_last=True)])
def test_nothing_is_missing_above_the_largest_number(seen):
    missing = seen.after(FIRST).rows("missing_ranges", "range_start, range_end, status")
    assert missing == [(LARGEST - 6, LARGEST - 2, "open")]


def run_own_data_tests(project, _prefix):
    """Those that this project has written. test_build.py runs dbt's own kinds."""
    of_dbt = (f"test_name:{name}" for name in ("not_null", "accepted_values", "unique", "relationships"))
    built = (f"+resequencer__{view}" for view in VIEWS)
    return project.invoke(
        "test", "--select", *built, "--indirect-selection", "cautious", "--exclude", "test_type:unit", *of_dbt
    )


@Scenario({"r": {}}, messages((1, 1), (3, 2)), look=run_own_data_tests)
def test_the_data_tests_hold_for_all_scenarios(seen):
    assert seen.looked.success, failure_text(seen.looked)
    assert "released_in_order" in {result.node.name for result in seen.looked.result.results}


@Scenario({"r": {}}, messages((1, 1)))
def test_the_handover_has_the_released_numbers_of_all_scenarios(seen):
    def numbers(rows):
        return Counter((row["ruleset"], row["message_id"], row["sequence_number"]) for row in rows)

    handed_over = [row for row in seen.whole_lake["handover"] if row["verdict"] == "released"]
    assert handed_over
    assert numbers(handed_over) == numbers(seen.whole_lake["released"])


@Scenario(
    {"r": {"outlets": {"released": "shared_out"}, "capacity": 3, "partition": 2}},
    messages((1, 1), (2, 1), (3, 1)),
)
def test_a_ruleset_hands_over_only_its_partition_of_the_capacity(seen):
    assert seen.rows("handover", "release_position, handover_batch_id") == [(1, 1), (2, 1), (3, 2)]
