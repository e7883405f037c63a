"""The texts in a file: the members of a zip or tar archive, a workbook's first sheet, or the file itself."""

from __future__ import annotations

import tarfile
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from itertools import chain
from pathlib import PurePosixPath
from typing import IO
from urllib.parse import quote

from resequencer.reading.compression import compression_in, too_large
from resequencer.reading.content import (
    CHUNK_SIZE,
    LARGEST_RATIO,
    BrokenFileError,
    File,
    StorageError,
    decoded,
    text_of,
    unpacked,
)
from resequencer.reading.members import choice_for
from resequencer.reading.model import Settings
from resequencer.reading.streams import stream_of
from resequencer.reading.workbooks import first_sheet

Text = tuple[str, Iterator[str]]
"""A member's name and its text. The name is empty for a file that is no archive."""
Skipped = list[tuple[str, str]]
"""The reason and the name of each member or sheet that is not read, although it may have records."""
_Member = tuple[str, int, Iterator[bytes]]

_SHEET = "first sheet"
_ZIP = (b"PK\x03\x04", b"PK\x05\x06")
_LARGEST_PACKED_MEMBER = 1 << 27


def is_archive(file: File) -> bool:
    """Whether the file is a zip or tar archive, or a workbook."""
    if file.head().startswith(_ZIP):
        return True
    with suppress(BrokenFileError):
        return _is_tar(stream_of(unpacked(file, twice=True)).read(tarfile.BLOCKSIZE))
    return False


def texts_of(file: File, settings: Settings, skipped: Skipped | None = None) -> Iterator[Text]:
    """Yield each text, and add to `skipped`. Read a text before asking for the next.

    Raises:
        BrokenFileError: the file is damaged. The texts raise it too.
    """
    skipped = [] if skipped is None else skipped
    if not is_archive(file):
        yield "", decoded(file, settings)
    elif not _is_workbook(file):
        yield from _member_texts(file, settings, skipped)
    elif not settings.earlier_filters:
        yield _SHEET, _sheet(file, settings, partial(_skip_sheet, skipped, ""))


def _member_texts(file: File, settings: Settings, skipped: Skipped) -> Iterator[Text]:
    budget = _Budget(file.limit)
    for name, size, chunks in (_zip_members if file.head().startswith(_ZIP) else _tar_members)(file):
        path = PurePosixPath(name.replace("\\", "/"))
        if not size or any(choice_for(path, glob) == "read" for glob in settings.earlier_filters):
            continue
        name, choice = str(path).encode(errors="replace").decode(), choice_for(path, settings.member_filter)
        if choice == "read":
            on_unread = partial(_skip_sheet, skipped, f"{name}/")
            yield name, _member_text(path.suffix, size, chunks, settings, budget, on_unread)
        elif choice != "ignored":
            skipped.append((choice, name))


def _skip_sheet(skipped: Skipped, workbook: str, sheet: str) -> None:
    skipped.append(("further_sheet", workbook + sheet))


class _Budget:
    """All members of an archive share one limit. A member beyond it fails alone."""

    def __init__(self, limit: int) -> None:
        self.limit = self.left = limit
        self.has_overflowed = False

    def spend(self, size: int) -> None:
        if size > self.left:
            raise BrokenFileError(too_large(self.limit))
        self.left -= size


def _member_text(
    ending: str,
    size: int,
    chunks: Iterator[bytes],
    settings: Settings,
    budget: _Budget,
    on_unread: Callable[[str], None],
) -> Iterator[str]:
    budget.spend(size)
    head = next(chunks, b"")
    chunks = chain([head], chunks)
    if compression_in(head, ending) or head.startswith(_ZIP):
        # These are read twice, first for their checksums, so their packed bytes are held in memory.
        if size > _LARGEST_PACKED_MEMBER:
            raise BrokenFileError("it is compressed, and larger than 128 MiB. Fix: land it on its own")
        # Measuring a member up to the limit takes long. So later members get only the usual ratio.
        limit = min(budget.limit, LARGEST_RATIO * size) if budget.has_overflowed else budget.limit
        inner = File(f"file:/member{quote(ending, errors='replace')}", size, b"".join(chunks), limit)
        if _is_workbook(inner):
            yield from _sheet(inner, settings, on_unread)
            return
        for layer in inner.layers:
            budget.has_overflowed |= layer.fault == too_large(limit) or layer.intact_size > budget.left
            budget.spend(layer.intact_size)
        chunks = unpacked(inner, twice=True)
        head = next(chunks, b"")
        chunks = chain([head], chunks)
    if _is_tar(head):
        raise BrokenFileError("it is a tar archive inside another archive. Fix: land it on its own")
    yield from text_of(chunks, settings)


