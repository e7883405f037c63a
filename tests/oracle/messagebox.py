"""Event-by-event simulator of the MessageBox: which subscribers get a message, and what happens to it.

It is written from the rules and not from the SQL. One loop handles setting changes, outcomes, actions and messages in event
order. It does not simulate the ledger behind ordered subscriptions, the parts of a message, or records that the decoder rejects.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from tests.oracle.subscribing import Predicate, Properties

READY, RUNNING, SUSPENDED, DEHYDRATED, NOT_RESUMABLE, AT_BREAKPOINT, SCHEDULED = 1, 2, 4, 8, 32, 64, 256
STATE_AFTER = {"ready": READY, "begin": RUNNING, "dehydrate": DEHYDRATED, "break": AT_BREAKPOINT}
STATUS_AFTER = {"enlist": "stopped", "start": "started", "stop": "stopped", "unenlist": "unenlisted"}
ACTIVE_CODE, STOPPED_CODE, INSTANCE_SUSPENDED_CODE = 1, 2, 8
SETTINGS, DELIVERIES, ACTIONS, MESSAGES, DELIVERIES_ON_ARRIVAL = range(5)

Group = tuple[Predicate, ...]
Where = Literal["Q", "QS", "done"]
Status = Literal["started", "stopped", "unenlisted"]


@dataclass(frozen=True)
class Subscription:
    """A subscription's settings. One of `groups` must match. If `groups` is None, it gets the unrouted messages."""

    name: str
    groups: tuple[Group, ...] | None = ((),)
    kind: Literal["activation", "instance"] = "activation"
    status: Status = "started"
    correlate: tuple[str, ...] = ()
    once: bool = False
    is_acknowledged: bool = True
    is_ordered: bool = False
    on_unenlist: Literal["keep", "terminate"] = "keep"
    priority: int = 5
    host: str = "h"

    def matched_group(self, properties: Properties) -> int | None:
        """The number of the first matching group, counted from 1."""
        for number, group in enumerate(self.groups or ((),), start=1):
            if all(predicate.holds(properties) for predicate in group):
                return number
        return None

    def values_of(self, properties: Properties) -> tuple[str, ...] | None:
        """The correlation values, or None if one is missing."""
        values = tuple(properties.get(name) for name in self.correlate)
        return None if None in values else values  # type: ignore[return-value]


@dataclass(frozen=True)
class Message:
    message_id: str
    at: float
    properties: Properties = field(default_factory=dict, hash=False)


@dataclass(frozen=True)
class Report:
    """An outcome or an action, with its target."""

    at: float
    outcome: Literal["delivered", "failed"] | None = None
    action: str | None = None
    action_id: str | None = None
    subscription: str | None = None
    message_id: str | None = None
    instance: str | None = None
    values: tuple[str, ...] | None = None
    resumable: bool = True
    from_at: float | None = None
    to_at: float | None = None


@dataclass(frozen=True)
class Run:
    """One run's input: its clock, the settings, and the records that landed since the previous run."""

    clock: float
    subscriptions: tuple[Subscription, ...]
    messages: tuple[Message, ...] = ()
    reports: tuple[Report, ...] = ()


@dataclass(frozen=True, order=True)
class Place:
    """An event's position in the total order of events."""

    at: float
    is_late: bool
    late_run: int
    rank: int
    own_at: float
    landed: int  # its position among all landed records


@dataclass(frozen=True)
class Event:
    place: Place
    what: Message | Report | tuple[Subscription, ...]
    problem: str | None = None
    """A reason to reject the event regardless of the state."""


@dataclass
class Reference:
    """One message for one subscription, and for one instance of it."""

    message_id: str
    subscription: str
    group: int
    instance: str | None  # None for an ordered subscription, whose instances are in the ledger
    code: int
    routed_at: float
    is_acknowledged: bool  # the subscription's setting at routing time
    where: Where
    reason: str | None = None
    is_resumable: bool = True
    enqueued_at: float | None = None
    enqueued_by: int | None = None  # the number of the event that queued it, which breaks ties in the ledger
    settled_at: float | None = None


@dataclass
class Instance:
    name: str
    subscription: str
    created_at: float
    state: int
    reason: str | None = None
    changed_at: float = 0

    @property
    def is_held(self) -> bool:
        return self.state in (SUSPENDED, NOT_RESUMABLE)


