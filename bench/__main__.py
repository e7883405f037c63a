"""Run the benchmarks, and write their table to bench/results. bench/README.md describes the rows."""

import argparse
import os
import tempfile
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from bench import (
    adapters,
    change_log,
    comparison,
    final_shapes,
    final_verdicts,
    growth,
    history,
    hl7,
    long_history,
    macro,
    many_keys,
    model_options,
    package,
    patches,
    peers,
    releases,
    report,
    rewriting,
    running_state,
    state,
)
from bench.lake import ROOT, Lake
from bench.measures import Measure

MILLION = 1_000_000
ROWS = [
    "peers", *final_verdicts.ROWS, *final_shapes.ROWS, *long_history.ROWS, *running_state.ROWS, "sort-key", "trade-off", "compare", "macro-growth", "macro-process", "state-relation", "state-loads", "state", "state-keys", "debezium", "first-build", "first-run",
    *releases.ROWS, "stream", "patches", "rewriting", "stock", "grow-single", *growth.ROWS,
    "history", "history-table", "history-acknowledged", "history-routed", "history-delta", "history-files", "hl7", "soak",
]  # fmt: skip
GROUPS = {
    "final": final_verdicts.QUICK_ROWS,
    "shapes": list(final_shapes.ROWS),
    "long": list(long_history.ROWS),
    "accumulate": [*running_state.ROWS, "long-accumulate"],
    "waits": list(releases.ROWS),
    "macro": ["peers"],
    "sort": ["peers"],
}


def main() -> None:
    """Run the selected benchmarks, or all of them."""
    arguments = _parser().parse_args()
    chosen = [row for name in arguments.only for row in GROUPS.get(name, [name])]
    folder, baseline = arguments.results.absolute(), arguments.baseline.absolute()
    os.chdir(ROOT)
    results = report.Results()
    if arguments.small_tables:
        adapters.tune_for_small_tables()
    with tempfile.TemporaryDirectory(prefix="resequencer_bench_") as name:
        lake = adapters.stock_lake(Path(name)) if arguments.stock else Lake(Path(name))
        for measure in _measure(lake, chosen, arguments.arrivals, arguments.rounds, baseline):
            results.add(folder, measure)
        if "soak" in chosen:
            results.soak = history.soak(lake, arguments.soak_runs)
            report.write(folder, results)
    print((folder / "bench.md").read_text())


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    add = parser.add_argument
    add("--only", nargs="+", choices=[*ROWS, *GROUPS], default=ROWS, metavar="ROW", help="%(choices)s")
    add("--arrivals", type=int, help="arrivals to generate; default: depends on the row")
    add("--rounds", type=int, default=3, help="measured rounds, which follow a warm-up in most rows")
    add(
        "--baseline",
        type=Path,
        default=ROOT,
        help="another checkout, for long-baseline, macro-process, debezium, state…, first-… and wait-…",
    )
    add("--stock", action="store_true", help="use stock dbt-spark, with a profile that only enables Delta")
    add(
        "--small-tables",
        action="store_true",
        help="with --stock: add the example's two settings for small tables",
    )
    add("--soak-runs", type=int, default=500, help="runs of row soak; its first hour deletes no data file")
    add("--results", type=Path, default=ROOT / "bench" / "results", help="folder for the results")
    return parser


def _measure(
    lake: Lake, chosen: list[str], arrivals: int | None, rounds: int, baseline: Path
) -> Iterator[Measure]:
    count, large_count = arrivals or MILLION, arrivals or 2 * MILLION
    rows: dict[str, Callable[[], Iterable[Measure]]] = {
        "peers": lambda: peers.against_peers(lake, count, rounds),
        "sort-key": lambda: model_options.sort_key(lake, count, rounds),
        "trade-off": lambda: model_options.trade_off(lake, count, rounds),
        "compare": lambda: comparison.against_deciding(lake, count, rounds),
        "macro-growth": lambda: macro.growth(lake, count, rounds),
        "macro-process": lambda: macro.whole_process(lake, rounds, baseline),
        "state-relation": lambda: state.of_relation(lake, count, rounds, baseline),
        "state-loads": lambda: [state.after_many_loads(lake, count, rounds, baseline)],
        "state": lambda: state.of_ruleset(lake, count, rounds, baseline),
        "debezium": lambda: change_log.mirror(lake, count, rounds, baseline),
        "state-keys": lambda: many_keys.growth(lake, arrivals or 5 * MILLION, rounds, baseline),
        "first-build": lambda: [package.first_build(lake.home, rounds, baseline)],
        "first-run": lambda: [releases.first_run(lake.home / "clone", rounds, baseline)],
        "stream": lambda: [peers.against_streaming(lake, rounds)],
        "patches": lambda: patches.gains(lake.home / "patches", rounds),
        "rewriting": lambda: rewriting.gains(lake, rounds),
        "stock": lambda: adapters.against_bundled(lake.home, count, rounds),
        "grow-single": lambda: [growth.one_sequence(lake, large_count, rounds)],
        "history": lambda: [history.after_history(lake, large_count, rounds)],
        "history-table": lambda: [history.after_history(lake, arrivals or 10 * MILLION, rounds, times=10)],
        "history-acknowledged": lambda: [history.after_history(lake, large_count, rounds, acknowledged=True)],
        "history-routed": lambda: [history.after_routed(lake, count, rounds)],
        "history-delta": lambda: [history.after_many_commits(lake, rounds)],
        "history-files": lambda: [history.after_many_files(lake, 50_000, rounds)],
        "hl7": lambda: [hl7.growth(lake, arrivals or 200_000, rounds)],
    }
    for row, measure in rows.items():
        if row in chosen:
            yield from measure()
    yield from final_verdicts.FinalVerdicts(lake, chosen, count, rounds).measure()
    yield from final_shapes.tenfold(lake, chosen)
    yield from running_state.first_builds(lake, chosen, count, rounds)
    yield from long_history.LongHistory(lake, count, rounds, baseline).measure(chosen)
    for row in growth.ROWS:
        if row in chosen:
            yield growth.growth(lake, row, arrivals or 200_000, rounds)
    # The waiting times share one warm Spark for each checkout.
    if waits := [row for row in releases.ROWS if row in chosen]:
        yield from releases.against_release(lake, waits, count, rounds, baseline)


if __name__ == "__main__":
    main()
