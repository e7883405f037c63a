"""Tells whether Spark's line reader reads a text file exactly as the Python readers would.

The checks work on large blocks of bytes, so they cost little beside Spark's own reading. In doubt a file is
not clean.
"""

import codecs
import re
from collections.abc import Callable, Iterator
from functools import partial

import pyarrow as pa
from pyarrow import json as arrow_json

from resequencer.reading.content import BrokenFileError, File, text_of, unpacked
from resequencer.reading.csv_headers import LaterHeaders
from resequencer.reading.csv_layout import Layout, given_dialect
from resequencer.reading.csv_records import layout_and_lines
from resequencer.reading.limits import MAX_DIGITS, MAX_TEXT_SIZE, is_within_limits
from resequencer.reading.model import Settings, other_spellings, plain_name

_BLOCK_SIZE = 1 << 20
_CODECS = {".gz": "gzip", ".bz2": "bzip2"}
_PACKED = (*_CODECS, ".gzip", ".snappy", ".zst", ".zstd")
_BOM = "\ufeff".encode()
_ENVELOPES = re.compile(rb"[}\]][ \t]*[{\[]")
_LOWER_CASE = bytes(range(256)).lower()
_NAME = re.compile(rb'"([\w -]++)"\s*+:')


class _NotCleanError(Exception):
    pass


def clean_count(file: File, settings: Settings) -> int | None:
    """Return the number of records of a clean file, and None for any other file."""
    try:
        # Spark goes by a name's ending. Hadoop cannot open a local name with a colon.
        ending = file.path.suffix
        _require(file.compression == _CODECS.get(ending) and ":" not in file.path.name)
        _require(ending in _CODECS or ending.lower() not in _PACKED)
        _require(codecs.lookup(settings.encoding).name == "utf-8")
        count_in: Callable[[bytes, list[bytes]], int]
        header_lines = 0
        if settings.format == "csv":
            layout, _ = layout_and_lines(text_of(unpacked(file), settings), settings)
            _require(_is_plain(layout, settings))
            count_in, header_lines = partial(_csv_count, layout), int(layout.header is not None)
        else:
            next(text_of(unpacked(file), settings), None)
            count_in = partial(_json_count if settings.format == "json" else _text_count, settings)
        return sum(count_in(block, lines) for block, lines in _blocks(file, settings)) - header_lines
    except _NotCleanError, BrokenFileError, UnicodeDecodeError, pa.ArrowException:
        return None


def _require(condition: object) -> None:
    if not condition:
        raise _NotCleanError


def _blocks(file: File, settings: Settings) -> Iterator[tuple[bytes, list[bytes]]]:
    """Blocks of whole, short lines of UTF-8, each with these lines."""
    given = settings.option("linesep") if settings.format == "text" else None
    line_end = (given or "\n").encode()
    is_whole = settings.is_on("wholetext")
    rest, is_first = bytearray(), True
    chunks = unpacked(file)
    while True:
        for chunk in chunks:
            rest += chunk
            if len(rest) > _BLOCK_SIZE:
                break
        if not rest:
            return
        if is_first:
            _require(not is_whole or len(rest) <= _BLOCK_SIZE)
            _require(not (rest.startswith(_BOM) and (is_whole or given)))
            rest, is_first = rest.removeprefix(_BOM), False
        if is_whole:
            block, rest = bytes(rest), bytearray()
        else:
            end = rest.rfind(line_end)
            _require(end >= 0)
            block, rest = bytes(rest[:end]), rest[end + len(line_end) :]
        if not is_whole and not given and b"\r" in block:
            block = block.replace(b"\r\n", b"\n").removesuffix(b"\r")
            _require(b"\r" not in block)
        _require(block.isascii() or "\n\ufeff" not in block.decode())
        lines = [block] if is_whole else block.split(line_end)
        _require(len(block) <= settings.max_record_size or max(map(len, lines)) <= settings.max_record_size)
        yield block, lines


