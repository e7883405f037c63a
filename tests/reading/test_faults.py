"""A bad record is one failure that names its line and its cause. Its neighbours are read."""

import gzip
import json

import pytest
from tests.reading.files import fields_of, settings_of, taken

A, B = '{"body": "a"}', '{"body": "b"}'
HEADER = "message_id,body\n"
DEEP = '{"a":' * 991 + "1" + "}" * 991


def read(content, format, options=None, **fields):
    return taken(content, settings_of(format, options, **fields), may_wait=False)[1]


@pytest.mark.parametrize(
    ("format", "content", "bad", "words"),
    [
        ("json", f'{A}\n{{"body": "cut\n{B}\n', '{"body": "cut', ["line 2", "Unterminated string"]),
        ("json", f'{A}\n{{"body": [\n{B}\n', '{"body": [', ["line 2"]),
        ("json", f'{A}\n{{"body": 1}}, "x": 2}}\n{B}\n', '{"body": 1}, "x": 2}', ["line 2", "Extra data"]),
        ("json", f"{A}\n[INFO] started\n{B}\n", "[INFO] started", ["line 2", "not a JSON object"]),
        ("json", f'[{A},{{"body": oops}},{B}]', '{"body": oops}', ["line 1", "column 10"]),
        ("json", f"[{A}, 7, {B}]", "7", ["not a JSON object"]),
        ("json", f'[\n {A},\n {{\n  "x": oops,\n  "y": [\n   {A}\n  ]\n }},\n {B}\n]', None, ["line 4"]),
        ("json", f"{A}\n{DEEP}\n{B}\n", DEEP, ["line 2", "990 levels"]),
        ("json", f'[{A},{{"body": "{"x}" * 200_000}"}},{B}]', None, ["max_record_size", "100,000"]),
        ("json", f'{A}\n{{"body": "caf\xe9"}}\n{B}\n'.encode("latin-1"), None, ["line 2", "options.encoding"]),
        ("csv", HEADER + '1,a\n2,"open\n3,b\n', '2,"open', ["line 3", "no closing quote"]),
        ("csv", HEADER + '1,a\n2,"open\n3,"b"\n', '2,"open', ["line 3", "no closing quote"]),
        ("csv", HEADER + '1,a\n2,"say "hi" now"\n3,b\n', '2,"say "hi" now"', ["line 3", "options.escape"]),
        ("csv", HEADER + "1,a\n2,x,y\n3,b\n", "2,x,y", ["line 3", "3 cells", "2 columns"]),
        ("csv", "message_id,body,,\n1,a,,\n2,x, y,\n3,b,,\n", "2,x, y,", ["line 3", "2 columns"]),
        ("csv", HEADER + f"1,a\n2,{'x' * 400_000}\n3,b\n", "2," + "x" * 998, ["line 3", "max_record_size"]),
        ("csv", HEADER + '1,a\n2,"' + 'a ""long"", text\n' * 20_000 + '"\n3,b\n', None, ["line 3", "max_record_size"]),
    ],
    ids=lambda value: str(value)[:30],
)  # fmt: skip
def test_a_bad_record_between_good_ones(format, content, bad, words):
    first, failure, last = read(content, format, max_record_size=100_000)
    assert [fields["body"] for fields in fields_of([first, last])] == ["a", "b"]
    assert bad in (None, failure.text)
    assert [word for word in ["file:/landing/a", *words] if word not in failure.fault] == []


def test_a_stray_quote_takes_no_row_of_a_large_file():
    failure, *others = read(HEADER + '1,"a\n' + "2,b\n\n" * 2000, "csv", max_record_size=1000)
    assert "does not end within 1,000 characters" in failure.fault
    assert [fields["body"] for fields in fields_of(others)] == ["b"] * 2000


def test_an_array_without_its_end_is_a_failure():
    *records, failure = fields_of(read(f"[{A},\n{B},\n", "json"))
    assert len(records) == 2
    assert "ends within a JSON array" in failure


