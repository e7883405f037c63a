"""The texts in a file: the members of a zip or tar archive, a workbook's first sheet, or the file itself."""

import tarfile
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from itertools import chain
from pathlib import PurePosixPath
from typing import IO

from resequencer.reading.compression import CHUNK_SIZE, too_large
from resequencer.reading.content import BrokenFileError, File, StorageError, text_of, unpacked
from resequencer.reading.members import choice_for
from resequencer.reading.model import Settings
from resequencer.reading.streams import stream_of
from resequencer.reading.workbooks import first_sheet

Text = tuple[str, Iterator[str]]
"""A member's name and its text. The name is empty for a file that is no archive."""
Skipped = list[tuple[str, str]]
"""The reason and the name of each member or sheet that is not read, although it may have records."""
_Member = tuple[str, int, Iterator[bytes]]

_ZIP = (b"PK\x03\x04", b"PK\x05\x06")
_LONGEST_ZIP_END = 22 + (1 << 16)


def is_archive(file: File) -> bool:
    """Whether the file is a zip or tar archive, or a workbook."""
    with suppress(BrokenFileError):
        return file.head().startswith(_ZIP) or _is_tar(stream_of(unpacked(file)).read(tarfile.BLOCKSIZE))
    return False


def texts_of(file: File, settings: Settings, skipped: Skipped | None = None) -> Iterator[Text]:
    """Yield each text, and add to `skipped`. Read a text before asking for the next.

    Raises:
        BrokenFileError: the file is damaged. The texts raise it too.
    """
    skipped = [] if skipped is None else skipped
    if not is_archive(file):
        yield "", text_of(unpacked(file), settings)
    elif not file.head().startswith(_ZIP):
        yield from _member_texts(_tar_members(file), file.limit, settings, skipped)
    else:
        with file.opened() as stream, _reading("zip archive"), zipfile.ZipFile(stream) as archive:
            _check_is_alone(archive, file)
            if "xl/workbook.xml" not in archive.namelist():
                members = ((one.filename, one.file_size, _verified(archive, one)) for one in archive.filelist)
                yield from _member_texts(members, file.limit, settings, skipped)
            elif not settings.earlier_filters:
                yield "first sheet", _sheet(file, archive, settings, skipped)


def _check_is_alone(archive: zipfile.ZipFile, file: File) -> None:
    """zipfile reads only the last whole archive of a file, and ignores the bytes around it."""
    start = min((member.header_offset for member in archive.filelist), default=archive.start_dir)
    end = b"".join(file.chunks(file.size - _LONGEST_ZIP_END)).rpartition(_ZIP[1])[2]
    if start or _ZIP[0] in end:
        raise BrokenFileError("it has several zip archives. Fix: land each as its own file")


def _member_texts(
    members: Iterator[_Member], limit: int, settings: Settings, skipped: Skipped
) -> Iterator[Text]:
    total = 0
    for name, size, chunks in members:
        path = PurePosixPath(name.replace("\\", "/"))
        if not size or any(choice_for(path, glob) == "read" for glob in settings.earlier_filters):
            continue
        name, choice = str(path).encode(errors="replace").decode(), choice_for(path, settings.member_filter)
        if choice == "read":
            # The members share the limit. One that no longer fits fails alone.
            fits = total + size <= limit
            total += size if fits else 0
            yield name, text_of(_checked(chunks, None if fits else too_large(limit)), settings, path.suffix)
        elif choice != "ignored":
            skipped.append((choice, name))


def _checked(chunks: Iterator[bytes], fault: str | None) -> Iterator[bytes]:
    if fault:
        raise BrokenFileError(fault)
    if _is_tar(head := next(chunks, b"")):
        raise BrokenFileError("it is a tar archive inside another archive. Fix: land it on its own")
    yield from chain([head], chunks)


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
    stream = stream_of(unpacked(file))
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


def _verified(archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> Iterator[bytes]:
    """A member's checksum is compared at its end, so it is read twice."""
    if member.flag_bits & 1:
        raise BrokenFileError("it is encrypted. Fix: pack it without a password")
    with _reading("zip archive"):
        if sum(map(len, _chunks(archive.open(member), "zip archive"))) != member.file_size:
            raise zipfile.BadZipFile("a size is wrong")
        yield from _chunks(archive.open(member), "zip archive")


def _sheet(file: File, archive: zipfile.ZipFile, settings: Settings, skipped: Skipped) -> Iterator[str]:
    if settings.format == "json":
        raise BrokenFileError("it is an Excel workbook. Fix: set format: csv")
    if sum(member.file_size for member in archive.filelist) > file.limit:
        raise BrokenFileError(too_large(file.limit))
    with file.opened() as stream, _reading("workbook"):
        if damaged := archive.testzip():
            raise zipfile.BadZipFile(f"{damaged} is damaged")
        yield from first_sheet(stream, settings, lambda sheet: skipped.append(("further_sheet", sheet)))


def _chunks(stream: IO[bytes], what: str) -> Iterator[bytes]:
    with _reading(what), stream:
        yield from iter(partial(stream.read, CHUNK_SIZE), b"")


@contextmanager
def _reading(what: str) -> Iterator[None]:
    """The libraries raise errors of many types for damaged data."""
    try:
        yield
    except BrokenFileError, StorageError, ImportError:
        raise
    except Exception as error:
        raise BrokenFileError(
            f"the {what} is truncated, corrupt or of an unknown kind ({str(error)[:200]})"
        ) from error
