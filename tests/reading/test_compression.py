"""Damaged compressed files give only records that were written."""

import bz2
import gzip
import random
from functools import partial

import pytest
from compression import zstd
from tests.oracle.examples import TIMES
from tests.reading.files import file_of, settings_of
from tests.support.packing import PACKERS

from resequencer.reading.records import records_of

LINES = [f"pay {number}" for number in random.Random(0).sample(range(10**6), 500)]
TEXT = "".join(f"{line}\n" for line in LINES).encode()
GZIP = partial(gzip.compress, mtime=0)


def read(data):
    records = list(records_of(file_of(bytes(data)), settings_of("text")))
    return [one.text for one in records if not one.fault], [one.fault for one in records if one.fault]


@pytest.mark.parametrize("pack", [GZIP, bz2.compress, PACKERS["a.zst"]])
def test_a_flipped_bit_in_a_later_member_alters_no_record_and_is_named(pack):
    member, draw = pack(TEXT), random.Random(1)
    for _ in range(300 * TIMES):
        damaged = bytearray(member)
        damaged[draw.randrange(len(member))] ^= 1 << draw.randrange(8)
        texts, faults = read(member + damaged)
        assert texts == LINES * 2 or (texts in ([], LINES) and faults)


def test_bytes_after_gzip_data_spare_its_records():
    texts, (fault,) = read(GZIP(TEXT) + b"\n")
    assert texts == LINES
    assert "other bytes follow its gzip data" in fault


def test_a_truncated_member_keeps_its_first_records():
    texts, (fault,) = read(GZIP(TEXT)[:1000])
    assert texts == LINES[: max(len(texts), 100)]
    assert "truncated" in fault


@pytest.mark.parametrize(("pack", "padding"), [(GZIP, 70_000), (bz2.compress, 0), (PACKERS["a.zst"], 0)])
def test_large_and_padded_members_are_whole(pack, padding):
    assert read(pack(TEXT * 40) + bytes(padding) + pack(b"") + pack(TEXT)) == (LINES * 41, [])


@pytest.mark.parametrize("pack", [GZIP, bz2.compress, PACKERS["a.zst"], PACKERS["framed.lz4"]])
def test_an_empty_member_between_small_ones(pack):
    assert read(pack(b"a\n") + pack(b"") + pack(b"b\n")) == (["a", "b"], [])


def test_zeros_in_place_of_the_end_invent_no_record():
    packed = GZIP(TEXT)
    assert not any(read(packed[:cut].ljust(len(packed), b"\0"))[0] for cut in range(100, len(packed) - 8, 20))


@pytest.mark.parametrize("end", [b"\n", b"\r\n"])
def test_a_line_end_after_a_damaged_member_does_not_make_it_truncated(end):
    member = GZIP(TEXT)
    for at in range(10, len(member) - 8):
        texts, _ = read(member[:at] + bytes([member[at] ^ 1]) + member[at + 1 :] + end)
        assert texts in ([], LINES)


def test_a_large_zstd_window_is_named():
    packer = zstd.ZstdCompressor(options={zstd.CompressionParameter.window_log: 30})
    texts, (fault,) = read(packer.compress(TEXT) + packer.flush())
    assert texts == []
    assert "window is larger than 128 MiB" in fault
