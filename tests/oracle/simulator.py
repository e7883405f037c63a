"""Event-by-event simulator of one sequence, written from the ordering rules and not from the SQL.

Messages arrive one at a time. The state is a buffer of held messages, timers, a threshold (the highest
released key) and, for ``key_type: sequence``, a next expected number. The simulator deliberately avoids the
formulas of ``closed_form.py``, and tests compare the two.

* ``contract.py``: the types.
* ``buffer.py``: the shared rules (last numbers, ``session_size``, heartbeats, published state).
* ``numbered.py``: contiguous numbers, with every ``on_gap`` and ``hold``.
* ``baking.py``: sorted keys and claims.
* ``linked.py``: ``previous`` and ``span_to``.
* ``sessions.py``: session windows.
* ``fifo.py``: messages without keys.
* ``numbering.py``: keys that count down or wrap.
* ``epochs.py``: sequences that reopen after closing.
* ``restarts.py``: senders that restart.
* ``whole_runs.py``: the default rule of final verdicts.

It does not cover routing and decoding (``undecodable``, missing keys, messages that match no ruleset),
acknowledgements, expiry, or the limit on stored skipped ranges (``resequencer__max_skipped_ranges``).
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from .baking import OrderedBuffer
from .buffer import Buffer, Landed
from .contract import Arrival, Claim, Drop, Moment, Result, Ruleset, Run, Snapshot, Verdict
from .epochs import EpochBuffer
from .fifo import FifoBuffer
from .linked import PointingBuffer, SpanningBuffer
from .numbered import NumberedBuffer
from .restarts import RestartBuffer
from .sessions import SessionBuffer
from .whole_runs import NumberedRunBuffer, OrderedRunBuffer, WholeRunBuffer


def buffer_for(ruleset: Ruleset) -> Buffer:
    """The buffer for a ruleset's algorithm."""
    if not ruleset.strict_bake_time:
        return NumberedRunBuffer(ruleset) if ruleset.key_type == "sequence" else OrderedRunBuffer(ruleset)
    if ruleset.session_timeout_us is not None:
        return SessionBuffer(ruleset, session_timeout_us=ruleset.session_timeout_us)
    if ruleset.key_type == "arrival":
        return FifoBuffer(ruleset)
    if ruleset.link is not None:
        return SpanningBuffer(ruleset) if ruleset.link == "span_to" else PointingBuffer(ruleset)
    return NumberedBuffer(ruleset) if ruleset.key_type == "sequence" else OrderedBuffer(ruleset)


# A drop precedes the arrivals with the same time. A drop that landed late follows all events known before it.
BEFORE_ARRIVALS = -1
AFTER_ALL = 1_000_000


def simulate(
    ruleset: Ruleset,
    runs: Sequence[Run],
    moments: Sequence[Moment] | None = None,
    dropped: Sequence[tuple[Moment, Drop]] | None = None,
) -> Result:
    """Puts the arrivals of one sequence back in order, run by run.

    * The effective arrival is ``arrived_at`` or the previous run's clock, whichever is later. In the first
      run it is ``arrived_at``. If ``moments`` is given, those stored moments are used instead.
    * If ``arrived_at`` is more than ``max_ahead`` after the ingesting run's clock, that clock is the
      effective arrival. ``arrived_at`` still orders the message among others with that effective arrival.
    * A run judges, in event order, every message whose effective arrival its clock has reached. Later
      messages are pending as ``after_clock``, and keep their ingest position. They are not checked yet, even
      for an ``invalid_key``.
    * An event at exactly the clock belongs to the run: arrivals with ``a == clock`` are judged, and timers
      due at the clock fire. A message is pending only if its release time is after the clock.
    * A run's own bake time applies from just after the previous clock. Timers that become overdue fire then,
      after all arrivals at that clock.
    """
    if not runs:
        raise ValueError("there is no state before the first run")
    buffer: Buffer | EpochBuffer = buffer_for(ruleset)
    if ruleset.compares or ruleset.reopen_after_us is not None:
        buffer = RestartBuffer(partial(buffer_for, ruleset), ruleset)
    elif ruleset.reopen:
        buffer = EpochBuffer(partial(buffer_for, ruleset))
    duplicates: dict[int, Verdict] = {}
    firsts_us: dict[str, int] = {}
    landed: list[Landed] = []
    waiting: list[Landed] = []
    dropping = sorted(dropped or [], key=lambda one: one[0])
    drops: list[tuple[Moment, Drop, bool | None]] = []
    snapshots: list[Snapshot] = []
    clock_before: int | None = None

    def repeats_id(message: Landed) -> bool:
        """Applies ``unique_ids`` to the next message."""
        if ruleset.unique_ids_us is None or not has_key(ruleset, message.arrival):
            return False
        first_us = firsts_us.get(message.arrival.message_id)
        if first_us is not None and message.effective_us < first_us + ruleset.unique_ids_us:
            duplicates[message.position] = Verdict("bypass", "duplicate", message.effective_us)
            return True
        firsts_us[message.arrival.message_id] = message.effective_us
        return False

    for ingest, run in enumerate(runs):
        if clock_before is not None and run.clock_us < clock_before:
            raise ValueError("a run's clock is never earlier than the one before")
        if run.bake_time_us is not None and isinstance(buffer, Buffer):
            from_us = None if clock_before is None else clock_before + (not run.is_override)
            buffer.change_bake_time(run.bake_time_us, from_us)
        for arrival in run.arrivals:
            effective_us = arrival.arrived_at_us
            if clock_before is not None:
                effective_us = max(effective_us, clock_before)
            if ruleset.max_ahead_us is not None and effective_us > run.clock_us + ruleset.max_ahead_us:
                effective_us = run.clock_us
            moment = (effective_us, ingest, arrival.arrived_at_us, len(landed))
            if moments is not None:
                moment = moments[len(landed)]
            message = Landed(len(landed), moment[0], arrival, moment)
            landed.append(message)
            waiting.append(message)
        for drop in run.drops:
            order = len(dropping) + len(drops)
            late = clock_before is not None and drop.at_us <= clock_before
            at_us = clock_before if late and clock_before is not None else drop.at_us
            dropping.append(
                ((at_us, AFTER_ALL + ingest if late else BEFORE_ARRIVALS, drop.at_us, order), drop)
            )
        dropping.sort(key=lambda one: one[0])
        waiting.sort(key=lambda message: message.event_order)
        if isinstance(buffer, WholeRunBuffer):
            arrived = [message for message in waiting if message.effective_us <= run.clock_us]
            buffer.accept_run([message for message in arrived if not repeats_id(message)])
            waiting = [message for message in waiting if message.effective_us > run.clock_us]
        while waiting or dropping:
            if dropping and (not waiting or dropping[0][0] < waiting[0].event_order):
                if dropping[0][0][0] > run.clock_us:
                    break
                at, drop = dropping.pop(0)
                has_begun = any(one.event_order < at for one in landed)
                is_applied = buffer.drop(drop, at[0]) if has_begun else None
                drops.append((at, drop, is_applied))
            elif waiting[0].effective_us <= run.clock_us:
                message = waiting.pop(0)
                if not repeats_id(message):
                    buffer.accept(message)
            else:
                break
        buffer.fire_timers(run.clock_us)
        buffer.enforce_session_size(run.clock_us)
        snapshots.append(with_duplicates(buffer.snapshot(run.clock_us, landed), landed, duplicates))
        clock_before = run.clock_us
    return Result(tuple(snapshots), tuple(message.event_order for message in landed), tuple(drops))


