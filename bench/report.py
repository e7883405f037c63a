"""The table and the plot of the benchmark results."""

from __future__ import annotations

import json
import statistics
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import matplotlib

matplotlib.use("Agg")
import matplotlib.pyplot as plt

from bench.measures import Measure


@dataclass
class Results:
    """The results of one `make bench`."""

    measures: list[Measure] = field(default_factory=list)
    soak: list[dict[str, Any]] = field(default_factory=list)

    def add(self, folder: Path, measure: Measure) -> None:
        """Add a measure, print its result, and write all results so far."""
        self.measures.append(measure)
        print(
            f"{measure.name}: {measure.ratio:.2f}, target {measure.target_text}: {measure.verdict}",
            flush=True,
        )
        write(folder, self)


def write(folder: Path, results: Results) -> None:
    """Write bench.md, bench.json and bench.svg, again after every measure."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "bench.md").write_text(table(results))
    measures = [asdict(m) | {"ratio": m.ratio, "verdict": m.verdict} for m in results.measures]
    figures = {"measures": measures, "soak": results.soak}
    (folder / "bench.json").write_text(json.dumps(figures, indent=2) + "\n")
    plot(folder / "bench.svg", results)


def table(results: Results) -> str:
    """One row per measure: medians, ratio, target, whether it is met, range of the ratios."""
    lines = [
        "| | measured | baseline | seconds | baseline seconds | ratio | target | | lowest–highest |",
        "|---|---|---|---|---|---|---|---|---|",
    ]
    for m in results.measures:
        ratios = [own / other for own, other in m.pairs]
        own, other = (statistics.median(pair[side] for pair in m.pairs) for side in (0, 1))
        lines.append(
            f"| {m.name} | {m.what} | {m.against} | {own:.1f} | {other:.1f} | {m.ratio:.2f} | {m.target_text} | {m.verdict} |"
            f" {min(ratios):.2f}–{max(ratios):.2f} |"
        )
    lines += [f"\n{m.name}: {m.note}" for m in results.measures if m.note]
    if results.soak:
        lines += ["", "| soak: runs | median seconds | median files |", "|---|---|---|"]
        tenth = max(len(results.soak) // 10, 1)
        for start in range(0, len(results.soak), tenth):
            runs = results.soak[start : start + tenth]
            seconds, files = (
                statistics.median(run[figure] for run in runs) for figure in ("seconds", "files")
            )
            lines.append(f"| {runs[0]['run']}–{runs[-1]['run']} | {seconds:.1f} | {files:.0f} |")
    return "\n".join(lines) + "\n"


def plot(path: Path, results: Results) -> None:
    """Plot the ratios against their targets, and the soak test if it ran."""
    figure, axes = plt.subplots(
        1,
        2 if results.soak else 1,
        figsize=(15 if results.soak else 10, max(3.6, 0.3 * len(results.measures))),
        squeeze=False,
    )
    ratios = axes[0][0]
    for row, m in enumerate(reversed(results.measures)):
        ratios.barh(row, m.ratio, color="#c8553d" if m.verdict == "missed" else "#4878a8", height=0.6)
        if m.target is not None:
            ratios.plot([m.target, m.target], [row - 0.4, row + 0.4], color="black", linewidth=2)
        ratios.text(m.ratio, row, f" {m.ratio:.2f}", va="center")
    names = [f"{m.name}: {m.what}" for m in reversed(results.measures)]
    ratios.set_yticks(range(len(names)), names)
    ratios.set_xlabel("ratio; black: target")
    ratios.spines[["top", "right"]].set_visible(False)
    if results.soak:
        soak = axes[0][1]
        runs = [r["run"] for r in results.soak]
        soak.plot(runs, [r["seconds"] for r in results.soak], color="#4878a8", linewidth=1)
        soak.set_xlabel("run")
        soak.set_ylabel("seconds", color="#4878a8")
        soak.set_ylim(bottom=0)
        files = soak.twinx()
        files.plot(runs, [r["files"] for r in results.soak], color="#c8553d", linewidth=1)
        files.set_ylabel("files on disk", color="#c8553d")
        files.set_ylim(bottom=0)
    figure.tight_layout()
    figure.savefig(path)
    plt.close(figure)
