"""Outages are counted, lengthen the advice, and give no advice while they are too few."""

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest
from tests.advice.sample_tables import origin, sample_tables

from resequencer.advice.bake_time import Settings, advise
from resequencer.advice.calibration import history_of
from resequencer.advice.history import LatenessHistory
from resequencer.advice.outages import find_outages
from resequencer.advice.tables import Asked, bake_time_tables
from resequencer.report.advice import Act, advised

MINUTE_MS = 60_000


def lateness(bad_slices, size=900, length_ms=10 * MINUTE_MS):
    """100 slices of 1,000 messages that are late by about a second. Each bad one has `size` more, late by up to `length_ms`."""
    usual = np.random.default_rng(0).exponential(1_000, 100_000)
    parts = [pd.DataFrame({"slice_start": np.arange(len(usual)) % 100, "lateness_ms": usual})]
    parts += [
        pd.DataFrame({"slice_start": bad, "lateness_ms": np.linspace(0, length_ms, size)})
        for bad in bad_slices
    ]
    return pd.concat(parts).assign(ruleset="orders", message_count=1)


def advice_for(rows, forget_factor=1.0, **settings):
    return advise(LatenessHistory.from_frame(rows), forget_factor, Settings(**settings), 0.05)


@pytest.mark.parametrize(
    ("bad_slices", "count"),
    [
        ([], 0),
        ([0, 50, 99], 3),
        ([10, 11, 12, 50], 2),
        (range(40, 50), 1),
        (range(90, 100), 0),
        (range(10), 0),
    ],
)
def test_adjacent_slices_are_one_outage_and_a_lasting_change_is_none(bad_slices, count):
    assert advice_for(lateness(bad_slices)).outage_count == count


@pytest.mark.parametrize("kind", ["exponential", "heavy_tailed", "daily_cycle", "drifting"])
@pytest.mark.parametrize("slice_hours", [1, 6])
def test_smooth_arrivals_have_no_outages(kind, slice_hours):
    assert find_outages(history_of(kind, 15, slice_hours, 0), 0.001) is None


@pytest.mark.parametrize("size", [900, 9_000])
def test_two_outages_are_too_few_however_many_messages_they_delay(size):
    two, three = (advice_for(lateness(bad, size)) for bad in ([10, 50], [10, 50, 70]))
    assert (two.basis, two.advised_ms, two.has_too_few_outages) == ("too_little_data", None, True)
    assert (three.basis, three.has_too_few_outages) == ("empirical", False)
    assert three.lower_ms < 10 * MINUTE_MS < three.advised_ms < three.upper_ms


def test_one_small_outage_does_not_end_the_advice():
    calm, disturbed = advice_for(lateness([])), advice_for(lateness([50], size=20))
    assert disturbed.outage_count == 1
    assert calm.advised_ms < disturbed.advised_ms < 1.25 * calm.advised_ms


def test_the_margin_shrinks_with_more_outages_and_less_confidence():
    few, many = lateness(range(5, 100, 25), 1_000), lateness(range(2, 100, 5), 200)
    assert advice_for(many).advised_ms < 0.6 * advice_for(few).advised_ms
    assert advice_for(few, confidence=0.6).advised_ms < 0.6 * advice_for(few).advised_ms


def test_a_calm_period_does_not_lower_the_advice():
    rows = lateness([5, 10, 15, 20])
    assert advice_for(rows, forget_factor=0.9).advised_ms == advice_for(rows).advised_ms > 10 * MINUTE_MS


@pytest.mark.parametrize(("before", "since"), [(1, 10), (10, 1)])
def test_the_advice_follows_a_lasting_change_despite_small_outages(before, since):
    rows = lateness([5, 10, 15, 20], size=30)
    rows["lateness_ms"] *= np.where(rows["slice_start"] < 30, before, since)
    advice = advice_for(rows, forget_factor=0.9)
    assert advice.outage_count == 4
    assert 1 < advice.advised_ms / (since * 1_000 * np.log(100)) < 1.6


def test_small_outages_are_no_evidence_about_a_huge_one():
    rows = pd.concat([lateness([10], size=9_000), lateness([50, 70], size=100)])
    assert advice_for(rows).has_too_few_outages


