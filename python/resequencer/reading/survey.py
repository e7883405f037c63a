"""Looks at a new or changed file, and decides who reads which of its records."""

import json
import re
import time
import zlib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Literal

from resequencer.reading import columnar
from resequencer.reading.archives import Skipped, is_archive, texts_of
from resequencer.reading.clean import clean_count
from resequencer.reading.content import BrokenFileError, File, StorageError, text_of, unpacked
from resequencer.reading.csv_records import layout_and_lines
from resequencer.reading.csv_rows import NO_CLOSING_QUOTE
from resequencer.reading.fix_records import last_unframed
from resequencer.reading.model import PROTOCOLS, Record, Settings
from resequencer.reading.records import BROKEN, records_of

_SETTLE_SECONDS = 2
_FRAMING = 2
"""Raise it when the HL7 or FIX reader finds another number of records in some file."""
_SPARK_PART = re.compile(r"part-\d{5}-(?:tid-\d+-)?[0-9a-f]{8}-")
_MEMBERS_NAMED = 1000
_RECORDS_SEARCHED_FOR_TIME = 10


@dataclass(frozen=True)
class State:
    """How far a file has been read. The arrivals table keeps it in the column `read_state`."""

    size: int
    checksum: int
    count: int = 0
    """The number of finished records that were loaded."""
    open_records: list[int] = field(default_factory=list)
    """The checksums of further records that were loaded although no line end followed them."""
    waits: bool = False
    """An unfinished record follows."""
    is_read_by_sql: bool = False
    ends_its_lines: bool = False
    """The file ended with a line end when a run read it. So a last line without one is truncated."""
    first_line: int | None = None
    """In a clean file, the line of the first record. Each line below it is a record, too."""
    members: list[dict[str, int | str]] = field(default_factory=list)
    """The `name` of each member of an archive, and the `place` of its first record."""
    member_filters: list[str] = field(default_factory=list)
    """Each `memberGlobFilter` with which an archive has been read. The newest is the last."""
    framing: int = 0
    """The version of the rules by which the messages of a protocol were counted."""


@dataclass(frozen=True)
class Plan:
    """Who reads a file, and which records."""

    reader: Literal["sql", "python", "nobody"]
    state: State
    start: int = 0
    stop: int = 0
    """Python reads the records from `start` to before `stop`."""
    escape: str | None = None
    header: str | None = None
    """The first line of a clean CSV file."""
    names: Sequence[str] = ()
    """The columns of a CSV file that Python reads."""
    schema: str | None = None
    """Parquet or Avro files with the same value are read together."""
    has_time: bool = False
    """True if a record is known to have `arrived_at`. In an archive, that holds for each member."""
    skipped: Skipped = field(default_factory=list)
    fault: str | None = None
    """Why the file cannot be read to its end."""
    is_replaced: bool = False
    is_continued: bool = False
    """An earlier run loaded a last line that its writer has continued since."""


def survey(file: File, settings: Settings, before: State | None = None, may_wait: bool = True) -> Plan:
    """Return the plan for a file. `before` is its state after the last run that read it.

    Raises:
        StorageError: the storage does not hand out the file.
    """
    file = replace(file, max_unpacked_size=settings.max_unpacked_size)
    state = State(file.size, file.checksum(), framing=_FRAMING if settings.format in PROTOCOLS else 0)
    is_same = before is not None and (before.size, before.checksum) == (state.size, state.checksum)
    filters = before.member_filters if before else []
    if is_same and filters and settings.member_filter not in filters:
        return _plan(file, replace(settings, earlier_filters=filters), state, None, may_wait)
    if before is not None and is_same and not before.waits:
        return Plan("nobody", before)
    if not _is_text(file, settings):
        return replace(_plan_for_spark(file, settings, state), is_replaced=before is not None)
    if before is None:
        return _plan_if_clean(file, settings, state) or _plan(file, settings, state, None, may_wait)
    has_grown = before.size < file.size and replace(file, size=before.size).checksum() == before.checksum
    # A count of records is a position only among the same members.
    has_same_members = filters in ([], [settings.member_filter])
    if is_same or (has_grown and has_same_members and not settings.is_on("wholetext")):
        if before.framing != state.framing:
            before = _counted_again(file, settings, before)
        return _plan(file, settings, state, before, may_wait)
    return replace(_plan(file, settings, state, None, may_wait), is_replaced=True)


def planned_records(file: File, settings: Settings, plan: Plan) -> Iterator[tuple[int, Record]]:
    """Yield the records of a plan, each with its place in the file.

    Raises:
        StorageError: the file has changed since the plan was made.
    """
    file = replace(file, max_unpacked_size=settings.max_unpacked_size)
    settings = replace(settings, earlier_filters=plan.state.member_filters[:-1])
    for place, record in enumerate(records_of(file, settings, plan.escape)):
        if plan.start <= place < plan.stop or _is_broken(record):
            yield place, record
    if file.checksum() != plan.state.checksum:
        raise StorageError(f"{file.url} was replaced during the run. The next run reads it.")


