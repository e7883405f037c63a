"""The records of a JSON file: objects in lines, in arrays, indented, or with nothing between them.

Python's `json` module finds where each object ends. A record keeps its text, so its numbers stay exact.
"""

import json
import re
import sys
from collections.abc import Iterable, Iterator
from typing import Any

from resequencer.reading.content import BrokenFileError
from resequencer.reading.limits import MAX_DEPTH, MAX_DIGITS, TOO_DEEP, exceeded_limit
from resequencer.reading.model import SHOWN_SIZE, Record, Settings, ambiguous, other_spellings, too_long

_STRING = r'"(?:[^"\\\r\n]++|\\[^\r\n])*+"'
_BETWEEN = re.compile(r"[ \t\r\n,\ufeff]*+")
_IN_STRING = re.compile(r'(?:[^"\\\r\n]++|\\[^\r\n]|\\(?=[\r\n]))*')
_TO_BRACKET = re.compile(rf'(?:[^"{{}}\[\]\r\n]++|{_STRING})*')
_TO_LINE_END = re.compile(r"[^\r\n]*+")
_ARRAY_OF_RECORDS = re.compile(r"\[\s*+(?:[{\]]|null|\Z)")
# Anything else after an object shows that its text is damaged, and that the object is only a part of it.
_AFTER_RECORD = re.compile(r"[ \t]*+,?[ \t]*+(?:[{\[\]\r\n\ufeff]|null|(?:n|nu|nul)?\Z)")
_AFTER_ELEMENT = re.compile(rf"[ \t]*+,(?!\s*+{_STRING}\s*+:)")
_SCALAR = re.compile(rf'(?>(?:[^",{{}}\[\]\r\n]++|{_STRING})+)(?=[,\]\r\n])')
_OPENING_LINE = re.compile(r"\{[ \t]*[\r\n]")
_LAST_WORD = re.compile(r"[\w.+\\-]*\Z")
_MEMBER = re.compile(rf"\s*[{{,]\s*({_STRING})\s*:\s*")
_LOOKAHEAD = 256
_decode = json.JSONDecoder().raw_decode


