"""The throughput baseline is measured from the outcomes that consumers report."""

import pytest
from tests.support.delivery_records import message, moment, outcome

pytestmark = pytest.mark.long(part="histories")

NUMBERS = range(1, 201)


def measured(project, **settings):
    project.run("--select", "+resequencer__throughput_baseline", advice=True, **settings)
    grid = project.query("select * from {s}.resequencer__throughput_baseline order by 1, 2")
    return grid, [row for row in grid if row["basis"] == "measured"]


def test_throughput_is_measured_by_outcomes_alone_and_then_by_reported_starts(project):
    project.add_inputs("deliveries")
    project.variables["rulesets"] = [{"name": "orders", "on_failure": "dead_letter"}]
    # Each delivery takes two seconds, and 3 of 10 fail.
    project.land("1.json", [message("s", number, 6 * number) for number in NUMBERS])
    project.report("deliveries", "1.json", [
        outcome(f"s-{number}", "failed" if number % 10 < 3 else "delivered", 6 * number + 2) for number in NUMBERS
    ])  # fmt: skip
    grid, (row,) = measured(project, as_of=moment(1206))
    # There are twenty stretches of a minute. Each has ten messages, of which three are given up.
    assert (row["consumer_replicas"], row["pressure_level"]) == (1, 1.0)
    assert row["arrival_rate"] == pytest.approx(1 / 6)
    assert row["processing_rate"] == pytest.approx(0.7 / 6)
    assert row["exception_rate"] == pytest.approx(0.3)
    assert row["utilisation"] == pytest.approx(2 / 6)
    simulated = next(one for one in grid if one["consumer_replicas"] == 2 and one["pressure_level"] == 1.0)
    assert simulated["exception_rate"] == pytest.approx(0.3, abs=0.1)

    # Outcomes that name their consumer and their start are measured instead.
    project.land("2.json", [message("t", number, 1301) for number in (1, 2, 3, 4)])
    project.report("deliveries", "2.json", [
        outcome(f"t-{number}", "delivered", 1300 + at) | {"consumer": "c-1", "begun_at": moment(1300 + begun)}
        for number, begun, at in [(1, 6, 8), (2, 9, 10), (3, 11, 13), (4, 14, 15)]
    ])  # fmt: skip
    _, rows = measured(
        project, as_of=moment(1320), throughput={"every": "1s", "pressure_levels": [0.25, 0.5, 1, 2]}
    )
    assert {one["consumer_replicas"] for one in rows} == {1}
    # Four messages took 2 + 1 + 2 + 1 seconds.
    assert 0.5 <= rows[0]["processing_rate"] <= 1
    assert rows[0]["exception_rate"] == 0
