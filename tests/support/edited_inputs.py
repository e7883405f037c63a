"""Seeded inputs with bad rows, stray numbers and edits, for tests/oracle/edits.py."""

import random
from dataclasses import replace
from itertools import count

from tests.oracle.edits import FAILED, PENDING, Row

COLUMNS = "message int, id string, n int, second int, load int, amount int"
BAKE_SECONDS = 400


class Input:
    """Each load takes 300 seconds. No two rows have the same time."""

    def __init__(self, seed, sequences=40):
        self.draw, self.rows, self.edited = random.Random(seed), {}, set()
        self.load, self._messages = 0, count()
        self._next = {f"s{one}": 1 for one in range(sequences)}
        self._delayed = []

    def land(self, model):
        """Edits some rows, and adds a load. The first load expires before the fifth."""
        self.load += 1
        self._seconds = self.draw.sample(range(300 * self.load, 300 * self.load + 300), 300)
        self.rows = {key: row for key, row in self.rows.items() if self.load < 5 or row.load > 1}
        reasons = {one.row.message: one.reason for one in model.stored}
        for row in list(self.rows.values()):
            is_open = reasons[row.message] in PENDING + FAILED
            if row.message not in self.edited and self.draw.random() < (0.4 if is_open else 0.1):
                self.rows[row.message] = self._edit(row, is_open)
                self.edited.update([] if is_open else [row.message])
        places, self._delayed = self._delayed, []
        for sequence in self._next:
            for _ in range(self.draw.randrange(4)):
                self.draw.choice([places] * 6 + [self._delayed, []]).append((sequence, self._next[sequence]))
                self._next[sequence] += 1
        for sequence, number in places:
            self._add(sequence, number)

    def _add(self, sequence, number):
        row = Row(next(self._messages), sequence, number, self._seconds.pop(), self.load)
        odd = [
            {"number": None},
            {"sequence": None},
            {"second": None},
            {"number": 30000 + 2000 * self.draw.randrange(4)},
        ]
        odd += [{"number": 0}] * (self.load > 1)
        self.rows[row.message] = replace(row, **self.draw.choice(odd)) if self.draw.random() < 0.2 else row

    def _edit(self, row, is_open):
        other = self.draw.choice([one for one in range(1, 12) if one - (row.number or 0) not in (0, 1)])
        loaded = {"load": self.load, "second": self._seconds.pop()}
        if row.second is None:
            return replace(row, second=loaded["second"])
        if row.sequence is None:
            return replace(row, sequence="s0")
        edits = [{"amount": self.load}, {"number": other}, {"sequence": row.sequence.swapcase()}]
        edits += [loaded, loaded | {"amount": self.load}, loaded | {"number": other}]
        edits += [{"number": other, "amount": self.load}] * is_open
        return replace(row, **self.draw.choice(edits))
