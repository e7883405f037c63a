"""Final verdicts over an input with bad rows, stray numbers and edits. Numbers begin at 1.

The oracle is told which message each row is. The SQL must find that out from the values.
"""

from dataclasses import dataclass, field, replace

JUMP = 3000
HELD = "waiting_for_predecessor"
STRAY = "awaiting_confirmation"
PENDING = (HELD, STRAY)
FAILED = ("missing_sequence_id", "missing_key", "no_arrival_time")
COPIES = ("duplicate", "conflicting_duplicate")


@dataclass(frozen=True)
class Row:
    message: int
    sequence: str | None
    number: int | None
    second: int | None
    load: int
    amount: int = 0

    @property
    def place(self) -> tuple[str | None, int | None]:
        return self.sequence, self.number

    @property
    def fault(self) -> str | None:
        if self.second is None:
            return "no_arrival_time"
        if self.sequence is None:
            return "missing_sequence_id"
        if self.number is None:
            return "missing_key"
        return "before_start" if self.number < 1 else None


@dataclass
class Stored:
    row: Row
    arrived: int
    reason: str | None = HELD
    position: int | None = None


class BadLoadError(Exception):
    """Most rows of a load are bad, and they are more than a handful."""


@dataclass
class Model:
    bake_time: int
    clock: int = 0
    stored: list[Stored] = field(default_factory=list)
    read: dict[int, Row] = field(default_factory=dict)

    def run(self, rows: list[Row], accepts_bad_load: bool = False) -> None:
        """`rows` is the whole input. A message that it lacks has expired."""
        new = [row for row in rows if row.message not in self.read]
        for load in [new, *([row for row in new if row.load == one] for one in {row.load for row in new})]:
            bad = sum(row.fault is not None for row in load)
            if bad >= 10 and 2 * bad > len(load) and not accepts_bad_load:
                raise BadLoadError
        changed = [row for row in rows if self.read.get(row.message) != row]
        for row in sorted(changed, key=lambda row: row.second or 0):
            self._take(row)
            self.read[row.message] = row
        self.clock = max([self.clock, *(row.second or 0 for row in changed)])
        for sequence in {one.row.sequence for one in self.stored}:
            self._release([one for one in self.stored if one.row.sequence == sequence])

    def _take(self, row: Row) -> None:
        new = Stored(row, max(row.second or 0, self.clock), row.fault or HELD)
        old = next((one for one in reversed(self.stored) if one.row.message == row.message), None)
        if old and old.reason in PENDING + FAILED:
            if old.reason in PENDING and old.row.place == row.place and not row.fault:
                new = replace(old, row=row)
            if old.row.load == row.load or (old.row.place, old.row.amount) == (row.place, row.amount):
                self.stored.remove(old)
            else:
                old.reason = "replaced"
        elif old and old.row.place == row.place and old.row.load == row.load:
            return
        elif old and old.position and old.row.place != row.place:
            new.reason = "edited"
        self.stored.append(new)

    def _release(self, rows: list[Stored]) -> None:
        firsts = {one.row.number: one for one in rows if one.position or one.reason == "late"}
        highest = max((one.row.number or 0 for one in rows if one.position), default=0)
        held: dict[int, Stored] = {}
        for one in sorted((one for one in rows if one.reason in PENDING), key=lambda one: one.arrived):
            first = firsts.setdefault(one.row.number, one)
            if first is not one:
                one.reason = COPIES[
                    (first.row.message, first.row.amount) != (one.row.message, one.row.amount)
                ]
            elif (one.row.number or 0) < highest:
                one.reason = "late"
            else:
                held[one.row.number or 0] = one

        # A jump starts no timer for the lower rows. A row that has awaited a confirmation stays a jump.
        numbers = sorted(held)
        below = dict(zip(numbers, [highest, *numbers], strict=False))
        jumps = {n for n in numbers if self.bake_time and (n - below[n] > JUMP or held[n].reason == STRAY)}
        due = {n for n in numbers if held[n].arrived + self.bake_time <= self.clock}
        is_blocked = False
        for number in numbers:
            one, higher = held[number], [n for n in numbers if n > number]
            is_next = number == below[number] + 1
            is_confirmed = number not in jumps or any(n - number <= JUMP or n not in jumps for n in higher)
            has_waited = (number in due and is_confirmed) or any(n in due - jumps for n in higher)
            is_blocked = is_blocked or not (is_next or has_waited)
            if is_blocked:
                one.reason = HELD if is_confirmed or is_next else STRAY
            else:
                one.reason, one.position = None, 1 + sum(other.position is not None for other in rows)
