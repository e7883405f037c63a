"""``reopen``: a closed sequence starts a new epoch."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from .buffer import Buffer, Landed
from .contract import Arrival, Drop, Snapshot, Verdict


@dataclass
class EpochBuffer:
    """One buffer per epoch. The first message to arrive after an epoch has closed opens the next one.

    Timers due at an arrival fire first, and may close the epoch. A message opens no epoch if its key or its
    declared last number would be rejected there. The closed epoch rejects it instead.
    """

    new_buffer: Callable[[], Buffer]
    epochs: list[Buffer] = field(default_factory=list)
    epoch_of: dict[int, int] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.epochs.append(self.new_buffer())

    def accept(self, landed: Landed) -> None:
        newest = self.epochs[-1]
        newest.fire_timers(landed.effective_us)
        if newest.closed_at_us(landed.effective_us) is not None and self.can_reopen(landed):
            newest = self.new_buffer()
            newest.numbering = newest.numbering.after(self.epochs[-1].numbering)
            self.epochs.append(newest)
        self.epoch_of[landed.position] = len(self.epochs)
        newest.accept(landed)

    def can_reopen(self, landed: Landed) -> bool:
        """Whether an empty buffer would accept both the message's key and its declared last number."""
        empty = self.new_buffer()
        assert isinstance(landed.arrival, Arrival)
        message = empty.message_of(landed)
        declared = empty.declared_lasts(message)
        return (
            empty.rejection(message) is None
            and len(declared) < 2
            and all(empty.reach(message) <= last for last in declared)
        )

    def drop(self, drop: Drop, now_us: int) -> bool:
        """Only the newest epoch can hold messages."""
        return self.epochs[-1].drop(drop, now_us)

    def fire_timers(self, until_us: int) -> None:
        self.epochs[-1].fire_timers(until_us)

    def enforce_session_size(self, now_us: int) -> None:
        """Nothing to do: there is always room."""

    def snapshot(self, clock_us: int, landed: Iterable[Landed]) -> Snapshot:
        """The newest epoch's snapshot, with all verdicts and the earlier snapshots.

        Release positions continue across epochs.
        """
        landed = list(landed)
        verdicts = [Verdict("pending", "after_clock", None) for _ in landed]
        numbers: list[int | None] = [None for _ in landed]
        snapshots: list[Snapshot] = []
        before = 0
        for epoch, buffer in enumerate(self.epochs, start=1):
            places = [place for place, one in enumerate(landed) if self.epoch_of.get(one.position) == epoch]
            snapshots.append(buffer.snapshot(clock_us, [landed[place] for place in places]))
            for place, verdict, number in zip(
                places, snapshots[-1].verdicts, snapshots[-1].numbers, strict=True
            ):
                position = verdict.release_position
                verdicts[place] = replace(
                    verdict, release_position=None if position is None else before + position
                )
                numbers[place] = number
            before += len(buffer.releases)
        return replace(
            snapshots[-1],
            verdicts=tuple(verdicts),
            numbers=tuple(numbers),
            epochs=tuple(self.epoch_of.get(one.position) for one in landed),
            earlier=tuple(snapshots[:-1]),
        )
