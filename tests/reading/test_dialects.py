"""Random records in every dialect are read back exactly, and damaged files end without an error."""

import bz2
import csv
import gzip
import io
import json
import random
import re

import pytest
from tests.oracle.examples import TIMES
from tests.reading.files import PIECES, damaged, fields_of, file_of, settings_of, taken

from resequencer.reading import content
from resequencer.reading.records import records_of

SPELLINGS = [
    ["message_id", "sequence_id", "body"],
    ["Message Id", "Sequence Id", "Body"],
    ["messageId", "sequenceId", "body"],
]


@pytest.fixture(autouse=True, params=[7, 65_536])
def chunk_size(request, monkeypatch):
    """Small chunks end within characters, line ends and records."""
    monkeypatch.setattr(content, "CHUNK_SIZE", request.param)


def random_records(draw):
    def text():
        return "a" + "".join(draw.choices(PIECES, k=draw.choice([0, 0, 1, 3, 9])))

    return [{"message_id": f"m{n}", "sequence_id": text(), "body": text()} for n in range(draw.randint(1, 6))]


def stored(text, draw):
    """The text in a random encoding and compression, with the options that this needs."""
    encoding = draw.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16", "utf-16-be", "windows-1252"])
    data = text.encode(encoding)
    cut = draw.randrange(4, len(data))
    members = gzip.compress(data[:cut]) + gzip.compress(data[cut:])
    packed = draw.choice([data, data, gzip.compress(data), members, bz2.compress(data)])
    return packed, {"encoding": encoding} if encoding in ("utf-16-be", "windows-1252") else {}


def as_spark_writes(cell, separator):
    if not re.search(f'["\r\n{re.escape(separator)}]', cell):
        return cell
    return '"' + cell.replace("\\", "\\\\").replace('"', '\\"') + '"'


def random_csv(records, draw):
    separator, end = draw.choice(",;\t|"), draw.choice(["\n", "\r\n"])
    rows = [draw.choice(SPELLINGS), *(list(record.values()) for record in records)]
    if draw.random() < 0.25:
        lines = [separator.join(as_spark_writes(cell, separator) for cell in row) + end for row in rows]
        return "".join(lines), "part-00000-0a1b2c3d-c000.csv"
    rows[0] = [draw.choice(["{}", "{} "]).format(name) for name in rows[0]]
    rows.insert(draw.randint(1, len(rows)), draw.choice([[], ["", "", ""], rows[0]]))
    titles = draw.choice([[], [], [["Arrivals of today"], []], [["Message", "", "Body"]]])
    out = io.StringIO(newline="")
    out.write(draw.choice(["", f"sep={separator}{end}"]))
    quoting = draw.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
    csv.writer(out, delimiter=separator, lineterminator=end, quoting=quoting).writerows(titles + rows)
    return out.getvalue().removesuffix(draw.choice(["", end])), "export 1.csv"


def random_json(records, draw):
    names, indent = draw.choice(SPELLINGS), draw.choice([None, None, 0, 2, "\t"])
    objects = [dict(zip(names, record.values(), strict=True), more={"a": [{}, [1.5]]}) for record in records]
    texts = [json.dumps(one, indent=indent, ensure_ascii=draw.random() < 0.5) for one in objects]
    between = draw.choice(["\n", "\r\n", "", " ", "\n\n", ",\n", "\nnull\n"])
    forms = [between.join(texts), json.dumps(objects, indent=indent), "[\n" + ",\n".join(texts) + "\n]"]
    return draw.choice(forms) + draw.choice(["", "\n"]), "a.json"


WRITERS = {"csv": random_csv, "json": random_json}


def read_all(data, settings, name):
    """The records, whoever is to read them. A clean file must have them in the lines that its plan says."""
    plan, records = taken(data, settings, may_wait=False, name=name)
    if plan.reader == "sql":
        records = list(records_of(file_of(data, name), settings))
        assert [record.line - plan.state.first_line for record in records] == list(range(plan.state.count))
        assert settings.format == "text" or not any(record.fault for record in records)
    return records


@pytest.mark.parametrize("format", WRITERS)
def test_random_records_are_read_back_exactly(format):
    for seed in range(150 * TIMES):
        draw = random.Random(seed)
        records = random_records(draw)
        text, name = WRITERS[format](records, draw)
        data, options = stored(text, draw)
        found = fields_of(read_all(data, settings_of(format, options), name))
        assert all(isinstance(fields, dict) for fields in found), (seed, text, found)
        lower = [{name.lower(): value for name, value in fields.items()} for fields in found]
        assert [{name: one[name] for name in records[0]} for one in lower] == records, (seed, text)


@pytest.mark.parametrize("format", WRITERS)
def test_a_file_that_grows_byte_by_byte_gives_each_record_once(format):
    """Python reads each state, because the first is unfinished."""
    for seed in range(8 * TIMES):
        draw = random.Random(seed)
        records = random_records(draw)
        if format == "csv":
            out = io.StringIO(newline="")
            csv.writer(out).writerows([list(records[0]), *(record.values() for record in records)])
            text, first = out.getvalue(), len("message_id,sequence_id,body\r\nm")
        else:
            text, first = random_json(records, draw)[0], 1
        data, state, found = text.encode(), None, []
        for size in range(first, len(data) + 1):
            plan, new = taken(data[:size], settings_of(format), state)
            state, found = plan.state, found + new
        assert found == read_all(data, settings_of(format), "a"), (seed, text)
        assert not state.waits


@pytest.mark.parametrize("format", [*WRITERS, "text"])
def test_damaged_files_end_and_each_fault_names_its_file(format):
    faulty, sound = set(), set()
    for seed in range(200 * TIMES):
        draw = random.Random(seed)
        text, name = draw.choice([WRITERS.get(format, random_json), random_csv])(random_records(draw), draw)
        data = damaged(draw.choice([text.encode(), stored(text, draw)[0]]), draw) or b"x"
        options = draw.choice([{}, {}, {"header": "false"}, {"sep": "||"}, {"escape": "\\"}, {"quote": ""}])
        settings = settings_of(format, options, max_record_size=1000, splits=format == "text")
        for record in read_all(data, settings, name):
            (faulty if record.fault else sound).add(seed)
            record.text.encode(errors="surrogateescape")
            (record.json or "").encode()
            assert record.fault is None or f"(file file:/landing/{name}".encode() in record.fault.encode(), (
                seed
            )
    assert min(len(faulty), len(sound)) > 20 * TIMES
