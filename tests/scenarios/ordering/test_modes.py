"""Every way of deciding when a message leaves, besides pure next-expected and baking (docs/ledger/ordering-options.md)."""

import pytest
from tests.support.scenario import END, FIRST, SECOND, Scenario, message, messages, outcome

WAITS = "waiting_for_predecessor"
SESSIONS = {"key_type": "long", "session_timeout": "10s"}


@Scenario({"r": SESSIONS}, messages((5, 0), (3, 6), (4, 12), (4, 12), (2, 23), (9, 30)))
def test_sliding_sessions(seen):
    """The repeat keeps the first session open. The low key of the second session is not late."""
    assert seen.released() == [(3, 22), (4, 22), (5, 22), (2, 40), (9, 40)]
    assert seen.reasons("bypass") == {"s-4": "duplicate"}


@Scenario(
    {"r": SESSIONS | {"session_window": "tumbling"}}, messages((5, 0), (3, 6), (4, 9), (2, 12), (9, 15))
)
def test_tumbling_sessions_count_from_their_first_message(seen):
    assert seen.released() == [(3, 10), (4, 10), (5, 10), (2, 22), (9, 22)]


@Scenario({"r": SESSIONS | {"order": "descending"}}, messages((1, 1), (7, 2), (3, 3)))
def test_a_descending_session(seen):
    assert seen.released() == [(7, 13), (3, 13), (1, 13)]


@Scenario(
    {"r": {"key_type": "integer", "bake_time": "10s", "duplicates": "release"}},
    messages((7, 1), (7, 1), (2**31, 1)),
)
def test_copies_of_an_integer_key_are_released(seen):
    assert seen.released() == [(7, 11), (7, 11)]
    assert seen.reasons("failure") == {f"s-{2**31}": "invalid_key"}


@Scenario(
    {"r": SESSIONS | {"key": ["##day##", "##line##"], "order": ["descending", "ascending"]}},
    [
        message(int(day + line), 1, properties={"day": day, "line": line})
        for day, line in ("12", "22", "11", "21")
    ],
)
def test_each_part_of_a_key_has_its_own_order(seen):
    assert seen.released(column="message_id") == [(f"s-{key}", 11) for key in (21, 22, 11, 12)]


@Scenario({"r": {"start": "auto", "start_after": "6s", "bake_time": "1m"}}, messages((8, 1), (7, 6), (6, 8)))
def test_start_after_ends_the_first_wait(seen):
    assert seen.released() == [(7, 7), (8, 7)]
    assert seen.reasons("bypass") == {"s-6": "late"}


@Scenario({"r": {"restart": {"forward": 50, "within": "5s"}}}, messages((1, 1), (500, 2), (2, 30)))
def test_a_restart_waits_for_its_confirmation_only_within_its_time(seen):
    assert seen.after(FIRST).reasons("pending") == {"s-500": "awaiting_confirmation"}
    assert seen.after(SECOND).reasons("pending") == {"s-500": WAITS}


def boot(second, body):
    return message(1, second, message_id=f"boot-{second}", body=body, properties={"boot": "Y"})


@Scenario(
    {"r": {"restart": {"declared_by": "boot"}}},
    [boot(1, "a"), message(3, 2), boot(3, "b"), boot(10, "b"), message(2, 11), boot(30, "a"), boot(31, "c")],
)
def test_a_message_declares_a_restart_and_its_copies_do_not(seen):
    assert seen.rows("released", "epoch, message_id, released_at") == [
        (1, "boot-1", 1), (1, "s-3", 3), (2, "boot-3", 3), (2, "s-2", 11), (3, "boot-31", 31),
    ]  # fmt: skip
    assert seen.reasons("bypass") == {"boot-10": "duplicate", "boot-30": "duplicate"}


@Scenario({"r": {"bake_time": "5s", "heartbeat": "10s"}}, messages((1, 1), (3, 2), (4, 3), (2, 8), (5, 11)))
def test_messages_leave_at_the_next_heartbeat(seen):
    """They are due at 1, 7, 7 and 11. Message 2 comes a second after its turn."""
    assert seen.released() == [(1, 10), (3, 10), (4, 10), (5, 20)]
    assert seen.reasons("bypass") == {"s-2": "late"}


