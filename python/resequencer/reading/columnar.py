"""Parquet files with times in nanoseconds, which Spark refuses, and the headers of Avro files."""

import json
from collections.abc import Iterator
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
from pyspark.errors import PySparkException
from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema
from pyspark.sql.types import StructType

from resequencer.reading.compression import CHUNK_SIZE
from resequencer.reading.content import File


def has_values(file: File, column: str) -> bool:
    """Return whether the first rows of a Parquet file have a value in the column."""
    # The statistics would tell, but pyarrow aborts the process where they are damaged.
    try:
        with file.opened() as stream:
            parquet = pq.ParquetFile(stream, buffer_size=CHUNK_SIZE)
            names = [name for name in parquet.schema_arrow.names if name.lower() == column]
            first = next(parquet.iter_batches(100, [0], names, use_threads=False), ())
            return any(values.null_count < len(values) for values in first)
    except pa.ArrowException, OSError, ValueError:
        return False


def nanosecond_schema(file: File) -> str | None:
    """Return Spark's schema, as JSON, of a sound Parquet file with times in nanoseconds. Otherwise None."""
    try:
        with file.opened() as stream:
            parquet = pq.ParquetFile(stream)
            types = [json.loads(column.logical_type.to_json()) for column in parquet.schema]
            if not any((one["Type"], one.get("timeUnit")) == ("Timestamp", "nanoseconds") for one in types):
                return None
            fields = [field.with_type(_as_in_spark(field.type)) for field in parquet.schema_arrow]
        schema: str = from_arrow_schema(pa.schema(fields), prefer_timestamp_ntz=True).toNullable().json()
        # pyarrow skips some damaged pages without an error.
        is_whole = sum(map(len, parquet_rows(file, schema))) == parquet.metadata.num_rows
    except pa.ArrowException, PySparkException, OSError, ValueError:
        return None
    return schema if is_whole else None


def _as_in_spark(type_: Any) -> Any:
    """The type that Spark's own Parquet reader gives a column. Raises ValueError if Spark has none."""
    if pa.types.is_time(type_):
        raise ValueError("Spark has no type for a time of day")
    if isinstance(type_, pa.BaseExtensionType):
        return _as_in_spark(type_.storage_type)
    if pa.types.is_struct(type_):
        return pa.struct([field.with_type(_as_in_spark(field.type)) for field in type_])
    if pa.types.is_map(type_):
        return pa.map_(_as_in_spark(type_.key_type), _as_in_spark(type_.item_type))
    if pa.types.is_dictionary(type_):
        return _as_in_spark(type_.value_type)
    if hasattr(type_, "value_field"):
        return pa.list_(_as_in_spark(type_.value_type))
    if type_ == pa.uint64():
        return pa.decimal128(20, 0)
    if pa.types.is_unsigned_integer(type_) or pa.types.is_duration(type_):
        return pa.int64()
    return pa.string() if pa.types.is_null(type_) else type_


def parquet_rows(file: File, schema: str) -> Iterator[Any]:
    """Yield the rows as Arrow arrays of structs. Digits behind the microseconds are cut."""
    wanted = to_arrow_schema(StructType.fromJson(json.loads(schema)), timezone="UTC")
    with file.opened() as stream:
        for batch in pq.ParquetFile(stream, page_checksum_verification=True).iter_batches(batch_size=2000):
            columns = [one.cast(field.type, safe=False) for one, field in zip(batch, wanted, strict=True)]
            yield pa.StructArray.from_arrays(columns, fields=list(wanted))


def avro_schema(file: File) -> bytes | None:
    """Return the schema in an Avro file's header, or None if the file is not whole.

    Spark takes a truncated file for a shorter one. A whole file ends with the sync marker of its header.
    """
    from fastavro.read import HEADER_SCHEMA, schemaless_reader  # slow to import

    with file.opened() as stream:
        try:
            header: Any = schemaless_reader(stream, HEADER_SCHEMA)
        except EOFError, IndexError, MemoryError, OverflowError, ValueError:
            return None
    ending = b"".join(file.chunks(file.size - len(header["sync"])))
    return (
        header["meta"].get("avro.schema")
        if (header["magic"], header["sync"]) == (b"Obj\x01", ending)
        else None
    )
