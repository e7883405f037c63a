"""Unpacks Snappy's framed format, and Hadoop's and snappy-java's, which no library reads in full."""

from __future__ import annotations

from collections.abc import Iterator
from typing import IO

FRAMED, OF_JAVA = b"\xff\x06\0\0sNaPpY", b"\x82SNAPPY\0"
_LARGEST_BLOCK = 1 << 27


def snappy_blocks(stream: IO[bytes]) -> Iterator[bytes]:
    """Yield the unpacked blocks. Raises EOFError if the data is truncated, and OSError if it is corrupt."""
    from cramjam import DecompressionError, snappy

    container = b""

    def block(size: int) -> bytes:
        packed = _exactly(stream, size)
        if not packed or snappy.decompress_raw_len(packed) > _LARGEST_BLOCK:
            raise OSError("a block has a wrong size")
        return bytes(snappy.decompress_raw(packed))

    try:
        while start := stream.read(4):
            size = int.from_bytes(start + _exactly(stream, 4 - len(start)))
            container = container or start
            if container == FRAMED[:4]:
                frame = start + _exactly(stream, int.from_bytes(start[1:], "little"))
                # No writer uses the types that a reader may skip. A flipped bit must not hide a block.
                if 1 < frame[0] < 0xFE:
                    raise OSError("a frame has an unknown type")
                yield bytes(snappy.decompress(FRAMED + frame))
            elif start == OF_JAVA[:4]:
                _exactly(stream, 12)
            elif container == OF_JAVA[:4]:
                yield block(size)
            else:
                while size:
                    piece = block(int.from_bytes(_exactly(stream, 4)))
                    size -= len(piece)
                    if size < 0:
                        raise OSError("a block is longer than stated")
                    yield piece
    except DecompressionError as error:
        raise OSError(str(error)) from error


def _exactly(stream: IO[bytes], size: int) -> bytes:
    if size > _LARGEST_BLOCK:
        raise OSError("a block has a wrong size")
    data = stream.read(size)
    if len(data) < size:
        raise EOFError
    return data
