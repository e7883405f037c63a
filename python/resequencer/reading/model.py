"""The settings of the readers, and the records that they return."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import NamedTuple

PROTOCOLS = ("hl7", "fix")
"""The formats whose records are the messages of a protocol."""
MAX_RECORD_SIZE = 32_000_000
SHOWN_SIZE = 1000
"""A failure keeps this many characters of a record that is too long."""

_LONGEST_NAME = 1000
_WORD_BREAK = re.compile(r"(?<=[^\W_])[\s_-]+(?=[^\W_])")


@dataclass(frozen=True)
class Settings:
    """How to read the files of one landing place."""

    format: str
    options: Mapping[str, str] = field(default_factory=dict)
    """Spark's options, with names in lower case."""
    declared: Sequence[str] = ()
    """The columns of the setting `schema`."""
    unmapped: Sequence[str] = ()
    """Fields that are found by name. `Sequence Id` or `sequenceId` may stand for `sequence_id`."""
    mapped: Sequence[str] = ()
    """Names that expressions use. They help to find a header."""
    splits: bool = False
    """The setting `records` splits each record further."""
    max_record_size: int = MAX_RECORD_SIZE
    follows: bool = True
    """A file that grows is read again, so an unfinished record can wait."""
    max_unpacked_size: int | None = None
    earlier_filters: Sequence[str] = ()
    """The members of an archive that these filters select have been loaded, and are left out."""

    @property
    def member_filter(self) -> str:
        """The glob that selects the members of an archive."""
        return self.option("memberglobfilter") or "*"

    @property
    def encoding(self) -> str:
        """The encoding of a text that has no byte order mark."""
        return self.option("encoding", "charset") or "UTF-8"

    def option(self, *names: str) -> str | None:
        """Return the first of these options that is set."""
        return next((self.options[name] for name in names if name in self.options), None)

    def is_on(self, name: str) -> bool:
        """Return whether an option is set to true."""
        return self.options.get(name, "").lower() == "true"


class Record(NamedTuple):
    """One record of a text file."""

    text: str
    json: str | None = None
    """Its fields as a JSON object, where the text is not that object."""
    fault: str | None = None
    line: int | None = None
    """The line of the fault, or else the record's first line."""
    is_readable: bool = True
    """If false, the record is a failure. Otherwise Spark, which is more lenient, may still decode it."""
    is_open: bool = False
    """No line end follows it, so the writer may not have finished it."""
    member: str = ""
    """Its file within an archive."""
    expects_end: bool = False
    """It is open and looks whole, but its file has announced an end that has not come yet."""
    is_whole_line: bool = False
    """It is open only because it may yet join the record before it. Its fault is no reason to wait."""
    is_provisional: bool = False
    """It is open, but is loaded at once. A later run only checks that it is still the same."""


def too_long(text: str, line: int, settings: Settings) -> Record:
    """Return the failure of a record beyond the size limit."""
    fault = (
        f"the record has more than {settings.max_record_size:,} characters, and raw_record has only its start"
        ". Fix: raise resequencer__landing.max_record_size, and Spark's memory with it"
    )
    return Record(text[:SHOWN_SIZE], fault=fault, line=line, is_readable=False)


def plain_name(name: str) -> str:
    """Return a name without case and without the breaks between its words."""
    # The search for a header also passes cells of many megabytes.
    return name if len(name) > _LONGEST_NAME else _WORD_BREAK.sub("", name.strip()).lower()


def other_spellings(names: Iterable[str], settings: Settings) -> Mapping[str, Sequence[str]]:
    """Return the names that may stand for each unmapped field that is missing."""
    return _other_spellings(tuple(names), tuple(settings.unmapped))


@lru_cache(maxsize=64)
def _other_spellings(names: tuple[str, ...], wanted: tuple[str, ...]) -> Mapping[str, Sequence[str]]:
    exact = {name.lower() for name in names}
    alike: dict[str, list[str]] = {}
    for name in names:
        alike.setdefault(plain_name(name), []).append(name)
    return {name: others for name in wanted if name not in exact and (others := alike.get(plain_name(name)))}


def ambiguous(column: str, names: Sequence[str]) -> str:
    """Return the fault of a record in which several fields could be one canonical column."""
    return f"{column} may be {' or '.join(names)}. Fix: name one in resequencer__columns.{column}"
