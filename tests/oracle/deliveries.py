"""Event-by-event simulator of one sequence with delivery tracking and operator actions.

It is written from the rules and not from the SQL. It tracks the numbers that arrived or were skipped, a queue
of ready messages, attempts in flight, outcomes that wait for an attempt, and the end of the sequence.
Ordering is by next expected number, from 1.

Events are handled in time order. Events with the same time are handled in this order:

1. Inactivity ends the sequence.
2. The reports of that time take effect together, outcomes before actions.
3. Attempts that are due are sent.
4. Messages arrive.
5. The outcomes of those messages take effect, one by one.
6. Messages that landed after a run had reached that time arrive, one by one.
7. Reports that landed after a run had reached that time take effect, one by one.
"""

from __future__ import annotations

import heapq
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

Policy = Literal["suspend", "dead_letter", "park", "terminate"]
BY_LAST_NUMBER = "its last number"
INACTIVE, REPORTED, DUE, ARRIVED, REPORTED_ON_ARRIVAL, ARRIVED_AFTERWARDS, REPORTED_AFTERWARDS = range(7)


@dataclass(frozen=True)
class Arrival:
    """A message with its effective arrival, in microseconds since 1970.

    `was_late` means that an earlier run's clock had already reached its time when it was ingested.
    """

    message_id: str
    number: int
    at_us: int
    is_last: bool = False
    was_late: bool = False


@dataclass(frozen=True)
class Report:
    """An outcome or an action, with the time at which it takes effect.

    `was_late` means that an earlier run's clock had already reached its time when it was ingested.
    `stated_us` is the time in the record. `run` is the run that ingested it.
    """

    at_us: int
    was_late: bool
    stated_us: int
    message_id: str | None = None
    outcome: str | None = None
    attempt: int | None = None
    action_id: str | None = None
    action: str | None = None
    from_number: int | None = None
    to_number: int | None = None
    run: int = 0

    def covers(self, number: int) -> bool:
        """Whether a number is in the report's range. A report without a range covers all numbers."""
        if self.from_number is None:
            return True
        return self.from_number <= number <= (self.to_number or self.from_number)

    def fingerprint(self) -> tuple[Any, ...]:
        """Identifies an outcome. Outcomes with equal fingerprints are duplicates."""
        return self.message_id, self.outcome, self.stated_us, self.attempt

    def place(self, order: int) -> tuple[int, ...]:
        """The sort key among reports that take effect at the same time."""
        is_action = self.action is not None
        return (self.run, is_action, self.stated_us, order) if self.was_late else (is_action, order)


@dataclass
class Attempt:
    message_id: str
    attempt: int
    sent_us: int
    outcome: str | None = None
    at_us: int | None = None


@dataclass
class Sent:
    """A message that has been sent, with its newest attempt and its state."""

    message_id: str
    number: int
    newest: Attempt
    is_open: bool = True  # the outcome of the newest attempt is awaited
    is_settled: bool = False  # it no longer blocks later messages
    is_failed: bool = False  # it stops the sequence
    is_dead: bool = False
    due_us: int | None = None  # the time of its next automatic retry


@dataclass
class ReportedState:
    """The state of a message according to its reports, even before it is sent. Expiry depends on it."""

    attempts: int = 1
    is_failing: bool = False
    is_over: bool = False
    is_resent: bool = False  # resent after its delivery ended, so one more outcome is awaited


