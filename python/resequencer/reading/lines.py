"""Lines of a text, and the records of the format `text`."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from resequencer.reading.model import Record, Settings, too_long

Line = tuple[int, str, str]
"""A line's number, its text and its line end. The last line may have no line end."""

_LINE_END = re.compile(r"(\r\n?|\n)")
_NEVER = re.compile(r"(\Z.)")
_BLANKS = re.compile(r"\s*")
_decode = json.JSONDecoder().raw_decode


def lines_of(chunks: Iterable[str], limit: int, line_end: re.Pattern[str] = _LINE_END) -> Iterator[Line]:
    """Yield the lines. One that is longer than the limit is cut somewhere behind the limit."""
    number, held, size = 1, "", 0
    begun: list[str] = []
    for chunk in chunks:
        *pieces, rest = line_end.split(held + chunk)
        # A line end may lie in two chunks, so the last characters are split again.
        if pieces and pieces[-1] == "\r" and not rest and line_end is _LINE_END:
            rest = pieces.pop(-2) + pieces.pop()
        if pieces:
            pieces[0], begun, size = "".join(begun) + pieces[0], [], 0
        yield from zip(range(number, number + len(pieces)), pieces[::2], pieces[1::2], strict=False)
        number += len(pieces) // 2
        keep = len(line_end.pattern)
        rest, held = rest[:-keep], rest[-keep:]
        if size <= limit:
            begun.append(rest)
            size += len(rest)
    last, *end = line_end.split("".join(begun) + held)
    if last or end:
        yield number, last, end[0] if end else ""


def with_usual_line_ends(chunks: Iterator[str], settings: Settings) -> tuple[Iterator[str], Settings]:
    """Return CSV or JSON text with a line feed for each custom `lineSep`, and the settings that read it."""
    line_end = settings.options.get("linesep", "\n")
    if not line_end.strip("\r\n"):
        return chunks, settings
    lines = lines_of(chunks, settings.max_record_size, re.compile(f"({re.escape(line_end)})"))
    chunks = (f"{text}\n" if end else text for _, text, end in lines)
    return chunks, replace(settings, options={**settings.options, "linesep": "\n"})


def text_records(chunks: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield each line that is not blank."""
    separator = settings.option("linesep")
    line_end = re.compile(f"({re.escape(separator)})") if separator else _LINE_END
    is_whole = settings.is_on("wholetext")
    for number, text, end in lines_of(chunks, settings.max_record_size, _NEVER if is_whole else line_end):
        is_open = not end and not is_whole
        if len(text) > settings.max_record_size:
            yield too_long(text, number, settings)._replace(is_open=is_open)
        elif text.strip(" \t"):
            for piece in _envelopes(text) if settings.splits else [text]:
                yield Record(piece, line=number, is_open=is_open)


def _envelopes(text: str) -> list[str]:
    """The JSON objects or arrays that follow one another in a line. Any other line stays whole."""
    found, at = [], 0
    while text.startswith(("{", "["), at):
        try:
            end = _decode(text, at)[1]
        except ValueError, RecursionError:
            break
        found.append(text[at:end])
        at = end + len(_BLANKS.match(text, end)[0])  # type: ignore[index]
    return found if at == len(text) and len(found) > 1 else [text]
