"""Recognizes numbers and times in text. docs/reference/values.md has the forms that a run accepts."""

import re
from decimal import Decimal

_NUMBER = re.compile(r"\s*[+-]?[0-9]{1,30}(?:\.[0-9]*)?(?:[eE][+-]?[0-9]{1,2})?\s*")
_MONTH = r"(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?"
_DAY = r"(?:0?[1-9]|[12]\d|3[01])(?:st|nd|rd|th|\.)?"
_DATES = (
    rf"\d{{4}}[-/.](?:0?[1-9]|1[0-2])[-/.]{_DAY}",
    r"(?:19|20|21)\d\d(?:0[1-9]|1[0-2])[0-3]\d",
    rf"{_DAY}[ /-]{_MONTH},?[ /-]\d{{4}}",
    rf"{_MONTH} +{_DAY},? (?:\d+:.* )?\d{{4}}",
)
_TIME = re.compile(
    rf"(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? *)?(?:{'|'.join(_DATES)})"
    r"(?:(?:t\d|(?:,? +(?:at )?|[:-])\d\d?:\d).{0,60})?",
    re.IGNORECASE | re.ASCII,
)
_REFUSED_ZONE = re.compile(r"[^+]*:[\d.]+ ?(?:[AP]M )?(?:ACT|ART|ECT|[ABCINPS]ST|[CEW]EST|[CEMP]DT)")
_EPOCH_UNITS = {"seconds": 1, "milliseconds": 10**3, "microseconds": 10**6, "nanoseconds": 10**9}
_YEAR_2000, _YEAR_2100 = 946_684_800, 4_102_444_800


def number_of(text: str) -> Decimal | None:
    """Parse a text as a number."""
    return Decimal(text) if _NUMBER.fullmatch(text) else None


def whole_number(text: str) -> int | None:
    """Parse a text as a 64-bit integer."""
    number = number_of(text)
    return int(number) if number is not None and abs(number) < 2**63 and number == int(number) else None


def is_time(text: str) -> bool:
    """Return whether a text has the form of a time that a run reads."""
    return bool(_TIME.fullmatch(text.strip())) and not _REFUSED_ZONE.fullmatch(text.strip())


def time_unit(text: str) -> str | None:
    """Return `text` for a written time, or the unit in which a number is a time in this century."""
    if is_time(text):
        return "text"
    number = number_of(text) or 0
    return next((unit for unit, per in _EPOCH_UNITS.items() if _YEAR_2000 <= number / per < _YEAR_2100), None)
