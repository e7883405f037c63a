"""Finds the FIX messages that contain another header or trailer. Only BodyLength (9) shows where they end."""

import codecs
import re
from collections.abc import Iterable, Iterator
from typing import Literal

Kind = Literal["text", "message", "undecided", "overrun"]
"""BodyLength has framed a `message`. `undecided` is the rest of a file that may end inside one.

`overrun` has no text. The next message seems truncated, but its BodyLength may yet frame what follows it.
"""

_HEADER = re.compile(rb"8=FIXT?[.]\d[.]\d\x019=(\d{1,12})\x01")
_TRAILER = re.compile(rb"\x0110=\d{3}\x01")
_HEADER_OR_TRAILER = re.compile(_HEADER.pattern + b"|" + _TRAILER.pattern)
_LONGEST_HEADER = 32
# The fields of the type data in QuickFIX's dictionaries, up to the extension packs of FIX 5.0 SP2.
# The field before each has its length.
_DATA_TAGS = (
    89, 91, 96, 213, 349, 351, 353, 355, 357, 359, 361, 363, 365, 446, 619, 622, 1185, 1278, 1281, 1283,
    1398, 1402, 1404, 1469, 1527, 1579, 1621, 1665, 1697, 1734, 1872, 1875, 2073, 2075, 2112, 2180, 2288,
    2352, 2371, 2482, 2493, 2521, 2638, 2652, 2666, 2716, 2719, 2722, 2798, 2801, 2808, 2814, 40005, 40009,
    40979, 40981, 40983, 40985, 40987, 40989, 41084, 41102, 41108, 41257, 41321, 41325, 41459, 41477, 41483,
    41654, 41711, 41807, 41812, 41874, 41970, 42026, 42172, 42452, 42486, 42653, 42684, 42948, 42982,
)  # fmt: skip
_DATA_FIELD = rb"\x01\d{1,5}=(?P<size>\d{1,12})\x01(?:%b)=" % "|".join(map(str, _DATA_TAGS)).encode()
_LANDMARK = re.compile(_HEADER_OR_TRAILER.pattern + b"|" + _DATA_FIELD)
TRAILER_SIZE = len("10=000\x01")


def checksum_of(message: bytes) -> int:
    """The sum of all bytes before the field CheckSum (10), modulo 256."""
    return sum(message[:-TRAILER_SIZE]) % 256


def stated_checksum(message: bytes) -> int:
    """The value of the field CheckSum (10)."""
    return int(message[-4:-1])


class _Window:
    """The bytes that have been read and not handed out yet. `offset` is their place in the file."""

    def __init__(self, chunks: Iterable[str]) -> None:
        self._chunks = (chunk.encode(errors="surrogateescape") for chunk in chunks)
        self._decoder = codecs.getincrementaldecoder("utf-8")("surrogateescape")
        self.data, self.offset = bytearray(), 0

    def reaches(self, size: int) -> bool:
        """Read until `data` has this size. Return false if the file ends first."""
        while len(self.data) < size and (chunk := next(self._chunks, None)) is not None:
            self.data += chunk
        return len(self.data) >= size

    def take(self, size: int, final: bool = True) -> str:
        """Remove the first bytes, and return their text. Unless `final`, they may end inside a character."""
        text = self._decoder.decode(self.data[:size], final)
        del self.data[:size]
        self.offset += size
        return text


def spans_of(chunks: Iterable[str], limit: int) -> Iterator[tuple[Kind, str]]:
    """Yield the whole text in parts. A message that its first trailer ends is ordinary `text`."""
    window = _Window(chunks)
    data, at, examined, has_overrun = window.data, 0, 0, False
    while True:
        header = _HEADER.search(data, at)
        if not header:
            yield "text", window.take(max(at, len(data) - _LONGEST_HEADER), final=False)
            if not window.reaches(len(data) + 1):
                yield "text", window.take(len(data))
                return
            at = 0
            continue

        start, at, length = header.start(), header.end(), int(header[1])
        if length > limit or window.offset + start < examined:
            continue
        if at + length + TRAILER_SIZE > len(data):
            # Hand out what lies behind before reading ahead, so that the window stays small.
            yield "text", window.take(start)
            start, at = 0, at - start
        end = at + length + TRAILER_SIZE
        if not window.reaches(end):
            following = _first_outside_data(data, at, end)
            if not following:
                yield "undecided", window.take(len(data))
                return
            if following[1] and not has_overrun:
                has_overrun = True
                yield "overrun", ""
        elif _TRAILER.match(data, end - TRAILER_SIZE - 1):
            # Each byte is examined once, so the time stays linear.
            examined = window.offset + end
            if _encloses(data, start, at, end):
                yield "text", window.take(start)
                yield "message", window.take(end - start)
                at = 0


def _first_outside_data(data: bytearray, body: int, end: int) -> re.Match[bytes] | None:
    """The first header or trailer of an unfinished body that lies in no data field."""
    at = body - 1
    while (found := _LANDMARK.search(data, at)) and found["size"]:
        field_end = found.end() + int(found["size"])
        is_field = field_end < end and (field_end >= len(data) or data.startswith(b"\x01", field_end))
        at = field_end if is_field else found.end()
    return found


def _encloses(data: bytearray, start: int, body: int, end: int) -> bool:
    """Whether the body has a header or a trailer, and the trailer at `end` is yet the message's own.

    The BodyLength of a masked or truncated message can lead to the trailer of a later message by chance.
    """
    body_end = end - TRAILER_SIZE
    first = _HEADER_OR_TRAILER.search(data, body - 1, body_end)
    if not first:
        return False
    headers = list(_HEADER.finditer(data, body, body_end))
    if not headers:
        return True
    last = headers[-1]
    if _TRAILER.search(data, last.end() - 1, body_end):
        return True
    # The last header has no trailer before ours. It begins a later message, or a quotation that is cut short.
    is_later = not first[1] or last.end() + int(last[1]) == body_end
    message = bytes(data[start:end])
    return not is_later and checksum_of(message) == stated_checksum(message)
