"""Files as people and services save them give the result of clean files. tests/reading has the readers' own tests."""

import base64
import gzip
import json
import os
import random
import shutil
from datetime import datetime
from unittest.mock import patch

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.support.cases import PREFIX, REF, answers, check_answers, check_outlets
from tests.support.outside import SHARED, needs_outside_data
from tests.support.packing import zipped
from tests.support.project import ROOT, Project, spark_settings
from tests.support.scenario_lake import read_views
from tests.support.tables import OUTLETS

from dbt.adapters.sparksession.landing import survey

ORDINARY = SHARED / "ordinary_files"
CASES = {path.stem: json.loads(path.read_text()) for path in sorted(ROOT.glob("tests/cases/inputs/*.json"))}
AS_OF = "2026-03-05T00:00:00Z"


def put(path, content, modified=None):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content.encode() if isinstance(content, str) else content)
    if modified:
        os.utime(path, (datetime.fromisoformat(modified).timestamp(),) * 2)


def land_file(folder, name, file):
    """A file of a case: text or base64, perhaps packed, renamed, appended to, or with a modification time."""
    if "from" in file:
        (folder / file["from"]).rename(folder / name)
    texts = file.get("text", [])
    parts = [text.encode() for text in ([texts] if isinstance(texts, str) else texts)]
    content = b"".join(map(gzip.compress, parts) if file.get("gzip") else parts)
    before = (folder / name).read_bytes() if file.get("append") else b""
    put(folder / name, before + content + base64.b64decode(file.get("base64", "")), file.get("modified"))


def lakes_of_cases():
    """Cases share a lake if their settings differ only in their rulesets."""
    lakes = {}
    for name, case in CASES.items():
        lakes.setdefault(json.dumps(case["settings"] | {f"{PREFIX}rulesets": None}), []).append(name)
    return list(lakes.values())


@pytest.mark.long(part="files")
@pytest.mark.parametrize("names", lakes_of_cases(), ids="+".join)
def test_cases_from_the_field(project, names):
    cases = [CASES[name] for name in names]
    settings = json.loads(json.dumps(cases[0]["settings"]).replace("{landing}", str(project.landing)))
    project.variables |= {name.removeprefix(PREFIX): value for name, value in settings.items()}
    if "rulesets" in project.variables:
        project.variables["rulesets"] = [
            one for case in cases for one in case["settings"][f"{PREFIX}rulesets"]
        ]
    views = [] if "subscriptions" in project.variables else OUTLETS
    models = {*REF.findall(json.dumps(cases)), *(PREFIX + view for view in views)}
    for number, run in enumerate(max((case["runs"] for case in cases), key=len)):
        for name in names:
            landed = dict(*CASES[name]["runs"][number : number + 1])
            if landed.get("records"):
                project.land(f"{name}.json", landed["records"])
            for file_name, file in landed.get("files", {}).items():
                land_file(project.landing, file_name, file)
        project.run("--select", *(f"+{model}" for model in sorted(models)), as_of=run["as_of"])
    tables = read_views(project, views)
    for case in cases:
        if views:
            check_outlets(tables, case["expect"])
        check_answers(answers(project, case), case["expect"])


def decode(project, shown="message_id, body, undecodable", **settings):
    """Takes in what has landed, and decodes it. Also returns what the run has said."""
    with project.captured_logs() as said:
        project.run("--select", "+stg_resequencer__records", **{"as_of": AS_OF, **settings})
    rows = project.query(f"select {shown} from {{s}}.stg_resequencer__records order by intake, place")
    return [tuple(row) for row in rows], "\n".join(said)


@needs_outside_data
@pytest.mark.parametrize(("format", "folders"), [("csv", ["csv", "names"]), ("json", ["json"])])
def test_the_ordinary_files_give_the_clean_result(project, format, folders):
    project.format = format
    for folder in folders:
        shutil.copytree(ORDINARY / folder, project.landing, dirs_exist_ok=True)
    rows, _ = decode(
        project, "message_id, sequence_id, sequence_number, is_last, unix_seconds(arrived_at), body"
    )
    first = {"doubled_quotes": 'he said "hi" twice', "line_break_in_cell": "line one\nline two"}
    assert rows == [
        (f"{name}-{number}", name, str(number), number == 4, 1772618401 + second, body)
        for name in (path.stem.replace(" ", "") for path in sorted(project.landing.iterdir()))
        for second, (number, body) in enumerate(
            [(3, "third part"), (1, first.get(name, "first part")), (4, "last part"), (2, "second part")]
        )
    ]


