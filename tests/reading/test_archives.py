"""zstd, Snappy, zip, tar and workbooks."""

import gzip
import json
import random
import sys
from datetime import datetime

import pytest
from tests.oracle.examples import TIMES
from tests.reading.files import damaged, fields_of, settings_of, taken
from tests.support.packing import PACKERS, tarred, workbook, zipped

ROWS = [
    {"sequence_id": "é", "sequence_number": str(number)}
    for number in random.Random(0).sample(range(10**6), 100)
]
CSV = "sequence_id;sequence_number\n" + "".join(
    "{sequence_id};{sequence_number}\n".format(**row) for row in ROWS
)
LAYOUTS = [
    ("csv", CSV.encode()),
    ("csv", CSV.encode("utf-16")),
    ("json", json.dumps(ROWS, indent=1).encode()),
    ("json", "".join(map(json.dumps, ROWS)).encode()),
]
SHEET = workbook([list(ROWS[0]), *(list(row.values()) for row in ROWS)])
ONE = "sequence_id,body\na,x\n"


def read(data, name="a", format="csv", **fields):
    return fields_of(taken(data, settings_of(format, **fields), name=name)[1])


@pytest.mark.parametrize("name", PACKERS)
def test_every_layout_is_read(name):
    for format, data in LAYOUTS:
        assert read(PACKERS[name](data), name, format) == ROWS


@pytest.mark.parametrize("pack", [zipped, tarred])
def test_each_member_has_its_own_header_and_a_bad_one_spares_the_others(pack):
    members = {
        "a.csv": b"sequence_id,body\na,x\nb",
        "b.7z": b"7z\xbc\xaf",
        "c.csv": b"body;sequence_id\ny;c",
        "d.csv": CSV.encode(),
    }
    first, short, second, *rest, unread = read(pack(members))
    assert (first, second, rest) == (
        {"sequence_id": "a", "body": "x"},
        {"sequence_id": "c", "body": "y"},
        ROWS,
    )
    assert short.endswith("/a/a.csv, line 3)")
    assert unread.endswith("7z archive. Fix: unpack it (file file:/landing/a/b.7z)")


@pytest.mark.parametrize("pack", [zipped, tarred])
@pytest.mark.parametrize(
    ("name", "cause"),
    [
        ("a.gz", "compressed inside"),
        ("hadoop.snappy", "compressed inside"),
        ("a.xlsx", "workbook inside"),
        ("a.tar", "tar archive inside"),
    ],
)
def test_a_packed_member_fails_with_its_cause(pack, name, cause):
    inner = (PACKERS | {"a.gz": gzip.compress, "a.xlsx": lambda _: SHEET})[name](CSV.encode())
    sound, fault = read(pack({name: inner, "b.csv": ONE.encode()}))
    assert sound == {"sequence_id": "a", "body": "x"}
    assert cause in fault
    assert fault.endswith(f"/a/{name})")


@pytest.mark.parametrize("second", [zipped({"b": ONE}), zipped({"b": ONE})[:-30], zipped({})], ids=len)
def test_joined_zip_archives_are_a_failure(second):
    (failure,) = taken(zipped({"a": ONE}) + second, settings_of("csv"))[1]
    assert "several zip archives" in failure.fault


def test_a_missing_library_is_no_damage(monkeypatch):
    monkeypatch.setitem(sys.modules, "openpyxl", None)
    with pytest.raises(ImportError):
        read(SHEET)


def test_a_sheet_is_read_like_csv():
    rows = [
        ["Orders"],
        [],
        ["sequence_id", "sequence_number", "arrived_at", "is_last", "body"],
        ["007", 1.0, datetime(2026, 1, 31, 12), True, 'a,"b"\nc'],
        ["x", 2],
    ]
    assert read(workbook(rows)) == [
        {
            "sequence_id": "007",
            "sequence_number": "1",
            "arrived_at": "2026-01-31 12:00:00",
            "is_last": "true",
            "body": 'a,"b"\nc',
        },
        {"sequence_id": "x", "sequence_number": "2"},
    ]


@pytest.mark.parametrize("name", PACKERS)
def test_the_unpacked_size_is_limited(name):
    (fault,) = read(PACKERS[name](CSV.encode() * 100), name, max_unpacked_size=50_000)
    assert "more than 50,000 bytes" in fault


@pytest.mark.parametrize("name", [*PACKERS, "a.xlsx"])
def test_damage_gives_a_failure_and_never_an_error(name):
    packed, draw = PACKERS[name](CSV.encode()) if name in PACKERS else SHEET, random.Random(1)
    for _ in range(100 * TIMES):
        data = damaged(packed, draw)
        found = read(data, name)
        # Tar, and Hadoop's and Java's containers, have no checksum of their data. A file without a record causes a warning.
        if found and not name.endswith((".snappy", "hadoop.lz4", ".tar")):
            assert found == ROWS or any(isinstance(one, str) for one in found)


