"""Deliveries that fail, and deliveries with bake times and epochs, which the oracle of deliveries does not know."""

from tests.support.scenario import FIRST, SECOND, Scenario, action, message, messages, outcome

ACKNOWLEDGED = {"delivery": "acknowledged"}
STATE = "status, status_reason, next_expected, deferred_count, suspended_at_number"


@Scenario(
    {"r": ACKNOWLEDGED | {"on_failure": "suspend"}},
    [
        *messages((3, 0), (1, 2), (2, 3), (4, 4), sequence="a"), message(5, 1, "a", is_last=True),
        *messages((1, 1), (2, 1), sequence="other"),
    ],
    [
        outcome("a-1", "delivered", 3), outcome("a-2", "failed", 5, detail="connection refused"), outcome("other-1", "delivered", 4),
        outcome("a-1", "delivered", 3, lands=SECOND), outcome("nobody", "delivered", 15),
        *(outcome(f"a-{number}", "delivered", 20 + number) for number in (2, 3, 4, 5)),
    ],
    [action("resume", 12, "a", by="operator", why="up again"), action("resume", 13, "other"), action("resume", 13, "nowhere")],
)  # fmt: skip
def test_a_failure_stops_its_sequence_until_it_is_resumed(seen):
    """As in BizTalk: only the failed message is sent again, and then the rest follows. Other sequences do not notice."""
    stopped = seen.after(FIRST)
    assert stopped.released("a") == [(1, 2), (2, 3)]
    assert stopped.rows("pending", "sequence_number, reason, blocked_by, blocked_count") == [
        (number, "suspended", 2, 3) for number in (3, 4, 5)
    ]
    assert stopped.rows("session_state", STATE, "a") == [("suspended", "failed_delivery", 3, 3, 2)]
    assert stopped.released("other") == [(1, 1), (2, 4)]

    assert seen.after(SECOND).rows("delivery_attempts", "sequence_number, attempt, sent_at, outcome, at", "a") == [
        (1, 1, 2, "delivered", 3), (2, 1, 3, "failed", 5), (2, 2, 12, None, None),
    ]  # fmt: skip
    assert seen.rows("actions_applied", "action_id, by, why") == [("resume a", "operator", "up again")]
    # The outcome that was reported twice is not rejected.
    assert seen.rows("rejected_inputs", "action_id, message_id, reason") == [
        (None, "nobody", "unknown_message"), ("resume nowhere", None, "unknown_sequence"), ("resume other", None, "not_applicable"),
    ]  # fmt: skip

    assert seen.released("a") == [(1, 2), (2, 3), (3, 22), (4, 23), (5, 24)]
    assert seen.rows("sequence_closure", "closed_at, last_number", "a") == [(25, 5)]
    assert seen.rows("session_history", f"batch_id, {STATE}", "a") == [
        (1, "suspended", "failed_delivery", 3, 3, 2), (2, "suspended", "failed_delivery", 3, 3, 2),
        (3, "closed", "completion", 6, 0, None),
    ]  # fmt: skip


@Scenario(
    {"r": ACKNOWLEDGED | {"on_failure": "dead_letter"}},
    [message(number, 1, name, is_last=number == 3) for name in "cd" for number in (1, 2, 3)],
    [
        outcome("c-1", "delivered", 2), outcome("c-2", "failed", 3, detail="poison"), outcome("c-3", "delivered", 15),
        outcome("d-1", "failed", 2, detail="poison"), outcome("d-2", "delivered", 12),
    ],
    [action("resend", 13, "c", from_number=2)],
)  # fmt: skip
def test_a_dead_letter_lets_its_sequence_go_on(seen):
    """As in Service Bus. The session is closed when its last message is settled."""
    failed = seen.after(FIRST)
    assert failed.rows("dead_letter", "sequence_number, dead_lettered_at, detail", "c") == [(2, 3, "poison")]
    assert failed.released("c") == [(1, 1), (2, 2), (3, 3)]
    assert failed.released("d") == [(1, 1), (2, 2)]
    assert failed.rows("delivery", "sequence_number, status", "d") == [(1, "dead_lettered"), (2, "sent")]
    assert seen.rows("dead_letter", "sequence_number, redriven_at", "c") == [(2, 13)]
    assert seen.rows("sequence_closure", "sequence_id, closed_at, closed_by, last_number") == [
        ("c", 15, "completion", 3)
    ]
    assert seen.rows("session_state", "status, status_reason", "c") == [("closed", "completion")]
    assert seen.rows("session_state", "status", "d") == [("open",)]


