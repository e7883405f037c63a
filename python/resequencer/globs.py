"""Hadoop's globs, as landing paths use them, on the local disk."""

import os
import re
from pathlib import Path

from wcmatch.fnmatch import CASE, DOTMATCH, fnmatch

_BRACES = re.compile(r"(?<!\\)\{((?:[^{}\\]|\\.)*)\}")


def choices_of(pattern: str) -> list[str]:
    """The globs without braces that together match a Hadoop glob. wcmatch would not read `{a}` as `a`."""
    if not (braces := _BRACES.search(pattern)):
        return [pattern]
    before, after = pattern[: braces.start()], pattern[braces.end() :]
    return [one for choice in re.split(r"(?<!\\),", braces[1]) for one in choices_of(before + choice + after)]


def matches(name: str, glob: str) -> bool:
    """Whether one name of a path matches a glob without braces."""
    return fnmatch(name, glob, flags=CASE | DOTMATCH)


def covers(pattern: str, file: Path) -> bool:
    """Whether a landing path matches a file or a folder above it. The file need not exist."""
    for choice in choices_of(re.sub("^file:/+", "/", pattern)):
        for normalize in (os.path.abspath, os.path.realpath):
            wanted, parts = Path(normalize(choice)).parts, Path(normalize(file)).parts
            pairs = zip(parts, wanted, strict=False)
            if len(parts) >= len(wanted) and all(a == b or matches(a, b) for a, b in pairs):
                return True
    return False
