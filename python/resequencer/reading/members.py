"""Decides by its name whether a member of an archive is read."""

import re
from pathlib import PurePosixPath
from typing import Literal

from resequencer.globs import choices_of, matches

UNFINISHED = re.compile(
    r"\.(?:partial|part|filepart|tmp|temp|crdownload|download|uploading|inprogress|_COPYING_)$", re.IGNORECASE
)
# Operating systems, Office and Spark add these. They hold no records.
_CLUTTER = re.compile(r"\.|~\$|_(?:_MACOSX|SUCCESS|(?:common_|spark_)?metadata|(?:started|committed)_\d+)$")

Choice = Literal["read", "ignored", "hidden_member", "unfinished_member"]
"""The last two are reasons of the macro `warn_of_unread_files`."""


def choice_for(path: PurePosixPath, member_filter: str) -> Choice:
    """Return what happens to a member. A filter that spells out a hidden or unfinished name selects it."""
    names = [name for name in path.parts if name not in ("/", "..")]
    choices = [_choice(names or [""], glob.split("/")) for glob in choices_of(member_filter)]
    return min(choices, key=lambda choice: (choice != "read", choice == "ignored"))


def _choice(names: list[str], globs: list[str]) -> Choice:
    """The globs apply to the last names of the path."""
    globs = ["*"] * (len(names) - len(globs)) + globs
    if len(globs) > len(names) or not all(map(matches, names, globs, strict=False)):
        return "ignored"
    unasked = [name for name, glob in zip(names, globs, strict=True) if name[:1] != glob[:1]]
    if any(map(_CLUTTER.match, unasked)):
        return "ignored"
    if any(name.startswith("_") for name in unasked):
        return "hidden_member"
    return (
        "unfinished_member" if UNFINISHED.search(names[-1]) and not UNFINISHED.search(globs[-1]) else "read"
    )
