"""Reads bytes as the ingest does, without Spark."""

import json

from resequencer.reading.content import File
from resequencer.reading.model import Settings
from resequencer.reading.survey import planned_records, survey

CANONICAL = ("message_id", "sequence_id", "sequence_number", "is_last", "arrived_at", "body")


def file_of(content, name="a"):
    content = content.encode() if isinstance(content, str) else content
    return File(f"file:/landing/{name}", len(content), content)


def settings_of(format, options=None, **fields):
    return Settings(format, options or {}, **{"unmapped": CANONICAL, **fields})


def taken(content, settings, before=None, may_wait=True, name="a"):
    """The plan for a file that Python reads, and its new records."""
    file = file_of(content, name)
    plan = survey(file, settings, before, may_wait)
    if plan.reader != "python":
        return plan, []
    return plan, [record for _, record in planned_records(file, settings, plan)]


def fields_of(records):
    """Each record's fields, or its fault."""
    return [record.fault or json.loads(record.json or record.text) for record in records]


PIECES = ['"', '""', "\\", "\\\\", '\\"', ",", ";", "\t", "|", "\n", "\r\n", "\n\n", " ", "}{", "]", "null", "é", "€", "x", "word", "#"]  # fmt: skip


def damaged(data, draw):
    data = bytearray(data)
    for _ in range(draw.randint(1, 4)):
        at = draw.randrange(len(data) + 1)
        inserted = draw.choice([b"", draw.randbytes(2), draw.choice(PIECES).encode(), b"[{", b'{"a":', b"\r", b"\0"])  # fmt: skip
        data[at : at + draw.choice([0, 1, 5, 1000])] = inserted * draw.choice([1, 1, 2, 1200])
    return bytes(data)
