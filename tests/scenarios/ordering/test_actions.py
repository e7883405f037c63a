"""What operators do to sequences: they end them, begin them again, and give up numbers. Some actions are rejected."""

import pytest
from tests.support.scenario import SECOND, Scenario, action, message, messages, outcome

CLOSURE = "closed_at, closed_by, last_number"


@Scenario(
    {"r": {"expire_after": "30s"}},
    [
        *(message(n, n, name) for name in ("ended", "closed", "filled", "silent") for n in (1, 2, 4)),
        *messages((3, 12), (2, 13), sequence="ended"),
    ],
    actions=[
        action("terminate", 10, "ended"), action("close", 10, "closed"), action("skip", 10, "filled", from_number=3),
        action("close", 15, "ended"), action("skip", 15, "nowhere", from_number=3), action("reset", 15, "closed"),
    ],
)  # fmt: skip
def test_a_sequence_ends_without_its_last_number(seen):
    assert seen.rows("failure", "sequence_number, reason, failed_at, detail", "ended") == [
        (4, "expired", 4, "the sequence was terminated at 2026-01-01 00:29:50.000000 UTC")
    ]
    assert seen.rows("bypass", "sequence_number, reason", "ended") == [(2, "duplicate"), (3, "after_last")]
    assert seen.rows("sequence_closure", CLOSURE, "ended") == [(10, "exception", None)]
    assert seen.rows("bypass", "sequence_number, reason", "closed") == [(4, "after_last")]
    assert seen.released("filled") == [(1, 1), (2, 2), (4, 10)]
    missing = seen.after(SECOND).rows("missing_ranges", "range_start, range_end, status", "filled")
    assert missing == [(3, 3, "skipped")]
    assert seen.rows("rejected_inputs", "action_id, reason") == [
        ("close ended", "not_applicable"), ("reset closed", "missing_field"), ("skip nowhere", "unknown_sequence"),
    ]  # fmt: skip
    assert seen.rows("sequence_closure", CLOSURE, "silent") == [(34, "expiration", None)]
    assert seen.rows("session_state", "status, status_reason", "silent") == [("closed", "expiration")]
    assert seen.rows("failure", "sequence_number, reason", "silent") == [(4, "expired")]
    # An action ends a silence, too.
    assert seen.rows("sequence_closure", CLOSURE, "filled") == [(40, "expiration", None)]


@Scenario(
    {"r": {}},
    [
        *messages((1, 1), (2, 2), (4, 3), (1, 12), (11, 14), (10, 15), (12, 16), sequence="a"),
        *messages((1, 1), (2, 2), (4, 3), (3, 12), sequence="t"), message(1, 1, "e"),
    ],
    actions=[
        action("reset", 5, "a", from_number=10), action("terminate", 10, "t"), action("reset", 20, "t", from_number=1),
        action("reset", 20, "e", from_number=7), action("reset", 20, "none", from_number=7), action("close", 40, "a"),
        action("reset", 45, "a", from_number=5, action_id="reset a again"),
    ],
)  # fmt: skip
def test_a_reset_begins_anew(seen):
    """Some resets are at the clock of a run, and no message follows others."""
    assert seen.rows("released", "epoch, sequence_number, release_position", "a") == [
        (1, 1, 1), (1, 2, 2), (2, 10, 3), (2, 11, 4), (2, 12, 5),
    ]  # fmt: skip
    assert seen.reasons("bypass", "a")["a-1"] == "before_start"
    assert seen.rows("actions_applied", "action_id") == [
        ("close a",), ("reset a",), ("reset a again",), ("reset e",), ("reset t",), ("terminate t",),
    ]  # fmt: skip


@Scenario(
    {"bakes": {"start": "auto", "bake_time": "5s"}, "waits": {}},
    [
        *messages((3, 7), (3, 13), (4, 30), sequence="bakes"),
        *messages((1, 1), (3, 7), (2, 13), (3, 30), sequence="waits", ruleset="waits"),
    ],
    actions=[action("reset", 10, name, ruleset=name, from_number=2) for name in ("bakes", "waits")],
    first_run_at=13,
)
def test_a_message_that_is_held_when_its_epoch_ends_takes_no_place(seen):
    """One was ready after the end but before the first run. The other waited for a number."""
    places = "epoch, sequence_number, released_at, release_position"
    assert seen.rows("released", places, "bakes") == [(2, 3, 18, 1), (2, 4, 30, 2)]
    assert seen.rows("released", places, "waits") == [(1, 1, 1, 1), (2, 2, 13, 2), (2, 3, 30, 3)]


@Scenario(
    {"p": {"step": 2}, "q": {"step": 2, "delivery": "acknowledged"}},
    [*messages((1, 0), (5, 1), sequence="p"), *messages((1, 0), (3, 12), sequence="q", ruleset="q")],
    actions=[action("reset", 10, name, ruleset=name, from_number=4) for name in "pq"],
)
def test_a_reset_to_a_number_between_two_steps_ends_nothing(seen):
    detail = "no sequence of this ruleset begins at such a number"
    assert seen.rows("rejected_inputs", "reason, detail") == [("not_applicable", detail)] * 2
    assert seen.released("p") == seen.released("q") == [(1, 0)]
    assert seen.reasons("pending") == {"p-5": "waiting_for_predecessor", "q-3": "awaiting_acknowledgement"}
    assert seen.records("sequence_closure") == []


@Scenario(
    {"r": {"delivery": "acknowledged"}},
    [message(1, 1), message(1, 5, message_id="copy")],
    outcomes=[outcome("copy", "delivered", 5, lands=SECOND)],
)
def test_a_late_outcome_knows_a_duplicate_that_arrived_at_the_clock(seen):
    assert seen.rows("rejected_inputs", "message_id, reason") == [("copy", "no_attempt")]