def line(name, **fields):
    return json.dumps({"message_id": name, "arrived_at": AS_OF, **fields}) + "\n"


def test_a_bad_value_names_its_file_and_its_line(project):
    project.format = "csv"
    rows = f"message_id,arrived_at,body\na,{AS_OF},x\nb,soon,x\n"
    put(project.landing / "clean.csv", rows)
    put(project.landing / "clean +1.csv", f"{rows}c,later,x\n")
    put(project.landing / "other.csv", "Title\n" + rows.replace(",x", ',"x\ny"'))
    members = {"y.csv": rows, "untimed.csv": "message_id,body\na,untimed\n", "z.csv": "Title\n" + rows}
    put(project.landing / "z.zip", zipped(members), AS_OF)
    project.run("--select", "+resequencer__failure", as_of=AS_OF)
    timed_by_file = project.query("select raw_record from {s}.resequencer__arrivals where is_timed_by_file")
    assert timed_by_file == [("a,untimed",)]
    details = project.query("select detail from {s}.resequencer__failure where message_id <> 'a'")
    assert sorted(row.detail.rpartition("/")[2] for row in details) == [
        "clean +1.csv, line 3)", "clean +1.csv, line 4)", "clean.csv, line 3)", "other.csv, line 5)", "y.csv, line 3)", "z.csv, line 4)"
    ]  # fmt: skip


def test_a_schema_leaves_other_fields_inferred(project):
    record = {"code": "007", "origin": {"device": "p"}, "seen": "31.01.2026 12:05"}
    project.land("a.json", [record, record | {"messageId": "second"}])
    project.variables["landing"] = {"path": str(project.landing), "schema": "code string"}
    said = project.refusal("--select", "resequencer__arrivals", columns={"body": "upper(cod)"})
    assert (
        "no record has the field `cod`. Fix: use a Spark SQL expression over _raw, _raw_file, code, origin, seen"
        in said
    )
    columns = {
        "sequence_id": "origin.device || code",
        "arrived_at": "try_to_timestamp(concat(seen, 'Z'), 'd.M.yyyy H:mm[:ss]X')",
    }
    rows = project.ingest("message_id, group_key, cast(arrived_at as string)", columns=columns)
    assert rows[1] == ("second", "p007", "2026-01-31 12:05:00")


def test_files_that_change(project):
    grows, replaced, touched = (project.landing / f"{name}.json" for name in ("a", "b", "c"))
    put(grows, line("a1"))
    put(replaced, line("b1"))
    put(touched, line("c1"))
    put(project.landing / "d.json._COPYING_", line("d1"))
    put(project.landing / "e.json.PART", line("e1"))
    members = {"f.json": line("f1"), "g.jsonl": line("g1"), "_day=1/h.json": line("h1"), "i.txt": line("i1")}
    put(project.landing / "f.zip", zipped(members), AS_OF)
    landing = {"path": str(project.landing)}
    _, said = decode(project, landing=landing | {"options": {"memberGlobFilter": "*.json"}})
    assert "e.json.PART" in said
    assert "f.zip/_day=1/h.json" in said

    put(grows, line("a1") + line("a2") + line("a3")[:20], "2026-03-04T23:30:00Z")
    put(replaced, line("b2"))
    put(touched, line("c1"), AS_OF)
    rows, said = decode(
        project, "message_id", landing=landing | {"options": {"memberGlobFilter": "*.{json,jsonl}"}}
    )
    assert rows == [("a1",), ("b1",), ("c1",), ("f1",), ("a2",), ("b2",), ("g1",)]
    assert "end with an unfinished record" in said

    put(replaced, line("b3"))
    rows, said = decode(project, "message_id", landing=landing | {"read_once": True})
    assert rows[7:] == [("i1",)]
    assert "are not read again" in said

    rows, _ = decode(project, "raw_record, undecodable", as_of="2026-03-05T00:31:00Z")
    assert [text for text, _ in rows[8:]] == [line("a3")[:20], line("b3").strip()]
    assert rows[8][1].endswith("a.json, line 3)")
    # A message's uid is made of these two.
    assert (
        len(
            project.query(
                "select distinct file_path, place from {s}.resequencer__arrivals where kind = 'record'"
            )
        )
        == 10
    )


