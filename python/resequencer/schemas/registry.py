"""Fetches schemas from a schema registry, with Confluent's client."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from typing import Any

from confluent_kafka.schema_registry import SchemaRegistryClient, SchemaRegistryError
from fastavro.schema import parse_schema

from resequencer.schemas import protobuf
from resequencer.schemas.protobuf import SchemaError

_NO_SUCH_SCHEMA = 40403
_MAIN = "resequencer_value.proto"


def schemas_of(options: Mapping[str, Any], ids: Iterable[int]) -> dict[int, dict[str, Any]]:
    """Return `format`, `text` and, for Protobuf, `messages` of each id that the registry knows.

    Raises:
        SchemaError: the registry cannot be reached, or refuses.
    """
    found = {}
    try:
        with SchemaRegistryClient(dict(options)) as client:
            for number in ids:
                try:
                    schema = client.get_schema(number, fmt="serialized")
                except SchemaRegistryError as error:
                    if error.error_code != _NO_SUCH_SCHEMA:
                        raise
                else:
                    found[number] = _whole(client, schema)
    except Exception as error:
        # A URL may hold a password.
        raise SchemaError(re.sub(r"\S*@", "", f"{type(error).__name__}: {error}")[:500]) from None
    return found


def _whole(client: Any, schema: Any) -> dict[str, Any]:
    if schema.schema_type == "JSON":
        return {"format": "json"}
    references = _references(client, schema)
    if schema.schema_type == "PROTOBUF":
        return protobuf.of_registry({**references, _MAIN: schema.schema_str}, _MAIN)
    if not references:
        return {"format": "avro", "text": schema.schema_str}
    named: dict[str, Any] = {}
    parsed = [
        parse_schema(json.loads(text), named, _write_hint=False)
        for text in (*references.values(), schema.schema_str)
    ]
    return {"format": "avro", "text": json.dumps(_with_definitions(parsed[-1], named))}


def _references(client: Any, schema: Any) -> dict[str, str]:
    """The text of each schema that this one refers to, after those that it refers to itself."""
    texts: dict[str, str] = {}
    for reference in schema.references or ():
        other = client.get_version(reference.subject, reference.version, True, "serialized").schema
        texts |= {**_references(client, other), reference.name: other.schema_str}
    return texts


def _with_definitions(type_: Any, undefined: dict[str, Any]) -> Any:
    """An Avro type in which the first use of each name is its definition. Spark takes only one schema."""
    if isinstance(type_, str):
        return _with_definitions(undefined[type_], undefined) if type_ in undefined else type_
    if isinstance(type_, list):
        return [_with_definitions(one, undefined) for one in type_]
    if type_["type"] in ("record", "enum", "fixed") and undefined.pop(type_["name"], None) is None:
        return type_["name"]
    inner = (key for key in ("type", "fields", "items", "values") if key in type_)
    return type_ | {key: _with_definitions(type_[key], undefined) for key in inner}