def _counted_again(file: File, settings: Settings, before: State) -> State:
    """The state of the part that was read by other rules. Its old count could skip new records."""
    if settings.format not in PROTOCOLS or before.is_read_by_sql:
        return before
    part = replace(file, size=before.size)
    tally = _tally(part, settings, None, None)
    loaded = tally.finished + len(tally.open_records)
    # Release 0.7.0 had one open record at most. It may have waited, or have failed although it is whole.
    if settings.format == "hl7":
        loaded = tally.finished if before.waits else loaded
    elif before.waits or before.open_records not in ([], tally.open_records[-1:]):
        place = last_unframed(records_of(part, settings), settings.max_record_size)
        loaded = max(0, loaded - 1) if place is None else place
    count = min(loaded, tally.finished)
    return replace(before, count=count, open_records=tally.open_records[: loaded - count])


def _is_text(file: File, settings: Settings) -> bool:
    """Whether the Python readers know the format, the compression and the line ends."""
    has_usual_lines = settings.options.get("linesep", "\n") in ("\n", "\r\n", "\r")
    is_known = settings.format == "text" or (settings.format in ("json", "csv") and has_usual_lines)
    is_for_spark = file.path.suffix.lower() == ".deflate"
    is_for_python = settings.format in ("json", "csv") and (
        file.compression not in (None, "gzip", "bzip2") or is_archive(file)
    )
    return is_for_python or settings.format in PROTOCOLS or (is_known and not is_for_spark)


def _plan_for_spark(file: File, settings: Settings, state: State) -> Plan:
    if settings.format == "avro":
        header = columnar.avro_schema(file)
        if header is None:
            return Plan("sql", state, fault=f"{BROKEN}: it is truncated, or no Avro file")
        return Plan("sql", state, schema=str(zlib.crc32(header)))
    if settings.format == "parquet":
        schema = None if settings.is_on("nanosaslong") else columnar.nanosecond_schema(file)
        has_time = columnar.has_values(file, "arrived_at")
        return Plan("python" if schema else "sql", state, schema=schema, has_time=has_time)
    return Plan("sql", state)


def _plan_if_clean(file: File, settings: Settings, state: State) -> Plan | None:
    first = (
        None if is_archive(file) or settings.format in PROTOCOLS else next(records_of(file, settings), None)
    )
    if first is None or (settings.format == "json" and first.json is not None):
        return None
    count = clean_count(file, settings)
    if count is None or _is_being_written(file, settle=False):
        return None
    header, first_line = None, 1
    if settings.format == "csv":
        layout, _ = layout_and_lines(text_of(unpacked(file), settings), settings)
        header = layout.header.text if layout.header else first.text
        first_line = layout.first_line
    state = replace(state, count=count, is_read_by_sql=True, first_line=first_line)
    return Plan("sql", state, header=header, has_time=_has_time(first, settings))


@dataclass
class _Tally:
    """What one pass over a file finds."""

    finished: int = 0
    open_records: list[int] = field(default_factory=list)
    provisional: int = 0
    """So many of the first open records need not wait."""
    is_open_faulty: bool = False
    expects_end: bool = False
    faults: int = 0
    unclosed: int = 0
    """The faults from a quoted cell that is open at the end of the file."""
    timed_members: set[str] = field(default_factory=set)
    skipped: Skipped = field(default_factory=list)
    broken: str | None = None
    members: dict[str, int] = field(default_factory=dict)
    known: int = 0
    """The number of records that earlier runs have loaded."""


def _tally(file: File, settings: Settings, escape: str | None, before: State | None) -> _Tally:
    tally = _Tally(known=before.count if before else 0)
    expected = dict(enumerate(before.open_records, before.count)) if before else {}
    for place, record in enumerate(records_of(file, settings, escape, tally.skipped)):
        if record.fault:
            tally.faults += 1
            tally.unclosed += bool(tally.unclosed) or (record.is_open and NO_CLOSING_QUOTE in record.fault)
            if _is_broken(record):
                tally.broken = record.fault
                break
        first = tally.members.setdefault(record.member, place) if record.member else 0
        is_searched = place - first < _RECORDS_SEARCHED_FOR_TIME and record.member not in tally.timed_members
        if is_searched and _has_time(record, settings):
            tally.timed_members.add(record.member)
        if place == tally.known and expected.get(place) == _checksum(record):
            tally.known += 1
        if record.is_open or tally.open_records:
            tally.open_records.append(_checksum(record))
            tally.is_open_faulty = tally.is_open_faulty or bool(record.fault and not record.is_whole_line)
            tally.provisional += record.is_provisional
            tally.expects_end = record.expects_end
        else:
            tally.finished += 1
    return tally


