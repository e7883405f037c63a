"""The oracle's inputs and outputs, as plain types.

Times are whole microseconds since 1970. Keys are integers for every key type: for other types only the order
matters, so any integers in the same order will do. Python integers do not overflow, so here ``next_expected``
after 2**63 - 1 is 2**63.
"""

from dataclasses import dataclass
from typing import Literal

KeyType = Literal["sequence", "long", "integer", "double", "decimal", "numeral", "string", "time", "arrival"]
OnGap = Literal["wait", "skip", "stand_in", "suspend"]
Outcome = Literal["released", "bypass", "failure", "nohit", "pending"]
BypassReason = Literal[
    "late",
    "duplicate",
    "conflicting_duplicate",
    "replaced",
    "before_start",
    "after_last",
    "too_far_ahead",
    "claimed",
    "overflow",
]
FailureReason = Literal["invalid_key", "last_conflict", "missing_key", "dropped", "expired"]
PendingReason = Literal[
    "waiting_for_predecessor", "baking", "after_clock", "session_open", "suspended", "awaiting_confirmation"
]
Reason = BypassReason | FailureReason | PendingReason
GapStatus = Literal["open", "skipped", "stood_in"]
SequenceStatus = Literal["open", "suspended", "closed"]


# The number of values that the second part of a two-part key can take.
SECOND_PARTS = 10


