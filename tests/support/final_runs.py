"""The oracle's tables for a model of final verdicts, run after run."""

from collections import Counter, defaultdict
from operator import itemgetter

import pytest
from tests.oracle.contract import Ruleset, Run
from tests.oracle.simulator import simulate
from tests.support.plain_sequences import arrival_of, tables_of

SECOND = 10**6
VERDICTS = "place, verdict, reason, unix_micros(settled_at), release_position"


def tables_after_runs(rule, runs, clocks_us, bake_times=None, override=None):
    """For each run, the tables of the three macros. `runs` has the rows that land before each run.

    `override` gives the bake time of a run and a sequence in seconds, or None.
    """
    bakes = bake_times or [rule.get("bake_time")] * len(runs)
    bakes = [bake and int(bake.removesuffix("s")) * SECOND for bake in bakes]
    changes = [
        None if bake == before else bake for before, bake in zip([bakes[0], *bakes], bakes, strict=False)
    ]
    ruleset = Ruleset(
        start=rule.get("start", 1),
        bake_time_us=bakes[0],
        strict_bake_time=rule.get("strict_bake_time", False),
        compares_every_copy=True,
    )
    tables = [defaultdict(list) for _ in runs]
    for id_ in {row[1] for rows in runs for row in rows}:
        landed = [[row for row in rows if row[1] == id_] for rows in runs]
        arrivals = [tuple(arrival_of(row, SECOND) for row in rows) for rows in landed]
        if override:
            own = [override(run, id_) for run in range(len(runs))]
            changes = [
                (bake or 10**18) if one is None else one * SECOND
                for one, bake in zip(own, bakes, strict=True)
            ]
        steps = [
            Run(*step, is_override=bool(override)) for step in zip(clocks_us, arrivals, changes, strict=True)
        ]
        for run, snapshot in enumerate(simulate(ruleset, steps).snapshots):
            if rows := [row for rows in landed[: run + 1] for row in rows]:
                for macro, of_sequence in tables_of(id_, rows, snapshot, ruleset.start).items():
                    tables[run][macro] += of_sequence
    return tables


def trade_off_of(verdicts, arrivals_us):
    """The late count, the late rate and the mean wait in milliseconds. Arrivals are effective ones, by place."""
    waits = [
        (us - arrivals_us[place]) / 1000 for place, verdict, _, us, _ in verdicts if verdict == "released"
    ]
    late = sum(row[2] == "late" for row in verdicts)
    return pytest.approx((late, late / (late + len(waits)), sum(waits) / len(waits)))


def effective_arrivals(runs, clocks_us):
    arrivals = {}
    for rows, previous_us in zip(runs, [0, *clocks_us], strict=False):
        for row in rows:
            arrivals.setdefault(row[0], max(row[3] * SECOND, previous_us))
    return arrivals


def may_be_corrected(runs, run, verdicts, place=itemgetter(1, 2)):
    """The rows whose expiry would look like a correction: they are pending or failed in `verdicts`, and their place comes again."""
    is_open = {verdict[0] for verdict in verdicts if verdict[1] in ("pending", "failure")}
    again = {place(row) for rows in runs[run:] for row in rows}
    return [row for rows in runs[:run] for row in rows if row[0] in is_open and place(row) in again]


def assert_equal(found, wanted, what):
    found, wanted = Counter(map(tuple, found)), Counter(wanted)
    assert found == wanted, (what, sorted(found - wanted, key=str)[:4], sorted(wanted - found, key=str)[:4])
