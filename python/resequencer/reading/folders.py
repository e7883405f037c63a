"""Finds the entries of a local landing place that Hadoop cannot list, and a glob that avoids them."""

import os
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from urllib.parse import quote

from wcmatch.glob import glob

from resequencer.globs import choices_of
from resequencer.reading.content import UNDECODED

_HIDDEN = re.compile(r"[.]|_[^=]*$")


@dataclass
class Obstacles:
    """The entries that Spark's listing does not return. Paths are percent-encoded, as Spark's are."""

    forbidden: list[str] = field(default_factory=list)
    """Folders without permission. One of them fails the whole listing."""
    misnamed: list[str] = field(default_factory=list)
    """Names that are not UTF-8. Hadoop drops them in silence."""
    detour: str | None = None
    """If a folder is forbidden, a glob of everything else."""


def find_obstacles(folder: str, pattern: str) -> Obstacles:
    """Look below the matches of a Hadoop glob in a readable folder. An empty glob matches everything."""
    found = Obstacles()

    def listable(names: Iterable[str]) -> list[str]:
        """The fewest paths that cover all readable files under these names."""
        roots = []
        for name in names:
            path = f"{folder}/{name}"
            if _HIDDEN.match(name.rpartition("/")[2]):
                continue
            if UNDECODED.search(name):
                found.misnamed.append(f"file:{quote(os.fsencode(path))}")
            elif not os.path.isdir(path):  # noqa: PTH112 (Path.is_dir raises without permission)
                roots.append(name)
            elif not os.access(path, os.R_OK | os.X_OK):
                found.forbidden.append(f"file:{quote(path, safe='/+=')}")
            else:
                before = len(found.forbidden)
                below = listable(f"{name}/{entry}" for entry in _matches(path, "*"))
                roots += below if len(found.forbidden) > before else [name]
        return roots

    # Hadoop also lists the folders that the first parts of a glob match.
    pattern = pattern.rstrip("/") or "*"
    starts = {one[: slash.start()] for one in choices_of(pattern) for slash in re.finditer("/", one)}
    on_the_way = glob([f"{start}/" for start in starts], root_dir=folder, limit=0)
    closed = tuple(
        name for name in sorted(on_the_way) if not os.access(f"{folder}/{name[:-1]}", os.R_OK | os.X_OK)
    )
    matches = [name for name in _matches(folder, pattern) if not name.startswith(closed)]
    roots = listable([*(name[:-1] for name in closed), *matches])
    if found.forbidden:
        # Hadoop expands braces that hold a slash in a step of their own, which removes one level of escapes.
        depth = 3 if any("/" in root for root in roots) else 1
        choices = ",".join(_escaped(root, depth) for root in roots) or ".nothing"
        found.detour = f"file:{_escaped(folder, 1)}/{{{choices}}}"
    return found


def _matches(folder: str, pattern: str) -> list[str]:
    return sorted(glob(choices_of(pattern), root_dir=folder, limit=0))


def _escaped(name: str, depth: int) -> str:
    return re.sub(r"[\\{}*?,\[\]]", lambda sign: "\\" * depth + sign[0], name)