STANDS_IN = {"bake_time": "2s", "on_gap": "stand_in"}


@Scenario(
    {"r": STANDS_IN, "waits": STANDS_IN | {"delivery": "acknowledged"}},
    [
        *messages((1, 1), (7, 7), (3, 12), sequence="skip"),
        *(message(n, at, name) for name in ("reset", "terminate") for n, at in ((1, 1), (3, 2), (5, 7))),
        *messages((1, 1), (3, 2), sequence="unsent", ruleset="waits"),
    ],
    actions=[
        action("skip", 8, "skip", from_number=5), action("reset", 8, "reset", from_number=1),
        action("terminate", 8, "terminate"), action("terminate", 8, "unsent", ruleset="waits"),
    ],
)  # fmt: skip
def test_only_a_number_with_a_stand_in_is_stood_in(seen):
    def statuses(sequence):
        return dict(seen.rows("missing_ranges", "range_start, status", sequence))

    stand_ins = [
        row[:2] for row in seen.rows("released", "sequence_id, sequence_number, is_stand_in") if row[2]
    ]
    assert stand_ins == [("reset", 2), ("skip", 6), ("terminate", 2)]
    assert statuses("skip") == {2: "skipped", 4: "skipped", 5: "skipped", 6: "stood_in"}
    assert statuses("reset") == statuses("terminate") == {2: "stood_in", 4: "skipped"}
    assert statuses("unsent") == {2: "skipped"}


def acted_on(rulesets, kinds, number):
    """Each action of `kinds`, with its from_number, meets a sequence of one message under each ruleset."""
    pairs = [(name, kind) for name in rulesets for kind in kinds]
    return Scenario(
        {name: fields for name, (fields, *_) in rulesets.items()},
        [message(number, 1, f"{name} {kind}", ruleset=name) for name, kind in pairs],
        actions=[
            action(
                kind, 10, f"{name} {kind}", ruleset=name, from_number=kinds[kind], action_id=f"{name} {kind}"
            )
            for name, kind in pairs
        ],
    )


def answers(seen):
    """Why each action was rejected; None for one that was applied."""
    applied = dict.fromkeys(row["action_id"] for row in seen.records("actions_applied"))
    return dict(seen.rows("rejected_inputs", "action_id, detail")) | applied


NO_SEQUENCE = "with session_timeout there is no sequence to act on"
NO_TURN = "with {} an action cannot end or start a sequence".format
NO_START = "with wrap_at and {} an action cannot start a sequence".format
# A ruleset, why no action ends its sequences, and why none begins them again.
UNTURNED = {
    "plain": ({"wrap_at": 100, "wrap_to": 1}, None, None),
    "pairs": ({"key": ["##sequence_number##", "##sequence_number##"], "wrap_at": 100, "start": 0}, None, None),
    "newest": ({"wrap_at": 100, "duplicates": "replace"}, None, NO_START("duplicates: replace")),
    "partly": ({"wrap_at": 100, "start": 1, "hold": "whole_sequence", "partial_after": "60s"}, None, NO_START("partial_after")),
    "begins": ({"wrap_at": 100, "start": "auto", "start_after": "2s"}, None, NO_START("start_after")),
    "covers": ({"wrap_at": 100, "span_to": "##sequence_number##"}, NO_TURN("span_to"), NO_TURN("span_to")),
    "before": ({"previous": "##earlier##"}, NO_TURN("previous"), NO_TURN("previous")),
    "timed": ({"session_timeout": "60s"}, NO_SEQUENCE, NO_SEQUENCE),
}  # fmt: skip


@acted_on(UNTURNED, dict.fromkeys(("close", "reset", "terminate"), 5), 1)
@pytest.mark.parametrize("name", UNTURNED)
def test_an_action_that_cannot_begin_or_end_a_sequence_is_told_why(seen, name):
    _, end, beginning = UNTURNED[name]
    closed = {row["sequence_id"] for row in seen.after(SECOND).records("sequence_closure")}
    for kind, why in {"close": end, "terminate": end, "reset": beginning}.items():
        assert answers(seen)[f"{name} {kind}"] == why
        assert (f"{name} {kind}" in closed) == (why is None)


NO_FILL = "with {} an action cannot skip missing numbers".format
NO_DROP = "with {} an action cannot drop held messages".format
# A ruleset, why no action gives up its missing numbers, and why none drops its messages.
UNFILLED = {
    "plain": ({}, None, None),
    "covers": ({"span_to": "##sequence_number##"}, NO_FILL("span_to"), NO_DROP("span_to")),
    "before": ({"previous": "##earlier##"}, NO_FILL("previous"), NO_DROP("previous")),
    "near": ({"max_gap": 50}, None, None),
    "stands": ({"max_gap": 50, "on_gap": "stand_in", "bake_time": "10m"}, None, NO_DROP("max_gap and on_gap: stand_in")),
    "again": ({"restart": {"backward": 9}}, None, None),
    "timed": ({"session_timeout": "60s"}, NO_SEQUENCE, NO_SEQUENCE),
}  # fmt: skip


@acted_on(UNFILLED, {"skip": 1, "gap_fill": 1, "drop": 3}, 3)
@pytest.mark.parametrize("name", UNFILLED)
def test_an_action_on_held_messages_is_told_why_it_has_no_effect(seen, name):
    _, fills, drops = UNFILLED[name]
    assert [answers(seen)[f"{name} {kind}"] for kind in ("skip", "gap_fill", "drop")] == [fills, fills, drops]