def _is_tar(head: bytes) -> bool:
    try:
        tarfile.TarInfo.frombuf(head[: tarfile.BLOCKSIZE], "utf-8", "replace")
    except tarfile.HeaderError:
        return head[257:265] in (tarfile.POSIX_MAGIC, tarfile.GNU_MAGIC)
    return True


class _StrictHeader(tarfile.TarInfo):
    """tarfile takes a damaged header for padding, or for the end of the archive."""

    @classmethod
    def fromtarfile(cls, archive: tarfile.TarFile) -> _StrictHeader:
        try:
            return super().fromtarfile(archive)
        except tarfile.HeaderError as error:
            if type(error).__name__ in ("EOFHeaderError", "EmptyHeaderError"):
                raise
            raise tarfile.ReadError(str(error)) from error


def _tar_members(file: File) -> Iterator[_Member]:
    stream = stream_of(unpacked(file, twice=True))
    with (
        _reading("tar archive"),
        tarfile.open(fileobj=stream, mode="r|", tarinfo=_StrictHeader, ignore_zeros=True) as archive,
    ):
        end = 0
        for member in archive:
            end = archive.offset
            if member.size < 0:
                raise tarfile.ReadError("a size is negative")
            if member.isfile() and (content := archive.extractfile(member)):
                yield member.name, member.size, _chunks(content, "tar archive")
        if archive.offset == end:
            raise tarfile.ReadError("its end marker is missing")


def _zip_members(file: File) -> Iterator[_Member]:
    with _opened_zip(file) as archive:
        for member in archive.infolist():
            yield member.filename, member.file_size, _verified(archive, member)


def _verified(archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> Iterator[bytes]:
    """A member's checksum is compared at its end, so it is read twice."""
    if member.flag_bits & 1:
        raise BrokenFileError("it is encrypted. Fix: pack it without a password")
    with _reading("zip archive"):
        if sum(map(len, _chunks(archive.open(member), "zip archive"))) != member.file_size:
            raise zipfile.BadZipFile("a size is wrong")
        yield from _chunks(archive.open(member), "zip archive")


@contextmanager
def _opened_zip(file: File) -> Iterator[zipfile.ZipFile]:
    with file.opened() as stream, _reading("zip archive"), zipfile.ZipFile(stream) as archive:
        yield archive


def _is_workbook(file: File) -> bool:
    if not file.head().startswith(_ZIP):
        return False
    with _opened_zip(file) as archive:
        return "xl/workbook.xml" in archive.namelist()


def _sheet(file: File, settings: Settings, on_unread: Callable[[str], None]) -> Iterator[str]:
    if settings.format == "json":
        raise BrokenFileError("it is an Excel workbook. Fix: set format: csv")
    with _opened_zip(file) as archive:
        if sum(member.file_size for member in archive.infolist()) > file.limit:
            raise BrokenFileError(too_large(file.limit))
        if damaged := archive.testzip():
            raise zipfile.BadZipFile(f"{damaged} is damaged")
    with file.opened() as stream, _reading("workbook"):
        yield from first_sheet(stream, settings, on_unread)


def _chunks(stream: IO[bytes], what: str) -> Iterator[bytes]:
    with _reading(what), stream:
        yield from iter(partial(stream.read, CHUNK_SIZE), b"")


@contextmanager
def _reading(what: str) -> Iterator[None]:
    """The libraries raise errors of many types for damaged data."""
    try:
        yield
    except (BrokenFileError, StorageError):
        raise
    except Exception as error:
        raise BrokenFileError(
            f"the {what} is truncated, corrupt or of an unknown kind ({str(error)[:200]})"
        ) from error
