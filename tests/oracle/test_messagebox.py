"""Checks the MessageBox simulator against the worked examples, and with its input split into different runs."""

from __future__ import annotations

from collections import Counter

import pytest
from tests.oracle import messagebox
from tests.oracle.messagebox import NOT_RESUMABLE, SUSPENDED, MessageBox, Run, rebuilt, run_by_run
from tests.oracle.messagebox_cases import RARE, in_time, random_case, too_rare
from tests.oracle.messagebox_examples import EXAMPLES, After, Example


def seen(box: MessageBox) -> After:
    """The state that an example can check."""
    return After(
        queue=[(r.message_id, r.subscription, r.enqueued_at or 0) for r in box.references if r.where == "Q"],
        suspended=[
            (r.message_id, r.subscription, r.reason or "", r.code, r.is_resumable)
            for r in box.references
            if r.where == "QS"
        ],
        unroutable={name: (failure.reason, failure.status) for name, failure in box.failures.items()},
        instances={name: instance.state for name, instance in box.instances.items()},
        found=[(r.message_id, r.subscription, r.group) for r in box.references],
        rejected=[reason for reason, _ in box.rejected],
    )


def check(found: After, wanted: After) -> None:
    for name, value in vars(wanted).items():
        there = getattr(found, name)
        if isinstance(value, dict):
            assert there == value, name
        elif value is not None:
            assert sorted(there) == sorted(value), name


@pytest.mark.parametrize("example", EXAMPLES, ids=[example.number for example in EXAMPLES])
def test_worked_examples(example: Example) -> None:
    boxes = run_by_run(example.runs)
    for number, box in enumerate(boxes, start=1):
        if number in example.after:
            check(seen(box), example.after[number])
    last = max(example.after)
    assert last == len(example.runs)
    check(seen(rebuilt(example.runs)), example.after[last])


@pytest.fixture(scope="module")
def cases() -> list[tuple[Run, ...]]:
    return [random_case(seed) for seed in range(3000)]


def test_incremental_runs_equal_a_rebuild(cases: list[tuple[Run, ...]]) -> None:
    for seed, runs in enumerate(cases):
        *_, box = run_by_run(runs)
        assert box == rebuilt(runs), seed


def test_clocks_do_not_affect_records_that_land_on_time(cases: list[tuple[Run, ...]]) -> None:
    for seed, runs in enumerate(cases):
        whole = [in_time(runs, clocks) for clocks in ((40.0,), (9.0, 40.0), (7.0, 21.0, 33.0, 40.0))]
        boxes = [rebuilt(cut) for cut in whole]
        assert boxes[0] == boxes[1] == boxes[2], seed


def test_nothing_is_lost_and_nothing_is_stuck(cases: list[tuple[Run, ...]]) -> None:
    for seed, runs in enumerate(cases):
        for box in run_by_run(runs):
            check_state(box, seed)


def check_state(box: MessageBox, seed: int) -> None:
    referenced = {reference.message_id for reference in box.references}
    failures = {name for name, failure in box.failures.items() if failure.status != "rerouted"}
    assert referenced | failures == box.messages.keys(), seed
    assert not referenced & {name for name in failures if box.failures[name].status == "open"}, seed
    pairs = Counter((r.message_id, r.subscription, r.instance) for r in box.references)
    assert not pairs or max(pairs.values()) == 1, seed
    for reference in box.references:
        instance = box.instances.get(reference.instance or "")
        if reference.where == "Q" and reference.instance is not None:
            assert instance is not None, (seed, reference)
            assert instance.state not in (SUSPENDED, NOT_RESUMABLE), (seed, reference)
        if reference.where == "QS" and reference.is_resumable and reference.instance is not None:
            # Its instance can be resumed, or its subscription started.
            assert instance is not None, (seed, reference)
            assert instance.state == SUSPENDED or reference.reason == "subscription_stopped", (
                seed,
                reference,
            )
    for instance in box.instances.values():
        if instance.state == NOT_RESUMABLE and instance.reason == "completed_with_discarded_messages":
            assert any(r.instance == instance.name and r.where == "QS" for r in box.references), seed


def test_every_rule_and_pair_of_rules_happens_often_enough(cases: list[tuple[Run, ...]]) -> None:
    assert not too_rare(cases)
    # Each branch of a rule must also occur often enough.
    ways = Counter(way for runs in cases for way in rebuilt(runs).rules)
    assert not {way: count for way, count in ways.items() if count < RARE * len(cases)}


def test_a_simpler_event_order_would_make_rebuilds_differ(
    cases: list[tuple[Run, ...]], monkeypatch: pytest.MonkeyPatch
) -> None:
    def simpler(place: messagebox.Place) -> tuple[float, int, int]:
        return place.at, place.rank, place.landed

    monkeypatch.setattr(messagebox, "in_order", simpler)
    differ = [runs for runs in cases[:500] if [*run_by_run(runs)][-1] != rebuilt(runs)]
    assert differ