def _json_count(settings: Settings, block: bytes, lines: list[bytes]) -> int:
    """Each line must be one valid object."""
    _require(block[:1] == b"{" and block[-1:] == b"}" and block.count(b"}\n{") == len(lines) - 1)
    _require(max(map(len, lines)) <= MAX_DIGITS or all(map(is_within_limits, lines)))
    at_once = arrow_json.ReadOptions(use_threads=False, block_size=len(block) + 1)
    # The parser fails if a record itself, and not an object in it, has a value under one of these names.
    absent = pa.schema(dict.fromkeys(["\0", *_other_spellings_in(block, settings)], pa.null()))
    validates = arrow_json.ParseOptions(absent, unexpected_field_behavior="ignore")
    _require(arrow_json.read_json(pa.BufferReader(block), at_once, validates).num_rows == len(lines))
    return len(lines)


def _other_spellings_in(block: bytes, settings: Settings) -> list[str]:
    """The names such as `messageId` or `Message Id`, at any depth. A quick search shows if there are any."""
    squeezed = block.translate(_LOWER_CASE, b" -")
    signs = (f'"{plain_name(name)}":'.encode() for name in settings.unmapped if "_" in name)
    if settings.splits or not (b' ":' in block or any(sign in squeezed for sign in signs)):
        return []
    return [
        name for name in map(bytes.decode, set(_NAME.findall(block))) if other_spellings([name], settings)
    ]


def _text_count(settings: Settings, block: bytes, lines: list[bytes]) -> int:
    _require(not (settings.splits and _ENVELOPES.search(block)))
    # A record's line is found by counting the records before it.
    _require(all(line.strip(b" \t") for line in lines))
    return len(lines)


def _is_plain(layout: Layout, settings: Settings) -> bool:
    """Whether the header is the first line, and the options alone describe the file."""
    return (
        layout.fault is None
        and layout.dialect == given_dialect(settings)
        and layout.first_line == (2 if layout.header else 1)
        and layout.widths(settings)[1] == len(layout.names)
        and not (layout.header and layout.header.text.lstrip(layout.dialect.quote).startswith("#"))
        and settings.option("linesep") in (None, "\n")
        and not other_spellings(layout.names, settings)
        and (layout.dialect.separator + layout.dialect.quote).isascii()
        and len(layout.dialect.separator) == 1
        # Spark's parser refuses rows of very many columns.
        and len(layout.names) < 10_000
    )


def _csv_count(layout: Layout, block: bytes, lines: list[bytes]) -> int:
    """Each line must be a full row, and no cell may contain a quote."""
    dialect = layout.dialect
    _require(len(block) <= MAX_TEXT_SIZE)
    separator, quote = dialect.separator.encode(), dialect.quote.encode()
    _require(not dialect.comment or b"\n" + dialect.comment.encode() not in b"\n" + block)
    if layout.header:
        # The header must not come again, in any order of its columns, with or without quotes.
        headers = LaterHeaders(layout.header.cells)
        below = block.removeprefix(layout.header.text.encode())
        if headers.may_be_in(below):
            rows = below.replace(quote, b"").decode().split("\n")
            _require(not any(headers.is_header(row.split(dialect.separator)) for row in rows))
    _require(b"\x1a" not in block and b"sep=" + separator not in block)
    _require(not re.search(b"\n[ \t%s]*\n" % re.escape(separator + quote), b"\n%s\n" % block))
    if quote and quote in block:
        _require(
            b"\\" not in block and (dialect.escape == dialect.quote or dialect.escape.encode() not in block)
        )
        signs = {b"s": re.escape(separator), b"q": re.escape(quote)}
        block = re.sub(rb"%(q)s(?<![^%(s)s\n]%(q)s)[^%(q)s\n]*+%(q)s(?![^%(s)s\n])" % signs, b"", block)
        _require(quote not in block)
        lines = block.split(b"\n")
    _require({line.count(separator) for line in lines} == {len(layout.names) - 1})
    return len(lines)
