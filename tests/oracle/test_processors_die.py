"""Checks the delivery order when processors die, leases expire, and outcomes are lost or duplicated.

The delivery simulator plays the runs, and the processors' own `Line` selects the messages. Only Spark and
real processes are omitted; tests/scenarios/delivery/test_dying_processors.py and test_processors.py cover
them.

A message is delivered again only if its outcome was lost, or if the simulator has another attempt. With
acknowledgements, it is never delivered before all earlier messages are settled.
"""

from __future__ import annotations

import random
from collections import defaultdict
from dataclasses import dataclass, field
from typing import get_args

import pytest
from tests.oracle.deliveries import Arrival, Deliveries, Policy, Report

from resequencer.processing.handover import Line, Place


@dataclass
class Session:
    """A sequence, and what processors did with it."""

    is_acknowledged: bool
    on_failure: Policy
    max_attempts: int
    numbers: int
    reports: list[Report] = field(default_factory=list)  # the contents of the folder
    deliveries: list[tuple[int, int, int]] = field(default_factory=list)  # number, attempt, time
    unknown: set[tuple[int, int]] = field(default_factory=set)  # attempts whose outcomes were lost
    state: Deliveries = field(init=False)

    def __post_init__(self) -> None:
        self.run(0)

    def run(self, now: int) -> None:
        """A run ingests the reports."""
        self.state = Deliveries(self.is_acknowledged, self.on_failure, max_attempts=self.max_attempts)
        arrivals = [Arrival(str(n), n, 0, n == self.numbers) for n in range(1, self.numbers + 1)]
        self.state.follow(arrivals, self.reports, now)
        self.seen = len(self.reports)

    def line(self) -> Line[None]:
        """A processor's view: the state after the latest run, plus the outcomes reported since."""
        found: list[Place[None]] = []
        rule = "deliveries" if self.is_acknowledged else "failures"
        is_terminated = self.on_failure == "terminate" and any(
            one.outcome == "failed" and one.attempt == self.max_attempts for one in self.state.attempts
        )
        for sent in [] if is_terminated else self.state.sent.values():
            if sent.is_open or sent.is_failed:
                attempt = sent.newest.attempt if sent.is_open else None
                continues = self.on_failure == "dead_letter" and (attempt or 0) >= self.max_attempts
                counts = not sent.is_settled and not self.state.has_ended
                found.append(
                    Place(
                        sent.number,
                        attempt,
                        rule if counts else None,
                        counts and not continues,
                        sent.is_failed,
                    )
                )
        for waiting in self.state.waiting:
            stops = not (self.on_failure == "dead_letter" and self.max_attempts == 1)
            found.append(Place(waiting.number, 1, rule, stops, False))
        line = Line(found)
        for place in list(line):
            reported = {
                str(report.outcome)
                for report in self.reports
                if report.message_id == str(place.release_position) and report.attempt == place.attempt
            }
            if reported:
                line.settle(place, min(reported))
        return line


def work(rng: random.Random, session: Session, now: int) -> int:
    """A processor works until no message is deliverable, its lease expires, or it dies. Returns that time."""
    line = session.line()
    unwritten: list[Report] = []
    while True:
        place = next(iter(line.free()), None)
        if place is None or rng.random() < 0.05:
            session.reports += unwritten
            return now
        assert place.attempt is not None
        if place.waits_for == "deliveries":  # earlier outcomes are written first
            session.reports += unwritten
            unwritten = []
        now += 1
        session.deliveries.append((place.release_position, place.attempt, now))
        if rng.random() < 0.1:  # it dies before it has an outcome, or before that is written
            for number, attempt in [(place.release_position, place.attempt)] + [
                (int(str(report.message_id)), report.attempt or 0) for report in unwritten
            ]:
                session.unknown.add((number, attempt))
            return now
        now += 1
        outcome = rng.choice(["delivered", "delivered", "delivered", "failed"])
        unwritten.append(
            Report(
                now,
                False,
                now,
                message_id=str(place.release_position),
                outcome=outcome,
                attempt=place.attempt,
            )
        )
        line.settle(place, outcome)


def play(rng: random.Random) -> Session:
    session = Session(
        rng.random() < 0.7, rng.choice(get_args(Policy)), rng.choice([1, 1, 2]), rng.randint(1, 6)
    )
    now = 0
    for _ in range(rng.randint(1, 12)):
        event = rng.choice(["work", "work", "work", "run", "lose", "repeat", "resume"])
        now += 1
        if event == "work":
            now = work(rng, session, now)
        elif event == "lose" and session.reports[session.seen :]:
            lost = session.reports.pop(rng.randrange(session.seen, len(session.reports)))
            if lost.outcome is not None:
                session.unknown.add((int(str(lost.message_id)), lost.attempt or 0))
        elif event == "repeat" and session.reports:
            reported = rng.choice(
                [report for report in session.reports if report.outcome is not None] or [None]
            )
            session.reports += [reported] if reported is not None else []
        elif event == "resume":
            session.reports.append(Report(now, False, now, action_id=str(now), action="resume"))
        elif event == "run":
            session.run(now)
    session.run(now + 1)
    return session


@pytest.mark.parametrize("count", [3_000, pytest.param(100_000, marks=pytest.mark.long(part="oracle"))])
def test_delivery_guarantees_hold_when_processors_die(count: int) -> None:
    again = 0
    for seed in range(count):
        session = play(random.Random(seed))
        seen: dict[tuple[int, int], int] = defaultdict(int)
        sent = {(int(one.message_id), one.attempt): one.sent_us for one in session.state.attempts}
        settled: dict[int, int] = {}
        for report in session.reports:
            number = int(report.message_id or 0)
            continues = session.on_failure == "dead_letter" and (report.attempt or 0) >= session.max_attempts
            if report.outcome == "delivered" or (report.outcome == "failed" and continues):
                settled[number] = min(settled.get(number, report.at_us), report.at_us)
        for number, attempt, at in session.deliveries:
            if seen[number, attempt]:
                again += 1
                assert (number, attempt) in session.unknown, (seed, number, attempt)
            seen[number, attempt] += 1
            if session.is_acknowledged:
                for before in range(1, number):
                    # A written outcome settled it, even if that outcome was lost afterwards.
                    assert settled.get(before, at + 1) < at or any(
                        one == before for one, _ in session.unknown
                    ), (seed, number, before)
                    assert before in {one for one, _, when in session.deliveries if when < at}
            # The next run's send time is no later than the delivery, unless the outcome that unblocked it was
            # lost.
            if not session.unknown and (number, attempt) in sent:
                assert sent[number, attempt] <= at, (seed, number, attempt)
        if not session.unknown and not session.state.has_ended:
            assert set(seen) <= set(sent), seed
    assert again > count / 100