@dataclass
class Failure:
    """A message that reached no subscriber, with its number of routing attempts."""

    message_id: str
    reason: str
    failed_at: float
    status: Literal["open", "rerouted", "terminated"] = "open"
    attempts: int = 1
    settled_at: float | None = None


@dataclass
class InForce:
    """A configured subscription with its current status."""

    definition: Subscription
    status: str


@dataclass
class MessageBox:
    """The state of the MessageBox at one moment."""

    in_force: dict[str, InForce] = field(default_factory=dict)
    references: list[Reference] = field(default_factory=list)
    instances: dict[str, Instance] = field(default_factory=dict)
    convoys: dict[tuple[str, tuple[str, ...]], str] = field(default_factory=dict)
    """Live convoys: which instance the messages of a subscription with these values go to."""
    listening: set[tuple[str, tuple[str, ...], str]] = field(default_factory=set)
    """Live instance subscriptions: template, values, instance."""
    failures: dict[str, Failure] = field(default_factory=dict)
    messages: dict[str, tuple[float, Properties]] = field(default_factory=dict)
    known: dict[str, Subscription] = field(default_factory=dict)
    """The latest definition of every subscription, including removed ones."""
    applied: list[str] = field(default_factory=list)
    rejected: list[tuple[str, Report]] = field(default_factory=list)
    history: list[tuple[str, int, float]] = field(default_factory=list)
    rules: set[str] = field(default_factory=set)
    """The rules that have applied, for the tests to count. Each entry starts with one of these labels.

    R6: a routing failure, or a match of `unrouted`. R7: a new instance. R8: a new instance of a stopped subscription.
    R9: a message for a suspended instance. R10: instance subscriptions. R11: correlation of messages with an instance.
    R12: suspended instances and references resume. R13: an instance ends with messages left (zombies). R14: delivery outcomes.
    R15: rerouting and backfill. R18: ordered subscriptions.
    """
    event_count: int = 0

    def take(self, event: Event) -> None:
        self.event_count += 1
        at, what = event.place.at, event.what
        if isinstance(what, tuple):
            self._settings(what, at)
        elif isinstance(what, Message):
            self.messages[what.message_id] = (at, what.properties)
            reason = self._route(what.message_id, at)
            if reason is not None:
                self.rules.add(f"R6 {reason}")
                self.failures[what.message_id] = Failure(what.message_id, reason, at)
        else:
            problem = event.problem or self._report(what, at)
            if problem is not None:
                self.rules.add(problem)
                self.rejected.append((problem, what))
            elif what.action is not None and what.action_id is not None:
                self.applied.append(what.action_id)

    # --- settings and subscription status

    def _settings(self, subscriptions: Sequence[Subscription], at: float) -> None:
        new = {subscription.name: subscription for subscription in subscriptions}
        for name in sorted(self.in_force.keys() - new.keys()):
            gone = self.in_force.pop(name)
            self.rules.add("removed")
            if gone.definition.on_unenlist == "terminate":
                self._terminate_all(name, at)
        for name, definition in new.items():
            before = self.in_force.get(name)
            self.known[name] = definition
            if before is None:
                self.in_force[name] = InForce(definition, "unenlisted")
                self._change_status(name, definition.status, at)
                continue
            wanted_before, before.definition = before.definition.status, definition
            if wanted_before != definition.status:
                self.rules.add("status by settings")
                self._change_status(name, definition.status, at)

    def _change_status(self, name: str, status: str, at: float) -> None:
        current = self.in_force[name]
        if current.status == status:
            return
        current.status = status
        self.rules.add(f"status {status}")
        if status == "started":
            self._free_stopped(name, at)
        elif status == "unenlisted" and current.definition.on_unenlist == "terminate":
            self._terminate_all(name, at)

    def _free_stopped(self, name: str, at: float) -> None:
        """Resumes the instances and references that were suspended because the subscription was stopped."""
        for instance in self._instances_of(name):
            if instance.state == SUSPENDED and instance.reason == "subscription_stopped":
                self.rules.add("R12 freed by start")
                self._set_state(instance, SCHEDULED, at)
                self._free(instance.name, at)
        for reference in self.references:
            is_target = reference.subscription == name and reference.where == "QS"
            if is_target and reference.reason == "subscription_stopped" and reference.is_resumable:
                owner = self.instances.get(reference.instance or "")
                if owner is None or not owner.is_held:
                    self.rules.add("R10 freed by start" if owner else "R18 freed by start")
                    self._enqueue(reference, at)

    def _terminate_all(self, name: str, at: float) -> None:
        self.rules.add("on_unenlist terminate")
        for instance in self._instances_of(name):
            self._terminate(instance, at)
        for reference in self.references:
            if reference.subscription == name and reference.where != "done":
                self._finish(reference, at)

    # --- routing

    def _route(self, message_id: str, at: float) -> str | None:
        """Routes the message to all matching subscriptions. Returns the reason if none received it."""
        properties = self.messages[message_id][1]
        enlisted = [one for one in self.in_force.values() if one.status != "unenlisted"]
        problems = ["no_match" if enlisted else "no_subscription"]
        is_routed = False
        for is_unrouted in (False, True):  # `match: unrouted` is tried last
            if is_unrouted and is_routed:
                break
            for one in enlisted:
                if (one.definition.groups is None) != is_unrouted:
                    continue
                group = one.definition.matched_group(properties)
                if group is not None:
                    problem = self._refer(message_id, one, group, at)
                    if problem is not None:
                        problems.append(problem)
                        continue
                    is_routed = True
                    if is_unrouted:
                        self.rules.add("R6 unrouted")
        if is_routed:
            return None
        order = ["no_subscription", "no_match", "missing_correlation", "no_live_instance"]
        return max(problems, key=order.index)

    def _refer(self, message_id: str, one: InForce, group: int, at: float) -> str | None:
        definition = one.definition
        name, is_stopped = definition.name, one.status == "stopped"
        values = definition.values_of(self.messages[message_id][1])
        if values is None:
            return "missing_correlation"
        if definition.is_ordered:
            self.rules.add("R18 " + ("stopped" if is_stopped else "started"))
            self._add(message_id, name, group, None, is_stopped, at)
        elif definition.kind == "instance":
            instances = sorted(
                instance
                for template, wanted, instance in self.listening
                if (template, wanted) == (name, values)
            )
            if not instances:
                return "no_live_instance"
            for instance in instances:
                self.rules.add("R10 " + ("stopped" if is_stopped else "started"))
                self._add(message_id, name, group, self.instances[instance], is_stopped, at)
                if definition.once:
                    self.rules.add("R10 once")
                    self.listening.discard((name, values, instance))
        elif definition.correlate and (name, values) in self.convoys:
            self.rules.add("R11 follows" + (" while stopped" if is_stopped else ""))
            self._add(message_id, name, group, self.instances[self.convoys[name, values]], False, at)
        else:
            self._create_instance(message_id, one, group, values, at)
        return None

    def _create_instance(
        self, message_id: str, one: InForce, group: int, values: tuple[str, ...], at: float
    ) -> None:
        """Creates an instance, and a reference to the message that activates it (R7, R8)."""
        definition, is_stopped = one.definition, one.status == "stopped"
        self.rules.add("R8" if is_stopped else "R7")
        instance = Instance(f"{message_id}/{definition.name}", definition.name, at, 0)
        self.instances[instance.name] = instance
        self._set_state(instance, SUSPENDED if is_stopped else SCHEDULED, at, "subscription_stopped")
        if definition.correlate:
            self.rules.add("R11 founds")
            self.convoys[definition.name, values] = instance.name
        code = STOPPED_CODE if is_stopped else ACTIVE_CODE
        self._put(self._reference(message_id, definition.name, group, instance, code, at), at)

    def _add(
        self, message_id: str, name: str, group: int, instance: Instance | None, is_stopped: bool, at: float
    ) -> None:
        """Adds a reference for an existing instance, or for the ledger."""
        held = instance is not None and instance.is_held
        code = INSTANCE_SUSPENDED_CODE if held else STOPPED_CODE if is_stopped else ACTIVE_CODE
        self._put(self._reference(message_id, name, group, instance, code, at), at)

    def _reference(
        self, message_id: str, name: str, group: int, instance: Instance | None, code: int, at: float
    ) -> Reference:
        owner = None if instance is None else instance.name
        return Reference(message_id, name, group, owner, code, at, self.known[name].is_acknowledged, "Q")

    def _put(self, reference: Reference, at: float) -> None:
        """Queues or suspends a reference according to its status code."""
        self.references.append(reference)
        if reference.code == INSTANCE_SUSPENDED_CODE:
            state = self.instances[reference.instance or ""].state
            self.rules.add(f"R9 state {state}")
            self._suspend(reference, "instance_suspended", state == SUSPENDED)
        elif reference.code == STOPPED_CODE:
            self._suspend(reference, "subscription_stopped", True)
        else:
            self._enqueue(reference, at)

    # --- outcomes and actions

    def _report(self, report: Report, at: float) -> str | None:
        """Applies a report. Returns the reason if it is rejected."""
        if report.outcome is not None:
            return self._outcome(report, at)
        action = report.action
        assert action is not None
        if action in STATUS_AFTER:
            return self._status_action(report, at)
        if action in ("subscribe", "unsubscribe"):
            return self._subscribe(report, at) if action == "subscribe" else self._unsubscribe(report)
        if action in ("reroute", "backfill"):
            return self._reroute(report, at) if action == "reroute" else self._backfill(report, at)
        return self._instance_action(report, at)

    def _status_action(self, report: Report, at: float) -> str | None:
        current = self.in_force.get(report.subscription or "")
        if current is None:
            return "unknown_subscription"
        possible = {
            "enlist": ("unenlisted",), "start": ("stopped", "unenlisted"),
            "stop": ("started",), "unenlist": ("started", "stopped"),
        }  # fmt: skip
        assert report.action is not None
        assert report.subscription is not None
        if current.status not in possible[report.action]:
            return "not_applicable"
        self.rules.add(report.action)
        self._change_status(report.subscription, STATUS_AFTER[report.action], at)
        return None

    def _subscribe(self, report: Report, at: float) -> str | None:
        template = self.in_force.get(report.subscription or "")
        if template is None:
            return "unknown_subscription"
        if template.definition.kind != "instance":
            return "not_applicable"
        assert report.instance is not None
        assert report.values is not None
        instance = self.instances.get(report.instance)
        if instance is not None and instance.state == NOT_RESUMABLE:
            self.rules.add("R10 subscribe rejected")
            return "not_applicable"
        if instance is None:
            instance = Instance(report.instance, template.definition.name, at, 0)
            self.instances[instance.name] = instance
            self._set_state(instance, DEHYDRATED, at)
        self.rules.add("subscribe")
        self.listening.add((template.definition.name, report.values, instance.name))
        return None

    def _unsubscribe(self, report: Report) -> str | None:
        ended = {
            (template, values, instance)
            for template, values, instance in self.listening
            if instance == report.instance
            and report.subscription in (None, template)
            and report.values in (None, values)
        }
        self.listening -= ended
        if ended:
            self.rules.add("unsubscribe")
        return None if ended else "not_applicable"

    def _instance_action(self, report: Report, at: float) -> str | None:
        assert report.action is not None
        assert report.instance is not None
        failure = self.failures.get(report.instance.removesuffix("/routing-failure"))
        if failure is not None and report.instance.endswith("/routing-failure"):
            return self._end_failure(failure, report, at)
        instance = self.instances.get(report.instance)
        if instance is None:
            return "unknown_instance"
        possible = {
            "resume": instance.state == SUSPENDED,
            "terminate": True,
            "complete": instance.state != NOT_RESUMABLE,
        }.get(report.action, not instance.is_held)
        if not possible:
            self.rules.add(f"{report.action} not applicable")
            return "not_applicable"
        self.rules.add(report.action)
        if report.action in STATE_AFTER:
            self._set_state(instance, STATE_AFTER[report.action], at)
        elif report.action == "suspend":
            self._suspend_instance(instance, "suspended", report.resumable, at)
        elif report.action == "resume":
            self._set_state(instance, READY, at)
            self._free(instance.name, at)
        elif report.action == "terminate":
            self._terminate(instance, at)
        else:
            self._complete(instance, at)
        return None

    def _terminate(self, instance: Instance, at: float) -> None:
        for reference in self._open_references(instance.name):
            self._finish(reference, at)
        self._end(instance, at)

    def _end_failure(self, failure: Failure, report: Report, at: float) -> str | None:
        if failure.status != "open":
            return "unknown_instance"  # like any instance that has ended
        if report.action != "terminate":
            return "not_applicable"
        self.rules.add("terminate a routing failure")
        failure.status, failure.settled_at = "terminated", at
        return None

    def _complete(self, instance: Instance, at: float) -> None:
        remaining = []
        for reference in self._open_references(instance.name):
            if reference.is_acknowledged:
                remaining.append(reference)
            else:
                self._finish(reference, at)
        self._end(instance, at)
        if remaining:
            self.rules.add("R13 zombie")
            for reference in remaining:
                self._suspend(reference, "completed_with_discarded_messages", False)
            self.instances[instance.name] = instance
            self._set_state(instance, NOT_RESUMABLE, at, "completed_with_discarded_messages")

    def _suspend_instance(self, instance: Instance, reason: str, is_resumable: bool, at: float) -> None:
        self._set_state(instance, SUSPENDED if is_resumable else NOT_RESUMABLE, at, reason)
        for reference in self._open_references(instance.name):
            if reference.where == "Q":
                self._suspend(reference, "instance_suspended", is_resumable)
            elif not is_resumable:
                reference.is_resumable = False

    def _outcome(self, report: Report, at: float) -> str | None:
        found = [
            reference
            for reference in self.references
            if reference.message_id == report.message_id
            and report.subscription in (None, reference.subscription)
            and report.instance in (None, reference.instance)
        ]
        if report.message_id not in self.messages:
            return "unknown_message"
        if len({(reference.message_id, reference.subscription) for reference in found}) > 1:
            return "ambiguous_message"
        if len({reference.routed_at for reference in found if reference.where != "done"}) > 1:
            return "ambiguous_message"  # two open messages have this id
        # For an instance subscription, the outcome applies to all waiting instances unless it names one.
        queued = [reference for reference in found if reference.where == "Q"]
        for reference in queued:
            instance = self.instances[reference.instance or ""]
            self.rules.add(f"R14 {report.outcome}")
            if report.outcome == "delivered":
                self._finish(reference, at)
                self._end_if_done(instance, at)
            else:
                self._suspend(reference, "delivery_failed", True)
                self._suspend_instance(instance, "delivery_failed", True, at)
        return None if queued else "no_attempt"

    def _reroute(self, report: Report, at: float) -> str | None:
        failures = [
            failure
            for failure in self.failures.values()
            if failure.status == "open" and self._is_target(report, failure.message_id)
        ]
        for failure in failures:
            reason = self._route(failure.message_id, at)
            failure.attempts += 1
            if reason is None:
                self.rules.add("R15 rerouted")
                failure.status, failure.settled_at = "rerouted", at
            else:
                self.rules.add("R15 rerouted in vain")
                failure.reason = reason
        return None if failures else "not_applicable"

    def _backfill(self, report: Report, at: float) -> str | None:
        one = self.in_force.get(report.subscription or "")
        if one is None:
            return "unknown_subscription"
        if one.status == "unenlisted":
            return "not_applicable"
        have = {r.message_id for r in self.references if r.subscription == one.definition.name}
        for message_id, (_, properties) in list(self.messages.items()):
            group = one.definition.matched_group(properties)
            failure = self.failures.get(message_id)
            is_open = failure is not None and failure.status == "open"
            is_taken = message_id in have or (one.definition.groups is None and not is_open)
            if is_taken or group is None or not self._is_target(report, message_id):
                continue
            if self._refer(message_id, one, group, at) is None:
                self.rules.add("R15 backfilled")
                if failure is not None and is_open:
                    self.rules.add("R15 backfilled a failure")
                    failure.status, failure.settled_at = "rerouted", at
        return None

    def _is_target(self, report: Report, message_id: str) -> bool:
        if report.message_id is not None:
            return report.message_id == message_id
        at = self.messages[message_id][0]
        return (report.from_at is None or report.from_at <= at) and (
            report.to_at is None or at <= report.to_at
        )

    # --- state changes of references and instances

    def _enqueue(self, reference: Reference, at: float) -> None:
        reference.where, reference.reason = "Q", None
        reference.enqueued_at, reference.enqueued_by = at, self.event_count
        if not reference.is_acknowledged and reference.instance is not None:
            # No outcome is expected, so routing settles the reference and ends an instance created for it.
            self._finish(reference, at)
            self._end_if_done(self.instances[reference.instance], at)

    def _suspend(self, reference: Reference, reason: str, is_resumable: bool) -> None:
        reference.where, reference.reason, reference.is_resumable = "QS", reason, is_resumable

    def _finish(self, reference: Reference, at: float) -> None:
        reference.where, reference.reason, reference.settled_at = "done", None, at

    def _free(self, instance: str, at: float) -> None:
        """Queues the instance's resumable references."""
        for reference in self._open_references(instance):
            if reference.where == "QS" and reference.is_resumable:
                self.rules.add(f"R12 freed {reference.reason}")
                self._enqueue(reference, at)

    def _set_state(self, instance: Instance, state: int, at: float, reason: str | None = None) -> None:
        instance.state, instance.changed_at = state, at
        instance.reason = reason if instance.is_held else None
        self.history.append((instance.name, state, at))

    def _end(self, instance: Instance, at: float) -> None:
        """Ends the instance, its convoy and its instance subscriptions."""
        self.instances.pop(instance.name, None)
        self.convoys = {key: name for key, name in self.convoys.items() if name != instance.name}
        self.listening = {one for one in self.listening if one[2] != instance.name}
        self.history.append((instance.name, 0, at))

    def _end_if_done(self, instance: Instance, at: float) -> None:
        """An instance that was made for one message ends with it, unless it waits for more (R14)."""
        awaits_more = instance.name in self.convoys.values() or any(
            one[2] == instance.name for one in self.listening
        )
        messages = [
            r for r in self.references if r.instance == instance.name and r.routed_at >= instance.created_at
        ]
        if not awaits_more and len(messages) == 1 and instance.name.startswith(f"{messages[0].message_id}/"):
            self._end(instance, at)

    def _open_references(self, instance: str) -> list[Reference]:
        """The instance's unsettled references, in arrival order."""
        return [r for r in self.references if r.instance == instance and r.where != "done"]

    def _instances_of(self, name: str) -> list[Instance]:
        return [instance for instance in self.instances.values() if instance.subscription == name]


