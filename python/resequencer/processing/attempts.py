"""Track the attempts whose outcomes are unknown, so that a repeated delivery is marked."""

from collections.abc import Iterable
from dataclasses import replace

from resequencer.processing.handover import Line, Place
from resequencer.processing.leases import Session
from resequencer.processing.messages import AttemptKey, LineKey, Message, attempt_key


class OpenAttempts:
    """The attempts that this processor, or a session's previous holder, may have begun but not reported."""

    def __init__(self) -> None:
        self._given: dict[AttemptKey, tuple[LineKey, Line[Message], Place[Message]]] = {}
        self._unreported: set[AttemptKey] = set()
        # For sessions that were not given back: the last position that the previous holder may have
        # delivered.
        self._in_doubt: dict[Session, int] = {}

    def inherit(self, session: Session, up_to: int) -> None:
        """Note that the previous holder may have delivered a session up to a release position."""
        self._in_doubt[session] = up_to

    def is_in_doubt(self, session: Session, release_position: int) -> bool:
        """Whether the previous holder may have delivered a message."""
        return release_position <= self._in_doubt.get(session, 0)

    def begin(self, messages: Iterable[Message]) -> None:
        """Note that messages were given out."""
        self._unreported.update(map(attempt_key, messages))

    def begin_in_line(
        self, message: Message, key: LineKey, line: Line[Message], place: Place[Message]
    ) -> Message:
        """Note that a message of a line was given out. Return it, marked if it was given out before."""
        if attempt_key(message) in self._given:
            message = replace(message, redelivered=True)
        self._given[attempt_key(message)] = key, line, place
        self._unreported.add(attempt_key(message))
        return message

    def settle(self, message: Message, outcome: str) -> LineKey | None:
        """Close an attempt. If it came from a line, advance the line and return its key."""
        key = None
        if given := self._given.pop(attempt_key(message), None):
            key, line, place = given
            line.settle(place, outcome)
        self._unreported.discard(attempt_key(message))
        if self._in_doubt.get(message.session, 0) <= message.release_position:
            self._in_doubt.pop(message.session, None)
        return key

    def has_any(self, session: Session) -> bool:
        """Whether a session has an attempt whose outcome is unknown."""
        return session in self._in_doubt or any(attempt[:2] == session for attempt in self._unreported)

    def keep_only(self, sessions: frozenset[Session]) -> None:
        """Forget the attempts of all other sessions."""
        self._unreported = {attempt for attempt in self._unreported if Session(*attempt[:2]) in sessions}
        self._given = {
            attempt: given for attempt, given in self._given.items() if attempt in self._unreported
        }
        self._in_doubt = {session: place for session, place in self._in_doubt.items() if session in sessions}
