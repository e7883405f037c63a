"""Bake timers, and keys that are sorted but not contiguous (QBroker's baking mode, static mode and claims)."""

from abc import abstractmethod
from dataclasses import dataclass, field, replace

from .buffer import Buffer, Landed, Message
from .contract import Claim, Outcome, Reason, Verdict


@dataclass
class BakingBuffer(Buffer):
    """Every held message has a timer that runs for the bake time."""

    @property
    @abstractmethod
    def bake_time_us(self) -> int | None:
        """How long the reference message bakes. None means forever."""

    @property
    @abstractmethod
    def unbaked(self) -> list[Message]:
        """The held messages that are not ready."""

    @abstractmethod
    def bake(self, up_to: int, now_us: int) -> None:
        """A message has baked, so every held message up to its number becomes ready."""

    def fire_timers(self, until_us: int) -> None:
        """Fires the bake timers that are due by ``until_us``, in time order (the specification's BakeTime).

        The reference message is the held message that arrived first, so its timer is due next. When it fires,
        the highest key among the fully baked messages becomes the threshold. All held messages up to that key
        are released in ascending order, and equal keys in arrival order.
        """
        while self.bake_time_us is not None and self.unbaked:
            bake_time_us = self.bake_time_us
            due_us = min(message.baking_since_us for message in self.unbaked) + bake_time_us
            due_us = due_us if self.earliest_us is None else max(due_us, self.earliest_us)
            if due_us > until_us:
                return
            baked = [m.number for m in self.unbaked if m.baking_since_us + bake_time_us <= due_us]
            self.bake(max(baked), due_us)


@dataclass
class OrderedBuffer(BakingBuffer):
    """Keys can be compared, but there is no next expected key."""

    identities_at_threshold: set[str] = field(default_factory=set)
    claimed_up_to: int | None = None
    claimed_at_us: dict[str, int] = field(default_factory=dict)

    @property
    def bake_time_us(self) -> int | None:
        """A ruleset without a bake time is in static mode, ``T = 0``."""
        return self.ruleset.bake_time_us or 0

    @property
    def unbaked(self) -> list[Message]:
        return self.held

    def bake(self, up_to: int, now_us: int) -> None:
        for message in sorted(self.held, key=lambda m: m.release_order):
            if message.number <= up_to:
                self.release(message, now_us)

    def message_of(self, landed: Landed) -> Message:
        """A time key that lies after its own arrival starts its timer only at that time."""
        message = super().message_of(landed)
        if not self.ruleset.has_time_keys:
            return message
        return replace(message, baking_since_us=max(message.effective_us, message.number))

    def rejection(self, message: Message) -> tuple[Outcome, Reason] | None:
        """Every key is valid. ``start`` and ``step`` apply only to contiguous numbers."""
        return None

    def declared_lasts(self, message: Message) -> set[int]:
        """Only the last flag applies. A total counts numbers, which other key types do not have."""
        return {message.number} if message.arrival.is_last else set()

    def is_claimed(self, message: Message) -> bool:
        """An id is claimed for ``time_to_live`` after its latest claim. The end of that period is excluded."""
        claimed_us = self.claimed_at_us.get(message.arrival.identity or "")
        time_to_live_us = self.ruleset.time_to_live_us
        return (
            claimed_us is not None
            and time_to_live_us is not None
            and message.effective_us < claimed_us + time_to_live_us
        )

    def accept_claim(self, claim: Claim, now_us: int) -> None:
        """Claims all held messages up to the claim's key, and raises the threshold to that key if it is higher.

        A claim with an invalid key applies only to its id. A claim without an id applies only to its key.
        """
        if self.ruleset.time_to_live_us is None:
            super().accept_claim(claim, now_us)
        if claim.identity is not None:
            self.claimed_at_us[claim.identity] = now_us
        if claim.key is None:
            return
        number = self.numbering.number_of(claim.key)
        self.claims.append((now_us, number))
        for message in [held for held in self.held if held.number <= number]:
            self.held.remove(message)
            self.reject(message, "bypass", "claimed")
        if self.claimed_up_to is None or number > self.claimed_up_to:
            self.claimed_up_to = number
        self.raise_threshold(number, now_us)

    def judge(self, message: Message) -> None:
        """A message is late, a duplicate, released at once, or held.

        * A message below the threshold is ``late``, even if it is a second copy.
        * A second copy of a key and message id is a ``duplicate`` while the first is held, or was released
          and is at the threshold. If the first was bypassed there (static mode, or claimed), the second is
          late or released.
        * A key equal to the threshold is released at once. Static mode requires a greater key, so there it is
          ``late``.
        """
        number = message.number
        identity = self.identity_of(message)
        if self.threshold is not None and number < self.threshold:
            self.reject(message, "bypass", "late")
        elif number == self.threshold:
            if identity in self.identities_at_threshold:
                self.reject(message, "bypass", "duplicate")
            elif self.bake_time_us == 0 and self.ruleset.strict_bake_time:
                self.reject(message, "bypass", "late")
            else:
                self.release(message, message.effective_us)
        elif any(held.number == number and self.identity_of(held) == identity for held in self.held):
            self.reject(message, "bypass", "duplicate")
        else:
            self.held.append(message)

    def force_release(self, message: Message, now_us: int) -> None:
        """Equal keys are released together, because a key equal to the threshold is never held."""
        self.bake(message.number, now_us)

    def forget(self, message: Message) -> None:
        """Only ``held`` records the message, so there is nothing to forget."""

    def release(self, message: Message, now_us: int) -> None:
        """Also records which messages are at the threshold."""
        super().release(message, now_us)
        self.identities_at_threshold.add(self.identity_of(message))

    def raise_threshold(self, number: int, now_us: int) -> None:
        if self.threshold is None or number > self.threshold:
            self.identities_at_threshold.clear()
        super().raise_threshold(number, now_us)

    def published_threshold(self, clock_us: int) -> int | None:
        """A claim also sets the threshold: no message at or below its key is still held."""
        released = super().published_threshold(clock_us)
        marks = [mark for mark in (released, self.claimed_up_to) if mark is not None]
        return max(marks, default=None)

    def pending_verdict(self, clock_us: int) -> Verdict:
        """Held messages bake."""
        return Verdict("pending", "baking", None)