def in_order(place: Place) -> Any:
    """The sort key of events."""
    return place


def events_of(runs: Sequence[Run]) -> list[Event]:
    """All events up to the last clock, in event order, each with its effective time.

    An action id belongs to the first action that lands with it. An outcome counts once.
    """
    events = []
    landed = 0
    known: dict[Any, Report] = {}
    before: float | None = None
    settings: tuple[Subscription, ...] | None = None
    for number, run in enumerate(runs):
        if run.subscriptions != settings:
            at = float("-inf") if before is None else before
            place = Place(at, before is not None, number, SETTINGS, at, 0)
            events.append(Event(place, run.subscriptions))
            settings = run.subscriptions
        arrived: list[Message | Report] = [*run.reports, *run.messages]
        for what in arrived:
            landed += 1
            problem = None
            if isinstance(what, Report):
                first = known.setdefault(identity_of(what), what)
                if first is not what and (what.action is None or first == what):
                    continue
                problem = None if first is what else "repeated_action_id"
            is_late = before is not None and what.at <= before
            at = before if is_late and before is not None else what.at
            if isinstance(what, Message):
                rank = MESSAGES
            else:
                rank = DELIVERIES if what.outcome is not None else ACTIONS
            events.append(
                Event(Place(at, is_late, number if is_late else 0, rank, what.at, landed), what, problem)
            )
        before = run.clock
    clock = runs[-1].clock
    return sorted(
        (event for event in outcomes_after_their_messages(events) if event.place.at <= clock),
        key=lambda event: in_order(event.place),
    )