def outage(bad_slice, size, length_ms):
    return lateness([bad_slice], size, length_ms).tail(size)


@pytest.mark.parametrize("blip_size", [900, 6_000])
@pytest.mark.parametrize("has_stragglers", [False, True])
def test_blips_are_no_evidence_about_a_long_outage(blip_size, has_stragglers):
    blips = lateness([30, 50, 70] if blip_size > 900 else [50, 70], blip_size, 15_000)
    stragglers = [outage(bad, 2, 10 * MINUTE_MS) for bad in (50, 70) if has_stragglers]
    rows = pd.concat([blips, outage(10, 300, 10 * MINUTE_MS), *stragglers])
    advice = advice_for(rows, target_late_rate=0.001)
    assert (advice.outage_count, advice.advised_ms, advice.has_too_few_outages) == (1, None, True)


def test_a_few_very_late_messages_do_not_turn_outages_into_blips():
    rows = pd.concat([lateness([10, 50, 70]), outage(30, 20, 600 * MINUTE_MS)])
    assert advice_for(rows).outage_count == 3


def table_for(rows, target_late_rate=0.001):
    curve = pd.DataFrame(columns=["ruleset", "bake_time_ms", "mean_wait_ms", "max_buffered"])
    return bake_time_tables(rows, curve, {"orders": Asked(Settings(target_late_rate))})[0]


@pytest.mark.parametrize("rise_from", [40, 54, 60])
def test_the_calm_advice_follows_a_lasting_rise_after_one_outage(rise_from):
    rows = lateness([]).query("slice_start < 60").copy()
    rows["lateness_ms"] *= np.where(rows["slice_start"] < rise_from, 1, 10)
    calm = table_for(rows).iloc[0]
    disturbed = table_for(pd.concat([rows, outage(10, 900, 10 * MINUTE_MS)])).iloc[0]
    assert disturbed["has_too_few_outages"]
    assert pd.isna(disturbed["advised_ms"])
    assert disturbed["calm_advised_ms"] == pytest.approx(calm["advised_ms"], rel=0.05)
    assert pd.isna(calm["calm_advised_ms"])


def test_the_calm_advice_fits_a_tail_without_the_outage():
    advice = table_for(lateness([3]).query("slice_start < 12"), 0.0001).iloc[0]
    assert 8_000 < advice["calm_advised_ms"] < 15_000


def test_the_report_shows_the_calm_advice_if_it_was_stored():
    tables = sample_tables()
    advice = table_for(lateness([3]).query("slice_start < 12")).assign(landed_late_count=0)
    (new,) = advised(replace(tables, advice=advice), origin())
    (old,) = advised(replace(tables, advice=advice.drop(columns="calm_advised_ms")), origin())
    assert "Without the outages, the advice would be" in new.promise
    assert "Without the outages" not in old.promise


def test_a_slice_that_has_just_begun_does_not_end_a_lasting_change():
    rows = lateness(range(90, 100))
    assert advice_for(pd.concat([rows, rows.head(10).assign(slice_start=100)])).outage_count == 0


def test_the_table_and_the_report_say_that_outages_are_too_few():
    tables = replace(sample_tables(), lateness=lateness([10, 50]))
    advice, _ = bake_time_tables(tables.lateness, tables.curve.head(0), {})
    assert advice[["outage_count", "has_too_few_outages"]].to_numpy().tolist() == [[2, True]]
    (said,) = advised(replace(tables, advice=advice.assign(landed_late_count=0)), origin())
    assert said.act is Act.WAIT
    assert said.promise.startswith("Too few outages (2 so far, 3 needed)")
    assert "With the current bake time (32 s)" in said.promise
    assert said.promise.endswith("With 11m, no message so far is late.")


def test_the_report_reads_advice_that_was_stored_without_outages():
    tables = sample_tables()
    stored = replace(tables, advice=tables.advice.drop(columns=["outage_count", "has_too_few_outages"]))
    assert [one.short for one in advised(stored, origin())] == [
        one.short for one in advised(tables, origin())
    ]