@pytest.mark.parametrize(
    ("content", "words"), [("1,a\n2,b\n", "options.header: false"), (f"{A}\n{B}\n", "format: json")]
)
def test_csv_without_a_known_column_loses_no_line(content, words):
    records = read(content, "csv")
    assert [record.text for record in records] == content.splitlines()
    assert all(words in record.fault for record in records)


def test_a_truncated_gzip_file_gives_its_whole_records():
    lines = [json.dumps({"message_id": str(number**7)}) for number in range(5000)]
    *records, failure = read(gzip.compress("\n".join(lines).encode())[:-5000], "json")
    assert [record.text for record in records] == lines[: len(records)]
    assert 3000 < len(records) < 5000
    assert "its gzip data is truncated" in failure.fault


@pytest.mark.parametrize(
    ("content", "options", "fields"),
    [
        ("message_id, body\n1, \"a, b\"\n", {}, {"message_id": "1", "body": "a, b"}),
        ("message_id,body\n1,a,\n", {}, {"message_id": "1", "body": "a"}),
        ("message_id,body\r1,a\r", {}, {"message_id": "1", "body": "a"}),
        ('message_id,body\n1,"\\\\server\\"\n', {}, {"message_id": "1", "body": "\\\\server\\"}),
        ('message_id,body\n1,"say \\"hi\\""\n', {}, {"message_id": "1", "body": 'say "hi"'}),
        ('message_id,body\n1,"a\\\\b"\n', {"escape": "\\"}, {"message_id": "1", "body": "a\\b"}),
        ("sep=,\nmessage_id;body\n1;a,b\n", {"sep": ";"}, {"message_id": "1", "body": "a,b"}),
        ("message_id||body\n1||'a||\nb'\n", {"sep": "||", "quote": "'"}, {"message_id": "1", "body": "a||\nb"}),
        ("#x\nmessage_id,body\n#1,a\n2,NULL\n", {"comment": "#", "nullvalue": "NULL"}, {"message_id": "2"}),
        ("# has: x, message_id, body\nmessage_id,body\n1, a\n", {}, {"message_id": "1", "body": " a"}),
        ("\ufeffmessage_id,body\n\ufeffmessage_id,body\n1,a\n", {}, {"message_id": "1", "body": "a"}),
        ('message_id;body\n 1 ;" a "\n', dict.fromkeys(["ignoreleadingwhitespace", "ignoretrailingwhitespace"], "true"), {"message_id": "1", "body": " a "}),
        ("1;a\n", {"header": "false"}, {"_c0": "1", "_c1": "a"}),
        ("body;x;X;\na;1;2\n", {}, {"body": "a", "x1": "1", "X2": "2"}),
        ("is_last;isLast\n1;0\n", {}, {"is_last": "1", "isLast": "0"}),
    ],
)  # fmt: skip
def test_a_form_of_csv(content, options, fields):
    assert fields_of(read(content, "csv", options)) == [fields]


def test_a_column_without_a_name_is_read_if_a_setting_uses_it():
    assert fields_of(read("message_id;\n1;a\n", "csv", mapped=["_c1"])) == [{"message_id": "1", "_c1": "a"}]


def test_rows_are_read_by_the_order_of_the_header_above_them():
    records = read(f"{HEADER}1,a\nbody,message_id\nb,2\n{HEADER}3,c\n", "csv")
    assert [(one["message_id"], one["body"]) for one in fields_of(records)] == [
        ("1", "a"),
        ("2", "b"),
        ("3", "c"),
    ]


def test_guessed_escapes_leave_a_path_as_it_is():
    records = read(HEADER + r'1,"\\srv\share, x"' + "\n" + r'2,"a \"q\" \\"' + "\n", "csv")
    assert [one["body"] for one in fields_of(records)] == [r"\\srv\share, x", 'a "q" \\']


def test_another_spelling_keeps_the_digits_of_its_number():
    (record,) = read('{"sequenceNumber": 9007199254740993.0, "body": {"isLast": 1}}', "json")
    assert record.json == record.text[:-1] + ',"sequence_number":9007199254740993.0}'


