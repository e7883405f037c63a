"""The records of the format `hl7`: the messages of MLLP frames, of batch files and of plain files."""

import codecs
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from resequencer.reading.content import decoded_again
from resequencer.reading.hl7_lines import FRAME_END, FRAME_START, Line, hl7_lines
from resequencer.reading.lines import lines_of
from resequencer.reading.model import Record, Settings, too_long

HEADER = re.compile(r"\ufeff?(MSH|FHS|BHS)([^\w\s])[^\w\s]{3}")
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
class _Text:
    """Lines with their ends. Those beyond the size limit are dropped, and the text then fails."""

    line: int
    pieces: list[str] = field(default_factory=list)
    size: int = 0

    def add(self, text: str, limit: int) -> None:
        if self.size <= limit:
            self.pieces.append(text)
            self.size += len(text)


@dataclass
class _Message(_Text):
    """The segments that have been read of a message, or other text that follows no plain message."""

    is_framed: bool = False
    separator: str | None = None
    """None if the text has no header."""
    segment_end: str = ""
    """The line end after the header."""
    last_end: str = ""
    is_in_note: bool = False
    tail: _Text | None = None
    """Other lines. They belong to the message only if it goes on after them."""
    tail_is_logged: bool = False

    def read(self, line: Line, before: str, number: int, limit: int) -> None:
        """Add a line to the message, or to its tail."""
        text, end = line.text, line.end
        if not self.pieces:
            self.segment_end = end
        elif self.separator and not self.is_framed:
            is_neutral = not self.tail and (not text.strip() or before == FRAME_START)
            if not (is_neutral or line.is_segment(self.separator) or self._goes_on(line, self.separator)):
                self.tail = self.tail or _Text(number)
                self.tail.add(text + end, limit)
                self.tail_is_logged = self.tail_is_logged or line.is_logged()
                return
            if self.separator in text:
                self.is_in_note = line.ends_in_note(self.separator)
        if self.tail:
            self.add("".join(self.tail.pieces), limit)
            self.tail, self.tail_is_logged = None, False
        self.add(text + end.replace(FRAME_END, ""), limit)
        self.last_end = end if text else self.last_end

    def _goes_on(self, line: Line, separator: str) -> bool:
        """Whether a line is the rest of a segment that has a line break in a field, which HL7 forbids."""
        # A break that differs from the header's has not ended the last segment.
        is_unended = self.last_end != self.segment_end
        if line.end == FRAME_END or (is_unended and line.end == self.segment_end and line.text):
            return True
        if self.tail_is_logged or line.is_logged():
            return False
        ends_file = not line.end and not line.precedes_header
        has_fields = separator in line.text.partition("MSH|")[0]
        return has_fields or self.is_in_note or (is_unended and ends_file)


def hl7_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each message without its frame and batch segments. Any other text is a failure."""
    message: _Message | None = None
    line, before, separator, in_frame, in_batch = 1, "", "|", False, False
    for one in hl7_lines(chunks, settings.max_record_size):
        text, end = one.text, one.end
        header = HEADER.match(text)
        is_trailer = text[:3] in ("BTS", "FTS") and text[3:4] in ("", separator)
        # Within a message, a vertical tab is text unless a header follows it.
        starts_frame = before == FRAME_START and bool(header or not message)
        if message and (header or is_trailer):
            yield _record(message, settings, is_cut=message.is_framed and (starts_frame or not before))
            yield from _other_lines(message.tail, settings)
            message = None
        in_frame = in_frame or starts_frame
        separator = header[2] if header else separator

        if is_trailer or (header and header[1] != "MSH"):
            in_batch = not is_trailer
        elif message or text.strip():
            message = message or _Message(line, is_framed=in_frame, separator=header[2] if header else None)
            message.read(one, before, line, settings.max_record_size)
        if end == FRAME_END:
            if message:
                yield _record(message, settings, is_cut=False)
            message, in_frame, in_batch = None, False, False
        line, before = line + end.startswith(("\r", "\n")), end
    if message:
        # Some writers leave out a batch's trailer, but then end the last segment.
        last = _record(message, settings, is_cut=in_frame or (in_batch and not before))
        for record in (last, *_other_lines(message.tail, settings)):
            is_whole_line = record is not last and bool(before)
            yield record._replace(is_open=True, expects_end=in_batch, is_whole_line=is_whole_line)


def _other_lines(tail: _Text | None, settings: Settings) -> Iterator[Record]:
    """Each line is a failure of its own, so that it stays the same while a log grows."""
    if tail is None:
        return
    text = "".join(tail.pieces)
    if tail.size > settings.max_record_size:
        yield too_long(text, tail.line, settings)
        return
    fault = "the line is no HL7 segment, and no segment of its message follows it"
    for number, other, _ in lines_of([text], tail.size):
        if other.strip():
            yield Record(other, fault=fault, line=tail.line + number - 1, is_readable=False)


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
        fault = (
            f"the message is not {settings.encoding} text, and its MSH-18 names no known character set"
            ". Fix: set options.encoding, for example to windows-1252"
        )
    return Record(text, fault=fault, line=message.line, is_readable=False)


def _decoded(text: str, settings: Settings) -> str | None:
    # ISO 2022 writes other scripts in ASCII, after an escape.
    if text.isascii() and "\x1b" not in text:
        return text
    declared = _character_set(text)
    if declared is None:
        return decoded_again(text, "utf-8", settings.encoding)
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
