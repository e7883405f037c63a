"""The records of a text file of any format."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from urllib.parse import unquote

from resequencer.reading.archives import SHEET, texts_of
from resequencer.reading.content import UNDECODED, BrokenFileError, File
from resequencer.reading.csv_records import csv_records
from resequencer.reading.json_records import json_records
from resequencer.reading.lines import lines_of, text_records
from resequencer.reading.model import Record, Settings

BROKEN = "the file cannot be read to its end"
_FAULTS_NAMED = 20


def records_of(file: File, settings: Settings, escape: str | None = None) -> Iterator[Record]:
    """Yield a file's records. Each fault names the file and the line. A broken file is the last record.

    Raises:
        StorageError: the storage does not hand out the file.
    """
    name, faults = unquote(file.url), []
    try:
        for member, chunks in texts_of(file, settings):
            if not member:
                yield from _records_in(chunks, name, settings, escape)
                continue
            try:
                for record in _records_in(chunks, f"{name}/{member}", settings, escape):
                    yield record._replace(is_open=False, member=member)
            except BrokenFileError as error:
                faults.append(f"{error} (file {name}/{member})")
    except BrokenFileError as error:
        faults.append(f"{error} (file {name})")
    if faults:
        more = f"; and {len(faults) - _FAULTS_NAMED} more" if len(faults) > _FAULTS_NAMED else ""
        yield Record(
            file.url, fault=f"{BROKEN}: {'; '.join(faults[:_FAULTS_NAMED])}{more}", is_readable=False
        )


def _records_in(chunks: Iterator[str], name: str, settings: Settings, escape: str | None) -> Iterator[Record]:
    line_end = settings.options.get("linesep", "\n")
    if settings.format != "text" and line_end.strip("\r\n"):
        lines = lines_of(chunks, settings.max_record_size, re.compile(f"({re.escape(line_end)})"))
        chunks = (f"{text}\n" if end else text for _, text, end in lines)
        settings = replace(settings, options={**settings.options, "linesep": "\n"})
    if settings.format == "csv":
        records = csv_records(chunks, settings, escape)
    else:
        records = (json_records if settings.format == "json" else text_records)(chunks, settings)
    encoding = settings.option("encoding", "charset") or "UTF-8"
    undecoded = f"the record is not {encoding} text. Fix: set options.encoding, for example to windows-1252"
    for record in _by_row(records) if name.endswith(f"/{SHEET}") else records:
        if not record.text.isascii() and UNDECODED.search(record.text):
            record = record._replace(json=None, fault=undecoded, is_readable=False)
        if record.fault:
            fault = UNDECODED.sub("\ufffd", record.fault)
            record = record._replace(fault=f"{fault} (file {name}, line {record.line})")
        yield record


def _by_row(records: Iterator[Record]) -> Iterator[Record]:
    """Number a sheet's records by row. A line break in a cell begins no row."""
    breaks = 0
    for record in records:
        yield record._replace(line=record.line and record.line - breaks)
        breaks += record.text.count("\n")