@dataclass(frozen=True)
class Ruleset:
    """The settings of a ruleset or order group that affect ordering.

    * ``start`` and ``step`` apply only to ``key_type: sequence``. Other keys are only sorted.
    * ``key_type: arrival`` has no keys: it is first in, first out.
    * If ``bake_time_us`` is None, ``sequence`` waits forever, and other key types use static mode
      (``T = 0``).
    * With ``auto_bake_time``, each run supplies the bake time.
    * If ``on_gap`` is None, its default applies. ``start_after_us`` defaults to the bake time.
    * ``time_to_live_us`` applies to the claims of the order group. None means that the group has no claims.
    * ``key_parts`` is the number of parts in a key. A two-part key is ``SECOND_PARTS * first + second``.
      Parts affect the order only if ``second_order`` is set. It orders the second part, and ``order`` the
      first.
    * ``restart_…`` are the fields of ``restart``. Distances are differences between numbers.
    * ``strict_bake_time`` is false only for the model's final verdicts, which have no further modes.
    * ``compares_every_copy`` and ``has_time_keys`` are rules of the model, too. A time key counts microseconds.
    """

    key_type: KeyType = "sequence"
    start: int | Literal["auto"] = 1
    step: int = 1
    bake_time_us: int | None = None
    on_gap: OnGap | None = None
    max_stand_ins: int = 1000
    hold: Literal["whole_sequence"] | None = None
    order: Literal["ascending", "descending"] = "ascending"
    wrap_at: int | None = None
    wrap_to: int = 0
    session_timeout_us: int | None = None
    session_window: Literal["sliding", "tumbling"] = "sliding"
    heartbeat_us: int | None = None
    session_size: int | None = None
    on_overflow: Literal["release", "bypass", "fail"] = "release"
    time_to_live_us: int | None = None
    reopen: bool = False
    duplicates: Literal["bypass", "release", "replace"] = "bypass"
    key_parts: Literal[1, 2] = 1
    second_order: Literal["ascending", "descending"] | None = None
    auto_bake_time: bool = False
    partial_after_us: int | None = None
    link: Literal["span_to", "previous"] | None = None
    start_after_us: int | None = None
    max_ahead_us: int | None = None
    max_gap: int | None = None
    restart_backward: int | None = None
    restart_forward: int | None = None
    restart_silence_us: int | None = None
    restart_within_us: int | None = None
    restart_repeat: bool = False
    restart_declared: bool = False
    reopen_after_us: int | None = None
    unique_ids_us: int | None = None
    strict_bake_time: bool = True
    compares_every_copy: bool = False
    has_time_keys: bool = False

    @property
    def restarts(self) -> bool:
        """Whether a sender may restart under the same id."""
        marks = (self.restart_backward, self.restart_forward, self.restart_silence_us)
        return self.restart_repeat or self.restart_declared or any(mark is not None for mark in marks)

    @property
    def compares(self) -> bool:
        """Whether numbers are compared with the highest of their epoch."""
        return self.restarts or self.max_gap is not None

    @property
    def window(self) -> tuple[int | None, int | None]:
        """How far a number of this epoch may be behind and ahead of the highest. None means no limit."""
        backward, forward = self.restart_backward, self.restart_forward
        if self.wrap_at is None:
            return backward, forward
        half = (self.wrap_at - self.wrap_to) // 2
        forward = max(half, self.max_gap or 0) if forward is None else forward
        return min(half, self.wrap_at - self.wrap_to - forward) if backward is None else backward, forward

    @property
    def confirms(self) -> bool:
        """Whether a number can fall outside its epoch's range and wait for confirmation."""
        if self.wrap_at is None:
            return self.restarts and self.window != (None, None)
        return (
            self.restarts and sum(distance or 0 for distance in self.window) < self.wrap_at - self.wrap_to - 1
        )

    def __post_init__(self) -> None:
        """Rejects the settings that the project rejects, if ordering is undefined for them."""
        numbered = self.key_type == "sequence" and self.session_timeout_us is None
        skips_gaps = self.bake_time_us is not None and self.on_gap != "suspend"
        violations = {
            "step must be 1 or more": self.step < 1,
            "bake_time must not be negative": self.bake_time_us is not None and self.bake_time_us < 0,
            "start: auto needs a bake_time that ends, or start_after": numbered
            and self.start == "auto"
            and not skips_gaps
            and self.start_after_us is None,
            "start_after needs start: auto": self.start_after_us is not None
            and (not numbered or self.start != "auto"),
            "wrap_to and start must be within the range of wrap_at": self.wrap_to != 0
            and (
                self.wrap_at is None
                or not 0 <= self.wrap_to < self.wrap_at - 1
                or (self.start != "auto" and not self.wrap_to <= self.start < self.wrap_at)
            ),
            "a second order needs two-part keys that are not contiguous": self.second_order is not None
            and (self.key_parts == 1 or numbered),
            "on_gap other than wait applies after a bake_time": self.on_gap is not None
            and (self.on_gap == "wait") != (self.bake_time_us is None),
            "on_gap, hold and wrap_at need numbers that follow each other": not numbered
            and (self.on_gap is not None or self.hold is not None or self.wrap_at is not None),
            "counters that wrap count up by 1": self.wrap_at is not None
            and (self.order == "descending" or self.step != 1),
            "contiguous two-part numbers must count up by 1, and only the second part wraps": numbered
            and self.key_parts == 2
            and (self.order == "descending" or self.step != 1 or self.wrap_at is not None),
            "session_timeout and bake_time are two modes": self.session_timeout_us is not None
            and self.bake_time_us is not None,
            "reopen needs epochs that are separated by last numbers alone": self.reopen
            and (
                self.session_timeout_us is not None
                or self.heartbeat_us is not None
                or self.session_size is not None
                or self.time_to_live_us is not None
                or self.on_gap == "stand_in"
            ),
            "restart and max_gap need contiguous numbers, without session_size or claims": self.compares
            and (not numbered or self.session_size is not None or self.time_to_live_us is not None),
            "a restart releases at once, so it excludes heartbeat, stand_in and bake_time: auto": self.restarts
            and (self.heartbeat_us is not None or self.on_gap == "stand_in" or self.auto_bake_time),
            "restart, max_gap and reopen_after cannot be combined with this mode": (
                self.compares or self.reopen_after_us is not None
            )
            and (
                self.key_parts == 2
                or self.duplicates == "replace"
                or self.partial_after_us is not None
                or self.start_after_us is not None
            ),
            "reopen_after cannot identify received numbers with previous or span_to": self.link is not None
            and self.reopen_after_us is not None,
            "restart.repeat excludes span_to, whose equal keys are not duplicates": self.link == "span_to"
            and self.restart_repeat,
            "restart.backward plus restart.forward must not exceed the range": self.wrap_at is not None
            and sum(distance or 0 for distance in self.window) > self.wrap_at - self.wrap_to,
            "restart.within is how long a number waits to be confirmed": self.restart_within_us is not None
            and not self.confirms,
            "restart.forward equals max_gap": None not in (self.max_gap, self.restart_forward)
            and self.max_gap != self.restart_forward,
            "reopen_after needs reopen and contiguous numbers": self.reopen_after_us is not None
            and not (self.reopen and numbered),
            "a number of a sequence is released once": self.key_type == "sequence"
            and self.duplicates == "release",
            "messages released in order of arrival have no keys, waits or duplicates": self.key_type
            == "arrival"
            and (
                self.bake_time_us is not None
                or self.auto_bake_time
                or self.session_timeout_us is not None
                or self.order == "descending"
                or self.duplicates == "release"
                or self.key_parts == 2
            ),
            "duplicates: replace needs contiguous numbers, without session_size or start_after": self.duplicates
            == "replace"
            and (not numbered or self.session_size is not None or self.start_after_us is not None),
            "partial_after needs hold, without stand_in, heartbeat or start_after": self.partial_after_us
            is not None
            and (
                self.hold is None
                or self.on_gap == "stand_in"
                or self.heartbeat_us is not None
                or self.start_after_us is not None
            ),
            "previous and span_to cannot be combined with this mode": self.link is not None
            and (
                not numbered
                or self.hold is not None
                or self.step != 1
                or self.session_size is not None
                or self.on_gap in ("stand_in", "suspend")
                or self.duplicates != "bypass"
                or self.key_parts != 1
                or (self.link == "previous" and self.wrap_at is not None)
                or (self.link == "span_to" and self.order == "descending")
            ),
            "claims need keys that bake": self.time_to_live_us is not None
            and (self.key_type == "sequence" or not self.bake_time_us),
        }
        for rule, is_violated in violations.items():
            if is_violated:
                raise ValueError(rule)