@Scenario({"r": {"key_type": "long", "session_timeout": "2s", "heartbeat": "10s"}}, messages((7, 1), (4, 6)))
def test_a_session_that_waits_for_its_tick_takes_its_positions_once(seen):
    """The first session has ended at the first run. Its tick comes after that run."""
    assert seen.rows("released", "release_position, sequence_number, released_at") == [(1, 7, 10), (2, 4, 10)]


@Scenario(
    {"r": {"bake_time": "1s", "hold": "whole_sequence", "reopen": True, "reopen_after": "4s"}},
    [*messages((2, 1), (3, 10), sequence_total=3), *messages((3, 11), message_id="again")],
)
def test_reopen_after_counts_from_the_message_that_completes_a_held_sequence(seen):
    assert seen.released() == [(2, 10), (3, 10)]
    assert seen.reasons("bypass") == {"again": "duplicate"}


STAND_IN = {"body": "##sequence_number## is lost", "properties": {"of": "##sequence_id##"}}


@Scenario(
    {"r": {"bake_time": "5s", "on_gap": "stand_in", "max_stand_ins": 2, "stand_in": STAND_IN}},
    messages((1, 1), (4, 2), (5, 3), (10, 4), (3, 8), (6, 20), (7, 21)),
)
def test_stand_ins_fill_a_small_gap_and_a_large_gap_suspends(seen):
    assert seen.released() == [(1, 1), (2, 7), (3, 7), (4, 7), (5, 7), (6, 20), (7, 21)]
    stand_ins = [row for row in seen.records("released") if row["is_stand_in"]]
    assert sorted((row["message_id"], row["body"], row["properties"]["of"]) for row in stand_ins) == [
        (f"stand-in {number} of r/s", f"{number} is lost", "s") for number in (2, 3)
    ]
    assert seen.reasons("bypass") == {"s-3": "late"}
    assert seen.reasons("pending") == {"s-10": "suspended"}
    assert seen.rows("missing_ranges", "range_start, range_end, status") == [
        (2, 2, "stood_in"),
        (8, 9, "open"),
    ]
    assert seen.rows("next_expected", "next_expected, status") == [(8, "suspended")]


@Scenario({"r": {"bake_time": "5s", "on_gap": "suspend"}}, messages((1, 1), (3, 2), (2, 30), (5, 31)))
def test_a_gap_suspends_until_it_is_filled(seen):
    assert seen.released() == [(1, 1), (2, 30), (3, 30)]
    assert seen.reasons("pending") == {"s-5": "suspended"}
    assert seen.rows("next_expected", "next_expected, status") == [(4, "suspended")]


@Scenario(
    {"r": {"order": "descending", "start": 5, "bake_time": "5s"}},
    messages((4, 1), (5, 2), (2, 3), (1, 4), (6, 5), (3, 20)),
)
def test_a_sequence_that_counts_down(seen):
    assert seen.released() == [(5, 2), (4, 2), (2, 8), (1, 8)]
    assert seen.reasons("bypass") == {"s-6": "before_start", "s-3": "late"}
    assert seen.rows("next_expected", "next_expected, highest_released, highest_received") == [(0, 1, 1)]


@Scenario(
    {"r": {"wrap_at": 65536, "start": 65534}},
    messages((65534, 1), (0, 2), (65535, 3), (1, 4), (3, 5), (2, 6)),
)
def test_a_counter_that_wraps(seen):
    assert seen.released() == [(65534, 1), (65535, 3), (65536, 3), (65537, 4), (65538, 6), (65539, 6)]


@Scenario({"r": {"hold": "whole_sequence"}}, [*messages((2, 1), (1, 2)), message(3, 9, is_last=True)])
def test_a_sequence_that_is_held_whole(seen):
    assert seen.released() == [(1, 9), (2, 9), (3, 9)]


@Scenario(
    {"r": {"hold": "whole_sequence", "partial_after": "10s"}},
    [message(1, 1, sequence_total=5), message(4, 30)],
)
def test_a_range_that_partial_after_skipped_keeps_its_times_when_split(seen):
    """The total shows at second 1 that 2 to 5 are missing. They are skipped at 11, and 4 comes a run later."""
    assert seen.rows("missing_ranges", "range_start, range_end, detected_at, blocking_since") == [
        (2, 3, 1, 1),
        (5, 5, 1, 1),
    ]


