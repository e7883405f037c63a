"""Files that grow, are replaced or are touched, and which files SQL reads."""

import gzip

import pytest
from tests.reading.files import fields_of, file_of, settings_of, taken
from tests.support.packing import PACKERS

from resequencer.reading.content import File, StorageError
from resequencer.reading.survey import planned_records, survey

JSON, CSV = settings_of("json"), settings_of("csv")
A, B = '{"body": "a"}\n', '{"body": "b"}\n'


def bodies(records):
    return [fields["body"] for fields in fields_of(records)]


@pytest.mark.parametrize(
    ("format", "name", "content", "count"),
    [
        ("json", "a", A + B, 2),
        ("json", "a", "\ufeff" + (A + B).replace("\n", "\r\n"), 2),
        ("json", "a.gz", gzip.compress(A.encode() * 100_000), 100_000),
        ("csv", "a", 'message_id,body\n1,"a, b"\n2,C:/x\n', 2),
        ("text", "a", "a\nb\n", 2),
    ],
    ids=["json", "windows", "gzip", "csv", "text"],
)
def test_sql_reads_a_clean_file(format, name, content, count):
    plan, _ = taken(content, settings_of(format), name=name)
    assert (plan.reader, plan.state.count) == ("sql", count)


def test_a_clean_file_that_grows():
    first, _ = taken(A, JSON)
    half, records = taken(A + B + '{"bo', JSON, first.state)
    assert (bodies(records), half.state.waits) == (["b"], True)
    whole, records = taken(A + B + '{"body": "c"}\n', JSON, half.state)
    assert (bodies(records), whole.state.waits, whole.is_replaced) == (["c"], False, False)


def test_a_gzip_file_that_gets_another_member():
    one = gzip.compress(A.encode())
    first, _ = taken(one, JSON, name="a.gz")
    assert bodies(taken(one + gzip.compress(B.encode()), JSON, first.state, name="a.gz")[1]) == ["b"]


def test_a_file_that_was_unreadable_for_a_while_gives_no_record_twice():
    one, two = map(PACKERS["a.zst"], [b"message_id,body\n1,a\n2,b", b"\n3,c\n"])
    first, _ = taken(one, CSV)
    half, (failure,) = taken(one + two[:9], CSV, first.state)
    assert "truncated" in failure.fault
    assert bodies(taken(one + two, CSV, half.state)[1]) == ["c"]


def test_a_touched_file_is_not_read_and_a_replaced_one_is():
    first, _ = taken(A, JSON)
    assert taken(A, JSON, first.state)[0].reader == "nobody"
    for content, wanted in [(B, ["b"]), (B + A, ["b", "a"])]:
        plan, records = taken(content, JSON, first.state)
        assert (bodies(records), plan.is_replaced) == (wanted, True)


def test_an_unfinished_record_is_a_failure_once_it_has_waited():
    waiting, _ = taken(A + '{"bo', JSON)
    given_up, (failure,) = taken(A + '{"bo', JSON, waiting.state, may_wait=False)
    assert (failure.text, given_up.state.waits) == ('{"bo', False)
    assert bodies(taken(A + B, JSON, given_up.state)[1]) == ["b"]


def test_the_last_row_needs_no_line_end_unless_its_writer_writes_them():
    first, records = taken("message_id,body\n1,a", CSV)
    assert bodies(records) == ["a"]
    for grown, new, is_continued in [("1,a\n2,b", ["b"], False), ("1,ab\n2,b", ["ab"], True)]:
        plan, records = taken(f"message_id,body\n{grown}", CSV, first.state)
        assert (bodies(records), plan.is_continued) == (new, is_continued)
    ended, _ = taken("message_id,body\n1,a\n", CSV)
    plan, records = taken("message_id,body\n1,a\n2,b", CSV, ended.state)
    assert (records, plan.state.waits) == ([], True)


def test_a_row_waits_while_its_file_is_being_written(tmp_path, monkeypatch):
    path = tmp_path / "a.csv"
    size = path.write_text("message_id,body\n1,hal")
    monkeypatch.setattr("time.sleep", lambda _: path.write_text("message_id,body\n1,half\n"))
    plan = survey(File(path.as_uri(), size), CSV)
    assert (plan.reader, plan.state.waits) == ("nobody", True)


def test_a_file_that_is_replaced_during_the_run_is_not_stored():
    plan, _ = taken(A.strip(), JSON)
    with pytest.raises(StorageError, match="replaced"):
        list(planned_records(file_of(B.strip()), JSON, plan))


def test_a_truncated_row_that_looks_valid_waits_until_it_ends():
    plan, _ = taken("message_id,body\n1,a\n", CSV)
    for may_wait in (True, False, False):
        plan, records = taken("message_id,body\n1,a\n2,hal", CSV, plan.state, may_wait)
        assert (records, plan.state.waits) == ([], True)
    assert bodies(taken("message_id,body\n1,a\n2,half\n", CSV, plan.state, may_wait=False)[1]) == ["half"]


def test_rows_wait_while_an_open_quote_may_be_an_escaped_one():
    content = "\n".join(["message_id,body", "1,a", r'2,"C:\\x, y"', r'3,"5\""', "4,b", ""])
    plan, first = taken(content, settings_of("csv"))
    _, later = taken(content, settings_of("csv"), plan.state, may_wait=False)
    assert (bodies(first), bodies(later)) == (["a"], [r"C:\x, y", '5"', "b"])