@dataclass(frozen=True)
class Arrival:
    """One message of one sequence, as it landed. ``identity`` is the value of ``id``, which claims match."""

    message_id: str
    key: int
    arrived_at_us: int
    body: str | None = None
    is_last: bool = False
    sequence_total: int | None = None
    identity: str | None = None
    span_to: int | None = None
    previous: int | None = None
    declares_restart: bool = False


@dataclass(frozen=True)
class Claim:
    """A message of a claim ruleset. ``key`` is None if it is invalid, and ``identity`` is None if the id is missing."""

    message_id: str
    key: int | None
    arrived_at_us: int
    identity: str | None = None


@dataclass(frozen=True)
class Drop:
    """The action ``drop``: an operator discards the held messages in a range of numbers."""

    from_number: int
    to_number: int
    at_us: int


# The event order: effective arrival, ingesting run, arrived_at, ingest position. Messages that land late in
# the same run share one effective arrival, and keep their arrival order.
Moment = tuple[int, int, int, int]


@dataclass(frozen=True)
class Run:
    """One run: its clock, and its input in order of ingest position.

    With ``bake_time: auto``, ``bake_time_us`` applies after the previous run's clock. None means the
    ruleset's bake time. A model's ``bake_time_overrides`` apply at that clock already, which ``is_override`` says.
    """

    clock_us: int
    arrivals: tuple[Arrival | Claim, ...] = ()
    bake_time_us: int | None = None
    drops: tuple[Drop, ...] = ()
    is_override: bool = False


@dataclass(frozen=True)
class Verdict:
    """The result for a message.

    ``event_time_us`` is released_at, bypassed_at or failed_at. It is None for ``pending`` and ``nohit``.
    ``late_by_us`` is set only for ``late``, and ``blocked_by`` only for ``waiting_for_predecessor`` and
    ``suspended``.

    A pending message without a reason is ready and waits for the heartbeat. The fixed list of reasons has no
    entry for this, and the documentation does not say which reason is used instead.
    """

    outcome: Outcome
    reason: Reason | None
    event_time_us: int | None
    release_position: int | None = None
    late_by_us: int | None = None
    blocked_by: int | None = None


@dataclass(frozen=True)
class StandIn:
    """A placeholder released for a missing number."""

    number: int
    released_at_us: int
    release_position: int


@dataclass(frozen=True)
class MissingRange:
    """Consecutive numbers (by step) that never arrived. Both ends are included."""

    range_start: int
    range_end: int
    status: GapStatus


@dataclass(frozen=True)
class Snapshot:
    """The published state of the sequence after a run.

    ``verdicts`` and ``numbers`` have one entry per message landed so far, in landing order over all runs. A
    number is the message's key, or its extended number if the counter wraps. It is None if the message was
    not ordered.

    ``highest_received`` is the highest number that was judged. It excludes failures, claimed messages and
    messages before the start.

    With ``reopen``, ``epochs`` has each message's epoch, and ``earlier`` has the snapshots of all epochs
    except the newest.
    """

    clock_us: int
    verdicts: tuple[Verdict, ...]
    numbers: tuple[int | None, ...]
    stand_ins: tuple[StandIn, ...]
    next_expected: int | None
    highest_released: int | None
    highest_received: int | None
    last_number: int | None
    status: SequenceStatus
    missing_ranges: tuple[MissingRange, ...]
    closed_at_us: int | None
    closed_by: Literal["completion", "expiration", "restart"] | None = None
    epochs: tuple[int | None, ...] = ()
    earlier: tuple["Snapshot", ...] = ()


@dataclass(frozen=True)
class Result:
    """The state after each run. The properties describe the last run.

    ``moments`` has one entry per message, in landing order over all runs.
    """

    snapshots: tuple[Snapshot, ...]
    moments: tuple[Moment, ...]
    drops: tuple[tuple[Moment, Drop, bool | None], ...] = ()
    """The drops up to the clock, in order, and whether each was applied. None means that no message had arrived."""

    @property
    def effective_arrivals_us(self) -> tuple[int, ...]:
        """The effective arrival of each message."""
        return tuple(moment[0] for moment in self.moments)

    @property
    def final(self) -> Snapshot:
        return self.snapshots[-1]

    @property
    def verdicts(self) -> tuple[Verdict, ...]:
        return self.final.verdicts

    @property
    def next_expected(self) -> int | None:
        return self.final.next_expected

    @property
    def missing_ranges(self) -> tuple[MissingRange, ...]:
        return self.final.missing_ranges

    @property
    def closed_at_us(self) -> int | None:
        return self.final.closed_at_us

    def released_indexes(self) -> list[int]:
        """Indexes of the released messages, in the order of their release positions."""
        positions = [(verdict.release_position, index) for index, verdict in enumerate(self.verdicts)]
        return [index for position, index in sorted((p, i) for p, i in positions if p is not None)]
