"""A file's content as a stream: its bytes, unpacked and decoded."""

import codecs
import io
import re
import zlib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, reduce
from itertools import chain
from pathlib import Path
from typing import BinaryIO
from urllib.parse import unquote, urlsplit

from webencodings import Encoding, iter_decode

from resequencer.reading.compression import CHUNK_SIZE, DAMAGE, compression_in, measure, unpack
from resequencer.reading.model import PROTOCOLS, Settings
from resequencer.reading.streams import stream_of

UNDECODED = re.compile("[\ud800-\udfff]")
"""Stands in a text for a byte that its encoding does not have."""
_NO_TEXT = {
    b"PK\x03\x04": "a zip archive or workbook inside an archive or compression. Fix: land it on its own",
    b"\xd0\xcf\x11\xe0": "an old or encrypted Excel or Office file. Fix: save it as CSV",
    b"\xfd7zXZ\0": "compressed with xz. Fix: compress it with gzip",
    b"7z\xbc\xaf": "a 7z archive. Fix: unpack it",
    b"PAR1\x15": "a Parquet file. Fix: set format: parquet",
    b"Obj\x01": "an Avro file. Fix: set format: avro",
}
_WIDE = "it is UTF-32, or UTF-16 without a byte order mark. Fix: save it as UTF-8"
# Such a text has zeros between its first characters, or beside its first line end.
_LOOKS_WIDE = re.compile(r"(?:[^\0]\0){2}|(?:\0[^\0]){2}|[^\n]*(?:\0\n|\n\0(?!\0{3}))")


class StorageError(Exception):
    """The storage does not hand out the bytes that were listed. It is no OSError, which stands for damage."""


class BrokenFileError(Exception):
    """The content cannot be read from here on. The message names the cause."""


@dataclass(frozen=True)
class File:
    """A file as Spark has listed it. Bytes that were appended since then are not read."""

    url: str
    size: int
    content: bytes | None = None
    """The bytes of a file in remote storage, which Spark has fetched."""
    max_unpacked_size: int | None = None

    @property
    def limit(self) -> int:
        """The most bytes that the file may unpack to."""
        return self.max_unpacked_size or max(1_000_000_000, 200 * self.size)

    @property
    def path(self) -> Path:
        """The path without scheme and host."""
        return Path(unquote(urlsplit(self.url).path))

    def opened(self) -> BinaryIO:
        """Open the whole file."""
        try:
            return self.path.open("rb") if self.content is None else io.BytesIO(self.content)
        except OSError as error:
            raise StorageError(f"{self.url}: {error}") from error

    def chunks(self, start: int = 0) -> Iterator[bytes]:
        """Yield the stored bytes."""
        try:
            with self.opened() as stream:
                for at in range(stream.seek(max(0, start)), self.size, CHUNK_SIZE):
                    chunk = stream.read(wanted := min(CHUNK_SIZE, self.size - at))
                    if len(chunk) < wanted:
                        raise StorageError(f"{self.url} has become shorter")
                    yield chunk
        except OSError as error:
            raise StorageError(f"{self.url}: {error}") from error

    def head(self) -> bytes:
        """Return the first stored bytes."""
        return stream_of(self.chunks()).read(16)

    def checksum(self) -> int:
        """Return the CRC-32 of the stored bytes."""
        return reduce(lambda checksum, chunk: zlib.crc32(chunk, checksum), self.chunks(), 0)

    @cached_property
    def compression(self) -> str | None:
        """The name of the file's compression."""
        return compression_in(self.head(), self.path.suffix)

    @cached_property
    def intact(self) -> tuple[int, str | None]:
        """The number of unpacked bytes that can be trusted, and the fault."""
        if self.compression is None:
            return self.size, None
        return measure(self.compression, _unchecked(self), b"".join(self.chunks(self.size - 6)), self.limit)


def _unchecked(file: File) -> Iterator[bytes]:
    yield from unpack(file.compression, stream_of(file.chunks())) if file.compression else file.chunks()


def unpacked(file: File) -> Iterator[bytes]:
    """Yield the bytes without their compression. Raises BrokenFileError after all intact bytes."""
    (left, fault), chunks = file.intact, filter(None, _unchecked(file))
    try:
        while left and (chunk := next(chunks, b"")[:left]):
            left -= len(chunk)
            yield chunk
    except DAMAGE as error:
        raise StorageError(f"{file.url} was replaced during the run. The next run reads it.") from error
    if fault:
        raise BrokenFileError(fault)


def text_of(chunks: Iterator[bytes], settings: Settings, ending: str = "") -> Iterator[str]:
    """Yield the text in chunks that are not empty. A byte order mark decides, or else the option."""
    head = next(chunks, b"")
    while len(head) < 16 and (more := next(chunks, None)):
        head += more
    if compression_in(head, ending):
        raise BrokenFileError(
            "its text is compressed inside an archive or compression. Fix: pack it only once"
        )
    for magic, what in _NO_TEXT.items():
        if head.startswith(magic):
            raise BrokenFileError(f"it is {what}")
    # A protocol decodes each message again, by its own encoding.
    codec = codecs.lookup("utf-8" if settings.format in PROTOCOLS else settings.encoding)
    try:
        texts, _ = iter_decode(chain([head], chunks), Encoding(codec.name, codec), "resequencer.keep")
        first = next(texts, "")
    except UnicodeError as error:
        raise BrokenFileError(_WIDE) from error
    if _LOOKS_WIDE.match(first):
        raise BrokenFileError(_WIDE)
    yield from filter(None, chain([first], texts))


def _keep_bytes(error: UnicodeError) -> tuple[str, int]:
    """Like `surrogateescape`, which refuses the bytes below 128 that UTF-16 has."""
    assert isinstance(error, UnicodeDecodeError)
    return "".join(chr(0xDC80 | byte) for byte in error.object[error.start : error.end]), error.end


codecs.register_error("resequencer.keep", _keep_bytes)


def decoded_again(text: str, *encodings: str | None) -> str | None:
    """Return text that was read as UTF-8 in the first encoding that fits its bytes, or None."""
    data = text.encode(errors="surrogateescape")
    for encoding in filter(None, encodings):
        with suppress(UnicodeError, LookupError):
            return data.decode(encoding)
    return None
