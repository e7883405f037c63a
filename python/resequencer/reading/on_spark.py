"""Runs the survey and the readers on Spark's workers, and offers the records as temporary views.

Workers open local files themselves. Spark fetches remote files for them, with its own credentials.
"""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict
from functools import partial
from typing import Any

import pyarrow as pa
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql.pandas.types import from_arrow_schema
from pyspark.sql.types import LongType, StringType, StructType

from resequencer.reading.columnar import parquet_rows
from resequencer.reading.content import File, StorageError
from resequencer.reading.model import Settings
from resequencer.reading.survey import Plan, State, planned_records, survey

Listed = Mapping[str, Any]
"""A file of the macro `new_landing_files`: path, size, before, may_wait, and later its plan."""

_TYPES = {
    "file_path": pa.string(),
    "place": pa.int64(),
    "raw": pa.binary(),
    "record_json": pa.string(),
    "fault": pa.string(),
    "is_readable": pa.bool_(),
    "line": pa.int64(),
    "member": pa.int64(),
}
_BATCH_SIZE = 2_000_000
_TASK_SIZE = 16_000_000
# Below this size, starting the workers takes longer than they save.
_SURVEY_HERE_SIZE = 256_000_000


def plans_of(
    spark: SparkSession, settings: Settings, files: Sequence[Listed], contents: str | None, is_local: bool
) -> dict[str, dict[str, Any]]:
    """Return the plan of each file that the storage hands out, by its path.

    Args:
        spark: The session.
        settings: How to read the files.
        files: The new and changed files.
        contents: For remote files, a query of `file_path` and `content`.
        is_local: This process sees the same disk as Spark's workers.
    """

    def plan(file: File, listed: Listed) -> Iterator[Any]:
        before = State(**listed["before"]) if listed.get("before") else None
        try:
            found = asdict(survey(file, settings, before, listed.get("may_wait", True)))
        except StorageError:
            return
        yield pa.record_batch({"file_path": [file.url], "plan": [json.dumps(found)]})

    if is_local and contents is None and sum(int(file["size"]) for file in files) < _SURVEY_HERE_SIZE:
        rows = [row for file in files for batch in plan(_file(file), file) for row in batch.to_pylist()]
    else:
        rows = _for_each(spark, files, contents, plan, "file_path string, plan string").collect()
    return {row["file_path"]: json.loads(row["plan"]) for row in rows}


def create_view(
    spark: SparkSession, name: str, settings: Settings, files: Sequence[Listed], contents: str | None
) -> None:
    """Create a view of the planned records of text files, or of Parquet files with one schema.

    Text has the columns of the macro `landing_records`. Parquet has file_path, place and a struct `record`.
    Text also gets the view `<name>_by_member`, whose `line` is the number of the record's archive member.
    """
    if settings.format == "parquet":
        record = StructType.fromJson(json.loads(files[0]["plan"]["schema"]))
        schema = StructType().add("file_path", StringType()).add("place", LongType()).add("record", record)
        frame = _for_each(spark, files, contents, _parquet_batches, schema)
    else:
        schema = from_arrow_schema(pa.schema(_TYPES))
        frame = _for_each(spark, files, contents, partial(_text_batches, settings=settings), schema)
        # By way of bytes, a record that is no UTF-8 is stored as it is.
        raw = "cast(raw as string) as raw_record"
        columns = ("file_path", "place", raw, "record_json", "fault", "is_readable")
        frame.selectExpr(*columns, "member as line").createOrReplaceTempView(f"{name}_by_member")
        frame = frame.selectExpr(*columns, "line")
    frame.createOrReplaceTempView(name)


def _file(listed: Listed, content: bytes | None = None) -> File:
    return File(listed["path"], int(listed["size"]), content)


def _for_each(
    spark: SparkSession,
    files: Sequence[Listed],
    contents: str | None,
    work: Callable[[File, Listed], Iterator[Any]],
    schema: StructType | str,
) -> DataFrame:
    """The Arrow batches that `work` makes of each file."""
    by_path = {file["path"]: file for file in files}

    def work_on(batches: Iterator[Any]) -> Iterator[Any]:
        for batch in batches:
            for row in batch.to_pylist():
                listed = files[row["id"]] if contents is None else by_path[row["file_path"]]
                yield from work(_file(listed, row.get("content")), listed)

    if contents is not None:
        return spark.sql(contents).mapInArrow(work_on, schema)
    tasks = min(len(files), 1 + sum(int(file["size"]) for file in files) // _TASK_SIZE)
    return spark.range(0, len(files), 1, tasks).mapInArrow(work_on, schema)


def _text_batches(file: File, listed: Listed, settings: Settings) -> Iterator[Any]:
    plan = Plan(**{**listed["plan"], "state": State(**listed["plan"]["state"])})
    rows, size = [], 0
    member, name = 0, ""
    for place, record in planned_records(file, settings, plan):
        member, name = member + (record.member != name), record.member
        raw = record.text.encode(errors="surrogateescape")
        rows.append(
            (file.url, place, raw, record.json, record.fault, record.is_readable, record.line, member)
        )
        size += len(raw) + 100
        if size > _BATCH_SIZE:
            yield _batch(rows)
            rows, size = [], 0
    if rows:
        yield _batch(rows)


def _batch(rows: Sequence[tuple[Any, ...]]) -> Any:
    return pa.record_batch(list(zip(*rows, strict=True)), schema=pa.schema(_TYPES))


def _parquet_batches(file: File, listed: Listed) -> Iterator[Any]:
    start = 0
    for rows in parquet_rows(file, listed["plan"]["schema"]):
        places = pa.array(range(start, start + len(rows)), pa.int64())
        yield pa.record_batch({"file_path": pa.repeat(file.url, len(rows)), "place": places, "record": rows})
        start += len(rows)
