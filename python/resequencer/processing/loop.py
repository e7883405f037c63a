"""The loop that passes messages from a processor to a consumer command."""

import os
import signal
import sys
from contextlib import suppress
from threading import Event
from types import FrameType

from resequencer.processing.consumer import Answer, Consumer
from resequencer.processing.errors import ProcessorError
from resequencer.processing.leases import LeaseLostError
from resequencer.processing.processor import Processor


def work(
    processor: Processor,
    consumer: Consumer,
    stop: Event,
    *,
    sessions: int,
    seconds: float,
    poll: float,
    once: bool,
) -> None:
    """Deliver messages to a consumer until `stop` is set or, with `once`, until none are left to lease.

    Raises:
        ProcessorError: the consumer exited or gave an invalid answer, or with `once` leases expire too soon.
    """
    while not stop.is_set():
        has_handed_on = False
        try:
            leased = processor.lease(sessions, seconds)
            if stop.is_set():
                return
            for message in processor.hand_on(stop=stop):
                has_handed_on = True
                begun_at = processor.now()
                consumer.hand(message.as_json())
                answer = _answer(processor, consumer)
                try:
                    processor.report(message, answer.outcome, answer.detail, begun_at=begun_at)
                except LeaseLostError as lost:
                    say(lost)
        except LeaseLostError as lost:
            say(lost)
            continue
        if has_handed_on or stop.is_set():
            continue
        if processor.has_ended or processor.sessions != leased:
            ended = (
                f"Leases of {seconds:g} s expired before the next message was sent. Use longer leases "
                "(--seconds)."
            )
            if once:
                raise ProcessorError(ended)
            say(ended)
        if once:
            return
        stop.wait(poll)


def _answer(processor: Processor, consumer: Consumer) -> Answer:
    """Wait for the consumer's answer, and renew the leases meanwhile."""
    while True:
        answer = consumer.answer(processor.seconds_to_renewal)
        if processor.seconds_to_renewal <= 0:
            try:
                processor.flush()
            except LeaseLostError as lost:
                say(lost)
            processor.renew()
        if answer is not None:
            return answer


def stop_on_signals(stop: Event) -> None:
    """Stop after the current message on the first Ctrl-C or SIGTERM, and at once on the second."""

    def heed(number: int, frame: FrameType | None) -> None:
        if stop.is_set():
            raise KeyboardInterrupt
        stop.set()
        # `print` fails in a signal handler that has interrupted another `print`. Ctrl-C may close a pipe.
        with suppress(OSError):
            os.write(2, b"The processor stops after the current message or query.\n")

    signal.signal(signal.SIGTERM, heed)
    signal.signal(signal.SIGINT, heed)


def say(problem: Exception | str) -> None:
    """Print a problem to standard error at once."""
    print(problem, file=sys.stderr, flush=True)
