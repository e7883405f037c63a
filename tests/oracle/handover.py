"""Which messages of one sequence a processor may deliver before the next run.

It is written from the rules and not from the query. It visits the messages in release order, each with its
state after the latest run and the outcomes reported since. A failure blocks later messages, unless on_failure
lets them continue. With acknowledgements, a message also waits for all earlier messages.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class MessageState:
    """A message's state after the latest run."""

    position: int
    attempt: int | None  # the attempt in flight, or the next one; None if it failed and no retry is requested
    is_failed: bool = False  # it stops the sequence until it is delivered
    is_done: bool = False  # it is settled and is being resent, so it blocks nothing
    known_outcome: str | None = None  # an outcome that the run has read, but that takes effect later


@dataclass(frozen=True)
class Rules:
    """A ruleset's delivery settings."""

    is_acknowledged: bool
    on_failure: str
    max_attempts: int = 1

    def continues_after(self, attempt: int) -> bool:
        """Whether later messages continue after this attempt has failed."""
        return self.on_failure == "dead_letter" and attempt >= self.max_attempts


def deliverable_positions(
    line: Sequence[MessageState], reported: Mapping[tuple[int, int], str], rules: Rules
) -> list[int]:
    """The positions that may be delivered now.

    Args:
        line: the sequence's messages that are unsettled or are being resent.
        reported: the outcomes reported since the run, by (position, attempt).
        rules: the sequence's delivery settings.
    """
    free: list[int] = []
    is_stopped = is_awaited = False
    for message in sorted(line, key=lambda one: one.position):
        outcome = message.known_outcome
        if outcome is None and message.attempt is not None:
            outcome = reported.get((message.position, message.attempt))
        if message.is_done:
            if outcome is None:
                free.append(message.position)
            continue
        is_free = not is_stopped and not (rules.is_acknowledged and is_awaited)
        if outcome is None and message.attempt is not None and is_free:
            free.append(message.position)
        if outcome is None:
            is_awaited = True
            is_stopped = is_stopped or message.is_failed
        elif outcome == "failed":
            assert message.attempt is not None
            is_stopped = is_stopped or not rules.continues_after(message.attempt)
    return free
