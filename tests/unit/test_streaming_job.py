"""The benchmark's streaming job is a fair comparison only while it follows the same bake-time rule."""

import random

from bench.streaming_job import Message, Sequence
from tests.oracle.contract import Arrival, Ruleset, Run
from tests.oracle.simulator import simulate


def test_the_rule_of_the_streaming_job_agrees_with_the_oracle():
    chance, clock_us = random.Random(1), 30
    for _ in range(500):
        bake_us = chance.choice([1, 3, 10, 100])
        times = sorted(chance.sample(range(clock_us), 9))
        arrivals = tuple(Arrival(f"m{time}", chance.randint(1, 8), time) for time in times)
        job = Sequence(bake_us)
        for position, one in enumerate(arrivals):
            job.receive(Message(one.arrived_at_us, position, one.key, one.message_id, ""))
        job.advance(clock_us)

        verdicts = simulate(Ruleset(bake_time_us=bake_us), [Run(clock_us, arrivals)]).verdicts
        assert sorted((position, verdict, at_us) for _, position, *_, verdict, at_us in job.settled) == [
            (position, one.outcome, one.event_time_us)
            for position, one in enumerate(verdicts)
            if one.outcome != "pending"
        ], (bake_us, arrivals)
