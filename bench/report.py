"""The table of the benchmark results."""

import json
import statistics
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from bench.measures import Measure


@dataclass
class Results:
    """The results of one `make bench`."""

    measures: list[Measure] = field(default_factory=list)
    soak: list[dict[str, Any]] = field(default_factory=list)

    def add(self, folder: Path, measure: Measure) -> None:
        """Add a measure, print its result, and write all results so far."""
        self.measures.append(measure)
        print(f"{measure.name}: {measure.ratio:.2f}", flush=True)
        write(folder, self)


def write(folder: Path, results: Results) -> None:
    """Write bench.md and bench.json, again after every measure."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "bench.md").write_text(table(results))
    measures = [asdict(m) | {"ratio": m.ratio} for m in results.measures]
    figures = {"measures": measures, "soak": results.soak}
    (folder / "bench.json").write_text(json.dumps(figures, indent=2) + "\n")


def table(results: Results) -> str:
    """One row per measure: medians, ratio and the range of the ratios."""
    lines = [
        "| | measured | baseline | seconds | baseline seconds | ratio | lowest–highest |",
        "|---|---|---|---|---|---|---|",
    ]
    for m in results.measures:
        ratios = [own / other for own, other in m.pairs]
        own, other = (statistics.median(pair[side] for pair in m.pairs) for side in (0, 1))
        lines.append(
            f"| {m.name} | {m.what} | {m.against} | {own:.1f} | {other:.1f} | {m.ratio:.2f} |"
            f" {min(ratios):.2f}–{max(ratios):.2f} |"
        )
    if results.soak:
        lines += ["", "| soak: runs | median seconds | median files |", "|---|---|"]
        tenth = max(len(results.soak) // 10, 1)
        for start in range(0, len(results.soak), tenth):
            runs = results.soak[start : start + tenth]
            seconds, files = (
                statistics.median(run[figure] for run in runs) for figure in ("seconds", "files")
            )
            lines.append(f"| {runs[0]['run']}–{runs[-1]['run']} | {seconds:.1f} | {files:.0f} |")
    return "\n".join(lines) + "\n"
