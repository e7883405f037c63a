"""The renewal of leases in a thread, without Spark."""

import time
from threading import Event
from unittest.mock import Mock

import pytest

from resequencer.processing.errors import ProcessorError
from resequencer.processing.holding import HeldLeases
from resequencer.processing.leases import Session


@pytest.fixture
def held():
    held = HeldLeases(Mock(change=lambda *_: {Session("all", "s"): 1}), "one")
    held.seconds = 3600
    return held


def test_a_slow_clock_does_not_make_renewals_due_at_once(held):
    held.change([], 0, time.monotonic() - held.seconds / 2)
    assert 0 < held.seconds_to_renewal < held.renewal_interval


def test_the_error_of_a_renewal_reaches_the_caller(held, monkeypatch):
    monkeypatch.setattr(HeldLeases, "renewal_interval", 0)
    held.change([], 0, time.monotonic())
    tried = Event()

    def renew():
        tried.set()
        raise ProcessorError("conflict")

    with pytest.raises(ProcessorError, match="conflict"), held.kept_alive(renew):
        assert tried.wait(60)
