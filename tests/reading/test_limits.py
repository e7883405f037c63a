"""A record beyond a limit, or in a second encoding, fails with its cause. Its neighbours are read."""

import json

import pytest
from tests.reading.files import settings_of, taken
from tests.support.packing import zipped

A, B = '{"body": "a"}\n', '{"body": "b"}\n'
HEADER = "message_id,body\n"
BEYOND = {
    "text of more than 20,000,000": ("json", lambda: json.dumps({"body": "x" * 20_000_001})),
    "number of more than 1,000 digits": ("json", lambda: f'{{"n": {"1" * 1001}}}'),
    "name of more than 50,000": ("json", lambda: json.dumps({"n" * 50_001: 1})),
    "more than 20,000 columns or keys": ("json", lambda: json.dumps(dict.fromkeys(range(20_001), 1))),
    "more than 20,000 columns": ("csv", lambda: "1," * 20_001),
    "has a text of more than": ("csv", lambda: "2," + "x" * 20_000_001),
}


def faults(content, format, **fields):
    records = taken(content, settings_of(format, **fields), may_wait=False)[1]
    return [None if record.is_readable else record.fault for record in records]


@pytest.mark.parametrize("cause", BEYOND)
def test_a_record_beyond_a_limit_fails_alone(cause):
    format, record = BEYOND[cause]
    content = f"{A}{record()}\n{B}" if format == "json" else f"{HEADER}1,a\n{record()}\n3,b\n"
    first, fault, last = faults(content, format)
    assert (first, last) == (None, None)
    assert cause in fault


@pytest.mark.parametrize("encodings", [("utf-8", "utf-16"), ("utf-16", "utf-8")])
def test_a_second_encoding_is_named(encodings):
    first, fault, *_ = faults(A.encode(encodings[0]) + (B * 4).encode(encodings[1]), "json")
    assert first is None
    assert "mixes UTF-16 with another encoding" in fault


def test_an_oversized_member_of_a_zip_archive_fails_alone():
    *sound, fault = faults(zipped({"a": A, "large": A * 1000, "b": B}), "json", max_unpacked_size=1000)
    assert sound == [None, None]
    assert "more than 1,000 bytes" in fault