@dataclass
class Deliveries:
    """The delivery state of a sequence at a clock."""

    is_acknowledged: bool
    on_failure: Policy
    expire_us: int | None = None
    max_attempts: int = 1
    retry_us: int = 0
    suspends_us: int | None = None  # a gap suspends the sequence after this duration
    attempts: list[Attempt] = field(default_factory=list)
    dead_letters: dict[str, int] = field(default_factory=dict)
    applied: list[str] = field(default_factory=list)
    rejected: list[tuple[str, str, Report]] = field(default_factory=list)
    bypassed: dict[str, str] = field(default_factory=dict)
    expired: list[str] = field(default_factory=list)
    waiting: list[Arrival] = field(default_factory=list)
    sent: dict[str, Sent] = field(default_factory=dict)
    outcomes: dict[str, list[Report]] = field(default_factory=lambda: defaultdict(list))
    reported: dict[str, ReportedState] = field(default_factory=lambda: defaultdict(ReportedState))
    counted: set[tuple[Any, ...]] = field(default_factory=set)
    taken: set[tuple[Any, ...]] = field(default_factory=set)
    held: dict[int, Arrival] = field(default_factory=dict)
    arrived: dict[str, int] = field(default_factory=dict)
    seen_ids: set[str] = field(default_factory=set)
    known: set[int] = field(default_factory=set)
    filled: dict[int, str] = field(default_factory=dict)
    expected: int = 1
    passed: int = 0
    last_number: int | None = None
    last_activity_us: int | None = None
    closed: tuple[int, str] | None = None
    events: list[tuple[Any, ...]] = field(default_factory=list)

    @property
    def sent_us(self) -> dict[str, int]:
        """When each message was first sent."""
        return {attempt.message_id: attempt.sent_us for attempt in self.attempts if attempt.attempt == 1}

    @property
    def stopped_by(self) -> list[Sent]:
        """The failed messages that stop the sequence, the lowest number first."""
        return sorted((m for m in self.sent.values() if m.is_failed), key=lambda m: m.number)

    @property
    def has_ended(self) -> bool:
        """Whether it was ended before its last number."""
        return self.closed is not None and self.closed[1] != BY_LAST_NUMBER

    def follow(self, arrivals: Sequence[Arrival], reports: Sequence[Report], clock_us: int) -> None:
        """Handles all events up to the clock. Arrivals and reports are given in ingest order."""
        for order, arrival in enumerate(arrivals):
            self.push(arrival.at_us, ARRIVED_AFTERWARDS if arrival.was_late else ARRIVED, (order,), arrival)
        # A message that landed late was unknown when a run judged the outcomes of its time.
        in_time = {(arrival.message_id, arrival.at_us) for arrival in arrivals if not arrival.was_late}
        for order, report in enumerate(reports):
            if report.was_late:
                rank = REPORTED_AFTERWARDS
            else:
                rank = REPORTED_ON_ARRIVAL if (report.message_id, report.at_us) in in_time else REPORTED
            self.push(report.at_us, rank, report.place(order), report)
        while self.events and self.events[0][0] <= clock_us:
            at_us, rank, *_, event = heapq.heappop(self.events)
            if rank == INACTIVE:
                self.expire_if_inactive(at_us)
            elif isinstance(event, Arrival):
                self.arrive(event)
            elif isinstance(event, Report):
                (self.act if event.action is not None else self.receive_outcome)(event)
            # All reports with the same time take effect before the next message is sent.
            is_next = bool(self.events) and self.events[0][:2] == (at_us, REPORTED)
            if not (rank <= REPORTED and is_next):
                self.queue_ready()
                self.send(at_us)
            self.complete(at_us)

    def push(self, at_us: int, rank: int, place: tuple[int, ...], event: Arrival | Report | None) -> None:
        heapq.heappush(self.events, (at_us, rank, place, len(self.events), id(event), event))

    def record_activity(self, at_us: int) -> None:
        """An arrival, an outcome or an action restarts the inactivity timer."""
        self.last_activity_us = at_us
        if self.expire_us is not None:
            self.push(at_us + self.expire_us, INACTIVE, (), None)

    def expire_if_inactive(self, at_us: int) -> None:
        is_inactive = (self.last_activity_us or 0) + (self.expire_us or 0) == at_us
        is_suspended = any(h.is_failing for h in self.reported.values()) or self.is_suspended_by_a_gap(at_us)
        if is_inactive and not self.closed and not is_suspended:
            self.end(at_us, "expiration")

    def is_suspended_by_a_gap(self, at_us: int) -> bool:
        """Whether a message has waited for a missing number for `suspends_us`, so that an operator must decide."""
        if self.suspends_us is None:
            return False
        behind = [m for m in self.held.values() if self.last_number is None or m.number <= self.last_number]
        return any(m.at_us + self.suspends_us <= at_us for m in behind)

    def arrive(self, arrival: Arrival) -> None:
        self.record_activity(arrival.at_us)
        self.seen_ids.add(arrival.message_id)
        number = arrival.number
        if self.has_ended and number > self.passed:
            self.bypassed[arrival.message_id] = "after_last"
        elif number in self.known:
            self.bypassed[arrival.message_id] = "duplicate"
        elif number in self.filled:
            self.bypassed[arrival.message_id] = "late"
        else:
            self.held[number] = arrival
            self.arrived[arrival.message_id] = number
        self.known.add(number)
        if arrival.is_last and self.last_number is None:
            self.last_number = number
            # Held and skipped numbers above it are now after the last number.
            self.filled = {n: by for n, by in self.filled.items() if n <= number or n < self.expected}

    def queue_ready(self) -> None:
        """Queues the held messages that follow without a gap."""
        while not self.closed and (self.expected in self.held or self.expected in self.filled):
            if self.expected in self.held:
                self.waiting.append(self.held.pop(self.expected))
            self.expected += 1

    def next_expected(self) -> int:
        """The next number to be released."""
        if self.has_ended:
            return self.passed + 1
        return self.waiting[0].number if self.waiting else self.expected

    def is_blocked(self) -> bool:
        return bool(self.stopped_by) or (
            self.is_acknowledged and any(not m.is_settled for m in self.sent.values())
        )

    def send(self, at_us: int) -> None:
        """Sends the attempts that are due and not blocked. Outcomes that waited for them then take effect."""
        while True:
            again = [m for m in self.sent.values() if m.due_us is not None and m.due_us <= at_us]
            if again:
                self.send_again(again[0], at_us)
            elif self.waiting and not self.is_blocked():
                ready = self.waiting.pop(0)
                first = Attempt(ready.message_id, 1, at_us)
                self.attempts.append(first)
                self.sent[ready.message_id] = Sent(ready.message_id, ready.number, first)
                self.count(self.sent[ready.message_id], at_us)
            else:
                return

    def send_again(self, message: Sent, at_us: int) -> None:
        message.newest = Attempt(message.message_id, message.newest.attempt + 1, at_us)
        self.attempts.append(message.newest)
        message.is_open, message.due_us = True, None
        self.count(message, at_us)

    def complete(self, at_us: int) -> None:
        if (
            self.last_number is not None
            and self.expected > self.last_number
            and not self.waiting
            and not (self.is_acknowledged and self.is_blocked())
        ):
            self.closed = self.closed or (at_us, BY_LAST_NUMBER)

    def end(self, at_us: int, by: str) -> None:
        """Ends the sequence. Held messages are removed, attempts in flight block nothing, and retries stop."""
        self.passed = (self.waiting[0].number if self.waiting else self.expected) - 1
        for message in [*self.waiting, *self.held.values()]:
            if by == "completion":
                self.bypassed[message.message_id] = "after_last"
            else:
                self.expired.append(message.message_id)
            del self.arrived[message.message_id]
            self.reject_waiting(message.message_id)
        self.waiting, self.held = [], {}
        self.closed = (at_us, by)
        for sent in self.sent.values():
            sent.is_failed, sent.due_us = False, None
            self.finish(sent)
        for reported in self.reported.values():
            reported.is_failing = False

    def receive_outcome(self, report: Report) -> None:
        """Receives an outcome. A duplicate of an applied or waiting outcome is ignored."""
        assert report.message_id is not None
        if report.fingerprint() in self.counted:
            return
        if report.message_id not in self.arrived:
            reason = "no_attempt" if report.message_id in self.seen_ids else "unknown_message"
            self.rejected.append((report.message_id, reason, report))
            return
        reported = self.reported[report.message_id]
        if reported.is_resent or not reported.is_over:
            self.record_activity(report.at_us)
            self.update_reported_state(reported, report)
        self.counted.add(report.fingerprint())
        self.outcomes[report.message_id].append(report)
        if report.message_id in self.sent:
            self.count(self.sent[report.message_id], report.at_us)

    def update_reported_state(self, reported: ReportedState, report: Report) -> None:
        is_last = self.on_failure not in ("suspend", "park") and reported.attempts >= self.max_attempts
        if reported.is_resent or report.outcome == "delivered" or is_last:
            reported.is_over, reported.is_resent, reported.is_failing = True, False, False
        else:
            reported.attempts += 1
            reported.is_failing = not self.has_ended

    def count(self, message: Sent, at_us: int) -> None:
        """Applies outcomes in the order they were reported. A failure waits until an attempt is in flight."""
        waiting = self.outcomes[message.message_id]
        for report in list(waiting):
            if report not in waiting:  # it was applied when the next attempt was sent
                continue
            if report.outcome == "delivered" and not self.is_finished(message):
                waiting.remove(report)
                self.taken.add(report.fingerprint())
                self.mark_delivered(message, at_us)
            elif report.outcome == "failed" and message.is_open:
                waiting.remove(report)
                self.taken.add(report.fingerprint())
                self.fail(message, at_us)
        self.finish(message)

    def is_finished(self, message: Sent) -> bool:
        return not message.is_open and (message.is_settled or self.has_ended)

    def finish(self, message: Sent) -> None:
        if self.is_finished(message):
            self.reject_waiting(message.message_id)

    def reject_waiting(self, message_id: str) -> None:
        waiting = self.outcomes[message_id]
        while waiting:
            report = waiting.pop(0)
            self.counted.discard(report.fingerprint())
            self.rejected.append((message_id, "no_attempt", report))

    def mark_delivered(self, message: Sent, at_us: int) -> None:
        """A success applies whichever attempt it names.

        If the newest attempt has failed, it implies another attempt.
        """
        if not message.is_open:
            message.newest = Attempt(message.message_id, message.newest.attempt + 1, at_us)
            self.attempts.append(message.newest)
        message.newest.outcome, message.newest.at_us = "delivered", at_us
        message.is_open, message.is_failed, message.due_us = False, False, None
        message.is_settled = True

    def fail(self, message: Sent, at_us: int) -> None:
        message.newest.outcome, message.newest.at_us = "failed", at_us
        message.is_open = False
        if message.is_settled:
            return
        count = message.newest.attempt
        if count < self.max_attempts and not self.has_ended:
            message.is_failed = True
            message.due_us = at_us + self.retry_us * 2 ** (count - 1)
            if message.due_us == at_us:
                self.send_again(message, at_us)
            else:
                self.push(message.due_us, DUE, (), None)
            return
        if self.on_failure in ("dead_letter", "park"):
            self.dead_letters.setdefault(message.message_id, at_us)
            message.is_dead = True
        if self.on_failure in ("dead_letter", "terminate"):
            message.is_settled, message.is_failed = True, False
        else:
            message.is_failed = not self.has_ended
        if self.on_failure == "terminate" and not self.closed:
            self.end(at_us, "exception")

    def act(self, report: Report) -> None:
        assert report.action_id is not None
        if self.last_activity_us is None:
            self.rejected.append((report.action_id, "unknown_sequence", report))
            return
        self.record_activity(report.at_us)
        for message_id, number in self.arrived.items():
            reported = self.reported[message_id]
            if report.action == "skip" and report.covers(number) and reported.is_failing:
                reported.is_over, reported.is_failing = True, False
            elif report.action == "resend" and report.covers(number) and not reported.is_failing:
                reported.attempts += not reported.is_over
                reported.is_resent = reported.is_over
        if self.apply_action(report):
            self.applied.append(report.action_id)
        else:
            self.rejected.append((report.action_id, "not_applicable", report))

    def apply_action(self, report: Report) -> bool:
        stopped = [message for message in self.stopped_by if report.covers(message.number)]
        done = False
        if report.action == "resume":
            for message in [one for one in stopped if not one.is_open][:1]:
                self.send_again(message, report.at_us)
                done = True
        elif report.action == "resend":
            for message in list(self.sent.values()):
                if report.covers(message.number) and not message.is_failed:
                    # The new attempt replaces any attempt in flight.
                    self.send_again(message, report.at_us)
                    done = True
        elif report.action in ("terminate", "close") and not self.closed:
            self.end(report.at_us, "exception" if report.action == "terminate" else "completion")
            done = True
        elif report.action in ("skip", "gap_fill"):
            for message in stopped if report.action == "skip" else []:
                message.is_settled, message.is_failed, message.due_us = True, False, None
                self.finish(message)
                done = True
            for number in range(self.expected, self.expected + 50):
                is_missing = number not in self.known and number not in self.filled
                is_beyond = self.last_number is not None and number > self.last_number
                if report.covers(number) and is_missing and not is_beyond and not self.closed:
                    self.filled[number] = report.action
                    done = True
        return done

    def final_rejections(self) -> list[tuple[str, str]]:
        """The rejected reports, except harmless duplicates of an outcome that was applied earlier or later."""
        return [
            (name, reason) for name, reason, report in self.rejected if report.fingerprint() not in self.taken
        ]

    def held_reason(self) -> str:
        """Why the ready messages are not sent."""
        if any(message.is_dead for message in self.stopped_by):
            return "parked"
        return "suspended" if self.stopped_by else "awaiting_acknowledgement"
