"""The limits of one record, apart from its size. Spark's JSON parser sets most of them."""

import json
import re
from collections.abc import Iterable, Iterator
from itertools import accumulate
from typing import Any

MAX_DEPTH = 990
MAX_FIELDS = 20_000
"""The most columns of a row, and the most keys of an object."""
MAX_TEXT_SIZE = 20_000_000
MAX_NAME_SIZE = 50_000
MAX_DIGITS = 1000
TOO_DEEP = f"the record is nested more than {MAX_DEPTH} levels deep, which Spark cannot read"
TOO_WIDE = f"it has more than {MAX_FIELDS:,} columns or keys"

_STRING = r'"(?>(?:[^"\\]++|\\.)*)"'
_NO_BRACKET = re.compile(rf'(?:[^"{{}}\[\]]++|{_STRING})+')
_LONG_NUMBER = re.compile(rf"(?<![0-9.])[0-9.]{{{MAX_DIGITS + 1}}}")


def exceeded_limit(record: str, value: Any) -> str | None:
    """Return the fault of a valid JSON record that exceeds a limit. `value` is the parsed record."""
    if len(record) <= MAX_DIGITS:
        return None
    if record.count("{") + record.count("[") > MAX_DEPTH and _depth(record) > MAX_DEPTH:
        return TOO_DEEP
    if _LONG_NUMBER.search(record) and _LONG_NUMBER.search(re.sub(_STRING, " ", record)):
        return f"the record has a number of more than {MAX_DIGITS:,} digits, which Spark cannot read"
    for one in _values_in(value) if len(record) > MAX_NAME_SIZE else ():
        if isinstance(one, dict) and len(one) > MAX_FIELDS:
            return f"the record cannot be read: {TOO_WIDE}"
        if isinstance(one, dict) and max(map(len, one), default=0) > MAX_NAME_SIZE:
            return f"the record has a name of more than {MAX_NAME_SIZE:,} characters, which Spark cannot read"
        if isinstance(one, str) and (fault := text_size_fault([one])):
            return fault
    return None


def is_within_limits(line: bytes) -> bool:
    """Whether a line of valid JSON exceeds no limit. Most lines need no parsing for that."""
    if len(line) <= MAX_DIGITS:
        return True
    text = line.decode()
    try:
        return exceeded_limit(text, json.loads(text) if len(text) > MAX_NAME_SIZE else None) is None
    except ValueError, RecursionError:
        return False


def text_size_fault(texts: Iterable[str]) -> str | None:
    """Return the fault of a record with these texts, if one is too long. Spark would read it as null."""
    if max(map(len, texts), default=0) <= MAX_TEXT_SIZE:
        return None
    return f"the record has a text of more than {MAX_TEXT_SIZE:,} characters, which Spark cannot read"


def _depth(record: str) -> int:
    return max(accumulate(1 if bracket in "{[" else -1 for bracket in _NO_BRACKET.sub("", record)), default=0)


def _values_in(value: Any) -> Iterator[Any]:
    waiting = [value]
    while waiting:
        yield (one := waiting.pop())
        if isinstance(one, dict | list):
            waiting.extend(one.values() if isinstance(one, dict) else one)
