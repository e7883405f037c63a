"""Simulates a producer that obeys flow control, a channel that loses and reorders messages, and the buffer."""

from __future__ import annotations

import random
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Window:
    """The row of `resequencer__flow_control` for a sequence that counts from 1, computed from the formula."""

    next_expected: int
    window_end: int
    credits: int
    buffered: int
    missing: list[tuple[int, int]]


@dataclass
class Resequencer:
    """The buffer of one sequence. It releases only the next expected number."""

    session_size: int
    next_expected: int = 1
    highest_received: int = 0
    held: set[int] = field(default_factory=set)
    arrived: list[int] = field(default_factory=list)

    def run(self) -> Window:
        """Ingests the arrivals, releases the ready messages, and returns the send window."""
        self.held.update(number for number in self.arrived if number >= self.next_expected)
        self.highest_received = max([self.highest_received, *self.arrived])
        self.arrived.clear()
        while self.next_expected in self.held:
            self.held.remove(self.next_expected)
            self.next_expected += 1
        return self.window()

    def window(self) -> Window:
        end = self.next_expected + self.session_size - 1
        below, missing = self.next_expected - 1, []
        for number in sorted(self.held):
            if number > below + 1:
                missing.append((below + 1, number - 1))
            below = number
        return Window(self.next_expected, end, max(0, end - self.highest_received), len(self.held), missing)


@dataclass(frozen=True)
class Channel:
    """A channel loses, duplicates or delays each message."""

    loss: float
    repeats: float
    latency: int


@dataclass
class Producer:
    """Produces `rate` messages per tick, sends them up to `window_end`, and resends missing ones."""

    rate: int
    channel: Channel
    chance: random.Random
    window_end: int
    resends_after: int
    last_sent: int = 0
    ready: int = 0
    attempted: dict[int, int] = field(default_factory=dict)
    under_way: list[tuple[int, int]] = field(default_factory=list)

    def send(self, number: int, tick: int) -> None:
        self.attempted[number] = tick
        copies = 2 if self.chance.random() < self.channel.repeats else 1
        for _ in range(copies):
            if self.chance.random() >= self.channel.loss:
                self.under_way.append((tick + self.chance.randint(0, self.channel.latency), number))

    def work(self, tick: int) -> None:
        """One tick: sends the available messages that fit in the window."""
        self.ready += self.rate
        while self.last_sent < min(self.ready, self.window_end):
            self.last_sent += 1
            self.send(self.last_sent, tick)

    def apply_window(self, window: Window, tick: int) -> None:
        """After a run, updates the window and resends missing messages."""
        self.window_end = window.window_end
        for start, end in window.missing:
            for number in range(start, end + 1):
                if tick - self.attempted[number] >= self.resends_after:
                    self.send(number, tick)

    def deliver(self, tick: int) -> list[int]:
        """The numbers that arrive by this tick."""
        arriving = [number for due, number in self.under_way if due <= tick]
        self.under_way = [(due, number) for due, number in self.under_way if due > tick]
        return arriving


@dataclass(frozen=True)
class Outcome:
    """A simulation's counts of messages: held after each run, sent, and available to send."""

    held: list[int]
    sent: int
    ready: int


def simulate(
    *, session_size: int, rate: int, interval: int, channel: Channel, ticks: int, seed: int
) -> Outcome:
    """A run happens every `interval` ticks. The producer works every tick, and sees each run's result at once."""
    resequencer = Resequencer(session_size)
    producer = Producer(
        rate, channel, random.Random(seed), window_end=session_size, resends_after=channel.latency
    )
    held: list[int] = []
    for tick in range(1, ticks + 1):
        producer.work(tick)
        resequencer.arrived += producer.deliver(tick)
        if tick % interval == 0:
            window = resequencer.run()
            held.append(window.buffered)
            producer.apply_window(window, tick)
    return Outcome(held, producer.last_sent, producer.ready)
