"""Seeded random rows with sort keys, and the oracle's verdicts on them."""

import random
import time
from collections import defaultdict

from tests.oracle.contract import Arrival, Ruleset, Run
from tests.oracle.simulator import newest_clocks, simulate, with_remembered_ids
from tests.support.final_runs import SECOND

COLUMNS = "place int, id string, key bigint, second int, message string, load_id int"
ARGUMENTS = {
    "sequence": "id",
    "arrived_at": "timestamp_seconds(second)",
    "tiebreak": "place",
    "as_of": "newest",
}
BAKE_SECONDS = [4, 4, 1, 6]


def draw_runs(seed):
    """The rows that land before each run. They have equal keys and times, copies, and loads that commit late."""
    draw, runs = random.Random(seed), [[] for _ in BAKE_SECONDS]
    for sequence in range(150):
        begin, spread = draw.randrange(16), draw.choice([1, 4, 12])
        for _ in range(draw.randint(1, 12)):
            key = draw.randrange(-1, 6)
            second = begin + key + 1 + draw.randrange(spread)
            run = min(second // 8 + (second // 2 % 4 == 1), len(runs) - 1)
            place = sum(map(len, runs))
            runs[run].append(
                (place, f"s{sequence}", 7 * key, second, draw.choice(["a", "a", "b", None]), second // 2)
            )
    return runs


def by_the_oracle(
    runs,
    bake_seconds,
    has_ids=True,
    is_strict=True,
    has_time_keys=False,
    unique_ids=False,
    override=None,
    body=lambda _: None,
):
    """The verdicts after each run. A time key counts seconds. `override` gives the seconds of a run and a sequence, or None.

    `body` gives the contents of a row.
    """
    clocks = newest_clocks([[row[3] * SECOND for row in rows] for rows in runs], time.time() * SECOND)
    changes = [None if now == before else now * SECOND for before, now in zip([bake_seconds[0], *bake_seconds], bake_seconds, strict=False)]  # fmt: skip
    ruleset, tables = (
        Ruleset(
            key_type="long",
            bake_time_us=bake_seconds[0] * SECOND,
            strict_bake_time=is_strict,
            has_time_keys=has_time_keys,
            unique_ids_us=10**15 if unique_ids else None,
        ),
        defaultdict(list),
    )
    for id_ in {row[1] for rows in runs for row in rows}:
        landed = [[row for row in rows if row[1] == id_] for rows in runs]
        arrivals = [
            tuple(
                Arrival((has_ids and row[4]) or str(row[0]), row[2] * SECOND, row[3] * SECOND, body(row))
                for row in rows
            )
            for rows in landed
        ]
        if override:
            own = [override(run, id_) for run in range(len(runs))]
            changes = [
                SECOND * (usual if one is None else one) for one, usual in zip(own, bake_seconds, strict=True)
            ]
        steps = zip(clocks, arrivals, changes, strict=True)
        result = simulate(ruleset, [Run(*step, is_override=bool(override)) for step in steps])
        places = [row[0] for rows in landed for row in rows]
        for run, snapshot in enumerate(with_remembered_ids(result, sum(arrivals, ())).snapshots):
            tables[run] += [
                (place, one.outcome, one.reason, one.event_time_us, one.release_position)
                for place, one in zip(places, snapshot.verdicts, strict=False)
            ]
    return tables
