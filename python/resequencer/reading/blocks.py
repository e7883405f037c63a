"""Unpacks the containers of Snappy and of Hadoop's LZ4. Hadoop takes a truncated one for whole."""

from collections.abc import Iterator
from typing import IO

FRAMED, OF_JAVA = b"\xff\x06\0\0sNaPpY", b"\x82SNAPPY\0"
_LARGEST_BLOCK = 1 << 27


def blocks_of(stream: IO[bytes], is_lz4: bool) -> Iterator[bytes]:
    """Yield the unpacked blocks. Raises EOFError if the data is truncated, and OSError if it is corrupt."""
    from cramjam import DecompressionError, lz4, snappy

    container = b""

    def block(size: int, most: int = _LARGEST_BLOCK) -> bytes:
        packed = _exactly(stream, size)
        if is_lz4:
            # No byte of LZ4 stands for more than 255.
            room = bytearray(min(most, 255 * size))
            return bytes(room[: lz4.decompress_block_into(packed, room, len(room))])
        if not packed or snappy.decompress_raw_len(packed) > most:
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
                    piece = block(int.from_bytes(_exactly(stream, 4)), min(size, _LARGEST_BLOCK))
                    size -= len(piece)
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