@pytest.mark.parametrize(
    ("spelling", "name"),
    [
        ("isLast", "is_last"),
        ("is_last ", "is_last"),
        ("Message ID", "message_id"),
        ("sequence-id", "sequence_id"),
    ],
)
def test_another_spelling_in_the_last_line_only(spelling, name):
    assert fields_of(read(f'{A}\n{{"{spelling}": 1, "x": {{"{name}": 2}}}}\n', "json"))[1][name] == 1


def test_another_spelling_in_a_nested_object_leaves_a_file_clean():
    assert taken('{"body": {"messageId": 2}}\n', settings_of("json"))[0].reader == "sql"


def test_two_json_fields_for_one_column_must_agree():
    differs, agrees = fields_of(
        read('{"isLast": 1, "is-last": 0}\n{"isLast": 1, "is-last": 1, "IsLast": null}\n', "json")
    )
    assert "is_last may be isLast or is-last" in differs
    assert agrees["is_last"] == 1


def test_each_object_of_a_long_array_knows_its_line():
    records = read(json.dumps([{"body": "a"}] * 20_000, indent=1), "json")
    assert [record.line for record in records] == list(range(2, 60_000, 3))


def test_envelopes_in_a_line_are_split_for_the_setting_records():
    lines = f"[{A}][{B}] {A}\n{A} and words\n"
    assert [record.text for record in read(lines, "text", splits=True)] == [
        f"[{A}]",
        f"[{B}]",
        A,
        f"{A} and words",
    ]
    assert taken(lines, settings_of("text"))[0].reader == "sql"


@pytest.mark.parametrize(
    ("format", "line"), [("csv", 'x","y\n'), ("json", '{"a":\n'), ("json", "{'a': 1}"), ("json", '"\\'), ("json", "\n")]
)  # fmt: skip
def test_a_fault_in_every_line_is_not_read_again_and_again(format, line):
    """Reading on from each line to the end of the file would take hours."""
    assert len(read(HEADER + line * 5000 + "x\n", format)) >= 2


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_byte_order_mark_overrides_the_option(encoding):
    content = f"{HEADER}1,café".encode(encoding)
    for option in (encoding, "windows-1252"):
        assert fields_of(read(content, "csv", {"encoding": option}))[0]["body"] == "café"


@pytest.mark.parametrize("format", ["csv", "json", "text"])
@pytest.mark.parametrize(
    ("encoding", "option"),
    [
        ("utf-32", "utf-8"),
        ("utf-32", "utf-32"),
        ("utf-32-be", "utf-8"),
        ("utf-16-le", "utf-8"),
        ("utf-16-be", "utf-8"),
        ("utf-16-be", "utf-16"),
    ],
)
@pytest.mark.parametrize("start", [A, "Привет", "😀注文"])
def test_a_wide_encoding_that_is_not_read_is_named(format, encoding, option, start):
    (failure,) = read(f"{start}\n{B}\n".encode(encoding), format, {"encoding": option})
    assert "UTF-32, or UTF-16 without a byte order mark" in failure.fault


def test_zeros_that_a_crash_left_fail_only_their_line():
    found = fields_of(read(f"\0\0{A}\n\0\0\0\0\n{B}\n", "json"))
    assert [isinstance(one, str) for one in found] == [True, True, False]


@pytest.mark.parametrize("format", ["json", "text"])
def test_gzip_within_gzip_is_named(format):
    content = gzip.compress(gzip.compress(f"{A}\n".encode()))
    (failure,) = taken(content, settings_of(format), name="a.gz")[1]
    assert "pack it only once" in failure.fault


@pytest.mark.parametrize(
    ("start", "words"), [(b"\xd0\xcf\x11\xe0", "Excel"), (b"\xfd7zXZ\0", "xz"), (b"7z\xbc\xaf", "7z")]
)
def test_a_file_that_is_no_text_is_named(start, words):
    (failure,) = read(start + f"\n{A}\n".encode(), "json")
    assert words in failure.fault