# Rule A bakes, and rule C claims.
BAKED = {"key_type": "long", "bake_time": "40s", "order_group": "node", "id": "##mid##"}
CLAIMS = {"A": BAKED, "C": BAKED | {"type": "claim", "time_to_live": "100s"}}


def ruled(sequence, number, rule, mid, second, **fields):
    named = f"{rule}{number}@{second}"
    return message(
        number, second, sequence, message_id=named, ruleset=rule, properties={"mid": mid}, **fields
    )


@Scenario(CLAIMS, [
    ruled("basic", 5, "A", "a", 1), ruled("basic", 6, "A", "b", 5), ruled("basic", 7, "A", "c", 10), ruled("basic", 6, "C", "b", 15),
    ruled("dup", 5, "C", "x", 0), ruled("dup", 5, "C", "x", 2), ruled("dup", 7, "A", "p", 4),
    ruled("dup", 8, "C", "q", 6), ruled("dup", 7, "C", "p", 8), ruled("dup", 9, "A", "r", 10),
    ruled("ttl", 5, "C", "x", 1), ruled("ttl", 6, "A", "x", 50), ruled("ttl", 7, "A", "x", 170),
    ruled("bad", 5, "A", "a", 0), ruled("bad", "abc", "C", "i1", 2), ruled("bad", 6, "C", "", 4),
    ruled("bad", "zz", "A", "n", 6), ruled("bad", 5, "A", "i1", 8),
])  # fmt: skip
def test_claims(seen):
    """SortNode's traces claim_basic, claim_dup, claim_ttl_expired and claim_bad. Here a baked, unclaimed message is released."""
    assert seen.reasons("bypass", "basic") == {"A5@1": "claimed", "A6@5": "claimed"}
    assert seen.reasons("nohit", "basic") == {"C6@15": None}
    assert seen.released("basic") == [(7, 50)]
    assert seen.reasons("bypass", "dup") == {"A7@4": "claimed"}
    assert seen.reasons("nohit", "dup") == {"C5@0": None, "C5@2": None, "C8@6": None, "C7@8": None}
    assert seen.released("dup") == [(9, 50)]
    assert seen.reasons("bypass", "ttl") == {"A6@50": "claimed"}
    assert seen.released("ttl") == [(7, 210)]
    assert seen.reasons("bypass", "bad") == {"A5@0": "claimed", "A5@8": "claimed"}
    assert seen.reasons("failure", "bad") == {"C6@4": "missing_key", "Azz@6": "invalid_key"}
    assert seen.reasons("nohit", "bad") == {"Cabc@2": None}


@Scenario(CLAIMS, [ruled(None, None, "C", "x", 1)])
def test_a_claim_without_a_group_is_no_sequence(seen):
    assert seen.rows("failure", "reason") == [("missing_sequence_id",)]
    assert seen.records("next_expected") == []


@Scenario(
    CLAIMS,
    [
        *(ruled("s", key, "A", f"id{key}", key) for key in (1, 2, 3, 4)), ruled("s", 1, "C", "id1", 5),
        ruled("s", 4, "C", "id4", 21), ruled("s", 6, "A", "id6", 22),
    ],
    changes={SECOND: {name: fields | {"session_size": 0} for name, fields in CLAIMS.items()}, END: CLAIMS},
)  # fmt: skip
def test_no_room_gives_unclaimed_messages_back_once(seen):
    assert seen.after(FIRST).reasons("pending").keys() == {"A2@2", "A3@3", "A4@4"}
    assert seen.released() == [(2, 20), (3, 20), (4, 20), (6, 62)]
    assert seen.reasons("bypass") == {"A1@1": "claimed"}
    assert seen.records("pending") == []


BY_KEY = {"key_type": "long", "bake_time": "10m", "order_group": "node", "group_by": ""}


@Scenario(
    {"A": BY_KEY, "C": BY_KEY | {"type": "claim"}},
    [ruled("job", key, rule, "", second) for rule, key, second in [("A", 5, 1), ("A", 6, 2), ("A", 7, 3), ("C", 6, 5), ("C", 7, 21), ("A", 8, 22)]],
    failover={SECOND: ["node"]},
)  # fmt: skip
def test_a_failover_releases_the_held_messages_of_one_run(seen):
    assert seen.after(FIRST).reasons("bypass") == {"A5@1": "claimed", "A6@2": "claimed"}
    assert seen.released("") == [(7, 20), (8, 622)]