@pytest.mark.long(part="files")
def test_a_clean_file_that_grows_during_the_run_is_left_to_the_next(project):
    file = project.landing / "a.json"
    put(file, line("a1"))

    def survey_then_append(*arguments):
        plans = survey(*arguments)
        put(file, line("a1") + line("a2")[:20])
        return plans

    with patch("dbt.adapters.sparksession.landing.survey", survey_then_append):
        assert "has changed during the run" in project.refusal("--select", "resequencer__arrivals")
    put(file, line("a1") + line("a2"))
    assert decode(project, "message_id")[0] == [("a1",), ("a2",)]


def test_stored_times_and_envelopes_in_remote_storage(project):
    """Only Hadoop can open a viewfs path, as with an object store."""
    put(
        project.landing / "a.json", '{"all": [{"n": 1}, {"n": 2}]}{"all": [{"n": 3}]}', "2026-03-04T10:00:00Z"
    )
    put(
        project.landing / "b.json",
        '{"all": [{"n": 4, "arrived_at": "2026-03-04T11:00:00Z"}, {"n": 5}]}\n',
        AS_OF,
    )
    untimed, timed = '{"all": [{"n": 6}, {"n": 6}]}', (project.landing / "b.json").read_text()
    put(project.landing / "c.zip", zipped({"a": untimed, "b": timed, "c": untimed}), "2026-03-05T09:00:00Z")
    records = "{{ json_messages(\"get_json_object(value, '$.all')\") }}"
    project.variables = {
        "landing": {"path": f"viewfs://{project.schema}/landing", "records": records},
        "columns": {
            "message_id": "n * 2", "message_type": "_ingested_at",
            "body": "concat_ws(' ', day(_file_modified_at), day(current_timestamp()), 'now()')",
        },
    }  # fmt: skip
    project.start_spark()
    with spark_settings({}) as spark:
        link = f"fs.viewfs.mounttable.{project.schema}.link./landing"
        spark.sparkContext._jsc.hadoopConfiguration().set(link, project.landing.as_uri())
    rows, said = decode(project, "message_id, hour(arrived_at), message_type, body")
    at = "2026-03-05 00:00:00"
    assert [hour for _, hour, *_ in rows[5:]] == [9, 9, 11, None, 9, 9]
    assert rows[:5] == [
        *((n, 10, at, "4 5 now()") for n in "246"), ("8", 11, at, "5 5 now()"), ("10", None, at, "5 5 now()")
    ]  # fmt: skip
    assert "have no arrived_at" in said
    assert project.query("select distinct line from {s}.resequencer__arrivals where kind = 'record'") == [
        (1,)
    ]


@pytest.mark.long(part="files")
def test_large_records_are_streamed_and_a_truncated_line_is_held_back(project):
    project.variables["landing"] = {
        "format": "csv",
        "path": str(project.landing),
        "max_record_size": 17_000_000,
    }
    header, long_ago = "message_id;body\n", "2026-01-01T00:00:00Z"
    put(project.landing / "a.csv", f"{header}a;{'x' * 2**24}\nb;{'x' * 18_000_000}\nc;x\n", long_ago)
    project.start_spark()
    # The run fails if Spark collects the records to join them.
    with spark_settings({"spark.sql.maxBroadcastTableSize": "12m"}):
        rows, _ = decode(project, "length(body), contains(undecodable, '17,000,000 characters')")
    assert rows == [(2**24, None), (None, True), (1, None)]

    with (project.landing / "a.csv").open("a") as file:
        file.write("d;hal")
    os.utime(project.landing / "a.csv", (0, 0))
    project.run("--select", "resequencer__arrivals")
    rows, said = decode(project, "place")
    assert len(rows) == 3
    assert "It may be truncated" in said