def _plan(file: File, settings: Settings, state: State, before: State | None, may_wait: bool) -> Plan:
    escape, tally = None, _tally(file, settings, None, before)
    # RFC 4180 and Spark's backslashes cannot both be right for a file. The one with fewer faults is.
    is_sparks = bool(_SPARK_PART.match(file.path.name))
    if (tally.faults or is_sparks) and _may_have_escapes(file, settings):
        escaped = _tally(file, settings, "\\", before)
        may_be_closed = tally.faults == tally.unclosed and may_wait and settings.follows and not is_sparks
        if escaped.faults < tally.faults and may_be_closed:
            # The file may yet prove to be RFC 4180. So only the records that both readings share are certain.
            pairs = zip(records_of(file, settings), records_of(file, settings, "\\"), strict=False)
            alike = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], pairs))
            tally.finished = min(tally.finished, max(alike, tally.known))
        elif escaped.faults < tally.faults + is_sparks:
            escape, tally = "\\", escaped
    total = tally.finished + len(tally.open_records)
    waits = False
    is_continued = before is not None and before.count <= tally.known < before.count + len(
        before.open_records
    )
    ends_its_lines = before is not None and (
        before.ends_its_lines or (before.count > 0 and not before.open_records and not before.waits)
    )
    ready = tally.finished + tally.provisional
    if max(ready, tally.known) < total and settings.follows:
        if may_wait:
            # Many writers leave out the last line end. One that has appended to a finished line, or has
            # continued an open one, does not.
            has_appended = before is not None and (not before.open_records or is_continued)
            is_unfinished = tally.is_open_faulty or tally.expects_end
            waits = is_unfinished or has_appended or _is_being_written(file, settle=True)
        else:
            # A faulty line now becomes a failure. A truncated one that looks valid must not be released.
            waits = ends_its_lines and not tally.is_open_faulty and settings.format != "json"
    stop = max(ready, tally.known) if waits else total
    taken_open = tally.open_records[: stop - tally.finished]
    state = replace(
        state, count=tally.finished, open_records=taken_open, waits=waits, ends_its_lines=ends_its_lines
    )
    if before and tally.broken and total <= tally.known:
        # A broken file may give fewer records than it gave. Those must not be loaded again once it is whole.
        state = replace(state, count=before.count, open_records=before.open_records)
    reader: Literal["python", "nobody"] = "python" if stop > tally.known or tally.broken else "nobody"
    if len(tally.members) <= _MEMBERS_NAMED and not settings.splits:
        state = replace(state, members=[{"place": at, "name": name} for name, at in tally.members.items()])
    if is_archive(file):
        state = replace(state, member_filters=[*settings.earlier_filters, settings.member_filter])
    has_time = tally.timed_members.issuperset(tally.members or [""])
    names = _column_names(file, settings) if settings.format == "csv" else ()
    plan = Plan(
        reader, state, tally.known, stop, escape, names=names, has_time=has_time, skipped=tally.skipped
    )
    return replace(plan, fault=tally.broken, is_continued=is_continued)


def _column_names(file: File, settings: Settings) -> list[str]:
    names: dict[str, None] = {}
    with suppress(BrokenFileError):
        for _, chunks in texts_of(file, settings):
            names |= dict.fromkeys(layout_and_lines(chunks, settings)[0].names)
    return list(names)


def _may_have_escapes(file: File, settings: Settings) -> bool:
    if settings.format != "csv" or "escape" in settings.options:
        return False
    with suppress(BrokenFileError):
        return any("\\" in chunk for _, chunks in texts_of(file, settings) for chunk in chunks)
    return False


def _is_being_written(file: File, settle: bool) -> bool:
    """Whether a local file has grown since the listing. With `settle`, a new file gets a moment to do so."""
    if file.content is not None:
        return False
    try:
        if settle:
            time.sleep(
                min(_SETTLE_SECONDS, max(0, file.path.stat().st_mtime + _SETTLE_SECONDS - time.time()))
            )
        return file.path.stat().st_size != file.size
    except OSError as error:
        raise StorageError(f"{file.url}: {error}") from error


def _has_time(record: Record, settings: Settings) -> bool:
    if settings.splits or record.fault:
        return False
    with suppress(ValueError, RecursionError, AttributeError):
        fields = json.loads(record.json or record.text)
        return any(name.lower() == "arrived_at" and value not in (None, "") for name, value in fields.items())
    return False


def _is_broken(record: Record) -> bool:
    return record.fault is not None and record.fault.startswith(BROKEN)


def _checksum(record: Record) -> int:
    return zlib.crc32(record.text.encode(errors="surrogatepass"))