SESSION = {"S": {"key_type": "long", "session_timeout": "60s"}}


@pytest.mark.long(part="histories")
@Scenario(
    SESSION | CLAIMS,
    [
        ruled("s", 1, "S", "s", 1), ruled("c", 5, "C", "x", 5), ruled("s", 2, "S", "s", 11),
        ruled("s", 1, "S", "s", 1, arrived_at=30), ruled("c", 6, "A", "y", 60),
    ],
    changes={SECOND: {"S": SESSION["S"] | {"session_size": 0}} | CLAIMS, END: SESSION | {"A": BAKED}},
    is_alone=True,
    views=("released", "bypass"),
)  # fmt: skip
def test_state_of_a_feature_that_no_ruleset_uses_any_more_is_no_message(seen):
    """The state is a remembered claim, and the messages that left an open session for want of room."""
    assert seen.released("s") == [(1, 20), (2, 20)]
    assert seen.released("c") == [(6, 100)]
    assert seen.reasons("bypass") == {"S1@1": "duplicate"}


@Scenario(
    CLAIMS | {"T": {"key_type": "long", "bake_time": "2s", "heartbeat": "7s"}},
    [
        ruled("claimed", 1, "A", "a", 1, is_last=True), ruled("claimed", 1, "C", "a", 5),
        ruled("ticking", 5, "T", "t", 1, is_last=True), ruled("ticking", 5, "T", "t", 20),
    ],
)  # fmt: skip
def test_a_closed_sequence_stays_closed_while_something_waits_in_it(seen):
    """A claim is remembered in one, and an equal key waits for its tick in the other. Ticks are at 5, 12, 19 and 26."""
    for clock in (FIRST, SECOND, END):
        assert seen.after(clock).rows("sequence_closure", "sequence_id, closed_at") == [
            ("claimed", 5),
            ("ticking", 5),
        ]
    assert seen.after(SECOND).reasons("pending") == {"T5@20": "baking"}
    assert seen.released("ticking") == [(5, 5), (5, 26)]
    counts = seen.rows("sequence_completeness", "sequence_id, received_count, released_count")
    assert counts == [("claimed", 1, 0), ("ticking", 2, 2)]


@Scenario(
    {name: fields | {"bake_time": "2s"} for name, fields in CLAIMS.items()},
    [ruled("s", 1, "A", "a", 0), ruled("s", 2, "A", "b", 4), ruled("s", 3, "A", "c", 7, is_last=True), ruled("s", 3, "C", "c", 8)],
    [outcome("A1@0", "failed", 3)],
)  # fmt: skip
def test_a_claim_of_the_last_number_closes_no_sequence_with_unsent_messages(seen):
    assert seen.reasons("bypass") == {"A3@7": "claimed"}
    assert seen.reasons("pending") == {"A2@4": "suspended"}
    assert seen.records("sequence_closure") == []


@Scenario({"r": {}}, [message(1, 15, lands=FIRST)])
def test_a_message_later_than_the_clock_is_counted_when_its_time_comes(seen):
    assert seen.after(FIRST).reasons("pending") == {"s-1": "after_clock"}
    assert seen.after(SECOND).rows("sequence_completeness", "received_count, released_count") == [(1, 1)]


@Scenario({"r": {"session_size": 1}}, messages((5, 1), (6, 2), (3, 9), (9, 10), (11, 11)))
def test_late_by_counts_from_the_threshold_then_in_force_although_room_was_made_since(seen):
    assert seen.rows("bypass", "reason, late_by_ms") == [("late", 4000)]


@Scenario(
    {"r": {"session_size": 2, "on_overflow": "release"}}, messages((9, 1), (5, 2), (6, 2), (8, 3), (12, 8))
)
def test_the_lowest_messages_leave_to_make_room(seen):
    assert seen.after(FIRST).reasons("pending") == {"s-8": WAITS, "s-9": WAITS}
    # Only 8 has to leave in the second run, but 9 follows it.
    assert seen.released() == [(5, 5), (6, 5), (8, 20), (9, 20)]
    assert seen.reasons("pending").keys() == {"s-12"}


@Scenario({"r": {"session_size": 2, "on_overflow": "bypass"}}, messages((9, 1), (5, 6), (7, 7)))
def test_a_message_without_room_is_bypassed(seen):
    assert seen.reasons("bypass") == {"s-7": "overflow"}
    assert seen.reasons("pending").keys() == {"s-9", "s-5"}


