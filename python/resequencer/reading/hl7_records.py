"""The records of the format `hl7`: the messages of MLLP frames, of batch files and of plain files."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from resequencer.reading.content import decoded_again
from resequencer.reading.lines import lines_of
from resequencer.reading.model import Record, Settings, too_long

FRAME_START, FRAME_END = "\x0b", "\x1c"
_BREAK = re.compile(r"(\r\n?|[\n\x0b\x1c])")
HEADER = re.compile(r"\ufeff?(MSH|FHS|BHS)([^\w\s])[^\w\s]{3}")
_GLUED_HEADER = re.compile(r"(?<=[^\ufeff])(?=MSH\|\^~\\&#?\|)")
_FIRST_SEGMENT = re.compile(r"[^\r\n]*")
# HL7's table 0211. Other names are looked up as they are.
_CHARACTER_SETS = {
    "8859/1": "iso8859-1", "8859/2": "iso8859-2", "8859/3": "iso8859-3", "8859/4": "iso8859-4",
    "8859/5": "iso8859-5", "8859/6": "iso8859-6", "8859/7": "iso8859-7", "8859/8": "iso8859-8",
    "8859/9": "iso8859-9", "8859/15": "iso8859-15", "UNICODE UTF-8": "utf-8", "GB 18030-2000": "gb18030",
    "KS X 1001": "euc_kr", "BIG-5": "big5", "ISO IR87": "iso2022_jp", "ISO IR159": "iso2022_jp_1",
}  # fmt: skip
# Editors save these as UTF-8 and leave MSH-18 as it is. Their own texts are hardly ever valid UTF-8.
_WESTERN = ("iso8859-1", "iso8859-15", "cp1252")


@dataclass
class _Message:
    """The segments that have been read of a message, or of other text between messages."""

    line: int
    is_framed: bool
    pieces: list[str] = field(default_factory=list)
    size: int = 0

    def add(self, text: str, limit: int) -> None:
        if self.size <= limit:
            self.pieces.append(text)
            self.size += len(text)


def hl7_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each message without its frame and batch segments. Any other text is a failure."""
    message: _Message | None = None
    line, before, separator, in_frame, in_batch = 1, "", "|", False, False
    for text, end in _segments(chunks, settings.max_record_size):
        header = HEADER.match(text)
        is_trailer = text[:3] in ("BTS", "FTS") and text[3:4] in ("", separator)
        # Within a message, a vertical tab is text unless a header follows it.
        starts_frame = before == FRAME_START and bool(header or not message)
        if message and (header or is_trailer):
            yield _record(message, settings, is_cut=message.is_framed and (starts_frame or not before))
            message = None
        in_frame = in_frame or starts_frame
        separator = header[2] if header else separator

        if is_trailer or (header and header[1] != "MSH"):
            in_batch = not is_trailer
        elif message or text.strip():
            message = message or _Message(line, in_frame)
            message.add(text + end.replace(FRAME_END, ""), settings.max_record_size)
        if end == FRAME_END:
            if message:
                yield _record(message, settings, is_cut=False)
            message, in_frame, in_batch = None, False, False
        line, before = line + end.startswith(("\r", "\n")), end
    if message:
        # Some writers leave out a batch's trailer, but then end the last segment.
        last = _record(message, settings, is_cut=in_frame or (in_batch and not before))
        yield last._replace(is_open=True, expects_end=in_batch)


def _segments(chunks: Iterable[str], limit: int) -> Iterator[tuple[str, str]]:
    """Yield each segment with its end. It has none if files were joined that lack their last one."""
    for _, text, end in lines_of(chunks, limit, _BREAK):
        *glued, last = _GLUED_HEADER.split(text) if "MSH|" in text[1:] else [text]
        yield from ((one, "") for one in glued)
        yield last, end


def _record(message: _Message, settings: Settings, is_cut: bool) -> Record:
    text = "".join(message.pieces).strip("\r\n\x0b\ufeff")
    if message.size > settings.max_record_size:
        return too_long(text, message.line, settings)
    if not HEADER.match(text):
        fault = "the text is no HL7 message, because it does not begin with MSH"
    elif is_cut:
        fault = "the message is unfinished, because its frame or batch has no end"
    elif (decoded := _decoded(text, settings)) is not None:
        return Record(decoded, line=message.line)
    elif declared := _character_set(text):
        fault = f"the message is not {declared} text, as its MSH-18 says"
    else:
        encoding = settings.option("encoding", "charset") or "UTF-8"
        fault = (
            f"the message is not {encoding} text, and its MSH-18 names no known character set"
            ". Fix: set options.encoding, for example to windows-1252"
        )
    return Record(text, fault=fault, line=message.line, is_readable=False)


def _decoded(text: str, settings: Settings) -> str | None:
    # ISO 2022 writes other scripts in ASCII, after an escape.
    if text.isascii() and "\x1b" not in text:
        return text
    declared = _character_set(text)
    if declared is None:
        return decoded_again(text, "utf-8", settings.option("encoding", "charset"))
    # Windows writes curly quotes where ISO 8859-1 has control characters.
    superset = "cp1252" if declared == "iso8859-1" else None
    return decoded_again(text, "utf-8" if declared in _WESTERN else None, superset, declared)


def _character_set(text: str) -> str | None:
    """Python's name for MSH-18. Of several repetitions, the last one includes the others."""
    fields = _FIRST_SEGMENT.findall(text)[0].split(text[3])
    with suppress(IndexError, LookupError, ValueError):
        name = fields[17].split(fields[1][1])[-1].strip().upper()
        found = codecs.lookup(_CHARACTER_SETS.get(name, name)).name
        # A file in a wide encoding has been decoded as a whole.
        return None if found.startswith(("ascii", "utf-16", "utf-32")) else found
    return None
