"""The settings that `resequencer init` proposes."""

import gzip
import json
import re
from ast import literal_eval
from datetime import datetime
from pathlib import Path

import fastavro
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from deltalake import DeltaTable, write_deltalake
from tests.support.packing import PACKERS, workbook, zipped
from tests.support.recipes import FOLDER, read_recipe
from tests.support.senders import captured_files

from resequencer.proposing import ProposalError, propose, sampling

ROOT = Path(__file__).parents[2]
CSV = """\
event_id,order_id,version,received,status
e1,order-7,2,2026-01-31 12:00:00,paid
e2,order-7,1,2026-01-31 12:00:05,created
e3,order-8,1,2026-01-31 12:00:10,created
e4,order-8,4,2026-01-31 12:00:20,delivered
e5,order-7,3,2026-01-31 12:00:30,shipped
e6,order-8,two,2026-01-31 12:00:40,paid
"""
TIME = "2026-01-31T12:00:00Z"
BODY = "{{ record_without(['received']) }}"
COLUMNS = {"sequence_id": "order_id", "sequence_number": "version", "arrived_at": "received", "body": BODY}


def orders(starts=(1, 1, 1), **more):
    return [
        {"order_id": f"o{order}", "version": start + step, "received": TIME, **more}
        for step in (1, 0, 3, 2)
        for order, start in enumerate(starts)
    ]


def land(folder, records, name="a.json"):
    (folder / name).parent.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text("\n".join(map(json.dumps, records)))
    return folder


def test_the_bundled_sample_needs_no_mapping():
    proposal = propose(ROOT / "seeds/landing")
    assert (proposal.landing["format"], proposal.columns, proposal.ruleset) == ("json", {}, {"start": 1})