def test_two_separators_that_fit_a_file_without_a_header():
    content, options = "1;2,5;a", {"header": "false"}
    assert "options.sep" in read(content + "\n", "csv", options)[0].fault
    assert fields_of(read(content, "csv", options | {"sep": ";"}))[0]["_c1"] == "2,5"
    assert fields_of(read(content, "csv", options, declared=["a", "b", "c"]))[0]["b"] == "2,5"
    assert fields_of(read("1,MSH|a|b", "csv", options))[0]["_c1"] == "MSH|a|b"


@pytest.mark.parametrize(
    ("format", "content"),
    [
        ("csv", f'{HEADER}1,a\n"body","message_id"\nb,2\n'),
        ("csv", f"sep=,\n{HEADER}1,a\nsep=,\n{HEADER}2,b\n"),
        ("csv", f"{HEADER}1,a\n{HEADER}2,b\n\x1a"),
        ("json", f"\ufeff{A}\ufeff{B}"),
    ],
)
def test_files_that_were_joined(format, content):
    assert [fields["body"] for fields in fields_of(read(content, format))] == ["a", "b"]


@pytest.mark.parametrize(
    ("header", "words"),
    [("body,Body", "body may be body1 or Body2"), ("Is Last,isLast", "resequencer__columns.is_last")],
)
def test_two_columns_for_one_field(header, words):
    (failure,) = read(f"sequence_id,{header}\na,1,0\n", "csv")
    assert words in failure.fault


@pytest.mark.parametrize(
    ("content", "options", "expected"),
    [
        (f"\ufeff{HEADER}1,a\n\ufeffbody,message_id\nb,2\n", {}, ["a", "b"]),
        (f"{HEADER}1,a\nBody,Message Id\nb,2\n", {}, ["a", "b"]),
        ("message_id,body,x\n1,a,\nbody,y,message_id\nb,,2\n", {}, ["a", "!other columns", "!other columns"]),
        (f"1,a\n{HEADER}2,b\n", {}, ["!above the header", "b"]),
        ('body,message_id\n"a 5" nail\nand more",1\nb,2\n', {}, ["!closing quote", "!faulty line above", "b"]),
        ("message_id,body\r\n1,a\nb\r\n", {"linesep": "\r\n"}, ["a\nb"]),
        (f"{HEADER}1,a\rb\n", {"linesep": "\n"}, ["a\rb"]),
        ("# body,sequence_id,message_id\na,s,1\n", {}, ["a"]),
        ("Sorted by,sequence_id,message_id\nbody,sequence_id,message_id\na,s,1\n", {}, ["a"]),
        ("body,message_id\na,1\n\ufeffb,2\n", {}, ["a", "b"]),
        (f"{HEADER}1,a\x1a", {}, ["a"]),
    ],
)  # fmt: skip
def test_no_body_is_shifted_cut_or_lost(content, options, expected):
    """An expected text with ! is part of a fault."""
    for found, wanted in zip(fields_of(read(content, "csv", options)), expected, strict=True):
        assert wanted[1:] in found if wanted.startswith("!") else found["body"] == wanted


def test_a_file_from_databricks_has_sparks_escapes():
    _, records = taken(
        HEADER + r'1,"C:\\tmp, x"', settings_of("csv"), name="part-00000-tid-12-0a1b2c3d-1.csv"
    )
    assert fields_of(records)[0]["body"] == r"C:\tmp, x"


def test_a_bar_and_a_comma_that_both_fit_the_schema():
    assert "options.sep" in read("1|a, b\n", "csv", {"header": "false"}, declared=["id", "body"])[0].fault


def test_a_record_of_16_mb_is_read_and_a_longer_text_names_sparks_limit():
    fits, too_long = read(f"{HEADER}1,{'x' * 2**24}\n2,{'x' * 20_000_001}\n", "csv")
    assert len(fields_of([fits])[0]["body"]) == 2**24
    assert "20,000,000 characters" in too_long.fault
