"""The records of the format `fix`: each message of a log, with the text before it on its line."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain, groupby
from typing import NamedTuple

from resequencer.reading.content import decoded_again
from resequencer.reading.fix_frames import checksum_of, spans_of, stated_checksum
from resequencer.reading.lines import lines_of
from resequencer.reading.model import Record, Settings, too_long

START = re.compile(r"8=FIXT?[.]\d[.]\d\x019=\d")
_TRAILER = re.compile(r"(\x0110=\d{3}\x01)")
# RawData and XmlData may hold a whole message. This finds it even if BodyLength is wrong.
_NESTED = re.compile(rf"\x01\d+=\d+\x01(?:96|213)=[^\x01\n]*?{START.pattern}")
_LINE = re.compile(r"\S[^\r\n]*")
GARBLED = "the message is garbled"


class _Piece(NamedTuple):
    """The text up to the end of a message, or of the file."""

    text: str
    is_whole: bool
    framed_at: int | None = None
    """The start of its last message, if BodyLength has framed that."""
    is_undecided: bool = False
    is_provisional: bool = False


def fix_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each message up to its checksum. Any other text is a failure."""
    line, waits = 1, False
    for piece in _pieces(chunks, settings.max_record_size):
        if len(piece.text) > settings.max_record_size:
            records: Iterable[Record] = [
                too_long(piece.text, line, settings)._replace(is_open=not piece.is_whole)
            ]
        else:
            records = _records_in(piece, line, settings)
        for record in records:
            # The records after an unfinished message may yet prove to be a part of it.
            waits = waits or (piece.is_undecided and record.fault is not None)
            if waits or (piece.is_provisional and not record.is_open):
                yield record._replace(is_open=True, is_provisional=not waits)
            else:
                yield record
        line += piece.text.count("\n")


def last_unframed(records: Iterable[Record], limit: int) -> int | None:
    """The place of the last message, if it is unfinished without regard to BodyLength, as in 0.7.0."""
    place, is_unfinished = None, False

    def texts() -> Iterator[str]:
        nonlocal place
        for at, record in enumerate(records):
            place = at if START.search(record.text) else place
            yield f"{record.text}\n"

    for text, is_whole in _up_to_trailers(texts(), limit):
        is_unfinished = not is_whole and bool(START.search(text))
    return place if is_unfinished else None


def _pieces(chunks: Iterable[str], limit: int) -> Iterator[_Piece]:
    """Cut the text after each message. Only the last piece may lack a checksum."""
    rest, kind, has_overrun = "", "text", False
    for kind, spans in groupby(spans_of(chunks, limit), key=lambda span: span[0]):
        texts = (text for _, text in spans)
        has_overrun = has_overrun or kind in ("overrun", "undecided")
        if kind == "message":
            for text in texts:
                yield _Piece(rest + text, True, framed_at=len(rest), is_provisional=has_overrun)
                rest = ""
            continue
        for text, is_whole in _up_to_trailers(chain([rest], texts), limit):
            rest = "" if is_whole else text
            if is_whole:
                yield _Piece(text, True, is_undecided=kind == "undecided", is_provisional=has_overrun)
    if rest:
        yield _Piece(rest, False, is_undecided=kind == "undecided", is_provisional=has_overrun)


def _up_to_trailers(chunks: Iterable[str], limit: int) -> Iterator[tuple[str, bool]]:
    """Cut the text after each checksum that is not nested. Only the last piece may lack one."""
    held: list[str] = []
    size, depth = 0, 0
    for _, piece, end in lines_of(chunks, limit, _TRAILER):
        depth += len(_NESTED.findall(f"\x01{piece}" if held else piece))
        held.append(piece + end)
        size += len(held[-1])
        if end and (not depth or size > limit):
            yield "".join(held), True
            held, size, depth = [], 0, 0
        else:
            depth -= 1
    if size:
        yield "".join(held), False


def _records_in(piece: _Piece, line: int, settings: Settings) -> Iterator[Record]:
    """A piece may begin with other lines, and with messages that a crash has cut short."""
    text, is_whole = piece.text, piece.is_whole
    loose = text[: piece.framed_at]
    nested = {found.end() for found in _NESTED.finditer(loose)}
    headers = [one.start() for one in START.finditer(loose) if one.end() not in nested]
    headers += [] if piece.framed_at is None else [piece.framed_at]
    starts = [_line_start(text, *pair) for pair in zip([0, *headers], headers, strict=False)]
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
            yield _message(message, headers[-1] - start, at, settings)
        else:
            fault = "the message is unfinished, because it has no checksum (10)"
            yield Record(message.rstrip("\r\n"), fault=fault, line=at, is_readable=False, is_open=is_last)


def _message(text: str, header: int, line: int, settings: Settings) -> Record:
    encoding = settings.option("encoding", "charset") or "iso8859-1"
    is_verified = settings.options.get("verifychecksum", "true").lower() == "true"
    fault = _checksum_fault(text[header:], encoding) if is_verified else None
    decoded = decoded_again(text, "utf-8", encoding) or text
    return Record(decoded, fault=fault, line=line, is_readable=fault is None)


def _checksum_fault(message: str, encoding: str) -> str | None:
    stored = message.encode(errors="surrogateescape")
    stated, found = stated_checksum(stored), checksum_of(stored)
    if stated == found:
        return None
    # A log may be saved as Unicode, while the sum is of the bytes that were sent.
    with suppress(UnicodeError):
        if stated == checksum_of(message.encode(encoding)):
            return None
    return (
        f"{GARBLED}, because its checksum (10) is {stated:03} and its bytes give {found:03}"
        ". Fix: if the log is masked or edited, set options.verifyChecksum to false"
    )


def _line_start(text: str, previous: int, at: int) -> int:
    """Where a message's line begins. After a message that was cut short on that line, it has no prefix."""
    start = max(text.rfind("\n", previous, at), text.rfind("\r", previous, at), previous - 1) + 1
    return at if "\x01" in text[start:at] else start
