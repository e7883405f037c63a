"""Hadoop's globs, as landing paths use them, on the local disk."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path

_BRACES = re.compile(r"(?<!\\)\{((?:[^{}\\]|\\.)*)\}")


def python_globs(pattern: str) -> Iterator[str]:
    """The patterns for `glob` and `fnmatch` that together match what a Hadoop glob matches."""
    if braces := _BRACES.search(pattern):
        for choice in re.split(r"(?<!\\),", braces[1]):
            yield from python_globs(pattern[: braces.start()] + choice + pattern[braces.end() :])
    else:
        yield re.sub(r"\\(.)", r"[\1]", pattern.replace("[^", "[!"))


def covers(pattern: str, file: Path) -> bool:
    """Whether a landing path matches a file or a folder above it. The file need not exist."""
    for choice in python_globs(re.sub("^file:/+", "/", pattern)):
        for normalize in (os.path.abspath, os.path.realpath):
            wanted, parts = Path(normalize(choice)).parts, Path(normalize(file)).parts
            pairs = zip(parts, wanted, strict=False)
            if len(parts) >= len(wanted) and all(a == b or fnmatchcase(a, b) for a, b in pairs):
                return True
    return False
