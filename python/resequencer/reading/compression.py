"""Unpacks compressed data, and finds out how much of it can be trusted.

A checksum follows its data. So a reader first measures the intact part, and then reads only that.
"""

import bz2
import gzip
import re
import zlib
from collections.abc import Iterator
from functools import partial
from typing import IO

import pyarrow as pa

from resequencer.reading.blocks import FRAMED, OF_JAVA, blocks_of

CHUNK_SIZE = 1 << 16
DAMAGE = (EOFError, OSError, zlib.error, pa.ArrowException)
_MAGIC = {
    "gzip": re.compile(rb"\x1f(?:\x8b|\Z)"),
    "bzip2": re.compile(rb"BZh[1-9](?:1AY&SY|\x17rE8P)"),
    "zstd": re.compile(rb"\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18"),
    "LZ4_frame": re.compile(rb"\x04\x22\x4d\x18"),
    "Snappy": re.compile(FRAMED + b"|" + OF_JAVA),
}


def compression_in(head: bytes, ending: str = "") -> str | None:
    """Return the name of a compression or None, by the first bytes and the ending of the file's name."""
    # Hadoop's container has no signature.
    by_name = "Snappy" if ending.lower().endswith("snappy") else "LZ4" if ending.lower() == ".lz4" else None
    return next((name for name, magic in _MAGIC.items() if magic.match(head)), by_name)


def unpack(compression: str, stream: IO[bytes]) -> Iterator[bytes]:
    """Yield the unpacked bytes. Damaged data raises an error of `DAMAGE`."""
    if compression in ("Snappy", "LZ4"):
        return blocks_of(stream, is_lz4=compression == "LZ4")
    if compression == "gzip":
        return iter(partial(gzip.GzipFile(fileobj=stream).read1, CHUNK_SIZE), b"")
    if compression in ("zstd", "LZ4_frame"):
        return iter(partial(pa.CompressedInputStream(stream, compression).read, CHUNK_SIZE), b"")
    return _bzip2_streams(stream)


def _bzip2_streams(stream: IO[bytes]) -> Iterator[bytes]:
    """`bz2.open` ends in silence at a damaged later stream, and Arrow fails at an empty one."""
    data = b""
    while data := data or stream.read(CHUNK_SIZE):
        member = bz2.BZ2Decompressor()
        while not member.eof:
            if member.needs_input and not (data := data or stream.read(CHUNK_SIZE)):
                raise EOFError
            yield member.decompress(data, CHUNK_SIZE)
            data = member.unused_data


def measure(compression: str, unpacked: Iterator[bytes], tail: bytes, limit: int) -> tuple[int, str | None]:
    """Return the number of intact bytes, and the fault. `tail` is the end of the packed data."""
    size = 0
    try:
        for chunk in unpacked:
            size += len(chunk)
            if size > limit:
                return 0, too_large(limit)
    except DAMAGE as error:
        if str(error).startswith("Not a gzipped file"):
            return size, "other bytes follow its gzip data"
        if "requires too much memory" in str(error):
            return 0, "its zstd window is larger than 128 MiB. Fix: compress it without --long"
        if isinstance(error, EOFError) and not (compression == "gzip" and _has_trailer(tail, size)):
            return size, f"its {compression} data is truncated"
        return 0, f"its {compression} data is corrupt or truncated"
    return size, None


def too_large(limit: int) -> str:
    """Return the fault of a file that unpacks to more than the limit."""
    fix = "raise resequencer__landing.max_unpacked_size, and land it under a new name"
    return f"it unpacks to more than {limit:,} bytes. Fix: {fix}"


def _has_trailer(tail: bytes, size: int) -> bool:
    """Whether gzip data ends with a possible size, or with zeros. Then it is damaged, and not truncated."""
    # Some transfers append a line end.
    stated = (int.from_bytes(tail.removesuffix(end)[-4:], "little") for end in (b"", b"\n", b"\r\n"))
    return min(stated) < size + max(1 << 20, size // 50)
