"""Every landing format, exactly once, whatever the files look like."""

from __future__ import annotations

from typing import Any
from unittest.mock import patch

import pandas as pd
import pytest
from tests.support.project import Project, failure_text
from tests.support.records import message

AFTER = "2026-03-02T00:00:00Z"


@pytest.mark.long(part="files")
def test_csv_goes_by_the_header_of_each_file(project: Project) -> None:
    project.format = "csv"
    project.land(
        "a.csv",
        [
            "sequence_id,sequence_number,arrived_at,amount,body",
            's,2,2026-03-01T10:02:00Z,1,"two, quoted"',
            "",
            " s\t,1,2026-03-01T10:01:00Z,2,one",
        ],
    )
    project.land(
        "b.csv",
        [
            "amount,arrived_at,sequence_number,sequence_id",
            "9.5,2026-03-01 10:03:00,3,s",
            "1,2026-03-01T10:03:00Z,x,s",
            "too,few",
            "1,2026-03-01T10:03:00Z,4,s,too,many",
        ],
    )
    columns = {"message_type": "cast(amount * 2 as string)"}
    rows = project.ingest("sequence_number, body, double(message_type), reason, raw_record", columns=columns)
    assert [row[:4] for row in rows[:3]] == [
        (2, "two, quoted", 2, None),
        (1, "one", 4, None),
        (3, None, 19, None),
    ]
    assert [row[3:] for row in rows[3:]] == [
        ("invalid_key", "1,2026-03-01T10:03:00Z,x,s"),
        ("undecodable", "too,few"),
        ("undecodable", "1,2026-03-01T10:03:00Z,4,s,too,many"),
    ]
    assert {row[0] for row in project.query("select group_key from {s}.int_resequencer__routed")} == {
        "s",
        None,
    }


@pytest.mark.long(part="files")
def test_a_stored_sequence_keeps_the_blanks_around_its_name(project: Project) -> None:
    header, at = "sequence_id,sequence_number,arrived_at", "2026-03-01T10:00:00Z"
    project.format = "csv"
    project.land("a.csv", [header, f"a,1,{at}", f"b,1,{at}"])
    project.run_for("ledger")
    # Release 0.9.0 kept all blanks.
    project.query("update {s}.resequencer__ledger set sequence_id = 'a ' where sequence_id = 'a'")
    project.land("b.csv", [header, f"a ,2,{at}", f"b ,2,{at}"])
    project.run_for("ledger")
    released = (
        "select sequence_id, sequence_number from {s}.resequencer__ledger where disposition = 'released'"
    )
    assert sorted(map(tuple, project.query(released))) == [("a ", 1), ("a ", 2), ("b", 1), ("b", 2)]


@pytest.mark.long(part="files")
def test_csv_with_comments_and_a_column_of_any_name(project: Project) -> None:
    project.variables["landing"] = {
        "format": "csv",
        "path": str(project.landing),
        "options": {"comment": "#"},
    }
    lines = [
        "# of today",
        "sequence_id,sequence_number,arrived_at,_corrupt",
        "s,1,2026-03-01T10:01:00Z,a",
        "#s,2",
        "s,2,2026-03-01T10:02:00Z,b",
    ]
    project.land("a.csv", lines)
    assert project.ingest("body, reason", columns={"body": "upper(_corrupt)"}) == [("A", None), ("B", None)]


@pytest.mark.long(part="files")
def test_parquet_text_and_what_a_column_of_doubles_makes_of_numbers(project: Project) -> None:
    project.format = "parquet"
    frame = pd.DataFrame(
        {
            "sequence_id": ["s"] * 3,
            "sequence_number": [2.0, 1.0, None],
            "arrived_at": pd.to_datetime(
                format="ISO8601",
                arg=["2026-03-01T10:02:00.123456Z", "2026-03-01T10:01:00Z", "2026-03-01T10:00:00Z"],
            ).astype("datetime64[us, UTC]"),
        }
    )
    frame.to_parquet(project.landing / "a.parquet")
    assert project.ingest("sequence_number, date_format(arrived_at, 'ss.SSSSSS'), reason") == [
        (2, "00.123456", None), (1, "00.000000", None), (None, "00.000000", "missing_key"),
    ]  # fmt: skip


@pytest.mark.long(part="files")
def test_parquet_files_of_one_run_may_have_a_column_in_several_types(project: Project) -> None:
    project.format = "parquet"
    columns = {"message_type": "cast(v as string)", "properties": "map('x', upper(meta.x))"}
    time = pd.Timestamp("2026-03-01T10:00:00Z").as_unit("us")

    def land(name: str, **fields: Any) -> None:
        values = {
            "sequence_id": name,
            "sequence_number": 1,
            "arrived_at": time,
            "v": 1,
            "meta": {"x": "a"},
            **fields,
        }
        pd.DataFrame({field: [value] for field, value in values.items()}).to_parquet(project.landing / f"{name}.parquet")  # fmt: skip

    land("int")
    land("int again", v=10)
    land("double", v=2.5)
    land("text", v="3", meta="n/a")
    land("list", v=[4], meta={"x": "a", "y": 1})
    land("number, as {text}+100%", sequence_number="1")
    land("number as double", sequence_number=1.0)
    land("time as text", arrived_at="2026-03-01T10:00:00Z")
    (project.landing / "cut.parquet").write_bytes((project.landing / "int.parquet").read_bytes()[:-9])
    land("hides its file", _metadata="m")

    def taken_in() -> tuple[dict[str, Any], list[Any]]:
        rows = project.ingest("group_key, message_type, properties['x'], raw_record, detail", columns=columns)
        return {row[0]: row[1:3] for row in rows if not row["detail"]}, [row for row in rows if row["detail"]]

    found, failures = taken_in()
    wanted = {
        "int": ("1", "A"), "int again": ("10", "A"), "double": ("2.5", "A"), "text": ("3", None), "list": ("[4]", "A"), "number, as {text}+100%": ("1", "A"),
        "number as double": ("1", "A"), "time as text": ("1", "A"),
    }  # fmt: skip
    assert found == wanted
    assert all("a type that Spark does not read" in row["detail"] for row in failures)
    assert sorted(row["raw_record"].rsplit("/", 1)[1] for row in failures) == [
        "cut.parquet",
        "hides%20its%20file.parquet",
    ]
    # In a later run one type alone, and then others beside it.
    land("next", v="5")
    taken_in()
    land("another", v=6)
    land("and another", v="7", sequence_number="x")
    # Some alike beside what cannot be read, now and from before.
    land("alike", v=8)
    (project.landing / "none.parquet").write_bytes(b"no parquet at all")
    wanted |= {"next": ("5", "A"), "another": ("6", "A"), "alike": ("8", "A")}
    assert taken_in()[0] == wanted


