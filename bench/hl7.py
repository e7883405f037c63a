"""The cost of one large HL7 file, with the settings of the recipe."""

from collections.abc import Callable
from pathlib import Path

from bench.lake import Lake
from bench.measures import AS_OF, Measure, in_pairs
from resequencer.proposing import propose


def growth(lake: Lake, count: int, rounds: int) -> Measure:
    """hl7: a first run over `count` messages in one file, and over a tenth as many."""

    def first_run(size: int) -> Callable[[], float]:
        folder = lake.home / f"hl7_{size}"
        _write(folder / "feed-20260101T000000Z.hl7", size)
        proposal = propose(folder)
        settings = {"landing": proposal.landing, "columns": proposal.columns, "rulesets": proposal.rulesets}

        def run() -> float:
            lake.drop("hl7")
            lake.dbt("run", schema="hl7", project=None, as_of=AS_OF, lean=True, **settings)
            if (released := lake.spark.table("hl7.resequencer__released").count()) != size:
                raise SystemExit(f"{released:,} of {size:,} messages are released")
            return lake.elapsed()

        return run

    small = first_run(count // 10)
    small()
    pairs = in_pairs(first_run(count), small, rounds, warm_up=0)
    return Measure("hl7", f"{count:,} HL7 messages in one file", f"{count // 10:,}", pairs)


def _write(path: Path, count: int) -> None:
    """Two senders take turns. Only one of them fills MSH-13."""
    path.parent.mkdir()
    with path.open("w", encoding="latin-1", newline="") as file:
        for n in range(count):
            sender, number = ("LAB", n // 2 + 4711) if n % 2 else ("ADT", "")
            time = f"20251231{n // 36_000 % 24:02}{n // 600 % 60:02}{n // 10 % 60:02}.{n % 10}+0000"
            file.write(
                f"\x0bMSH|^~\\&|{sender}|CLINIC|LAKE||{time}||ORU^R01|{n}|P|2.5|{number}|||||8859/1\r"
                f"PID|||P{n}^^^&1.2.3||PRÜFER^ALEX\rOBR|1\rOBX|1|TX|||{'note ' * 20}\r\x1c\r"
            )