def newest_clocks(
    landed_us: Sequence[Sequence[int]], now_us: int, max_lag_us: int | None = None
) -> list[int]:
    """The clock of each run with ``as_of: newest``, from the arrival times of all sequences that land before it.

    It never goes back. ``max_lag_us`` keeps it near the current time.
    A time counts only in the run that reads it first, so a time that is in the future then never moves the clock.
    """
    clocks = [-62135596800000000 if max_lag_us is None else now_us - max_lag_us]
    for times_us in landed_us:
        clocks.append(max([clocks[-1], *(us for us in times_us if us <= now_us)]))
    return clocks[1:]


def with_remembered_ids(result: Result, arrivals: Sequence[Arrival]) -> Result:
    """The verdicts of the macro for sorted keys, from those of the ledger.

    The ledger forgets the ids below its threshold, so a copy is ``late`` there. The macro keeps every row, and
    calls it a ``duplicate``, or a ``conflicting_duplicate`` if its body differs. Verdicts, times and positions
    are the same.
    """
    firsts: dict[tuple[int, str], int] = {}
    for position in sorted(range(len(arrivals)), key=result.moments.__getitem__):
        firsts.setdefault((arrivals[position].key, arrivals[position].message_id), position)

    def named(position: int, verdict: Verdict) -> Verdict:
        first = firsts[arrivals[position].key, arrivals[position].message_id]
        if first == position or verdict.reason not in ("late", "duplicate"):
            return verdict
        is_equal = arrivals[first].body == arrivals[position].body
        return replace(verdict, reason="duplicate" if is_equal else "conflicting_duplicate")

    snapshots = [
        replace(snapshot, verdicts=tuple(named(*one) for one in enumerate(snapshot.verdicts)))
        for snapshot in result.snapshots
    ]
    return replace(result, snapshots=tuple(snapshots))


def has_key(ruleset: Ruleset, arrival: Arrival | Claim) -> bool:
    """Keys are checked before ids. A message without a key (``invalid_key``) is not counted."""
    if isinstance(arrival, Claim) or arrival.key is None or ruleset.key_type != "sequence":
        return True
    buffer = buffer_for(ruleset)
    return (buffer if isinstance(buffer, NumberedBuffer) else NumberedBuffer(ruleset)).has_key(arrival)


def with_duplicates(snapshot: Snapshot, landed: Sequence[Landed], duplicates: dict[int, Verdict]) -> Snapshot:
    """``unique_ids``: adds the verdicts of duplicate ids to a snapshot. These messages have no other effect."""
    verdicts = [
        duplicates.get(one.position, verdict) for one, verdict in zip(landed, snapshot.verdicts, strict=True)
    ]
    return replace(snapshot, verdicts=tuple(verdicts))


def rebuild(ruleset: Ruleset, runs: Sequence[Run]) -> Result:
    """The result of a full refresh at the last clock: one run over the stored moments.

    If runs have their own bake times, each run is replayed.
    """
    if any(run.bake_time_us is not None for run in runs):
        return simulate(ruleset, runs)
    arrivals = [arrival for run in runs for arrival in run.arrivals]
    result = simulate(ruleset, runs)
    dropped = [(moment, drop) for moment, drop, _ in result.drops]
    return simulate(ruleset, [Run(runs[-1].clock_us, tuple(arrivals))], result.moments, dropped)
