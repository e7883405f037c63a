"""The survey of Parquet files."""

from io import BytesIO

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.reading.files import file_of, settings_of

from resequencer.reading.survey import survey


def parquet(name, times):
    out = BytesIO()
    pq.write_table(pa.table({name: pa.array(times, pa.timestamp("us"))}), out, store_schema=False)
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
