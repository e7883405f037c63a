"""The ordering rules as closed formulas, computed naively: each formula scans all messages, with no state.

This module shares only the input and verdict types with the simulator. ``Readings`` selects an interpretation
where the formulas and the written rules differ. The defaults agree with the simulator. Each literal reading
causes a known kind of disagreement (``test_closed_form.py``).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from .contract import Arrival, Moment, Ruleset, Verdict

INFINITY = float("inf")


@dataclass(frozen=True)
class Readings:
    """How to interpret the closed form in cases that it does not address.

    * ``static_equal_is_late``: for sorted keys with ``T = 0``, an earlier equal key makes a message late (the
      rule is "strictly greater than all before it ... equal too"). The literal reading is ``k_j > k``.
    * ``conflict_in_event_order``: the first copy of a number is unreleased if no event before the duplicate
      released it. Events are ordered by effective arrival and position. The literal reading is that its
      release time is later than the duplicate's effective arrival.
    * ``cut_numbers_do_not_bake``: a held message that becomes ``after_last`` no longer affects other
      messages. In the literal reading, the minimum includes every message that was eligible when it arrived.
    """

    static_equal_is_late: bool = True
    conflict_in_event_order: bool = True
    cut_numbers_do_not_bake: bool = True


@dataclass(frozen=True)
class Item:
    """A message with its effective arrival and its index in the input."""

    index: int
    order: Moment
    arrival: Arrival

    @property
    def at(self) -> int:
        return self.order[0]

    @property
    def key(self) -> int:
        return self.arrival.key


def evaluate(
    ruleset: Ruleset,
    arrivals: Sequence[Arrival],
    moments: Sequence[Moment],
    clock_us: int,
    readings: Readings | None = None,
) -> list[Verdict]:
    """The verdict of each message at the clock, given its arrival moment."""
    every = [
        Item(index, moment, arrival)
        for index, (arrival, moment) in enumerate(zip(arrivals, moments, strict=True))
    ]
    reached = sorted((item for item in every if item.at <= clock_us), key=lambda item: item.order)
    decided = _Decision(ruleset, reached, clock_us, readings or Readings()).verdicts()
    return [decided.get(item.index, Verdict("pending", "after_clock", None)) for item in every]


class _Decision:
    """All verdicts over a list of messages in event order, all of them at or before the clock."""

    def __init__(self, ruleset: Ruleset, items: list[Item], clock_us: int, readings: Readings) -> None:
        self.ruleset = ruleset
        self.items = items
        self.clock_us = clock_us
        self.readings = readings
        self.numbered = ruleset.key_type == "sequence"
        bake_time = ruleset.bake_time_us
        self.bake: float = (INFINITY if self.numbered else 0) if bake_time is None else bake_time
        self.settled: dict[int, Verdict] = {}
        self.counted: list[Item] = []  # the messages that are in the minima
        self.screened: list[Item] = []  # the messages that can still be released, duplicate or late

    # -- before the formula: keys, start, last

    def screen(self) -> None:
        ruleset = self.ruleset
        last: int | None = None
        origin = ruleset.start
        passed: list[Item] = []
        for place, item in enumerate(self.items):
            if self.numbered:
                if origin == "auto":
                    origin = item.key
                if (item.key - origin) % ruleset.step:
                    self.settled[item.index] = Verdict("failure", "invalid_key", item.at)
                    continue
                if ruleset.start != "auto" and item.key < ruleset.start:
                    self.settled[item.index] = Verdict("bypass", "before_start", item.at)
                    continue
            by_flag = item.key if item.arrival.is_last else None
            total = item.arrival.sequence_total
            by_total = None
            if self.numbered and total and ruleset.start != "auto":
                by_total = ruleset.start + (total - 1) * ruleset.step
                by_total = by_total if by_total < 2**63 else None
            declared = {number for number in (by_flag, by_total, last) if number is not None}
            if len(declared) > 1 and (by_flag is not None or by_total is not None):
                self.settled[item.index] = Verdict("failure", "last_conflict", item.at)
                continue
            if last is None and declared:
                last = declared.pop()
                prefix = _Decision(ruleset, self.items[:place], item.at, self.readings).verdicts()
                for earlier in passed:
                    if earlier.key > last and prefix[earlier.index].outcome == "pending":
                        self.settled[earlier.index] = Verdict("bypass", "after_last", earlier.at)
                    elif earlier.key > last and prefix[earlier.index].outcome == "bypass":
                        self.settled[earlier.index] = prefix[earlier.index]
            if last is not None and item.key > last:
                self.settled[item.index] = Verdict("bypass", "after_last", item.at)
                continue
            passed.append(item)
        self.screened = [item for item in passed if item.index not in self.settled]
        self.counted = self.screened if self.readings.cut_numbers_do_not_bake else passed

    # -- the formula

    def is_late(self, item: Item) -> bool:
        """late(k): a >= T + min{ a_j : k_j > k, j arrived before it }."""
        or_equal = self.readings.static_equal_is_late and not self.numbered and self.bake == 0
        higher = [
            other.at
            for other in self.counted
            if other.order < item.order and (other.key > item.key or (or_equal and other.key == item.key))
        ]
        return bool(higher) and item.at >= self.bake + min(higher)

    def baked_at(self, key: int) -> float:
        """b(k) = T + min{ a_j : k_j >= k }."""
        return self.bake + min(other.at for other in self.counted if other.key >= key)

    def is_first(self, item: Item) -> bool:
        """Whether it is the first copy of its number or, for sorted keys, of its key and message id."""
        return not any(
            other.key == item.key
            and other.order < item.order
            and (self.numbered or other.arrival.message_id == item.arrival.message_id)
            for other in self.screened
        )

    def releases(self) -> dict[int, float]:
        """release(k) of every first copy that is not late, by index."""
        members = [item for item in self.screened if self.is_first(item) and not self.is_late(item)]
        if not self.numbered:
            return {item.index: max(self.baked_at(item.key), item.at) for item in members}
        by_number = {item.key: item for item in members}
        result: dict[int, float] = {}
        for item in members:
            island = [item]
            while (island[0].key - self.ruleset.step) in by_number:
                island.insert(0, by_number[island[0].key - self.ruleset.step])
            head = self.ruleset.start == island[0].key
            latest = max(member.at for member in island)
            result[item.index] = latest if head else max(self.baked_at(island[0].key), latest)
        return result

    # -- the verdicts

    def verdicts(self) -> dict[int, Verdict]:
        self.screen()
        releases = self.releases()
        released = {index: time for index, time in releases.items() if time <= self.clock_us}
        by_index = {item.index: item for item in self.items}
        ranking = sorted(released, key=lambda index: (by_index[index].key, by_index[index].order))
        position = {index: place for place, index in enumerate(ranking, start=1)}
        start = None if self.ruleset.start == "auto" else self.ruleset.start
        next_expected = by_index[ranking[-1]].key + self.ruleset.step if ranking else start
        result: dict[int, Verdict] = {}
        for item in self.items:
            index = item.index
            if index in self.settled:
                result[index] = self.settled[index]
            elif index in released:
                result[index] = Verdict("released", None, int(released[index]), position[index])
            elif index in releases and self.numbered and next_expected is not None:
                result[index] = Verdict("pending", "waiting_for_predecessor", None, blocked_by=next_expected)
            elif index in releases:
                result[index] = Verdict("pending", "baking", None)
            else:
                result[index] = self.bypass(item, releases)
        return result

    def bypass(self, item: Item, releases: dict[int, float]) -> Verdict:
        """Chooses between duplicate and late. For contiguous numbers, even a copy of a late message is a duplicate."""
        if self.numbered and not self.is_first(item):
            first = next(other for other in self.screened if other.key == item.key)
            unreleased = first.index in releases and self.is_unreleased(first, item, releases)
            conflicting = unreleased and first.arrival.body != item.arrival.body
            return Verdict("bypass", "conflicting_duplicate" if conflicting else "duplicate", item.at)
        if not self.numbered and self.duplicates_current_copy(item, releases):
            return Verdict("bypass", "duplicate", item.at)
        threshold_time = self.threshold_time(item)
        late_by_us = None if threshold_time is None else item.at - threshold_time
        return Verdict("bypass", "late", item.at, late_by_us=late_by_us)

    def is_unreleased(self, first: Item, duplicate: Item, releases: dict[int, float]) -> bool:
        if not self.readings.conflict_in_event_order:
            return releases[first.index] > duplicate.at
        place = self.items.index(duplicate)
        prefix = _Decision(self.ruleset, self.items[:place], duplicate.at, self.readings).verdicts()
        return prefix[first.index].outcome == "pending"

    def duplicates_current_copy(self, item: Item, releases: dict[int, float]) -> bool:
        """Whether an earlier copy of this key and id is held, or is still at the threshold."""
        passed_by = any(
            other.key > item.key and other.order < item.order and item.at >= self.bake + other.at
            for other in self.counted
        )
        return not passed_by and any(
            other.index in releases
            and other.key == item.key
            and other.order < item.order
            and other.arrival.message_id == item.arrival.message_id
            for other in self.screened
        )

    def threshold_time(self, item: Item) -> int | None:
        """The first release time of the highest key that was released before this message was judged.

        It is None only in the literal reading, where a message removed from the buffer can still make another
        late.
        """
        place = self.items.index(item)
        prefix = _Decision(self.ruleset, self.items[:place], item.at, self.readings).verdicts()
        by_index = {other.index: other for other in self.items}
        times = [
            (-by_index[index].key, verdict.event_time_us)
            for index, verdict in prefix.items()
            if verdict.outcome == "released" and verdict.event_time_us is not None
        ]
        return min(times)[1] if times else None


def evaluate_sliding_sessions(
    ruleset: Ruleset, arrivals: Sequence[Arrival], moments: Sequence[Moment], clock_us: int
) -> list[Verdict]:
    """The verdict of each message at the clock, for sliding sessions.

    A message starts a session if it arrives at least ``session_timeout`` after the previous one. The session
    ends ``session_timeout`` after its last message. Messages are released when their session ends, ordered by
    session, key and arrival. Tumbling sessions have no closed form, because each start depends on the
    previous start.
    """
    timeout_us = ruleset.session_timeout_us or 0
    sign = -1 if ruleset.order == "descending" else 1
    every = [
        Item(index, moment, arrival)
        for index, (arrival, moment) in enumerate(zip(arrivals, moments, strict=True))
    ]
    reached = sorted((item for item in every if item.at <= clock_us), key=lambda item: item.order)
    begins = [
        place
        for place, item in enumerate(reached)
        if place == 0 or item.at - reached[place - 1].at >= timeout_us
    ]
    verdicts = {item.index: Verdict("pending", "after_clock", None) for item in every}
    releases: list[tuple[int, int, Moment]] = []
    for begin, end in pairwise([*begins, len(reached)]):
        session = reached[begin:end]
        ends_us = session[-1].at + timeout_us
        firsts = {
            (item.key, "" if ruleset.key_type == "sequence" else item.arrival.message_id): item
            for item in reversed(session)
        }
        for item in session:
            if item not in firsts.values():
                verdicts[item.index] = Verdict("bypass", "duplicate", item.at)
            elif ends_us > clock_us:
                verdicts[item.index] = Verdict("pending", "session_open", None)
            else:
                releases.append((ends_us, sign * item.key, item.order))
    for position, (ends_us, _, (*_, index)) in enumerate(sorted(releases), start=1):
        verdicts[index] = Verdict("released", None, ends_us, position)
    return [verdicts[item.index] for item in every]
