"""The survey of Parquet and Avro files."""

import random
from io import BytesIO

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.oracle.examples import TIMES
from tests.reading.files import damaged, file_of, settings_of

from resequencer.reading.columnar import parquet_rows
from resequencer.reading.survey import survey


def parquet(name, times, unit="us"):
    out = BytesIO()
    pq.write_table(pa.table({name: pa.array(times, pa.timestamp(unit))}), out, store_schema=False)
    return out.getvalue()


@pytest.mark.parametrize(
    ("name", "times", "has_time"),
    [
        ("Arrived_At", [None, 1], True),
        ("arrived_at", [None], False),
        ("arrived_at", [], False),
        ("at", [1], False),
    ],
)
def test_whether_a_file_has_times(name, times, has_time):
    assert survey(file_of(parquet(name, times)), settings_of("parquet")).has_time is has_time


def test_a_damaged_byte_does_not_end_the_survey():
    whole = parquet("arrived_at", [1, 2])
    for at in range(len(whole)):
        for byte in (b"\x40", b"\xb8"):
            assert (
                survey(file_of(whole[:at] + byte + whole[at + 1 :]), settings_of("parquet")).reader == "sql"
            )


def test_python_takes_a_damaged_file_with_nanoseconds_only_if_it_can_read_it():
    whole, readers = parquet("arrived_at", [1, 2], "ns"), set()
    for seed in range(500 * TIMES):
        draw, data = random.Random(seed), bytearray(whole)
        data[draw.randrange(len(data))] = draw.randrange(256)
        plan = survey(file := file_of(bytes(data)), settings_of("parquet"))
        readers.add(plan.reader)
        if plan.reader == "python":
            assert sum(map(len, parquet_rows(file, plan.schema))) == 2, seed
    assert readers == {"python", "sql"}


def test_a_damaged_avro_header_has_a_schema_or_a_fault():
    whole = b'Obj\x01\x02\x16avro.schema\x0c"long"\0%s\x02\x02\x0e%s' % ((b"0123456789abcdef",) * 2)
    assert survey(file_of(whole), settings_of("avro")).fault is None
    for seed in range(500 * TIMES):
        data = damaged(whole, random.Random(seed))
        plan = survey(file_of(data), settings_of("avro"))
        assert plan.fault or (plan.schema and data.startswith(b"Obj\x01")), seed


@pytest.mark.parametrize(
    ("column", "value"),
    [
        (pa.array([{"a": [2**32 - 1]}], pa.struct({"a": pa.list_(pa.uint32())})), {"a": [2**32 - 1]}),
        (pa.array([[("a", 2**64 - 1)]], pa.map_(pa.string(), pa.uint64())), [("a", 2**64 - 1)]),
        (pa.array([b"0123456789abcdef"], pa.uuid()), b"0123456789abcdef"),
        (pa.array(['{"a": 1}'], pa.json_()), '{"a": 1}'),
        (pa.array([1], pa.time64("us")), None),
    ],
    ids=["nested", "map", "uuid", "json", "time"],
)
def test_nanoseconds_are_read_beside_every_type_that_spark_has(column, value):
    out = BytesIO()
    pq.write_table(pa.table({"at": pa.array([1], pa.timestamp("ns")), "other": column}), out)
    plan = survey(file := file_of(out.getvalue()), settings_of("parquet"))
    assert (plan.schema and next(parquet_rows(file, plan.schema))[0]["other"].as_py()) == value


def test_a_page_with_a_wrong_checksum_gives_no_rows():
    out = BytesIO()
    table = pa.table({"at": pa.array([1], pa.timestamp("ns")), "body": ["pay 758790"]})
    pq.write_table(table, out, write_page_checksum=True, compression="none", write_statistics=False)
    schema = survey(file_of(out.getvalue()), settings_of("parquet")).schema
    with pytest.raises(OSError, match="checksum"):
        list(parquet_rows(file_of(out.getvalue().replace(b"758790", b"759790")), schema))