def json_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each object, and each stretch of other text. A `null` is a tombstone, and no record."""
    sys.setrecursionlimit(max(sys.getrecursionlimit(), 2 * MAX_DEPTH))
    text = _Window(iter(chunks), settings.max_record_size)
    while first := text.begin_record():
        if first == "{" and (value := _whole_object(text)) is not None:
            yield _record(text, value, settings)
        elif first == "[" and not text.is_in_array and _ARRAY_OF_RECORDS.match(text.buffer, text.at):
            text.is_in_array, text.at = True, text.at + 1
        elif first == "]" and text.is_in_array:
            text.is_in_array, text.at = False, text.at + 1
        elif text.buffer.startswith("null", text.at) and text.ends_record(text.at + 4):
            text.at += 4
        else:
            record = _faulty_record(text, settings)
            if record.is_open and text.error:
                break
            text.is_in_array = text.is_in_array and not record.is_open
            yield record
    if text.error:
        raise text.error
    if text.is_in_array:
        fault = "the file ends within a JSON array, so records may be missing"
        yield Record("[", fault=fault, line=text.line(), is_readable=False, is_open=True)


class _Window:
    """The part of a text that is being read. `start` is where the current record begins."""

    def __init__(self, chunks: Iterator[str], limit: int) -> None:
        self._chunks, self.limit = chunks, limit
        self._line, self._counted_to = 1, 0
        self.buffer, self.start, self.at, self.indent = "", 0, 0, 0
        self.is_in_array = self.is_at_end = False
        self.cut_text: str | None = None
        """The start of a record that is too long to keep."""
        self.error: BrokenFileError | None = None

    def grow(self) -> bool:
        """Drop what has been read, and double the rest. Return False at the end of the text."""
        more, size = [], 0
        try:
            for chunk in self._chunks:
                more.append(chunk)
                size += len(chunk)
                if size > len(self.buffer) - self.start:
                    break
        except BrokenFileError as error:
            self.error = error
        self.is_at_end = not more
        if more:
            if self.at - self.start > self.limit:
                self.cut_text = self.cut_text or self.buffer[self.start : self.start + SHOWN_SIZE]
                self.start = self.at
            self._line, self._counted_to = self.line(), 0
            self.buffer = "".join([self.buffer[self.start :], *more])
            self.at, self.start = self.at - self.start, 0
        return bool(more)

    def skip(self, pattern: re.Pattern[str]) -> str:
        """Move past a repeated pattern. Return the next character, or nothing at the end."""
        while True:
            self.at = pattern.match(self.buffer, self.at).end()  # type: ignore[union-attr]
            if self.at + _LOOKAHEAD < len(self.buffer) or not self.grow():
                return self.buffer[self.at : self.at + 1]

    def begin_record(self) -> str:
        self.start = self.at
        first = self.skip(_BETWEEN)
        line_end = self.buffer.rfind("\n", self.start, self.at)
        self.indent = self.at - line_end - 1 if line_end >= 0 else 0
        self.start, self.cut_text = self.at, None
        return first

    def ends_record(self, at: int) -> bool:
        is_element = self.is_in_array and _AFTER_ELEMENT.match(self.buffer, at)
        return bool(is_element or _AFTER_RECORD.match(self.buffer, at))

    def line(self) -> int:
        self._line += self.buffer.count("\n", self._counted_to, self.start)
        self._counted_to = self.start
        return self._line


def _whole_object(text: _Window) -> dict[str, Any] | None:
    """Move past the object that begins here, if it is valid."""
    while True:
        value = None
        try:
            value, end = _decode(text.buffer, text.at)
        except json.JSONDecodeError as error:
            end = len(text.buffer) if error.msg.startswith("Unterminated") else error.pos
        except ValueError, RecursionError:
            return None
        may_go_on = end + _LOOKAHEAD >= len(text.buffer) and end - text.at <= text.limit
        if not (may_go_on and text.grow()):
            break
    if value is None or not text.ends_record(end):
        return None
    text.at = end
    return value  # type: ignore[no-any-return]


def _record(text: _Window, value: dict[str, Any], settings: Settings) -> Record:
    record = text.buffer[text.start : text.at]
    if len(record) > settings.max_record_size:
        return too_long(record, text.line(), settings)
    if fault := exceeded_limit(record, value):
        return Record(record, fault=fault, line=text.line(), is_readable=False)
    spellings = {} if settings.splits else other_spellings(value, settings)
    fields = None
    if spellings:
        members, added = dict(_members(record)), ""
        for name, alike in spellings.items():
            texts = {members[own] for own in alike} - {"null"}
            if len(texts) > 1:
                return Record(record, fault=ambiguous(name, alike), line=text.line(), is_readable=False)
            added += f',"{name}":{min(texts, default="null")}'
        fields = f"{record[:-1]}{added}}}"
    return Record(record, fields, line=text.line())


def _members(record: str) -> Iterator[tuple[str, str]]:
    """The names of a valid object, each with the text of its value."""
    at = 0
    while member := _MEMBER.match(record, at):
        at = _decode(record, member.end())[1]
        yield json.loads(member[1]), record[member.end() : at]


def _faulty_record(text: _Window, settings: Settings) -> Record:
    line, first = text.line(), text.buffer[text.at]
    is_open = (_skip_unfinished(text) or _skip_faulty(text)) and (first in "{[n" or text.is_in_array)
    record = text.cut_text or text.buffer[text.start : text.at].rstrip("\r\n")
    if text.cut_text or len(record) > settings.max_record_size:
        return too_long(record, line, settings)._replace(is_open=is_open)
    cause = "it is not a JSON object. Fix: if the file is CSV or plain text, set format"
    if first == "{":
        try:
            json.loads(record)
        except json.JSONDecodeError as error:
            line += error.lineno - 1
            cause = f"{error.msg.removesuffix(' at')} at column {error.colno}"
        except ValueError:
            cause = f"a number has more than {MAX_DIGITS:,} digits"
        except RecursionError:
            return Record(record, fault=TOO_DEEP, line=line, is_readable=False, is_open=is_open)
    return Record(record, fault=f"the record cannot be read as json: {cause}", line=line, is_open=is_open)


def _skip_unfinished(text: _Window) -> bool:
    """Move past an indented object that is valid as far as the text goes. Return whether it is one."""
    if not text.is_at_end or not _OPENING_LINE.match(text.buffer, text.at):
        return False
    try:
        _decode(text.buffer, text.at)
    except json.JSONDecodeError as error:
        if error.msg.startswith("Unterminated") or _LAST_WORD.match(text.buffer, error.pos):
            text.at = len(text.buffer)
    except ValueError, RecursionError:
        pass
    return text.at == len(text.buffer)


def _skip_faulty(text: _Window) -> bool:
    """Move past an invalid record: to its closing bracket, or else to the end of its lines.

    Return whether the text ends before the record does.
    """
    if text.is_in_array and (scalar := _SCALAR.match(text.buffer, text.at)):
        text.at = scalar.end()
        return False
    depth, is_indented = 0, False
    while found := text.skip(_TO_BRACKET):
        if found in "\r\n":
            is_indented = is_indented or text.buffer[text.start : text.at].rstrip() in ("{", "[")
            if not depth or not _goes_on(text, is_indented):
                return False
            is_indented = True
            continue
        text.at += 1
        if found == '"':
            after = text.skip(_IN_STRING)
            text.at += after in ('"', "\\")
        elif found in "{[":
            depth += 1
        elif depth > 1:
            depth -= 1
        elif depth and text.ends_record(text.at):
            return False
        else:
            return not text.skip(_TO_LINE_END)
    return True


def _goes_on(text: _Window, is_indented: bool) -> bool:
    """Whether the next line belongs to the same record. If so, move to it."""
    following = re.match(r"[\r\n]++([ \t]*+)(.)", text.buffer[text.at : text.at + _LOOKAHEAD])
    if following is None:
        return False
    is_deeper = len(following[1]) > text.indent
    if (is_indented and (is_deeper or following[2] in '"}]')) or (is_deeper and following[2] == '"'):
        text.at += following.start(2)
        return True
    return False
