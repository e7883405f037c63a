"""The records of a text file of any format."""

from collections.abc import Iterator
from itertools import chain, islice
from urllib.parse import unquote

from resequencer.reading.archives import Skipped, texts_of
from resequencer.reading.content import UNDECODED, BrokenFileError, File
from resequencer.reading.csv_records import csv_records
from resequencer.reading.fix_records import fix_records
from resequencer.reading.hl7_records import hl7_records
from resequencer.reading.json_records import json_records
from resequencer.reading.lines import text_records, with_usual_line_ends
from resequencer.reading.model import PROTOCOLS, Record, Settings
from resequencer.reading.sheet_records import sheet_records
from resequencer.reading.workbooks import SheetRow

BROKEN = "the file cannot be read to its end"
_FAULTS_NAMED = 20
_MIXED = "the file mixes UTF-16 with another encoding. Fix: save all of it as UTF-8"


def records_of(
    file: File, settings: Settings, escape: str | None = None, skipped: Skipped | None = None
) -> Iterator[Record]:
    """Yield a file's records. Each fault names the file and the line. A broken file is the last record.

    Raises:
        StorageError: the storage does not hand out the file.
    """
    name, faults = unquote(file.url), []
    try:
        for member, chunks in texts_of(file, settings, skipped):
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
    first = list(islice(chunks, 1))
    chunks = chain(first, chunks)
    is_sheet = bool(first) and isinstance(first[0], SheetRow)
    if settings.format == "text":
        records = text_records(chunks, settings)
    elif settings.format == "hl7":
        records = hl7_records(chunks, settings)
    elif settings.format == "fix":
        records = fix_records(chunks, settings)
    elif settings.format == "json":
        records = json_records(*with_usual_line_ends(chunks, settings))
    elif is_sheet:
        records = sheet_records(chunks, settings)
    else:
        records = csv_records(*with_usual_line_ends(chunks, settings), escape)
    for record in records:
        text = record.text
        is_plain = not record.fault and text.isascii() and "\0" not in text
        yield record if is_plain else _checked(record, name, settings)


def _checked(record: Record, name: str, settings: Settings) -> Record:
    """Return the record with any fault of its encoding. A fault names the file and the line."""
    text, fault = record.text, record.fault
    if not (fault and settings.format in PROTOCOLS) and UNDECODED.search(text):
        fix = "Fix: set options.encoding, for example to windows-1252"
        fault = f"the record is not {settings.encoding} text. {fix}"
        record = record._replace(json=None, is_readable=False)
    if settings.format in ("csv", "json") and (fault or "\0" in text) and _is_misread(text):
        fault, record = _MIXED, record._replace(json=None, is_readable=False)
    if not fault:
        return record
    fault = UNDECODED.sub("\ufffd", fault)
    return record._replace(fault=f"{fault} (file {name}, line {record.line})")


def _is_misread(text: str) -> bool:
    """Whether a record is UTF-16 that was read as single bytes, or the other way round."""
    start = text[:200]
    if "\0" in start:
        return "\0\0" not in start and 3 * start.count("\0") > len(start)
    narrow = start.encode("utf-16-le", "replace").decode(errors="replace")
    return "\0" not in narrow and 20 * narrow.count("\ufffd") < len(narrow) > 16
