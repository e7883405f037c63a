"""Real folders: every visible file is read once or named in a warning, and no hidden file is read."""

from __future__ import annotations

import gzip
import json
import os
import re
import shutil
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import unquote

import pandas as pd
import pytest
from pyspark.sql import SparkSession
from tests.support.following import check_for_input
from tests.support.project import ROOT, Project

from resequencer.reading.folders import find_obstacles


def put(folder: Path, *names: str) -> None:
    """Files of one record each, whose message id is the file's name."""
    for name in names:
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        line = f"{json.dumps({'message_id': name})}\n".encode()
        path.write_bytes(gzip.compress(line) if ".gz" in name.lower() else line)


def replace_at_same_size(path: Path) -> None:
    later = path.stat().st_mtime + 5
    path.write_bytes(path.read_bytes().upper().replace(b"MESSAGE_ID", b"message_id"))
    os.utime(path, (later, later))


def ingest(project: Project, *models: str, **settings: Any) -> list[str]:
    """The warnings of a run that only takes in what has landed."""
    with patch("dbt.context.exceptions_jinja.fire_event") as warned:
        project.run("--select", "resequencer__arrivals", *models, **settings)
    return [call.args[0].msg for call in warned.call_args_list]


def named(warnings: list[str], words: str, folder: Path) -> set[str]:
    """The files of a folder that the warnings with these words name."""
    text = " ".join(warning for warning in warnings if words in warning)
    return {unquote(name) for name in re.findall(rf"file:{re.escape(str(folder))}/([^\s,]+)", text)}


def taken_in(project: Project, kind: str = "record", table: str = "arrivals") -> Counter[str]:
    """How often each record is stored, by its message id; rows about whole files by the file's name."""
    rows = project.query(
        "select coalesce(get_json_object(raw_record, '$.message_id'), substring_index(file_path, '/', -1))"
        f" from {{s}}.resequencer__{table} where kind = '{kind}'"
    )
    return Counter(row[0] for row in rows)


def test_a_folder_with_partitions_subfolders_a_sink_log_and_faults(project: Project, tmp_path: Path) -> None:
    landing, outcomes = project.landing, tmp_path / "_hidden" / "outcomes"
    project.variables = {
        "landing": {"format": "json", "path": os.path.relpath(landing, ROOT)},
        "deliveries": {"format": "json", "path": str(outcomes)},
    }
    read = ["top.json", "day=1/a [1].json", "day=1/hour=2/{b,c}.json", "whole.json.GZ"]
    put(
        landing,
        *read,
        "done/old.json",
        "done/day=0/old.json",
        "_day=2/x.json",
        "day=1/_day=1.json",
        "_tmp/x.json",
    )
    put(landing, "passing.json.gz", "cut.json.gzip", "cut.json.GZ")
    for cut in landing.glob("cut.*"):
        cut.write_bytes(cut.read_bytes()[:12])
    # A checksum that does not fit makes Hadoop fail to fetch a sound file.
    checksum = landing / ".passing.json.gz.crc"
    checksum.write_bytes(b"crc\0\0\0\2\0abcd")

    put(outcomes, "part-0.json", "part-1.json", "part-2.json", "repaired.json")

    def commit(batch: int) -> None:
        """What a streaming file sink writes into its log."""
        part = outcomes / f"part-{batch}.json"
        entry = {
            "path": part.as_uri(), "size": part.stat().st_size, "isDir": False, "modificationTime": part.stat().st_mtime_ns // 10**6,
            "blockReplication": 1, "blockSize": 2**25, "action": "add",
        }  # fmt: skip
        (outcomes / "_spark_metadata").mkdir(exist_ok=True)
        (outcomes / "_spark_metadata" / str(batch)).write_text(f"v1\n{json.dumps(entry)}")

    commit(0)
    warnings = ingest(project, "resequencer__inputs")
    assert taken_in(project) == Counter(read)
    assert taken_in(project, "unreadable") == Counter(["cut.json.gzip", "cut.json.GZ"])
    assert named(warnings, "subfolders", landing) == {"done/old.json", "done/day=0/old.json"}
    assert named(warnings, "underscore is hidden", landing) == {"_day=2/x.json"}
    assert named(warnings, "tried again", landing) == {"passing.json.gz"}
    assert taken_in(project, "delivery", "inputs") == Counter(["part-0.json", "repaired.json"])
    assert named(warnings, "_spark_metadata", outcomes) == {"part-1.json", "part-2.json"}
    assert len(warnings) == 6

    before = check_for_input(project)
    commit(1)
    replace_at_same_size(landing / "top.json")
    assert check_for_input(project).since(before.marks) == ["arrivals landed", "deliveries landed"]

    checksum.unlink()
    (outcomes / "part-0.json").unlink()
    replace_at_same_size(outcomes / "repaired.json")
    warnings = ingest(project, "resequencer__inputs")
    assert taken_in(project) == Counter([*read, "passing.json.gz"]) + Counter(["TOP.JSON"])
    assert taken_in(project, "unreadable").total() == 2
    assert taken_in(project, "delivery", "inputs") == Counter(["part-0.json", "part-1.json", "repaired.json"])
    assert named(warnings, "modification time", outcomes) == {"repaired.json"}
    assert named(warnings, "_spark_metadata", outcomes) == {"part-2.json"}


