"""Reads the first records of some files, with the readers of a run."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from resequencer.proposing.header import header_names
from resequencer.proposing.model import ProposalError
from resequencer.reading.archives import texts_of
from resequencer.reading.compression import CHUNK_SIZE
from resequencer.reading.content import UNDECODED, BrokenFileError, File
from resequencer.reading.csv_records import csv_records, layout_and_lines
from resequencer.reading.fix_records import GARBLED
from resequencer.reading.json_records import json_records
from resequencer.reading.model import PROTOCOLS, Settings
from resequencer.reading.records import records_of

MAX_FILES = 200
MAX_RECORDS = 20_000
MAX_CHARACTERS = 16_000_000


@dataclass
class Sample:
    """The records that were read."""

    records: list[dict[str, Any]] = field(default_factory=list)
    names: dict[str, None] = field(default_factory=dict)
    """The names in CSV headers, in order, even those without values."""
    faults: list[str] = field(default_factory=list)
    is_cut: bool = False
    wrong_checksums: int = 0
    """How many of the records are FIX messages with a wrong checksum."""


def sample_of(files: Sequence[File], format: str, root: Path, options: Mapping[str, str]) -> Sample:
    """Return an equal share of each file."""
    sample = Sample()
    count, size = MAX_RECORDS // len(files), MAX_CHARACTERS // len(files)
    for file in files:
        try:
            if format in ("parquet", "delta"):
                _add_parquet(sample, file, count, size, root)
            elif format == "avro":
                _add_avro(sample, file, count, root)
            elif format in PROTOCOLS:
                _add_messages(sample, file, count, Settings(format, options))
            else:
                _add_texts(sample, file, count, size, Settings(format, options))
        except (BrokenFileError, NotImplementedError, OSError, ValueError, OverflowError) as error:
            sample.faults.append(f"{file.path.name}: {error}")
    if not sample.records:
        cause = f" ({sample.faults[0]})" if sample.faults else ""
        raise ProposalError(f"{root} has no records that can be read as {format}{cause}.")
    return sample


def _add_messages(sample: Sample, file: File, count: int, settings: Settings) -> None:
    for record in islice(records_of(file, settings), count):
        if record.fault and not record.fault.startswith(GARBLED):
            sample.faults.append(record.fault)
        else:
            sample.records.append({})
            sample.wrong_checksums += bool(record.fault)


def _add_texts(sample: Sample, file: File, count: int, size: int, settings: Settings) -> None:
    end = len(sample.records) + count
    for _, text in texts_of(file, settings):
        if size <= 0 or len(sample.records) >= end:
            sample.is_cut = True
            return
        chunks = list(_first_chunks(sample, file, text, size))
        _add_text(sample, file, chunks, end - len(sample.records), size, settings.format)
        size -= sum(map(len, chunks))


def _add_text(sample: Sample, file: File, chunks: list[str], count: int, size: int, format: str) -> None:
    if format == "csv":
        names = header_names("".join(chunks)[: 4 * CHUNK_SIZE])
        if not names and chunks:
            raise BrokenFileError("it has no header. Fix: add a first line that names the columns")
        settings = Settings(format, mapped=names)
        layout, _ = layout_and_lines(chunks, settings)
        sample.names.update(dict.fromkeys(layout.names[: layout.widths(settings)[1]]))
        records = csv_records(chunks, settings)
    else:
        records = json_records(chunks, Settings(format))
    for place, record in enumerate(records):
        if place == count or (record.is_open and sum(map(len, chunks)) >= size):
            sample.is_cut = True
            break
        if UNDECODED.search(record.text):
            fix = "save it as UTF-8, or set options.encoding"
            sample.faults.append(f"{file.path.name}: it is not UTF-8. Fix: {fix}")
        elif record.fault:
            sample.faults.append(f"{file.path.name}, line {record.line}: {record.fault}")
        else:
            sample.records.append(json.loads(record.json or record.text, parse_float=str))


def _first_chunks(sample: Sample, file: File, text: Iterator[str], size: int) -> Iterator[str]:
    try:
        for chunk in text:
            yield chunk
            size -= len(chunk)
            if size <= 0:
                sample.is_cut = True
                return
    except BrokenFileError as error:
        sample.faults.append(f"{file.path.name}: {error}")


def _add_parquet(sample: Sample, file: File, count: int, size: int, root: Path) -> None:
    import pyarrow.parquet as pq  # slow to import

    partitions = _partitions(file, root)
    with file.opened() as stream:
        for batch in pq.ParquetFile(stream, buffer_size=CHUNK_SIZE).iter_batches(100, use_threads=False):
            if count <= 0 or size <= 0:
                sample.is_cut = True
                return
            sample.records.extend(partitions | row for row in batch.to_pylist())
            count, size = count - len(batch), size - batch.nbytes


def _add_avro(sample: Sample, file: File, count: int, root: Path) -> None:
    import fastavro

    with file.opened() as stream:
        try:
            rows = list(islice(fastavro.reader(stream), count + 1))
        except Exception as error:
            raise BrokenFileError(f"it is truncated, or no Avro file ({error})") from error
    sample.is_cut |= len(rows) > count
    sample.records.extend(_partitions(file, root) | row for row in rows[:count] if isinstance(row, dict))


def _partitions(file: File, root: Path) -> dict[str, str]:
    folders = (name.split("=", 1) for name in file.path.parts[len(root.parts) : -1] if "=" in name)
    return {unquote(name): unquote(value) for name, value in folders}
