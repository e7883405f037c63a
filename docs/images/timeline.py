"""Draws timeline.png from the sequence `classic` in a ledger. CONTRIBUTING.md has the commands."""

import argparse
from pathlib import Path
from typing import NamedTuple

from deltalake import DeltaTable
from matplotlib.axes import Axes
from matplotlib.figure import Figure

BLUE, GREEN, AMBER, GREY = "#1f5fa8", "#2c7a47", "#f0c060", "#5f6875"


class Message(NamedTuple):
    """A released message. Times are minutes since the first arrival."""

    number: int
    arrived: float
    released: float


def released_messages(ledger: Path) -> list[Message]:
    """Return the released messages of the sequence, lowest number first."""
    rows = DeltaTable(ledger).to_pandas(filters=[("disposition", "=", "released")])
    rows = rows[rows.sequence_id == "classic"]
    start = rows.arrived_at.min()
    return sorted(
        Message(
            int(row.sequence_number),
            (row.arrived_at - start).total_seconds() / 60,
            (row.settled_at - start).total_seconds() / 60,
        )
        for row in rows.itertuples()
    )


def note(message: Message, previous: int) -> str:
    """Say why a message was released at its time. `previous` is the number released before it."""
    first, last = previous + 1, message.number - 1
    if first <= last:
        return f"bake time over: {first if first == last else f'{first}–{last}'} skipped"
    return f"follows {previous}" if message.released > message.arrived else "no wait"


def draw(axes: Axes, messages: list[Message]) -> None:
    """Draw one row per message."""
    numbers, arrived, released = zip(*messages, strict=True)
    rows = range(len(messages))
    arrivals = axes.scatter(arrived, rows, s=150, facecolor="white", edgecolor=BLUE, linewidth=2, zorder=3)
    waits = axes.hlines(rows, arrived, released, color=AMBER, linewidth=7)
    releases = axes.scatter(released, rows, s=45, marker="D", color=GREEN, zorder=4)
    for row, message, previous in zip(rows, messages, (0, *numbers), strict=False):
        axes.text(message.released + 0.35, row, note(message, previous), va="center", color=GREY)
    end = int(max(released))
    axes.set(xlim=(-0.5, end + 5), ylim=(len(messages) - 0.4, -0.6), xticks=range(end + 1))
    axes.set(xlabel="minutes since the first arrival", ylabel="sequence number")
    axes.set_yticks(rows, [str(number) for number in numbers])
    axes.grid(axis="x", color="#e8eaed")
    axes.set_axisbelow(True)
    axes.spines[["top", "right"]].set_visible(False)
    axes.legend([arrivals, waits, releases], ["arrives", "waits", "is released"], frameon=False)
    by_arrival = sorted(messages, key=lambda message: message.arrived)
    axes.set_title("Arrival order: " + ", ".join(str(message.number) for message in by_arrival), loc="left")


def main() -> None:
    """Write the picture next to this script."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ledger", type=Path, help="the folder of the Delta table resequencer__ledger")
    figure = Figure(figsize=(9, 4), layout="constrained")
    draw(figure.subplots(), released_messages(parser.parse_args().ledger))
    figure.savefig(Path(__file__).with_suffix(".png"), dpi=130)


if __name__ == "__main__":
    main()