def test_text_is_decoded_by_expressions(project: Project) -> None:
    project.format = "text"
    project.land("a.txt", ["s|2|2026-03-01T10:02:00Z", "s|1|2026-03-01T10:01:00Z", "rubbish"])
    columns = {
        "sequence_id": "split(value, '[|]')[0]",
        "sequence_number": "split(value, '[|]')[1]",
        "arrived_at": "split(_raw, '[|]')[2]",
    }
    assert project.ingest("group_key, sequence_number, reason", columns=columns) == [
        ("s", 2, None), ("s", 1, None), (None, None, "no_arrival_time"),
    ]  # fmt: skip


@pytest.mark.long(part="files")
def test_each_file_once_with_odd_names_and_fields_that_come_and_go(project: Project) -> None:
    columns = {
        "sequence_number": "details.number",
        "is_last": "coalesce(closing, false)",
        "sequence_id": "name",
    }

    def record(number: float, minute: int, **more: object) -> dict[str, object]:
        return {
            "name": "s",
            "details": {"number": number},
            "arrived_at": f"2026-03-01T10:{minute:02d}:00Z",
            **more,
        }

    project.land("a b'c%20{d}.json", [record(1, 1, closing=False)])
    project.ingest("1", columns=columns)
    # Neither `closing` is there, nor is the number an integer to Spark; what was known stays known.
    project.land("e.json", [record(2, 2) | {"details": {"number": 2, "note": 1.5}}, record(2.5, 3)])
    (project.landing / "_unfinished.json").write_text('{"name": "s"')
    project.ingest("1", columns=columns)
    project.land("f.json", [record(3, 4, closing=True), {"NAME": "other case", "name": "s", "details": None}])
    for _ in range(2):
        assert project.ingest("sequence_number, is_last, reason", columns=columns) == [
            (1, False, None), (2, False, None), (None, False, "invalid_key"), (3, True, None), (None, False, "no_arrival_time"),
        ]  # fmt: skip
    files = project.query("select file_path from {s}.resequencer__arrivals where kind = 'file'")
    assert len(files) == 3


@pytest.mark.usefixtures("verdicts_only")
def test_a_lake_starts_empty_and_no_text_is_ever_executed(project: Project) -> None:
    nasty = [
        "'; drop table x; --",
        "{{ 1/0 }}",
        "${jndi:x}",
        "\\' or 1=1 --",
        "{% raise %}",
        "`",
        "\u0000\u2028",
    ]
    records = [
        message(1, 0, sequence=text, body=text, message_type=text, properties={text: text}) for text in nasty
    ]
    project.variables["rulesets"] = [
        {"name": "all", "match": {"not_properties": [{text: "^no$"} for text in nasty[:5]]}}
    ]
    project.run(as_of=AFTER)
    assert project.verdict_counts() == {}
    project.land("nasty.json", list(records))
    project.run_again(as_of=AFTER)
    rows = project.query("select sequence_id, body, message_type, properties from {s}.resequencer__released")
    assert sorted(row["sequence_id"] for row in rows) == sorted(nasty)
    assert all(
        row["body"] == row["sequence_id"] and row["properties"] == {row["body"]: row["body"]} for row in rows
    )


def warnings(project: Project, **settings: Any) -> list[str]:
    """What is warned of before a run begins."""
    with patch("dbt.context.exceptions_jinja.fire_event") as warned:
        checked = project.invoke("run-operation", "start_run", **settings)
    assert checked.success, failure_text(checked)
    return [call.args[0].msg for call in warned.call_args_list]


@pytest.mark.long(part="files")
def test_what_is_read_otherwise_than_meant_is_warned_of(project: Project) -> None:
    """A glob that has never matched; a session that an action does not set."""
    project.variables["landing"] = {"format": "json", "path": f"{project.landing}/*"}
    rule = {"name": "f", "filter": "1 = 1"}
    told = warnings(
        project, forwarding=[rule | {"set": "SET SessionId = 'a'; SET user.Label = 'b'; SET Own = 'c'"}]
    )
    assert len(told) == 2
    assert "f.set: SessionId without sys." in told[0]
    assert "write sys.SessionId" in told[0]
    assert f"{project.landing}/*, which matches nothing" in told[1]
    (project.landing / "Topic1").mkdir()
    assert warnings(project, forwarding=[rule | {"set": "SET sys.SessionId = 'a'"}]) == []
