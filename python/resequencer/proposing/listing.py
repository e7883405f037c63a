"""Lists the files that a run would read, by the rules of the macro `landing_listing`."""

import os
import re
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from resequencer.proposing.model import ProposalError
from resequencer.proposing.tables import METADATA, DeltaTable, delta_table
from resequencer.reading.content import File
from resequencer.reading.members import UNFINISHED

MAX_LISTED = 20_000
_SKIPPED = re.compile(rf"^(?:[_.]|~\$)|{UNFINISHED.pattern}", re.IGNORECASE)


@dataclass(frozen=True)
class Listing:
    """The files to read, in order of path."""

    files: list[File]
    is_recursive: bool = False
    """All files are in plain subfolders, so a run needs `recursiveFileLookup`."""
    has_unread: bool = False
    """Plain subfolders have further files."""
    table: DeltaTable | None = None


def listing_of(path: Path) -> Listing:
    """Return the files of a folder, or the file itself."""
    if not path.exists():
        raise ProposalError(f"{path} does not exist. Give a folder, a file or an s3:// address.")
    if not path.is_dir():
        if not path.is_file() or not path.stat().st_size:
            raise ProposalError(f"{path} is empty.")
        if path.name.startswith(("_", ".")):
            raise ProposalError(f"{path} is hidden, because its name starts with {path.name[0]}. Rename it.")
        return Listing([File(path.as_uri(), path.stat().st_size)])
    metadata = (file for pattern in METADATA for file in path.glob(pattern))
    found = islice(_visible_files(path), MAX_LISTED)
    return listing_among(
        [File(file.as_uri(), file.stat().st_size) for file in found],
        path,
        [File(file.as_uri(), file.stat().st_size) for file in metadata],
    )


def is_visible(relative: Path) -> bool:
    """Return whether a file is neither hidden nor unfinished, by its path below the landing folder."""
    return not _SKIPPED.search(relative.name) and not any(part[0] in "_." for part in relative.parts)


def listing_among(visible: list[File], path: Path, metadata: Sequence[File]) -> Listing:
    """Return those of a folder's files that a run reads."""
    found = sorted(visible, key=lambda file: file.path)
    if table := delta_table(metadata, path):
        found = [file for file in found if file.path.suffix == ".parquet" and file.path not in table.removed]
    if not found:
        raise ProposalError(f"{path} has no files to read. Hidden, empty and unfinished files are ignored.")
    if table:
        return Listing(found, table=table)
    folders = {file: file.path.parts[len(path.parts) : -1] for file in found}
    depth = 1 if any(names and "=" in names[0] for names in folders.values()) else None
    read = [file for file, names in folders.items() if not names or "=" in "".join(names[:depth])]
    return Listing(read, has_unread=len(read) < len(found)) if read else Listing(found, is_recursive=True)


@contextmanager
def explaining_unread_files(listing: Listing) -> Iterator[None]:
    """Add to an error that the messages may be in a subfolder."""
    try:
        yield
    except ProposalError as error:
        if not listing.has_unread:
            raise
        raise ProposalError(
            *error.args,
            "Files in subfolders were not read. If the messages are in a subfolder, give its path.",
        ) from error


def _visible_files(root: Path) -> Iterator[Path]:
    """Upper folders come first, so that a large archive does not hide the files beside it."""
    waiting, seen = deque([root]), {root.resolve()}
    while waiting:
        with os.scandir(waiting.popleft()) as entries:
            for entry in entries:
                path = Path(entry)
                if entry.is_file() and not _SKIPPED.search(entry.name) and entry.stat().st_size:
                    yield path
                elif entry.is_dir() and entry.name[0] not in "_." and path.resolve() not in seen:
                    seen.add(path.resolve())
                    waiting.append(path)
