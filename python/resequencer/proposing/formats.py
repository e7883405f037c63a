"""Detects the format of files from their content."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path

from resequencer.proposing.header import header_names
from resequencer.proposing.model import ProposalError
from resequencer.reading.archives import texts_of
from resequencer.reading.content import BrokenFileError, File
from resequencer.reading.fix_records import START
from resequencer.reading.hl7_records import HEADER
from resequencer.reading.model import PROTOCOLS, Settings

FORMATS = ("json", "csv", "parquet", "avro", "delta", *PROTOCOLS)
_SIDE_FILE = re.compile(r"(?i)(?:readme|licen[cs]e|manifest|metadata)\b|.*\.(?:md|pdf|md5|sha256)$")
_MAGIC = {b"PAR1": "parquet", b"Obj\x01": "avro"}
_JSON_START = re.compile(r'\s*(?:null\s*)*(?:\{\s*["}]|\[\s*(?:[{\]]|null))')
_PRINTED_FIX = re.compile(r"[^\r\n]*?8=FIXT?[.]\d[.]\d(\||\^A)9=\d")


def member_filter(file: File) -> str | None:
    """Return a glob for the data in an archive that also has side files, such as a README."""
    names: list[str] = []
    with suppress(BrokenFileError):
        names += (name.rpartition("/")[2] for name, _ in islice(texts_of(file, Settings("text")), 100))
    sides = set(filter(_SIDE_FILE.match, names))
    endings = {Path(name).suffix for name in names if name not in sides}
    return f"*{endings.pop()}" if sides and len(endings) == 1 else None


def format_of(files: Sequence[File], options: Mapping[str, str]) -> str:
    """Return the format that the readable files share."""
    examples: dict[str, str] = {}
    fault = f"{files[0].path} has no records."
    for file in files:
        try:
            if found := _format(file, options):
                examples.setdefault(found, file.path.name)
        except BrokenFileError as error:
            fault = f"{file.path} cannot be read: {error}."
    if len(examples) > 1:
        mixed = ", ".join(f"{name} looks like {found}" for found, name in examples.items())
        raise ProposalError(f"The formats are mixed: {mixed}. Move the other files away, or give --format.")
    if not examples:
        raise ProposalError(fault)
    return next(iter(examples))


def _format(file: File, options: Mapping[str, str]) -> str | None:
    if binary := _MAGIC.get(file.head()[:4]):
        return binary
    if file.path.suffix == ".deflate":
        raise BrokenFileError("only Spark reads its compression. Call init on an unpacked sample")
    starts = ((member, next(chunks, "")) for member, chunks in texts_of(file, Settings("text", options)))
    member, text = next(starts, ("", ""))
    text = text.lstrip()
    if not text:
        return None
    if HEADER.match(text):
        return "hl7"
    if _JSON_START.match(text):
        return "json"
    if START.search(text) and not _has_csv_header(text):
        return "fix"
    if printed := _PRINTED_FIX.match(text):
        raise BrokenFileError(
            f"it is a FIX log with {printed[1]} in place of SOH. Fix: restore SOH, or use the engine's log"
        )
    is_named_json = re.search(r"\.(?:nd)?jsonl?\b", (member or file.path.name).lower())
    return "json" if is_named_json and "{" in text else "csv"


def _has_csv_header(text: str) -> bool:
    """A CSV file may have FIX messages in a column."""
    return "\x01" not in text.splitlines()[0] and len(header_names(text)) > 1