def test_parquet_with_times_in_nanoseconds(project):
    project.format = "parquet"
    times = pd.to_datetime(["2026-03-04T10:00:01.123456789"]).as_unit("ns")
    for name, at in {"a": times, "b": times.tz_localize("Europe/Paris"), "c": times.as_unit("us")}.items():
        frame = pd.DataFrame(
            {"message_id": pd.Categorical([name]), "at": at, "more": [{"n": 1}], "none": None}
        )
        frame.to_parquet(project.landing / f"{name}.parquet")
    columns = {"arrived_at": "at + interval 1 second", "body": "more.n + 1"}
    rows, _ = decode(project, "message_id, date_format(arrived_at, 'HH:mm:ss.SSSSSS'), body", columns=columns)
    assert rows == [
        ("a", "10:00:02.123456", "2"),
        ("b", "09:00:02.123456", "2"),
        ("c", "10:00:02.123456", "2"),
    ]


@pytest.mark.long(part="files")
def test_large_parquet_files_are_decoded_without_parsing_and_give_the_same(project):
    project.format = "parquet"
    at = datetime(2026, 3, 4, 10, 0, 1, 123456)
    rows = {
        "Message_Id": ["a", "b"], "n": [2**63 - 1, None], "is_last": [True, None], "arrived_at": [at, None],
        "sequence_id": pa.array([at, None], pa.timestamp("us", "Europe/Paris")), "body": ['say "1.50"\n', ""],
        "properties": pa.array([{"x": "1.50"}, None], pa.map_(pa.string(), pa.string())),
    }  # fmt: skip
    shown = "* except (intake_cursor, intake, raw_record)"
    for name, size in {"small": 1, "large": 2**22}.items():
        padding = [random.Random(0).randbytes(size), None]
        pq.write_table(pa.table(rows | {"padding": padding}), project.landing / f"{name}.parquet")
        found, _ = decode(project, shown, columns={"sequence_number": "n"})
    assert found[:2] == found[2:]
    project.query(
        "update {s}.resequencer__arrivals set raw_record = '{{\"sequence_number\":7}}' where record_values is not null"
    )
    assert decode(project, shown, columns={"sequence_number": "n"})[0] == found
    assert decode(project, "sequence_number")[0][2:] == [("7",)] * 2


def test_avro_files_of_two_schemas_and_a_truncated_one(project, tmp_path):
    project.format = "avro"
    project.start_spark()
    with spark_settings({}) as spark:
        for name, fields in {
            "a": "'a' message_id",
            "b": "'text' body, 'b' message_id",
            "c": "'c' message_id",
        }.items():
            spark.sql(f"select {fields}").write.format("avro").save(str(tmp_path / name))
            content = next((tmp_path / name).glob("*.avro")).read_bytes()
            put(project.landing / f"{name}.avro", content[:-20] if name == "c" else content)
    (*rows, (_, _, fault)), _ = decode(project)
    assert rows == [("a", None, None), ("b", "text", None)]
    assert fault.startswith("the file cannot be read to its end")


@pytest.mark.long(part="files")
def test_csv_without_python_is_right_or_a_failure(project: Project):
    project.variables = {
        "landing": {"format": "csv", "path": str(project.landing), "options": {"Encoding": "UTF-8"}},
        "python_models": False,
    }
    put(project.landing / "a 1.csv", 'body , message_id\n"say ""hi"", C:\\",a\n,\n')
    put(project.landing / "b 2.csv", 'message_id,body\nb,"say \\"hi\\""\n')
    put(project.landing / "c.csv", 'body,message_id\n"one\ntwo",c\n')
    put(project.landing / "d.csv", "message_id;body\nd;x\n")
    rows, _ = decode(project)
    assert rows[:2] == [("a", 'say "hi", C:\\', None), ("b", 'say "hi"', None)]
    assert [(body, "need a target with Python" in fault) for _, body, fault in rows[2:]] == [(None, True)] * 3


def test_an_encoding_and_options_in_any_case(project):
    options = {"Header": False, "ENCODING": "windows-1252"}
    landing = {
        "format": "csv",
        "path": str(project.landing),
        "options": options,
        "schema": "message_id string, body string",
    }
    put(project.landing / "a.csv", "a;café\n".encode("windows-1252"))
    assert decode(project, landing=landing)[0] == [("a", "café", None)]
    assert "options.encoding" in project.refusal(landing=landing | {"options": {"encoding": "Klingon"}})
