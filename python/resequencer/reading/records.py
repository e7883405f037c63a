"""The records of a text file of any format."""

from __future__ import annotations

from collections.abc import Iterator
from urllib.parse import unquote

from resequencer.reading.content import UNDECODED, BrokenFileError, File, decoded
from resequencer.reading.csv_records import csv_records
from resequencer.reading.json_records import json_records
from resequencer.reading.lines import text_records
from resequencer.reading.model import Record, Settings

BROKEN = "the file cannot be read to its end"


def records_of(file: File, settings: Settings, escape: str | None = None) -> Iterator[Record]:
    """Yield a file's records. Each fault names the file and the line. A broken file is the last record.

    Raises:
        StorageError: the storage does not hand out the file.
    """
    chunks = decoded(file, settings)
    if settings.format == "csv":
        records = csv_records(chunks, settings, escape)
    else:
        records = (json_records if settings.format == "json" else text_records)(chunks, settings)
    name = unquote(file.url)
    encoding = settings.option("encoding", "charset") or "UTF-8"
    undecoded = f"the record is not {encoding} text. Fix: set options.encoding, for example to windows-1252"
    try:
        for record in records:
            if not record.text.isascii() and UNDECODED.search(record.text):
                record = record._replace(json=None, fault=undecoded, is_readable=False)
            if record.fault:
                fault = UNDECODED.sub("\ufffd", record.fault)
                record = record._replace(fault=f"{fault} (file {name}, line {record.line})")
            yield record
    except BrokenFileError as error:
        yield Record(file.url, fault=f"{BROKEN}: {error} (file {name})", is_readable=False)