@pytest.mark.parametrize("name", ["hadoop.snappy", "hadoop.lz4", "framed.lz4", "a.zst"])
def test_no_cut_goes_unnoticed(name):
    packed = PACKERS[name](CSV.encode())
    for cut in range(4, len(packed), 7):
        *records, fault = read(packed[:cut], name)
        assert records == ROWS[: len(records)]
        assert "truncated" in fault


def test_a_row_with_one_more_separator_than_the_others_fails():
    sound, shifted, _ = read("sequence_id,body,note\na,x,\nb,y,z,\nc,x,\n")
    assert sound == {"sequence_id": "a", "body": "x"}
    assert "the row has 4 cells" in shifted
    assert read("sequence_id,body\na,x,\na,x,\n") == [sound] * 2


def test_a_tar_that_is_cut_between_members_is_truncated():
    _, fault = read(tarred({"a": b"{}", "b": b"{}"})[:1024], format="json")
    assert "end marker" in fault


@pytest.mark.parametrize(
    ("format", "text"), [("csv", CSV), ("json", "\n".join(map(json.dumps, ROWS)))], ids=["csv", "json"]
)
def test_a_line_end_of_ones_own(format, text):
    assert read(zipped({"a": text.replace("\n", "~")}), format=format, options={"linesep": "~"}) == ROWS


def test_a_record_has_the_number_of_its_row():
    sheet = workbook([["sequence_id", "body"], ["a", "two\nlines"], [], ["b", "one"]])
    assert [record.line for record in taken(sheet, settings_of("csv"), name="a")[1]] == [2, 4]


NAMES = ["a.csv", "in/b.tsv", "_day=1/c.csv", "_export/d.csv", "e.csv.tmp", "__MACOSX/._a.csv", "_SUCCESS", "~$f.xlsx"]  # fmt: skip


def with_filter(data, glob, before=None):
    plan, records = taken(data, settings_of("csv", {"memberglobfilter": glob}), before)
    return plan, [record.member for record in records]


@pytest.mark.parametrize("pack", [zipped, tarred])
def test_hidden_and_unfinished_members_are_skipped_and_named(pack):
    plan, members = with_filter(pack(dict.fromkeys(NAMES, ONE.encode())), "")
    assert members == ["a.csv", "in/b.tsv"]
    assert plan.skipped == [
        ("hidden_member", "_day=1/c.csv"),
        ("hidden_member", "_export/d.csv"),
        ("unfinished_member", "e.csv.tmp"),
    ]


def test_each_new_filter_reads_only_the_members_that_it_adds():
    data, state = zipped(dict.fromkeys(NAMES, ONE)), None
    for glob, added in [
        ("*.cvs", []),
        ("[^b-z].{csv}", ["a.csv"]),
        ("*.{csv,tsv}", ["in/b.tsv"]),
        ("{*,_export/*,*.tmp}", ["_export/d.csv", "e.csv.tmp"]),
        ("*.{csv,tsv}", []),
        ("_*/*.csv", ["_day=1/c.csv"]),
    ]:
        plan, members = with_filter(data, glob, state)
        assert members == added, glob
        state = plan.state


def test_a_new_filter_does_not_read_a_workbook_again():
    plan, _ = with_filter(SHEET, "*")
    assert with_filter(SHEET, "*.xlsx", plan.state)[1] == []


def test_a_tar_that_has_grown_loses_no_member_under_a_new_filter():
    first = tarred({"a.csv": ONE.encode()})
    grown = first + tarred({"b.tsv": ONE.encode()})
    plan, _ = with_filter(first, "*")
    for glob in ("*", "*.tsv"):
        assert with_filter(grown, glob, plan.state)[1] == ["b.tsv"]


def test_an_archive_has_a_time_only_if_each_member_has():
    timed = "sequence_id,arrived_at\n" + "a,2026-01-01\n" * 20
    assert with_filter(zipped({"a": timed, "b": timed}), "*")[0].has_time
    assert not with_filter(zipped({"a": timed, "b": ONE}), "*")[0].has_time


@pytest.mark.parametrize("options", [{}, {"linesep": "~", "sep": ";"}])
def test_an_error_cell_is_no_value(options):
    data = workbook([["Sequence Id", "body", "unused"], ["a", "x\ny", "#DIV/0!"], ["#N/A", "z"]])
    sound, fault = read(data, options=options)
    assert sound == {"Sequence Id": "a", "sequence_id": "a", "body": "x\ny"}
    assert fault.startswith("the column sequence_id has the Excel error #N/A")
    assert fault.endswith("line 3)")
    assert read(data, options=options | {"nullvalue": "#N/A"})[1] == {"body": "z"}


def test_a_further_sheet_is_named():
    assert with_filter(SHEET, "*")[0].skipped == [("further_sheet", "Sheet1")]


@pytest.mark.parametrize("above", [0, 60])
def test_a_note_beside_a_table_is_ignored(above):
    rows = [["a", "x", None, "check this"], [None, None, "and this"], [None, None, "b", "y"]]
    *sound, shifted = read(workbook([["sequence_id", "body"], *[["a", "x"]] * above, *rows]))
    assert sound == [{"sequence_id": "a", "body": "x"}] * (above + 1)
    assert "to the right of the table" in shifted