@Scenario(
    {"r": ACKNOWLEDGED | {"on_failure": "park"}},
    messages((1, 1), (2, 1), (3, 1)),
    [outcome("s-1", "failed", 4)],
    [action("skip", 12, from_number=1)],
)
def test_messages_wait_behind_a_parked_one_until_it_is_skipped(seen):
    held = seen.after(FIRST).rows("pending", "sequence_number, reason, blocked_by")
    assert held == [(2, "parked", 1), (3, "parked", 1)]
    assert seen.released() == [(1, 1), (2, 12)]


@Scenario(
    {"r": ACKNOWLEDGED | {"bake_time": "10s"}},
    messages((1, 0), (3, 1), (2, 50)),
    [outcome("s-1", "delivered", 100)],
)
def test_a_gap_is_skipped_while_an_acknowledgement_is_awaited(seen):
    assert seen.released() == [(1, 0), (3, 100)]
    assert seen.rows("bypass", "sequence_number, reason, late_by_ms") == [(2, "late", 39_000)]


@Scenario(
    {"r": ACKNOWLEDGED | {"reopen": True, "expire_after": "15s"}},
    [message(1, 0), message(1, 20, message_id="again")],
)
def test_an_unacknowledged_sequence_expires_and_begins_again(seen):
    assert seen.released() == [(1, 0), (1, 20)]
    assert seen.rows("sequence_closure", "epoch, closed_at, closed_by") == [
        (1, 15, "expiration"),
        (2, 35, "expiration"),
    ]


@Scenario(
    {"r": ACKNOWLEDGED},
    messages((1, 1), (2, 2), (10, 6), (11, 14)),
    [outcome("s-10", "delivered", 30)],
    [action("reset", 5, from_number=10)],
)
def test_a_reset_gives_no_place_to_a_message_that_awaited_an_acknowledgement(seen):
    assert seen.released() == [(1, 1), (10, 6), (11, 30)]
    assert seen.reasons("bypass") == {"s-2": "after_last"}


@Scenario(
    {"r": ACKNOWLEDGED | {"reopen": True}},
    [message(1, second, message_id=f"m{epoch}", is_last=True) for epoch, second in enumerate((0, 5, 15), 1)],
    [outcome(f"m{epoch}", "delivered", 100 + epoch) for epoch in (1, 2, 3)],
)
def test_an_epoch_waits_for_the_acknowledgement_of_the_one_before(seen):
    assert seen.released() == [(1, 0), (1, 101), (1, 102)]


@Scenario({"r": {"bake_time": "10s", "start": "auto"}}, messages((-(2**63), 0), (5, 20), (7, 70), (6, 75)))
def test_a_sequence_that_starts_at_the_lowest_number(seen):
    assert seen.released() == [(-(2**63), 10), (5, 30), (6, 75), (7, 75)]


@Scenario(
    {"r": ACKNOWLEDGED | {"bake_time": "1s"}},
    [
        message(2, 1), message(1, 3, message_id="shared"), message(3, 6, message_id="shared"), message(4, 7),
        message(1, 1, "a", message_id="twin"), message(2, 1, "a"), message(1, 2, "b", message_id="twin"), message(2, 2, "b"),
    ],
    [
        outcome("s-2", "delivered", 4), outcome("shared", "delivered", 8),
        outcome("twin", "delivered", 3), outcome("twin", "delivered", 9),
    ],
)  # fmt: skip
def test_a_rebuild_gives_outcomes_to_the_same_messages_if_ids_repeat(seen):
    """The second run no longer sees the late message, or the delivered twin. The rebuild does."""
    assert seen.released() == [(2, 2), (3, 6), (4, 8)]
    assert seen.released("a") == [(1, 1), (2, 9)]
    assert seen.released("b") == [(1, 2), (2, 3)]


@Scenario(
    {"r": ACKNOWLEDGED},
    [
        message(1, 1, "a", message_id="x"),
        message(1, 1, "b", message_id="x"), message(2, 1, "b", message_id="x"), message(3, 1, "b"),
    ],
    [
        outcome("x", "delivered", 100, sequence_id="a", ruleset="r"),
        outcome("x", "delivered", 100.001, sequence_id="b", ruleset="r"),
    ],
)  # fmt: skip
def test_a_delivery_in_another_sequence_does_not_use_up_an_id(seen):
    assert seen.released("b") == [(1, 1), (2, 100.001)]
