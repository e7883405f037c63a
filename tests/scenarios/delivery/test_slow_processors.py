"""A processor on a slow Spark keeps its leases, or says that it has lost them. These tests need no dbt run."""

import time
from contextlib import contextmanager
from datetime import timedelta
from threading import Event
from unittest.mock import Mock, patch

import pytest
from pyspark.sql import SparkSession
from tests.support.leasing import HOUR, SYNTHETIC_TABLES, backdate_lease, wait_until
from tests.support.project import Project

from resequencer.processing import holding
from resequencer.processing.backlog import Backlog
from resequencer.processing.clock import Clock, time_of
from resequencer.processing.contents import Contents
from resequencer.processing.deliveries import Folder
from resequencer.processing.errors import ProcessorError
from resequencer.processing.loop import work
from resequencer.processing.processor import Processor

SEARCH, READ = (Backlog, "waiting_sessions"), (Contents, "read")


@pytest.fixture(scope="module")
def project(lake, tmp_path_factory):
    project = Project.in_folder(tmp_path_factory.mktemp("slow"))
    project.query("create schema {s}")
    for statement in SYNTHETIC_TABLES.format(s=project.schema, sessions=1, messages=2).split(";"):
        project.query(statement)
    return project


@pytest.fixture
def processor(project, tmp_path):
    with Processor(SparkSession.active(), Folder(tmp_path), schema=project.schema) as processor:
        yield processor


@pytest.fixture
def renewals_every_two_seconds(monkeypatch):
    monkeypatch.setattr(holding, "_RENEWALS", HOUR // 2)


@contextmanager
def delayed(step, event):
    """The step's first result comes only after `event` has run."""
    events, original = [event], getattr(*step)

    def slow(*arguments):
        result = original(*arguments)
        if events:
            events.pop()()
        return result

    with patch.object(*step, slow):
        yield
    assert not events


def expiry(project):
    return time_of(project.query("select unix_micros(expires_at) from {s}.resequencer__leases")[0][0])


def test_a_lease_counts_from_the_end_of_the_search(project, processor):
    ends = []
    with delayed(SEARCH, lambda: ends.append(processor.now())):
        processor.lease(1, HOUR)
    assert expiry(project) >= ends[0] + timedelta(seconds=HOUR)


@pytest.mark.usefixtures("renewals_every_two_seconds")
def test_leases_are_renewed_during_a_slow_search_or_read(project, processor):
    def renewal():
        before = expiry(project)
        wait_until(lambda: expiry(project) > before, 120)

    leased = processor.lease(1, HOUR)
    with delayed(SEARCH, renewal):
        assert processor.lease(1, HOUR) == leased
    for read in processor.messages, processor.hand_on:
        with delayed(READ, renewal):
            assert [one.message_id for one in read()] == ["s0-0"]


def test_a_lease_that_expires_during_the_search_is_taken_again(project, processor):
    leased = processor.lease(1, HOUR)
    with delayed(SEARCH, lambda: backdate_lease(project, "s0", "2 hours")):
        assert processor.lease(1, 2 * HOUR) == leased


def test_a_session_that_was_used_during_the_search_is_looked_up_again(project, processor):
    """Its holder's renewal committed late, and that lease has ended without an outcome."""
    processor.lease(1, HOUR)
    processor.release()
    project.query("update {s}.resequencer__leases set renewed_at = expires_at")
    used = "update {s}.resequencer__leases set expires_at = current_timestamp()"
    with delayed(SEARCH, lambda: project.query(used)):
        processor.lease(1, HOUR)
    assert [one.redelivered for one in processor.messages()] == [True]


def test_a_lease_whose_renewal_commits_late_is_kept(project, processor):
    leased = processor.lease(1, HOUR)
    backdate_lease(project, "s0", "2 hours")
    with delayed(SEARCH, lambda: backdate_lease(project, "s0", "-2 hours")):
        assert processor.lease(1, HOUR) == leased
    # The stored lease ends after the read has begun.
    ended = "update {s}.resequencer__leases set expires_at = current_timestamp()"
    with delayed((Folder, "reported"), lambda: project.query(ended)):
        assert [one.message_id for one in processor.hand_on()] == ["s0-0"]


def test_the_clock_is_read_without_a_job(project):
    spark = SparkSession.active()
    spark.sparkContext.setLocalProperty("spark.jobGroup.id", "clock")
    try:
        assert Clock(spark).read() > 0
    finally:
        spark.sparkContext.setLocalProperty("spark.jobGroup.id", None)
    spark._jsc.sc().listenerBus().waitUntilEmpty()
    assert spark.sparkContext.statusTracker().getJobIdsForGroup("clock") == []


def test_a_processor_delivers_for_as_long_as_its_queries_took(project, processor, monkeypatch):
    passed = []
    monkeypatch.setattr("resequencer.processing.processor.time", Mock(monotonic=lambda: sum(passed)))
    with delayed(SEARCH, lambda: passed.append(HOUR)):
        processor.lease(1, HOUR)
    messages, before = processor.hand_on(), expiry(project)
    processor.report(next(messages), "delivered")
    passed.append(HOUR / 2)
    monkeypatch.setattr(holding, "time", Mock(monotonic=lambda: time.monotonic() + HOUR / 2))
    assert [one.message_id for one in messages] == ["s0-1"]
    assert expiry(project) > before


def test_nothing_is_sent_after_a_stop_during_the_read(processor):
    consumer, stop = Mock(), Event()
    with delayed(READ, stop.set):
        work(processor, consumer, stop, sessions=1, seconds=HOUR, poll=0, once=False)
    consumer.hand.assert_not_called()


def test_once_fails_if_the_leases_expire_during_the_read(processor, monkeypatch):
    def loss():
        monkeypatch.setattr(holding, "time", Mock(monotonic=lambda: time.monotonic() + HOUR))

    consumer = Mock()
    with delayed(READ, loss), pytest.raises(ProcessorError, match="expired before the next message was sent"):
        work(processor, consumer, Event(), sessions=1, seconds=HOUR, poll=0, once=True)
    consumer.hand.assert_not_called()
