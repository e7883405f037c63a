"""The records of the format `fix`: each message of a log, with the text before it on its line."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from resequencer.reading.content import decoded_again
from resequencer.reading.lines import lines_of
from resequencer.reading.model import Record, Settings, too_long

START = re.compile(r"8=FIXT?[.]\d[.]\d\x019=\d")
_TRAILER = re.compile(r"(\x0110=\d{3}\x01)")
# RawData and XmlData may hold a whole message.
_NESTED = re.compile(rf"\x01\d+=\d+\x01(?:96|213)=[^\x01\n]*?{START.pattern}")
_LINE = re.compile(r"\S[^\r\n]*")


def fix_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each message up to its checksum. Any other text is a failure."""
    line = 1
    for text, is_whole in _up_to_trailers(chunks, settings.max_record_size):
        if len(text) > settings.max_record_size:
            yield too_long(text, line, settings)._replace(is_open=not is_whole)
        else:
            yield from _records_in(text, line, is_whole, settings)
        line += text.count("\n")


def _up_to_trailers(chunks: Iterable[str], limit: int) -> Iterator[tuple[str, bool]]:
    """Cut the text after each message's checksum. Only the last piece may lack one."""
    text, trailers = "", 0
    for _, piece, end in lines_of(chunks, limit, _TRAILER):
        text, trailers = text + piece + end, trailers + 1
        if end and (trailers > len(_NESTED.findall(text)) or len(text) > limit):
            yield text, True
            text, trailers = "", 0
    if text:
        yield text, False


def _records_in(text: str, line: int, is_whole: bool, settings: Settings) -> Iterator[Record]:
    """A piece may begin with other lines, and with messages that a crash has cut short."""
    nested = {found.end() for found in _NESTED.finditer(text)}
    starts = [_line_start(text, one.start()) for one in START.finditer(text) if one.end() not in nested]
    at, counted = line, 0
    for other in _LINE.finditer(text, 0, starts[0] if starts else len(text)):
        fault = "the line has no FIX message with SOH between its fields"
        is_open = not is_whole and other.end() == len(text)
        at, counted = at + text.count("\n", counted, other.start()), other.start()
        yield Record(other[0], fault=fault, line=at, is_readable=False, is_open=is_open)

    for start, end in zip(starts, [*starts[1:], len(text)], strict=False):
        message, is_last = text[start:end], end == len(text)
        at, counted = at + text.count("\n", counted, start), start
        if is_last and is_whole:
            encodings = "utf-8", settings.option("encoding", "charset") or "iso8859-1"
            yield Record(decoded_again(message, *encodings) or message, line=at)
        else:
            fault = "the message is unfinished, because it has no checksum (10)"
            yield Record(message.rstrip("\r\n"), fault=fault, line=at, is_readable=False, is_open=is_last)


def _line_start(text: str, at: int) -> int:
    """Where a message's line begins. After a message that was cut short on that line, it has no prefix."""
    start = max(text.rfind("\n", 0, at), text.rfind("\r", 0, at)) + 1
    return at if "\x01" in text[start:at] else start
