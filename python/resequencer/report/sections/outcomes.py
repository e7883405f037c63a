"""What happened to the messages."""

from collections.abc import Mapping

from resequencer.report import pictures
from resequencer.report.exhibits import FOLDED_FROM, Column, Exhibit, Table, table_of
from resequencer.report.notes import not_built
from resequencer.report.pictures import DISPOSITIONS, MOST_REASONS
from resequencer.report.tables import Origin, Tables
from resequencer.report.words import count, every, percent, several, spaced

_IN_NO_BAR: Mapping[str, str] = {
    "not_known": "with an unknown arrival time",
    "far": "far before or after all others",
    "after_clock": "after the clock",
}
"""Reasons why messages are left out of the outcome chart."""


def outcomes_section(tables: Tables, origin: Origin) -> Exhibit:
    """The section on the outcomes of all messages so far."""
    heading = "What happened"
    if tables.outcomes is None:
        return Exhibit(heading, note=not_built("outcomes", origin))
    if not len(tables.outcomes):
        return Exhibit(heading, note="No message has arrived yet.")
    frame = tables.outcomes
    bucket = tables.bucket("outcomes")
    total = int(frame["message_count"].sum())
    by_disposition = frame.groupby("disposition")["message_count"].sum()
    shares = [
        f"{count(by_disposition[name])} {called} ({percent(by_disposition[name] / total)})"
        for name, (called, _) in DISPOSITIONS.items()
        if name in by_disposition
    ]
    texts = [f"Of {several(total, 'message')}: {', '.join(shares)}."]
    by_reason = frame.groupby(["disposition", "reason"], as_index=False)["message_count"].sum()
    by_reason["place"] = by_reason["disposition"].map(
        {name: place for place, name in enumerate(DISPOSITIONS)}
    )
    by_reason = by_reason.sort_values(["place", "message_count"], ascending=[True, False])
    by_reason["outcome"] = by_reason["disposition"].map(lambda name: DISPOSITIONS[name][0])
    by_reason["reason"] = by_reason["reason"].map(spaced)
    by_reason["share"] = by_reason["message_count"] / total
    columns: list[Column] = [
        ("outcome", "outcome", None),
        ("reason", "reason", None),
        ("message_count", "messages", count),
        ("share", "share", percent),
    ]
    found = [table_of("Messages by outcome and reason", by_reason, columns)]
    behind: list[Table] = []
    if frame["ruleset"].nunique() > 1:
        by_ruleset = frame.pivot_table(
            index="ruleset", columns="disposition", values="message_count", aggfunc="sum", fill_value=0
        )
        names = [name for name in DISPOSITIONS if name in by_ruleset.columns]
        by_ruleset = by_ruleset.reset_index().assign(ruleset=lambda one: one["ruleset"].replace("", "none"))
        written: list[Column] = [
            ("ruleset", "ruleset", None),
            *((name, DISPOSITIONS[name][0], count) for name in names),
        ]
        (found if len(by_ruleset) < FOLDED_FROM else behind).append(
            table_of("Messages by ruleset", by_ruleset, written)
        )
    name = every(bucket)
    if frame["bucket_start"].notna().any():
        width = name if " " in name else f"one {name}"
        texts.append(f"The bars count messages by arrival time. Each covers {width}.")
        by_time = frame.groupby("time")["message_count"].sum()
        apart = [
            f"{several(int(by_time[time]), 'message')} {why}"
            for time, why in _IN_NO_BAR.items()
            if time in by_time
        ]
        if apart:
            texts.append(f"Left out of the bars: {', '.join(apart)}.")
        texts.append(
            "A message that landed after the clock had passed its arrival time is counted at that clock."
        )
    else:
        texts.append("There is no chart, because the arrival times are unknown.")
    if len(by_reason) > MOST_REASONS:
        texts.append(f"The chart shows the {MOST_REASONS} most frequent outcomes with known times.")
    return Exhibit(heading, texts, picture=pictures.outcomes(frame, bucket), tables=found, behind=behind)