def outcomes_after_their_messages(events: Sequence[Event]) -> Iterable[Event]:
    """The same events. An outcome whose message arrives at the same moment follows the messages of that moment."""

    def key(message_id: str | None, place: Place) -> tuple[Any, ...]:
        return message_id, place.at, place.is_late, place.late_run

    arriving = {key(one.what.message_id, one.place) for one in events if isinstance(one.what, Message)}
    for event in events:
        what, place = event.what, event.place
        if isinstance(what, Report) and place.rank == DELIVERIES and key(what.message_id, place) in arriving:
            place = replace(place, rank=DELIVERIES_ON_ARRIVAL)
        yield replace(event, place=place)


def identity_of(report: Report) -> Any:
    """The value that identifies duplicates of a report."""
    if report.action is not None:
        return report.action_id
    return report.message_id, report.subscription, report.instance, report.outcome, report.at


def rebuilt(runs: Sequence[Run]) -> MessageBox:
    """The state after replaying all recorded events at once."""
    box = MessageBox()
    for event in events_of(runs):
        box.take(event)
    return box


def run_by_run(runs: Sequence[Run]) -> Iterable[MessageBox]:
    """The state after each run. A run handles only the events that are new to it."""
    box = MessageBox()
    taken: set[Any] = set()
    for number in range(1, len(runs) + 1):
        for event in events_of(runs[:number]):
            if event.place not in taken:
                taken.add(event.place)
                box.take(event)
        yield box