USED_AGAIN = [
    (1, 1),
    (2, 2),
    (3, 3),
    (2, 4),
    (1, 5),
    (3, 6),
    (1, 7),
    (4, 8),
    (3, 9),
    (2, 21),
    (0, 22),
    (2, 23),
]


@Scenario({"r": {"start": 1}}, messages(*USED_AGAIN, sequence_total=3))
def test_a_complete_sequence_stays_closed(seen):
    assert seen.released() == [(1, 1), (2, 2), (3, 3)]


@Scenario({"r": {"reopen": True, "start": 1}}, messages(*USED_AGAIN, sequence_total=3))
def test_a_sequence_whose_id_is_used_again_begins_anew(seen):
    assert seen.released() == [(1, 1), (2, 2), (3, 3), (1, 5), (2, 5), (3, 6), (1, 7), (2, 21), (3, 21)]
    assert seen.reasons("bypass") == {"s-4": "after_last", "s-0": "before_start"}
    assert seen.rows("pending", "arrived_at, reason") == [(23, WAITS)]
    assert seen.rows("sequence_closure", "epoch, closed_at, last_number") == [
        (1, 3, 3),
        (2, 6, 3),
        (3, 21, 3),
    ]
    assert seen.rows("sequence_completeness", "epoch, received_count, released_count, missing_count, is_complete") == [
        (1, 3, 3, 0, True), (2, 3, 3, 0, True), (3, 5, 3, 0, True), (4, 1, 0, 2, False),
    ]  # fmt: skip
    assert seen.rows("missing_ranges", "epoch, range_start, range_end") == [(4, 1, 1), (4, 3, 3)]
    assert seen.rows("next_expected", "next_expected, status, pending_count") == [(1, "open", 1)]


SUSPENDS = {"reopen": True, "bake_time": "10s", "on_gap": "suspend"}


@Scenario(
    {"r": SUSPENDS},
    messages((3, 1), (2, 15), (1, 130), (3, 131), (2, 132), sequence_total=3),
    changes={END: {"r": SUSPENDS | {"on_gap": "skip"}}},
)
def test_held_messages_open_no_epoch_when_a_gap_is_given_up(seen):
    """By the new setting 3 has left at 11, and 2 was late. So the sequence is closed when the next message comes."""
    assert seen.after(SECOND).reasons("pending") == {"s-3": "suspended", "s-2": "suspended"}
    assert seen.released() == [(3, 11), (1, 130), (2, 132), (3, 132)]
    assert seen.rows("released", "release_position, epoch") == [(1, 1), (2, 2), (3, 2), (4, 2)]
    assert seen.rows("bypass", "arrived_at, reason") == [(15, "late")]


@Scenario({"r": {"key_type": "arrival"}}, [
    message(number, second, message_id=f"{number}@{second}", lands=run)
    for number, second, run in [(9, 5, FIRST), (3, 5, FIRST), (9, 4, FIRST), (9, 12, FIRST), (1, 2, SECOND), (1, 15, SECOND)]
])  # fmt: skip
def test_first_in_first_out(seen):
    """The numbers do not count. A message that lands late follows those that were there."""
    assert seen.after(FIRST).released() == [(1, 4), (2, 5), (3, 5)]
    assert seen.after(FIRST).reasons("pending") == {"9@12": "after_clock"}
    assert seen.rows("released", "release_position, sequence_number, message_id") == [
        (place, place, name) for place, name in enumerate(["9@4", "9@5", "3@5", "1@2", "9@12", "1@15"], 1)
    ]
    assert seen.records("bypass") == []


@Scenario({"r": SESSIONS | {"unique_ids": "2s"}}, messages((2, 1), (1, 2), (1, 4), message_id="m"))
def test_a_duplicate_id_is_no_part_of_its_session(seen):
    assert seen.released() == [(1, 14), (2, 14)]


@Scenario(
    {"r": {"bake_time": "1s", "on_gap": "stand_in", "max_stand_ins": 1, "duplicates": "replace"}},
    [*messages((4, 1), (2, 6), (2, 7)), message(3, 9, sequence_total=1), message(1, 12)],
)
def test_a_replaced_message_above_the_last_number_makes_none_late(seen):
    assert seen.released() == [(1, 12)]
