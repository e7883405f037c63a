"""Writers for the compression and archive formats that the readers support."""

import gzip
import io
import tarfile
import zipfile
from functools import partial

import zstandard
from cramjam import lz4, snappy
from openpyxl import Workbook


def zipped(members):
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for name, data in members.items():
            archive.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED)
    return packed.getvalue()


def tarred(members):
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w") as archive:
        for name, data in members.items():
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return packed.getvalue()


def workbook(rows):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    book.active = book.create_sheet()
    book.active.append(["not", "read"])
    book.save(packed := io.BytesIO())
    return packed.getvalue()


def sized_blocks(data, compress=snappy.compress_raw):
    blocks = [bytes(compress(data[at : at + 700])) for at in range(0, len(data), 700)]
    return b"".join(len(block).to_bytes(4) + block for block in blocks)


PACKERS = {
    "a.zst": zstandard.ZstdCompressor(write_checksum=True).compress,
    "framed": lambda data: bytes(snappy.compress(data)),
    "hadoop.snappy": lambda data: len(data).to_bytes(4) + sized_blocks(data),
    "hadoop.lz4": lambda data: (
        len(data).to_bytes(4) + sized_blocks(data, partial(lz4.compress_block, store_size=False))
    ),
    "framed.lz4": lambda data: bytes(lz4.compress(data)),
    "java.snappy": lambda data: b"\x82SNAPPY\0\0\0\0\1\0\0\0\1" + sized_blocks(data),
    "a.zip": lambda data: zipped({"in/": b"", "in/a": data, "__MACOSX/in/._a": b"\0\5"}),
    "a.tar": lambda data: tarred({"./a": data}),
    "a.tar.gz": lambda data: gzip.compress(tarred({"a": data}), mtime=0),
}
