"""The rules for bad rows, stray numbers and edits."""

from dataclasses import replace

import pytest

from .edits import HELD, STRAY, BadLoadError, Model, Row


def reasons(*runs, bake_time=10):
    """Each run lands rows as (number, second)."""
    model, rows = Model(bake_time), []
    for load, landed in enumerate(runs):
        rows += [Row(len(rows) + at, "a", *one, load) for at, one in enumerate(landed)]
        model.run(rows)
    return {one.row.number: one.reason for one in model.stored}


def test_a_stray_number_waits_for_a_second_row_near_it():
    assert reasons([(1, 0), (30000, 1), (70000, 2)], [(2, 50)]) == {
        1: None,
        2: None,
        30000: STRAY,
        70000: STRAY,
    }
    assert reasons([(30000, 1)], [(30002, 50)]) == {30000: None, 30002: HELD}
    assert reasons([(30000, 1)], bake_time=0) == {30000: None}


def test_a_sequence_that_comes_near_a_stray_number_does_not_confirm_it():
    assert reasons([(1, 0), (3500, 1)], [(1000, 20)], [(1001, 50)])[3500] == STRAY


def test_a_held_row_follows_its_input_and_a_released_one_is_final():
    model, (one, three, five) = Model(10), (Row(n, "a", n, n, 1) for n in (1, 3, 5))
    model.run([one, three, five])
    model.run([replace(one, sequence="b"), replace(three, number=2), replace(five, amount=7, load=2)])
    assert {(*one.row.place, one.row.amount, one.reason) for one in model.stored} == {
        ("a", 1, 0, None), ("b", 1, 0, "edited"), ("a", 2, 0, None), ("a", 5, 0, "replaced"), ("a", 5, 7, HELD),
    }  # fmt: skip


def test_only_more_than_a_handful_of_bad_rows_stop_a_run():
    assert reasons([(1, 0)], [(0, 1)] * 9)[0] == "before_start"
    with pytest.raises(BadLoadError):
        reasons([(1, 0)], [(None, 1)] * 10 + [(2, 1)] * 9)
