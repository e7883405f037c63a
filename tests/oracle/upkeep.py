"""Final verdicts with their operations, for numbers that arrive once and begin at 1.

The model remembers the rows that ``delete_old_rows`` has deleted, because the tables downstream still have them.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

Key = tuple[str, int]


@dataclass
class Row:
    sequence: str
    number: int
    arrived: int
    state: str = "pending"
    position: int | None = None
    is_deleted: bool = False


@dataclass
class Model:
    bake_time: int
    clock: int = 0
    rows: dict[Key, Row] = field(default_factory=dict)

    def run(self, arrivals: dict[Key, int]) -> None:
        for key in arrivals.keys() - self.rows.keys():
            self.rows[key] = Row(*key, max(arrivals[key], self.clock))
        self.clock = max(self.clock, *arrivals.values())
        for rows in self.sequences():
            released = [row for row in rows if row.position]
            waiting = [row for row in rows if row.state == "pending"]
            due = max(
                (row.number for row in waiting if row.arrived + self.bake_time <= self.clock), default=0
            )
            for row in waiting:
                highest = released[-1].number if released else 0
                if row.number < highest:
                    row.state = "late"
                elif row.number == highest + 1 or row.number <= due:
                    released.append(row)
                    row.state, row.position = "released", len(released)

    def sequences(self) -> list[list[Row]]:
        """The rows of each sequence, by their numbers."""
        rows = [self.rows[key] for key in sorted(self.rows)]
        return [[row for row in rows if row.sequence == name] for name in {row.sequence for row in rows}]

    def judge_again(self, rejected: Key | None = None) -> None:
        """Reopens each sequence from its first late or rejected row on.

        The released rows from there on must still be stored, and so must the one before them.
        """
        for rows in self.sequences():
            for cause in rows:
                if cause.state == "late" or (cause.sequence, cause.number) == rejected:
                    before = [row for row in rows if row.position and row.number < cause.number]
                    after = [row for row in rows if row.number >= cause.number and row.state != "rejected"]
                    if not any(row.is_deleted for row in before[-1:] + after):
                        for row in after:
                            row.state, row.position = "pending", None
                        break
        if rejected:
            self.rows[rejected].state = "rejected"

    def refresh(self) -> None:
        for row in self.rows.values():
            row.state, row.position = "pending", None

    def erase(self, sequence: str) -> None:
        self.rows = {key: row for key, row in self.rows.items() if row.sequence != sequence}

    def keep_only(self, keys: Iterable[Key]) -> None:
        for key in self.rows.keys() - set(keys):
            self.rows[key].is_deleted = True

    def states(self) -> list[tuple[str, int, int | None, str]]:
        """Each released row, with the numbers that its sequence has released up to it."""
        states = []
        for rows in self.sequences():
            seen = ""
            for row in (row for row in rows if row.position):
                seen += f" {row.number}"
                states.append((row.sequence, row.number, row.position, seen))
        return states
