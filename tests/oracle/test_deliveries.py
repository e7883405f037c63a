"""Checks the delivery simulator against examples with known results."""

from __future__ import annotations

from typing import Any

import pytest
from tests.oracle.deliveries import BY_LAST_NUMBER, Arrival, Deliveries, Report


def outcome_report(at: int, message_id: str, outcome: str, **fields: Any) -> Report:
    return Report(at, False, at, message_id=message_id, outcome=outcome, **fields)


def action_report(at: int, action: str, **fields: Any) -> Report:
    return Report(at, False, at, action_id=f"{action} at {at}", action=action, **fields)


def follow(reports: list[Report], **settings: Any) -> Deliveries:
    """Simulates three messages that arrive at 1, 2 and 3."""
    oracle = Deliveries(**{"is_acknowledged": True, "on_failure": "suspend", **settings})
    arrivals = [Arrival(name, n, n, is_last=n == 3) for n, name in enumerate("abc", start=1)]
    oracle.follow(arrivals, reports, 1000)
    return oracle


def attempts(oracle: Deliveries, message_id: str) -> list[tuple[Any, ...]]:
    return [(a.attempt, a.sent_us, a.outcome, a.at_us) for a in oracle.attempts if a.message_id == message_id]


def test_a_failed_delivery_is_retried_automatically() -> None:
    reports = [
        outcome_report(10, "a", "failed"),
        outcome_report(20, "a", "failed"),
        outcome_report(30, "a", "delivered"),
    ]
    oracle = follow(reports, max_attempts=10)
    assert attempts(oracle, "a") == [(1, 1, "failed", 10), (2, 10, "failed", 20), (3, 20, "delivered", 30)]
    assert oracle.sent_us == {"a": 1, "b": 30}
    # The delay doubles each time. on_failure applies to the last attempt.
    oracle = follow(reports, max_attempts=2, retry_us=3, on_failure="dead_letter")
    assert attempts(oracle, "a") == [(1, 1, "failed", 10), (2, 13, "failed", 20)]
    assert oracle.dead_letters == {"a": 20}
    assert oracle.final_rejections() == [("a", "no_attempt")]


def test_facts_win_over_clocks_that_are_behind() -> None:
    oracle = follow([outcome_report(5, "b", "delivered"), outcome_report(10, "a", "delivered")])
    assert oracle.sent_us == {"a": 1, "b": 10, "c": 10}
    assert attempts(oracle, "b") == [(1, 10, "delivered", 10)]
    # Outcomes count in the order in which they were reported.
    early = [
        outcome_report(5, "b", "failed"),
        outcome_report(6, "b", "delivered"),
        outcome_report(10, "a", "delivered"),
    ]
    oracle = follow(early, max_attempts=2)
    assert attempts(oracle, "b") == [(1, 10, "failed", 10), (2, 10, "delivered", 10)]
    # A failure that is reported before its attempt takes effect when the attempt is sent.
    oracle = follow(
        [outcome_report(10, "a", "failed"), outcome_report(12, "a", "failed")], max_attempts=3, retry_us=5
    )
    assert attempts(oracle, "a") == [(1, 1, "failed", 10), (2, 15, "failed", 15), (3, 25, None, None)]
    # A message that has not arrived is unknown.
    assert follow([outcome_report(1, "c", "delivered")]).final_rejections() == [("c", "unknown_message")]


def test_an_outcome_at_the_time_of_the_arrival_counts() -> None:
    oracle = Deliveries(True, "suspend")
    arrivals = [Arrival("b", 2, 5, is_last=True), Arrival("a", 1, 5)]
    oracle.follow(arrivals, [outcome_report(5, "b", "delivered"), outcome_report(5, "a", "delivered")], 5)
    assert attempts(oracle, "a") == attempts(oracle, "b") == [(1, 5, "delivered", 5)]
    assert oracle.closed == (5, BY_LAST_NUMBER)
    assert oracle.final_rejections() == []
    assert follow([outcome_report(1, "a", "failed")]).held_reason() == "suspended"


def test_an_outcome_does_not_wait_for_a_message_that_a_later_run_ingests() -> None:
    oracle = Deliveries(True, "suspend")
    oracle.follow([Arrival("a", 1, 5, was_late=True)], [outcome_report(5, "a", "delivered")], 9)
    assert oracle.final_rejections() == [("a", "unknown_message")]


@pytest.mark.parametrize("action", ["terminate", "close"])
def test_nothing_is_sent_once_a_sequence_has_ended(action: str) -> None:
    reports = [
        outcome_report(10, "a", "failed"),
        action_report(12, action),
        action_report(13, "resume"),
        outcome_report(14, "a", "delivered"),
    ]
    oracle = follow(reports, max_attempts=2, retry_us=5)
    assert attempts(oracle, "a") == [(1, 1, "failed", 10)]
    assert oracle.sent_us == {"a": 1}
    assert oracle.final_rejections() == [("resume at 13", "not_applicable"), ("a", "no_attempt")]


def test_resume_sends_the_next_attempt_at_once() -> None:
    assert follow([action_report(5, "resume")]).final_rejections() == [("resume at 5", "not_applicable")]
    reports = [
        outcome_report(10, "a", "failed"),
        action_report(12, "resume"),
        outcome_report(13, "a", "failed"),
        action_report(14, "resume"),
    ]
    oracle = follow(reports, max_attempts=2, retry_us=50)
    assert attempts(oracle, "a") == [(1, 1, "failed", 10), (2, 12, "failed", 13), (3, 14, None, None)]
    assert oracle.applied == ["resume at 12", "resume at 14"]


def test_a_suspended_sequence_does_not_expire() -> None:
    assert follow([], expire_us=10).closed == (13, "expiration")
    assert follow([outcome_report(10, "a", "delivered")], expire_us=10).closed == (20, "expiration")
    assert follow([outcome_report(10, "a", "failed")], expire_us=10).closed is None
    resumed = [outcome_report(10, "a", "failed"), action_report(50, "skip", from_number=1)]
    assert follow(resumed, expire_us=10).closed == (60, "expiration")


def test_a_sequence_that_a_gap_suspends_does_not_expire() -> None:
    def closed(*arrivals: Arrival, **rules: Any) -> tuple[int, str] | None:
        oracle = Deliveries(False, "suspend", expire_us=10, **rules)
        oracle.follow(arrivals, [], 100)
        return oracle.closed

    first, third = Arrival("a", 1, 1), Arrival("c", 3, 3)
    assert closed(first, third) == (13, "expiration")
    assert closed(first, third, suspends_us=10) is None
    # The gap would suspend it at 14, after it has expired.
    assert closed(first, third, suspends_us=11) == (13, "expiration")
    # The missing message arrives at 50.
    assert closed(first, third, Arrival("b", 2, 50), suspends_us=5) == (60, "expiration")


def test_a_duplicate_outcome_counts_once() -> None:
    twice = [outcome_report(10, "a", "failed"), outcome_report(10, "a", "failed")]
    oracle = follow(twice, max_attempts=2)
    assert attempts(oracle, "a") == [(1, 1, "failed", 10), (2, 10, None, None)]
    named = [outcome_report(10, "a", "failed", attempt=1), outcome_report(10, "a", "failed", attempt=2)]
    assert attempts(follow(named, max_attempts=2), "a") == [(1, 1, "failed", 10), (2, 10, "failed", 10)]
