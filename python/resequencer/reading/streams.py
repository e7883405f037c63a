"""Offers chunks of bytes as a file, for libraries that read one."""

import io
from collections.abc import Iterable
from typing import IO, Any


def stream_of(chunks: Iterable[bytes]) -> IO[bytes]:
    """Return a stream that can only be read forwards."""
    return io.BufferedReader(_Chunks(chunks))


class _Chunks(io.RawIOBase):
    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks, self._rest = filter(None, chunks), memoryview(b"")

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        rest = self._rest or memoryview(next(self._chunks, b""))
        size = min(len(buffer), len(rest))
        buffer[:size], self._rest = rest[:size], rest[size:]
        return size
