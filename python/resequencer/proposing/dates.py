"""Finds the pattern of dates whose day and month could be confused, such as 31.01.2026."""

import re
from collections.abc import Sequence
from statistics import mode

_DATE = re.compile(
    r"(\d\d?)([./-])(\d\d?)\2\d{4}(?:(,? )\d\d?:\d\d(?::\d\d(?:\.\d{1,9})?)?( [AP]M)?)?", re.ASCII
)


def date_pattern(texts: Sequence[str], share: float) -> str | None:
    """Return Spark's pattern for at least this share of the texts, if they allow only one."""
    dates = [found for found in map(_DATE.fullmatch, texts) if found]
    if not dates:
        return None
    form = mode(map(_form, dates))
    dates = [found for found in dates if _form(found) == form]
    is_day_first, is_day_second = (any(12 < int(found[at]) < 32 for found in dates) for at in (1, 3))
    if len(dates) < share * len(texts) or is_day_first == is_day_second:
        return None
    separator, before_time, half_day = form
    date = separator.join(("d", "M", "yyyy") if is_day_first else ("M", "d", "yyyy"))
    time = "h:mm[:ss][.SSSSSSSSS] a" if half_day else "H:mm[:ss][.SSSSSSSSS]"
    if not any("." in found[0].partition(":")[2] for found in dates):
        time = time.replace("[.SSSSSSSSS]", "")
    return f"{date}{before_time}{time}" if before_time else date


def _form(date: re.Match[str]) -> tuple[str, str | None, bool]:
    """Its separator, the text before its time, and whether it has AM or PM."""
    return date[2], date[4], bool(date[5])
