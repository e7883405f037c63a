"""The gaps and the completeness of sequences."""

from datetime import timedelta

import pandas as pd

from resequencer.report import pictures
from resequencer.report.exhibits import Column, Exhibit, table_of
from resequencer.report.notes import not_built
from resequencer.report.pictures import CLASSES, STATUSES
from resequencer.report.tables import Origin
from resequencer.report.words import count, every, percent, spaced


def gaps_section(missing: pd.DataFrame | None, bucket: timedelta, origin: Origin) -> Exhibit:
    """The section on missing ranges over time."""
    heading = "Missing ranges over time"
    if missing is None:
        return Exhibit(heading, note=not_built("missing_ranges", origin))
    if not len(missing):
        return Exhibit(heading, note="Nothing is missing.")
    name = every(bucket)
    texts = [
        "The bars count gaps by when they were noticed. Each covers "
        f"{name if ' ' in name else f'one {name}'}. Open: still awaited. Skipped: given up after the bake "
        "time. Filled: the sender announced that the numbers will never come. Stood in: placeholders were "
        "released instead."
    ]
    missing = missing.assign(
        bucket_start=pd.to_datetime(missing["bucket_start"]),
        range_count=missing["range_count"].astype(float),
        missing_count=missing["missing_count"].astype(float),
    )
    statuses = [status for status in STATUSES if (missing["status"] == status).any()]
    by_ruleset = missing.groupby(["ruleset", "status"])[["range_count", "missing_count"]].sum().reset_index()
    by_ruleset["status"] = by_ruleset["status"].map(spaced)
    of_ruleset = table_of(
        "Gaps by ruleset",
        by_ruleset,
        [
            ("ruleset", "ruleset or order group", None),
            ("status", "status", None),
            ("range_count", "gaps", count),
            ("missing_count", "numbers missing", count),
        ],
    )
    dated = missing.dropna(subset=["bucket_start"])
    if not len(dated):
        return Exhibit(heading, texts, note="The detection times are unknown.", tables=[of_ruleset])
    if undated := float(missing["range_count"].sum() - dated["range_count"].sum()):
        texts.append(f"The detection time of {undated:,.0f} more is unknown.")
    counted = dated.pivot_table(
        index="bucket_start", columns="status", values="range_count", aggfunc="sum", fill_value=0.0
    )
    # Show periods without gaps as zero.
    places = pd.date_range(counted.index.min(), counted.index.max(), freq=bucket)
    counted = counted.reindex(index=places, columns=statuses, fill_value=0.0)
    sums = dated.groupby("bucket_start")["missing_count"].sum()
    frame = counted[counted.sum(axis=1) > 0].assign(missing_count=sums).rename_axis("begin").reset_index()
    written = "%Y-%m-%d %H:%M" if bucket < timedelta(days=1) else "%Y-%m-%d"
    frame["begin"] = [at.strftime(written) for at in frame["begin"]]
    columns: list[Column] = [
        ("begin", name if " " not in name else f"{name} from", None),
        *((status, STATUSES[status][0], count) for status in statuses),
        ("missing_count", "numbers missing", count),
    ]
    found = [table_of("Gaps by time", frame, columns), of_ruleset]
    return Exhibit(heading, texts, picture=pictures.gaps(counted, bucket), behind=found)


def completeness_section(
    completeness: pd.DataFrame | None, least: pd.DataFrame | None, origin: Origin
) -> Exhibit:
    """The section that counts sequences by completeness."""
    heading = "Sequences by completeness"
    if completeness is None:
        return Exhibit(heading, note=not_built("completeness", origin))
    if not len(completeness):
        return Exhibit(heading, note="There are no sequences yet.")
    texts = [
        "Completeness is the share of numbers received, from the first number to the last (or the highest "
        "received). Complete: the last number is known and nothing is missing. Nothing missing so far: the "
        "last number is not known yet. Not known: the keys are not consecutive, so gaps cannot be detected."
    ]
    counted = completeness.pivot_table(
        index="ruleset", columns="class", values="sequence_count", aggfunc="sum", fill_value=0
    ).reindex(columns=list(CLASSES), fill_value=0)
    totals = counted.sum()
    frame = counted.reset_index()
    if len(frame) > 1:
        frame = pd.concat([frame, totals.to_frame().T.assign(ruleset="all")], ignore_index=True)
    classes: list[Column] = [(name, called, count) for name, (called, _) in CLASSES.items()]
    found = [table_of("Sequences by ruleset", frame, [("ruleset", "ruleset or order group", None), *classes])]
    if least is not None and len(least):
        columns: list[Column] = [
            ("ruleset", "ruleset or order group", None),
            ("sequence_id", "sequence", None),
            ("epoch", "epoch", count),
            ("completeness", "completeness", percent),
            ("missing_count", "numbers missing", count),
        ]
        found.append(table_of("The least complete", least, columns))
    return Exhibit(heading, texts, picture=pictures.completeness(totals), behind=found)