@pytest.mark.parametrize("separator", ",;\t|")
@pytest.mark.parametrize("title", ["", "Orders, all\nExported,2026-01-31,,,\n\n"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_csv_keeps_every_cell_as_text(tmp_path, separator, title, encoding):
    (tmp_path / "a.gz").write_bytes(gzip.compress((title + CSV).replace(",", separator).encode(encoding)))
    proposal = propose(tmp_path)
    body = "to_json(struct(event_id, order_id, version, status))"
    assert proposal.columns == COLUMNS | {"message_id": "event_id", "body": body}
    assert proposal.landing["schema"].count(" string") == 5


def test_a_parquet_file(tmp_path):
    pq.write_table(pa.Table.from_pylist(orders(received=datetime(2026, 1, 31))), tmp_path / "a")
    assert propose(tmp_path / "a").columns == COLUMNS


def test_values_tell_nested_and_odd_names(tmp_path):
    records = [
        {"a b": {"c`d": one["order_id"]}, "null": one["version"], "phone": 1769860800, "born": "1990-01-31"}
        for one in orders()
    ]
    assert list(propose(land(tmp_path, records)).columns.values()) == [
        "`a b`.`c``d`",
        "`null`",
        "_file_modified_at",
        "_raw",
    ]


@pytest.mark.parametrize(("value", "unit"), [(1769860800.5, "seconds"), (1769860800000, "millis")])
def test_an_epoch_of_receipt_beats_the_time_of_sending(tmp_path, value, unit):
    columns = propose(land(tmp_path, orders(received=value, sent=TIME))).columns
    assert columns["arrived_at"].startswith(f"timestamp_{unit}(cast(received ")


@pytest.mark.parametrize(
    ("starts", "ruleset"),
    [((1, 1, 3), {}), ((0, 0, 1), {"start": 0}), ((70, 900, 5000), {"start": "auto", "start_after": "1m"})],
)
def test_start(tmp_path, starts, ruleset):
    assert propose(land(tmp_path, orders(starts))).ruleset == ruleset


def test_one_sequence(tmp_path):
    assert propose(land(tmp_path, orders([1])), sequence="").ruleset == {"group_by": ""}


@pytest.mark.parametrize(
    ("records", "flags", "message"),
    [
        ([one | {"cart_id": one["order_id"]} for one in orders()], {}, "order_id, cart_id. Give --sequence"),
        ([one | {"seq": one["version"]} for one in orders()], {}, "version, seq. Give --number"),
        (orders(arrived=TIME), {}, "received, arrived. Give --arrived-at"),
        (orders((1, 5, 9)), {}, '--sequence ""'),
        (orders(received="01/02/2026"), {}, "not unambiguous times"),
        (orders(), {"number": "received"}, "needs whole numbers"),
        (orders(), {"sequence": "cart"}, "Fields: order_id, version, received"),
        (orders(**{"{{ x }}": "a"}), {"sequence": "{{ x }}", "number": "version"}, "template"),
        (orders(), {"format": "parquet"}, "no records that can be read as parquet"),
        (orders(), {"format": "avro"}, "no Avro file"),
        ([], {}, "no files"),
    ],
)
def test_refusals(tmp_path, records, flags, message):
    with pytest.raises(ProposalError, match=message):
        propose(land(tmp_path, records), **flags)


def packets():
    """Each of three sensors sends its packets twice. The loader has added a load, a line and two times."""
    sent = [(sensor, number) for number in range(1, 9) for sensor in "abc" for _ in range(2)]
    return [
        {
            "load_id": line // 16,
            "line": line,
            "sensor": sensor,
            "packet": number,
            "tick": 1769860000 + number,
            "heard_at": f"2026-01-31 12:00:{line:02}",
            "logged_at": f"2026-01-31 12:01:{line:02}",
        }
        for line, (sensor, number) in enumerate(sent)
    ]


FLAGS = {"sequence": "sensor", "number": "packet", "arrived_at": "heard_at"}


@pytest.mark.parametrize(
    ("flags", "named"),
    [
        ({}, [("--sequence", "sensor"), ("--number", "packet"), ("--arrived-at", "heard_at")]),
        ({"sequence": "sensor"}, [("--number", "packet"), ("--arrived-at", "heard_at")]),
        (
            FLAGS | {"number": "x", "arrived_at": "y"},
            [("--number", "x"), ("--number", "packet"), ("--arrived-at", "y")],
        ),
    ],
)
def test_all_open_questions_come_at_once(tmp_path, flags, named):
    with pytest.raises(ProposalError) as refused:
        propose(land(tmp_path, packets()), **flags)
    for line, (flag, field) in zip(str(refused.value).splitlines(), named, strict=True):
        assert flag in line
        assert field in line


def test_the_body_of_csv_leaves_out_what_differs_between_copies(tmp_path):
    rows = [packets()[0], *(one.values() for one in packets())]
    (tmp_path / "a.csv").write_text("".join(",".join(map(str, row)) + "\n" for row in rows))
    proposal = propose(tmp_path, **FLAGS)
    assert proposal.columns["body"] == "to_json(struct(sensor, packet, tick))"
    assert proposal.columns["properties"] == "map('load_id', load_id, 'line', line, 'logged_at', logged_at)"
    assert "still differ" not in str(proposal.reasons)


@pytest.mark.parametrize(
    ("more", "left_out", "differing"),
    [
        (lambda one: {"reading": one["line"] ** 2}, ["load_id", "line", "heard_at", "logged_at"], "reading"),
        (lambda one: {"items": [{"line": 1}]}, ["load_id", "heard_at", "logged_at"], "line"),
        (lambda one: {"meta": {"line": one["line"]}}, ["load_id", "heard_at", "logged_at"], "line, meta"),
        (lambda one: {"properties": {}}, ["heard_at"], "line, logged_at"),
        (
            lambda one: {"line": one["packet"] % 3, "x": one["line"] % 2},
            ["load_id", "heard_at", "logged_at"],
            "x",
        ),
    ],
    ids=["a real conflict", "a nested name", "two lines", "properties of its own", "the line of an order"],
)
def test_the_body_of_json_keeps_the_message(tmp_path, more, left_out, differing):
    proposal = propose(land(tmp_path, [one | more(one) for one in packets()]), **FLAGS)
    assert proposal.columns["body"] == f"{{{{ record_without({left_out}) }}}}"
    assert f"still differ in {differing}." in proposal.reasons[-1]


@pytest.mark.parametrize(
    ("record", "body"),
    [
        ('{"at": 1, "a.b": "x\\"y", "n": 1.10}', '{"n": 1.10}'),
        ('{"at": 1, "items": [{\n"at": "dock 4"}]}', '{"at": 1, "items": [{\n"at": "dock 4"}]}'),
        ('{"n": 1e400, "at": null, "a.b": -2.5e+3}', '{"n": 1e400}'),
        ('{"m":{"at":"x"},"at":[1],"a-b":2,"say \\"at":"\\"at\\":3"}', '{"m":{},"at":[1],"a-b":2,"say \\"at":"\\"at\\":3"}'),
    ],
)  # fmt: skip
def test_record_without_keeps_the_rest_of_the_text(call_macro, record, body):
    """Python reads this pattern as Java does."""
    sql = call_macro("record_without", names=["at", "a.b"])
    literals = re.fullmatch(r"if\(regexp_like\(_raw, (.*)\), _raw, regexp_replace\(_raw, (.*)\)\)", sql)
    twice, pattern, replacement = literal_eval(", ".join(literals.groups()))
    assert (record if re.search(twice, record) else re.sub(pattern, replacement, record)) == body


def test_only_files_that_a_run_reads_can_mix_formats(tmp_path):
    land(tmp_path, orders(), "day=1/a.json")
    (tmp_path / "done").mkdir()
    for name in ("_a.csv", ".a.csv", "a.csv.part", "done/a.csv"):
        (tmp_path / name).write_text(CSV)
    assert propose(tmp_path).landing == {"format": "json", "path": str(tmp_path)}
    (tmp_path / "a.csv").write_text(CSV)
    with pytest.raises(ProposalError, match="mixed"):
        propose(tmp_path)


def test_paths(tmp_path):
    landing = propose(land(tmp_path / "in[1]", orders(), "2026/a.json")).landing
    assert (landing["path"], landing["options"]) == (rf"{tmp_path}/in\[1\]", {"recursiveFileLookup": True})
    with pytest.raises(ProposalError, match="template"):
        propose(land(tmp_path / "{%", orders()))
    with pytest.raises(ProposalError, match="does not exist"):
        propose(tmp_path / "missing")


def test_avro_is_sampled(tmp_path):
    fields = [{"name": name, "type": ["string", "long"]} for name in orders()[0]]
    with (tmp_path / "a").open("wb") as file:
        fastavro.writer(file, {"type": "record", "name": "Order", "fields": fields}, orders(), codec="snappy")
    assert propose(tmp_path).columns == COLUMNS


def test_a_delta_folder_is_a_table(tmp_path):
    write_deltalake(tmp_path, pa.Table.from_pylist(orders()), partition_by="order_id")
    DeltaTable(tmp_path).delete("version = 4")
    proposal = propose(tmp_path)
    assert (proposal.landing, proposal.columns) == ({"format": "delta", "path": str(tmp_path)}, COLUMNS)
    assert "9 records" in proposal.reasons[0]


@pytest.mark.parametrize("name", [*PACKERS, "a.xlsx"])
def test_archives_and_workbooks_are_sampled(tmp_path, name):
    rows = [line.split(",") for line in CSV.splitlines()]
    (tmp_path / name).write_bytes(PACKERS[name](CSV.encode()) if name in PACKERS else workbook(rows))
    assert propose(tmp_path).columns["message_id"] == "event_id"


def test_a_missing_header_is_named(tmp_path):
    (tmp_path / "a.csv").write_text("order-1,2,paid\norder-1,1,new\n")
    with pytest.raises(ProposalError, match="it has no header"):
        propose(tmp_path)


@pytest.mark.parametrize(
    ("time", "pattern"), [("31.01.2026", "d.M.yyyy"), ("1/31/2026 1:05 PM", "M/d/yyyy h:mm[:ss] a")]
)
def test_the_only_possible_date_pattern_is_proposed(tmp_path, time, pattern):
    assert f"'{pattern}X'" in propose(land(tmp_path, orders(received=time))).columns["arrived_at"]


def test_the_sample_is_bounded(tmp_path, monkeypatch):
    monkeypatch.setattr(sampling, "MAX_RECORDS", 6)
    assert "6 records" in propose(land(tmp_path, orders())).reasons[0]


def test_names_excuse_a_sample_full_of_gaps(tmp_path):
    records = [
        {"order_id": order, "version": version, "received": TIME}
        for order in "abc"
        for version in (1, 2, 5, 9, 14, 20)
    ]
    assert propose(land(tmp_path, records)).columns == COLUMNS


def test_a_readme_in_an_archive_is_left_out(tmp_path):
    (tmp_path / "a.zip").write_bytes(zipped({"README.txt": "All, of them", "a.json": json.dumps(orders())}))
    proposal = propose(tmp_path)
    assert (proposal.landing["options"], proposal.columns) == ({"memberGlobFilter": "*.json"}, COLUMNS)


def test_records_without_a_number_are_counted(tmp_path):
    (tmp_path / "a.csv").write_text("sequence_id,sequence_number\na,1\na,2\na,3\na,\n")
    assert "1 record would fail without a number in sequence_number." in propose(tmp_path).reasons


def land_capture(folder, kind):
    for name, content in captured_files(kind).items():
        (folder / name).write_bytes(content)
    return folder


@pytest.mark.parametrize("kind", ["hl7", "fix"])
def test_hl7_and_fix_get_the_settings_of_their_recipes(tmp_path, kind):
    proposal, recipe = propose(land_capture(tmp_path, kind)), read_recipe(FOLDER / f"{kind}.md").variables
    assert proposal.landing == recipe["landing"] | {"path": str(tmp_path)}
    assert (proposal.columns, proposal.rulesets) == (recipe["columns"], recipe["rulesets"])
    with pytest.raises(ProposalError, match="Remove the flags"):
        propose(tmp_path, number="34")


def test_the_event_logs_of_quickfix_are_left_out(tmp_path):
    (land_capture(tmp_path, "fix") / "FIX.4.4-A-B.event.log").write_text(
        "20270102-17:07:06: Created session\n"
    )
    (tmp_path / "FIX.4.4-A-B.seqnums").write_text("0000000002 : 0000000002")
    assert propose(tmp_path).landing["options"] == {"pathGlobFilter": "*.messages*"}


def test_the_checksums_of_a_masked_fix_log_are_not_checked(tmp_path):
    log = next(iter(captured_files("fix").values()))
    (tmp_path / "a.log").write_bytes(log.replace(b"\x0149=", b"\x0149=X"))
    proposal = propose(tmp_path)
    assert proposal.landing["options"] == {"verifyChecksum": False}
    assert any("wrong checksum" in reason for reason in proposal.reasons)


def test_csv_with_fix_messages_in_a_column_is_no_fix_log(tmp_path):
    (tmp_path / "a.csv").write_text(CSV.replace("paid", "8=FIX.4.4\x019=5\x0135=0\x0110=163\x01"))
    proposal = propose(tmp_path, sequence="order_id", number="version")
    assert (proposal.landing["format"], proposal.columns["sequence_number"]) == ("csv", "version")


@pytest.mark.parametrize("start", [b"Log opened\n", b"\n34=7\x0158=one, two\x0110=000\x01\n"])
def test_a_fix_log_may_begin_with_other_text(tmp_path, start):
    (tmp_path / "a.log").write_bytes(start + next(iter(captured_files("fix").values())))
    assert propose(tmp_path).landing["format"] == "fix"


@pytest.mark.parametrize("separator", ["|", "^A"])
def test_a_fix_log_with_a_printable_separator_is_named(tmp_path, separator):
    log = next(iter(captured_files("fix").values()))
    (tmp_path / "a.log").write_bytes(b"\n" + log.replace(b"\x01", separator.encode()))
    with pytest.raises(ProposalError, match=f"FIX log with .{separator[1:]} in place of SOH"):
        propose(tmp_path)


@pytest.mark.parametrize("text", ["Some notes\n", '{"about": "the feed"}'])
def test_an_error_says_that_subfolders_were_not_read(tmp_path, text):
    (tmp_path / "notes").write_text(text)
    (tmp_path / "feed").mkdir()
    land_capture(tmp_path / "feed", "hl7")
    with pytest.raises(ProposalError, match="Files in subfolders were not read"):
        propose(tmp_path)


def test_a_counter_of_16_bits_that_wraps(tmp_path):
    assert (
        propose(land_capture(tmp_path, "rtp")).ruleset.items() >= {"wrap_at": 65536, "start": "auto"}.items()
    )
