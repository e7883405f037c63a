"""Unpacks compressed data, and finds out how much of it can be trusted.

A member's checksum follows its data. So a reader first measures the intact part, and then reads only that.
"""

from __future__ import annotations

import bz2
import re
import zlib
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from resequencer.reading.snappy import FRAMED, OF_JAVA, snappy_blocks

_MAGIC = {
    "gzip": re.compile(rb"\x1f(?:\x8b|\Z)"),
    "bzip2": re.compile(rb"BZh[1-9](?:1AY&SY|\x17rE8P)"),
    "zstd": re.compile(rb"\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18"),
    "Snappy": re.compile(FRAMED + b"|" + OF_JAVA),
}
_PIECE_SIZE = 1 << 16


@dataclass(frozen=True)
class Layer:
    """One compression of a file."""

    compression: str
    intact_size: int
    """The unpacked bytes of all sound members, and of a last one that is only truncated."""
    fault: str | None

    def unpack(self, chunks: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the intact bytes. Raises OSError, EOFError or zlib.error if the data has changed."""
        left, pieces = self.intact_size, filter(None, _pieces(self.compression, chunks))
        while left and (piece := next(pieces, b"")[:left]):
            left -= len(piece)
            yield piece


def compression_in(head: bytes, ending: str = "") -> str | None:
    """Return the name of a compression or None, by the first bytes and the ending of the file's name."""
    # Hadoop's container has no signature.
    by_name = "Snappy" if ending.lower().endswith("snappy") else None
    return next((name for name, magic in _MAGIC.items() if magic.match(head)), by_name)


def measure(compression: str, chunks: Callable[[], Iterable[bytes]], limit: int) -> Layer:
    """Unpack all data once, to verify its checksums."""
    size = verified = 0
    try:
        for piece in _pieces(compression, chunks()):
            if piece is None:
                verified = size
            else:
                size += len(piece)
                if size > limit:
                    return Layer(compression, 0, too_large(limit))
    except (EOFError, OSError, zlib.error) as error:
        if isinstance(error, EOFError) and not (
            compression == "gzip" and _has_trailer(chunks(), size - verified)
        ):
            return Layer(compression, size, f"its {compression} data is truncated")
        return Layer(compression, verified, f"its {compression} data is corrupt")
    return Layer(compression, size, None)


def too_large(limit: int) -> str:
    """Return the fault of a file that unpacks to more than the limit."""
    fix = "raise resequencer__landing.max_unpacked_size, and land it under a new name"
    return f"it unpacks to more than {limit:,} bytes. Fix: {fix}"


def _has_trailer(chunks: Iterable[bytes], size: int) -> bool:
    """Whether gzip data ends with about this unpacked size. Then it is damaged, and not truncated."""
    tail = b""
    for chunk in chunks:
        tail = (tail + chunk)[-6:]
    # Some transfers append a line end.
    return any(_states_size(tail.removesuffix(end)[-4:], size) for end in (b"", b"\n", b"\r\n"))


def _states_size(tail: bytes, size: int) -> bool:
    stated = int.from_bytes(tail, "little")
    is_cut_in_trailer = tail[1:] == size.to_bytes(8, "little")[:3]
    # A small number is the size of a later member, or the zeros that a crash leaves. Zeros unpack to text.
    distance = min(stated, abs(stated - size % 2**32))
    return size > 0 and not is_cut_in_trailer and distance < max(1 << 20, size // 50)


def _pieces(compression: str, chunks: Iterable[bytes]) -> Iterator[bytes | None]:
    """Unpacked bytes, and None after each member whose checksum is right."""
    if compression == "Snappy":
        for block in snappy_blocks(chunks):
            yield from (block, None)
    elif compression == "zstd":
        from backports import zstd

        try:
            yield from _members(zstd.ZstdDecompressor, chunks)
        except zstd.ZstdError as error:
            raise OSError(str(error)) from error
    elif compression == "bzip2":
        yield from _members(bz2.BZ2Decompressor, chunks)
    else:
        yield from _members(lambda: zlib.decompressobj(31), chunks)


def _members(decompressor: Callable[[], Any], chunks: Iterable[bytes]) -> Iterator[bytes | None]:
    member: Any = None
    for data in chunks:
        # Zeros may pad a member.
        while member or (data := data.lstrip(b"\0")):
            member = member or decompressor()
            yield (piece := member.decompress(data, _PIECE_SIZE))
            data = member.unused_data if member.eof else getattr(member, "unconsumed_tail", b"")
            if member.eof:
                member = None
                yield None
            elif not piece and not data:
                break
    if member:
        raise EOFError
