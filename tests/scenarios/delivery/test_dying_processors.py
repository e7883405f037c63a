"""Four processors on a thousand sessions of a real lake: they die at any moment, leases end, outcomes are lost and come twice.

Runs come in between. Nothing is handed on out of order or behind a failure that stops, and nothing twice without a reason in
resequencer__delivery_attempts, unless its outcome or an earlier one was taken out of the folder. The short form is test_handover.py.
"""

from __future__ import annotations

import json
import random
from collections import Counter, defaultdict
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path

import pytest
from pyspark.sql import SparkSession
from tests.support.delivery_records import message
from tests.support.leasing import HOUR
from tests.support.project import Project

from resequencer.processing.deliveries import Folder
from resequencer.processing.leases import LeaseLostError
from resequencer.processing.outcomes import REDELIVERED
from resequencer.processing.processor import Processor

SESSIONS, MESSAGES, PROCESSORS, TURNS = 1_000, 4, 4, 24
RULESETS = [
    {"name": name, "match": {"properties": [{"rule": f"^{name}$"}]}, "delivery": delivery, "on_failure": on_failure}
    for delivery in ("acknowledged", "unacknowledged") for on_failure in ("suspend", "dead_letter", "park", "terminate")
    for name in [f"{delivery}_{on_failure}"]
]  # fmt: skip


@dataclass
class Crew:
    """Processors, and what they have handed on of each session, in order."""

    project: Project
    folder: Path
    fails: dict[str, int]
    handed: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    lost: set[str] = field(default_factory=set)
    """Messages whose outcome was written, and taken away."""
    read: set[Path] = field(default_factory=set)

    def new(self) -> Processor:
        return Processor(SparkSession.active(), Folder(self.folder), schema=self.project.schema)

    def work(self, processor: Processor, sessions: int, most: int | None = None) -> int:
        """Hands on at most so many; what was reported last is not written yet."""
        done = 0
        with suppress(LeaseLostError):
            processor.lease(sessions, HOUR)
            for done, one in enumerate(islice(processor.hand_on(10_000), most), 1):  # noqa: B007
                self.handed[one.sequence_id].append(one.release_position)
                processor.report(
                    one, "failed" if self.fails[one.sequence_id] == one.release_position else "delivered"
                )
        return done

    def end_leases(self, name: str = "%") -> None:
        self.project.query(
            f"update {{s}}.resequencer__leases set expires_at = current_timestamp() where processor like '{name}' and expires_at > current_timestamp()"
        )

    def spoil_outcomes(self, chance: random.Random, name: str) -> None:
        """Of what no run has read, some deliveries are lost, and some outcomes come twice."""
        for path in sorted(set(self.folder.glob("processor-*.json")) - self.read):
            told = [json.loads(line) for line in path.read_text().splitlines()]
            lost = [one for one in told if one["outcome"] == "delivered" and chance.random() < 0.01]
            self.lost |= {one["message_id"] for one in lost}
            kept = [one for one in told if one not in lost]
            self.project.report("deliveries", path.name, kept)
            self.project.report(
                "deliveries", f"again-{name}-{path.name}", chance.sample(kept, len(kept) // 10)
            )
            self.read.add(path)

    def run(self) -> None:
        self.read |= set(self.folder.glob("*.json"))
        self.project.run_again()


@pytest.mark.long(part="servers")
def test_whoever_dies(project: Project, tmp_path: Path) -> None:
    chance = random.Random(28)
    (tmp_path / "deliveries").mkdir()
    project.variables |= {
        "rulesets": RULESETS,
        "deliveries": {"format": "json", "path": str(tmp_path / "deliveries")},
    }
    project.excluded = ["path:models/flow"]
    rules = {f"s{n}": str(chance.choice(RULESETS)["name"]) for n in range(SESSIONS)}
    numbers = range(1, MESSAGES + 1)
    project.land(
        "1.json", [message(session, n, n, rule=rule) for session, rule in rules.items() for n in numbers]
    )
    project.run()
    crew = Crew(
        project, tmp_path / "deliveries", {session: chance.randint(1, 3 * MESSAGES) for session in rules}
    )
    processors = [crew.new() for _ in range(PROCESSORS)]
    for turn in range(TURNS):
        place = chance.randrange(PROCESSORS)
        crew.work(processors[place], 100, chance.randint(1, 300))
        happens = ("dies", "stands still", "outcomes", "dies", "stands still", "run")[turn % 6]
        if happens in ("dies", "stands still"):
            crew.end_leases(processors[place].name)
        if happens == "dies":
            processors[place] = crew.new()
        elif happens == "outcomes":
            crew.spoil_outcomes(chance, str(turn))
        elif happens == "run":
            crew.run()
    # They all die, and one does the rest; what waits behind a lost outcome goes on after a run.
    crew.end_leases()
    while True:
        with crew.new() as last:
            if not crew.work(last, SESSIONS):
                break
        crew.run()

    attempts = project.query(
        "select sequence_id, release_position, detail, outcome from {s}.resequencer__delivery_attempts"
    )
    told = {(row[0], row[1]) for row in attempts if row[2] == REDELIVERED}
    outcomes = {(row[0], row[1]) for row in attempts if row[3] is not None}
    twice = 0
    for session, rule in rules.items():
        handed = crew.handed[session]
        last_one = MESSAGES if rule.endswith("dead_letter") else min(crew.fails[session], MESSAGES)
        assert list(dict.fromkeys(handed)) == list(range(1, last_one + 1)), (session, rule, handed)
        kept = [n for n in handed if f"{session}-{n}" not in crew.lost]
        assert kept == sorted(kept) or rule.startswith("unacknowledged"), (session, rule, handed)
        for number, times in Counter(kept).items():
            assert (session, number) in outcomes, (session, rule, number)
            # A successor takes the message of a deleted outcome for the one that was in flight.
            follows_lost = any(f"{session}-{n}" in crew.lost for n in range(1, number))
            assert times == 1 or (session, number) in told or follows_lost, (session, rule, handed)
            twice += times > 1
    print(
        f"{sum(map(len, crew.handed.values()))} handed on, {twice} more than once; {len(crew.lost)} outcomes lost"
    )
    assert twice > 100
    assert crew.lost
