"""A file's content as a stream: its bytes, unpacked and decoded."""

from __future__ import annotations

import codecs
import io
import re
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from itertools import chain
from pathlib import Path
from typing import BinaryIO
from urllib.parse import unquote, urlsplit

from resequencer.reading.compression import Layer, compression_in, measure
from resequencer.reading.model import PROTOCOLS, Settings

CHUNK_SIZE = 1 << 16
_LEAST_LIMIT, LARGEST_RATIO = 1_000_000_000, 200
UNDECODED = re.compile("[\ud800-\udfff]")
"""Stands in a text for a byte that its encoding does not have."""

FRAMES = {
    b"\x04\x22\x4d\x18": "compressed with framed LZ4. Fix: compress it with gzip",
}
"""Hadoop's codecs of the same file endings find no data in these formats, and report no error."""
_NO_TEXT = {
    **FRAMES,
    b"\x1f\x8b": "compressed more than twice. Fix: compress it once",
    b"PK\x03\x04": "a zip archive inside another archive or compression. Fix: land it on its own",
    b"\xd0\xcf\x11\xe0": "an old or encrypted Excel or Office file. Fix: save it as CSV",
    b"\xfd7zXZ\0": "compressed with xz. Fix: compress it with gzip",
    b"7z\xbc\xaf": "a 7z archive. Fix: unpack it",
    b"PAR1\x15": "a Parquet file. Fix: set format: parquet",
    b"Obj\x01": "an Avro file. Fix: set format: avro",
}
# By the byte order mark, or by the zero bytes of two first characters. UTF-32 begins like UTF-16.
_ENCODINGS = {
    "utf-32-le": re.compile(rb"\xff\xfe\0\0"),
    "utf-32-be": re.compile(rb"\0\0\xfe\xff"),
    "utf-16-le": re.compile(rb"\xff\xfe|(?:[\t-~]\0){2}"),
    "utf-16-be": re.compile(rb"\xfe\xff|(?:\0[\t-~]){2}"),
}


class StorageError(Exception):
    """The storage does not hand out the bytes that were listed."""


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
        return self.max_unpacked_size or max(_LEAST_LIMIT, LARGEST_RATIO * self.size)

    @property
    def path(self) -> Path:
        """The path without scheme and host."""
        return Path(unquote(urlsplit(self.url).path))

    @contextmanager
    def opened(self) -> Iterator[BinaryIO]:
        """Open the whole file."""
        try:
            stream: BinaryIO = self.path.open("rb") if self.content is None else io.BytesIO(self.content)
        except OSError as error:
            raise StorageError(f"{self.url}: {error}") from error
        with stream:
            yield stream

    def chunks(self) -> Iterator[bytes]:
        """Yield the stored bytes."""
        with self.opened() as stream:
            listed = _Listed(stream, self)
            yield from iter(lambda: listed.read(CHUNK_SIZE), b"")

    def head(self) -> bytes:
        """Return the first stored bytes."""
        with self.opened() as stream:
            return _Listed(stream, self).read(16)

    @cached_property
    def layers(self) -> list[Layer]:
        """The file's compressions, from the outside."""
        compression = compression_of(self)
        if compression is None:
            return []
        outer = measure(compression, self.chunks, self.limit)
        # Firehose may compress what CloudWatch Logs has compressed already.
        if next(outer.unpack(self.chunks()), b"").startswith(b"\x1f\x8b"):
            return [outer, measure("gzip", lambda: outer.unpack(self.chunks()), self.limit)]
        return [outer]

    def checksum(self) -> int:
        """Return the CRC-32 of the stored bytes."""
        checksum = 0
        for chunk in self.chunks():
            checksum = zlib.crc32(chunk, checksum)
        return checksum


class _Listed(io.RawIOBase):
    """Ends at the listed size. Its errors are no OSError, which stands for broken compression."""

    def __init__(self, stream: BinaryIO, file: File) -> None:
        self._stream, self._url, self._left = stream, file.url, file.size

    def read(self, size: int = -1) -> bytes:
        wanted = self._left if size < 0 else min(size, self._left)
        try:
            chunk = self._stream.read(wanted)
        except OSError as error:
            raise StorageError(f"{self._url}: {error}") from error
        if len(chunk) < wanted:
            raise StorageError(f"{self._url} has become shorter")
        self._left -= wanted
        return chunk


def compression_of(file: File) -> str | None:
    """Return the name of the file's compression, or None."""
    return compression_in(file.head(), file.path.suffix)


def unpacked(file: File, twice: bool = False) -> Iterator[bytes]:
    """Yield the bytes without their compression. Raises BrokenFileError after all intact bytes."""
    chunks, layers = file.chunks(), file.layers[: 1 + twice]
    for layer in layers:
        chunks = layer.unpack(chunks)
    try:
        yield from chunks
    except (EOFError, OSError, zlib.error) as error:
        raise StorageError(f"{file.url} was replaced during the run. The next run reads it.") from error
    for layer in layers:
        if layer.fault:
            raise BrokenFileError(layer.fault)


def encoding_of(head: bytes, settings: Settings) -> str:
    """Return Python's name of the encoding: the option, else what the first bytes show, else UTF-8."""
    shown = next((name for name, start in _ENCODINGS.items() if start.match(head)), "utf-8")
    if settings.format in PROTOCOLS:
        return shown  # Each message is decoded again, by its own encoding.
    given = codecs.lookup(settings.option("encoding", "charset") or shown).name
    if given in ("utf-16", "utf-32"):
        return shown if shown.startswith(given) else f"{given}-be"
    return given


def decoded(file: File, settings: Settings) -> Iterator[str]:
    """Yield the text in chunks that are not empty, without a byte order mark."""
    return text_of(unpacked(file, twice=True), settings)


def text_of(chunks: Iterator[bytes], settings: Settings) -> Iterator[str]:
    """Decode unpacked bytes."""
    head = next(chunks, b"")
    while len(head) < 8 and (more := next(chunks, None)):
        head += more
    for magic, what in _NO_TEXT.items():
        if head.startswith(magic):
            raise BrokenFileError(f"it is {what}")
    encoding = encoding_of(head, settings)
    marked = next((name for name in ("utf-8", *_ENCODINGS) if head.startswith("\ufeff".encode(name))), "")
    if not encoding.startswith(marked):
        raise BrokenFileError(
            f"its byte order mark says {marked}, and options.encoding says {encoding}"
            ". Fix: remove the option, or save the file in that encoding"
        )
    decoder = codecs.getincrementaldecoder(encoding)("resequencer.keep")
    texts = filter(None, map(decoder.decode, chain([head], chunks)))
    if first := next(texts, "").removeprefix("\ufeff"):
        yield first
    yield from texts
    if rest := decoder.decode(b"", final=True):
        yield rest


def _keep_bytes(error: UnicodeError) -> tuple[str, int]:
    """Like `surrogateescape`, which refuses the bytes below 128 that wide encodings have."""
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