def test_a_copied_folder_is_not_read_again_and_no_file_vanishes(project, tmp_path, monkeypatch):
    """SQL alone reads the first files, so they have no checksum, like those of earlier releases."""
    old, locked = project.landing, "lost+found"
    put(
        old,
        "a ä.json",
        "day=1/[b].json",
        "other.json",
        "bad.json.gz",
        f"{locked}/x.json",
        f"day=1/{locked}/x.json",
    )
    packed = gzip.compress(b'{"message_id": "altered"}\n' * 9000)
    (old / "bad.json.gz").write_bytes(packed[:-8] + b"\0\0\0\0" + packed[-4:])
    (old / "framed.snappy").write_bytes(b"\xff\x06\0\0sNaPpY\x01\x07\0\0abcd{}\n")
    # Root may read every folder.
    access = os.access
    monkeypatch.setattr(
        os, "access", lambda path, mode: not str(path).endswith(locked) and access(path, mode)
    )
    warnings = ingest(project, python_models=False)
    assert named(warnings, "no permission", old) == {locked, f"day=1/{locked}"}
    assert named(warnings, "truncated Snappy", old) == {"framed.snappy"}

    new = shutil.copytree(old, tmp_path / "copy" / old.name)
    (new / "other.json").write_text('{"message_id": "another file of that name"}\n')
    (new / "none.json").write_text("[]\n")
    (new / os.fsdecode(b"M\xe4rz.json")).write_text("{}\n")
    warnings = ingest(project, landing={"format": "json", "path": str(new)})
    assert taken_in(project) == Counter(
        ["a ä.json", "day=1/[b].json", "other.json", "another file of that name"]
    )
    # The Snappy file has waited for Python, which finds its wrong checksum.
    assert taken_in(project, "unreadable") == Counter(["bad.json.gz", "framed.snappy"])
    assert named(warnings, "gave no record", new) == {"none.json"}
    assert named(warnings, "not UTF-8", new) == {"M\ufffdrz.json"}


def test_an_upload_may_be_renamed_during_the_listing(project, call_macro):
    put(project.landing, "a.json", "b.tmp")
    landing = {"setting": "landing", "format": "json", "path": str(project.landing), "options": {}}
    with call_macro.connected():
        query = call_macro(
            "landing_listing", landing=landing, place=call_macro("landing_place", landing=landing)
        )
    listed = SparkSession.active().sql(query)
    (project.landing / "b.tmp").rename(project.landing / "b.json")
    assert [row.state for row in listed.collect()] == ["visible"]


