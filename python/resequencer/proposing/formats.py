"""Detects the format of files from their content."""

from __future__ import annotations

import re
from collections.abc import Sequence

from resequencer.proposing.model import ProposalError
from resequencer.reading.archives import texts_of
from resequencer.reading.content import BrokenFileError, File
from resequencer.reading.model import Settings

FORMATS = ("json", "csv", "parquet", "avro", "delta")
_MAGIC = {b"PAR1": "parquet", b"Obj\x01": "avro"}
_JSON_START = re.compile(r'\s*(?:null\s*)*(?:\{\s*["}]|\[\s*(?:[{\]]|null))')


def format_of(files: Sequence[File]) -> str:
    """Return the format that the readable files share."""
    examples: dict[str, str] = {}
    fault = f"{files[0].path} has no records."
    for file in files:
        try:
            if found := _format(file):
                examples.setdefault(found, file.path.name)
        except BrokenFileError as error:
            fault = f"{file.path} cannot be read: {error}."
    if len(examples) > 1:
        mixed = ", ".join(f"{name} looks like {found}" for found, name in examples.items())
        raise ProposalError(f"The formats are mixed: {mixed}. Move the other files away, or give --format.")
    if not examples:
        raise ProposalError(fault)
    return next(iter(examples))


def _format(file: File) -> str | None:
    if binary := _MAGIC.get(file.head()[:4]):
        return binary
    starts = ((member, next(chunks, "")) for member, chunks in texts_of(file, Settings("text")))
    member, text = next(starts, ("", ""))
    if not text.strip():
        return None
    is_named_json = re.search(r"\.(?:nd)?jsonl?\b", (member or file.path.name).lower())
    return "json" if _JSON_START.match(text) or (is_named_json and "{" in text) else "csv"