@pytest.mark.long(part="files")
def test_a_glob_reads_nothing_hidden_and_may_be_emptied(project: Project) -> None:
    landing = project.landing
    project.variables = {
        "landing": {"format": "json", "path": f"{landing}/*"},
        "columns": {"message_type": "cast(size as string)"},
    }
    # More files than are named one by one, and a hidden one that must not decide a field's type.
    read = [f"Topic1/{number}.json" for number in range(101)]
    put(landing, *read, "_tmp/x.json", ".staging/y.json", "Topic1/_day=1.json", "Topic1/done/z.json")
    project.land("top.json", [{"message_id": "top.json", "size": 1}])
    (landing / "_tmp" / "half.json").write_text('{"size": "large"}\n{"mess')
    warnings = ingest(project)
    assert taken_in(project) == Counter([*read, "top.json"])
    assert named(warnings, "", landing) == {"Topic1/done/z.json"}
    (schema,) = project.query(
        "select distinct record_schema from {s}.resequencer__arrivals where kind = 'file'"
    )
    assert json.loads(schema[0])["size"] == "bigint"

    shutil.rmtree(landing)
    landing.mkdir()
    assert check_for_input(project).marks == {"arrivals": "files 0"}
    assert ingest(project) == []


def test_partition_folders_give_the_same_fields_to_few_files_and_to_many(project: Project) -> None:
    project.format = "parquet"
    project.variables = {"columns": {"message_type": "concat(hour, 'h')"}}
    folder = "sequence_id=a%2Fb+c/hour=07/day=__HIVE_DEFAULT_PARTITION__"

    def land(name: str, **fields: Any) -> None:
        path = project.landing / f"{name}.parquet"
        path.parent.mkdir(parents=True, exist_ok=True)
        pd.DataFrame([fields]).to_parquet(path)

    land(f"{folder}/0", n=0)
    land("hour=8/own [value]", n=-1, Hour="9")
    land("top", n=-2)
    ingest(project)
    for number in range(1, 102):
        land(f"{folder}/{number}", n=number)
    ingest(project)
    schemas = project.query("select record_schema from {s}.resequencer__arrivals where kind = 'file'")
    assert {json.loads(row[0])["hour"] for row in schemas} == {"string"}
    rows = project.query("select raw_record from {s}.resequencer__arrivals where kind = 'record'")
    assert sorted((json.loads(row[0]) for row in rows), key=lambda record: record["n"]) == [
        {"n": -2},
        {"n": -1, "Hour": "9"},
        *({"n": number, "sequence_id": "a/b+c", "hour": "07"} for number in range(102)),
    ]


@pytest.mark.parametrize(
    ("glob", "matched", "others"),
    [
        ("*", ["/a", "/a_b", "/day=1"], ["/_a", "/.a", "/a/b"]),
        ("*/_in//?.json/", ["/a/_in/x.json"], ["/_a/_in/x.json", "/a/_in/_.json", "/a/_in/xxjson"]),
        ("{a,b/{c,d}}[!0-4],", ["/a5,", "/b/d9,"], ["/a1,", "/b5,"]),
        (r"\[(a)\]*", ["/[(a)]", "/[(a)]_x"], ["/a"]),
    ],
)
def test_a_wildcard_matches_no_hidden_name(
    call_macro: Callable[..., Any], glob: str, matched: list[str], others: list[str]
) -> None:
    pattern = call_macro("glob_pattern", glob=glob)
    assert [path for path in matched + others if re.fullmatch(pattern, path)] == matched


def test_a_secret_option_reaches_spark_and_no_log(project, call_macro):
    secret = "hush'\\${x} %s; password😀"
    with call_macro.connected() as logged:
        literal = call_macro("option_literal", input={"setting": "a"}, name="fs.s3a.secret.key", value=secret)
    assert "hush" not in f"{literal}{logged}"
    assert SparkSession.active().sql(f"select {literal}").collect() == [(secret,)]


def test_a_secret_option_is_not_in_the_sql_that_parses_records(call_macro):
    landing = {"format": "json", "path": "in", "options": {"fs.s3a.secret.key": "hush", "locale": "de"}}
    for sql in (
        call_macro("json_options", {"resequencer__landing": landing}),
        call_macro("csv_options", landing=landing),
    ):
        assert "'locale', 'de'" in sql
        assert "hush" not in sql


def test_a_glob_avoids_a_forbidden_folder_on_its_way(tmp_path, monkeypatch):
    put(tmp_path, "a/1.json", "a/1.txt", "lost+found/2.json")
    monkeypatch.setattr(os, "access", lambda path, mode: not str(path).endswith("lost+found"))
    found = find_obstacles(str(tmp_path), "*/*.json")
    assert found.forbidden == [f"file:{tmp_path}/lost+found"]
    assert found.detour == f"file:{tmp_path}/{{a/1.json}}"
