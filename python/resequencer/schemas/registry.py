"""Fetches schemas from a schema registry, with Confluent's client."""

import json
import re
from collections.abc import Iterable, Mapping
from http import HTTPStatus
from typing import Any

from confluent_kafka.schema_registry import SchemaRegistryClient, SchemaRegistryError
from fastavro.schema import parse_schema

from resequencer.schemas import protobuf
from resequencer.schemas.protobuf import SchemaError

_NO_SUCH_SCHEMA = 40403
_LARGEST_ID = 2**31 - 1
_MAIN = "resequencer_value.proto"

# A topic, and the number or GUID of a schema that its values name.
TopicAndId = tuple[str, int | str]


def schemas_of(options: Mapping[str, Any], ids: Iterable[TopicAndId]) -> dict[TopicAndId, dict[str, Any]]:
    """Return `format`, `text` and, for Protobuf, `messages` of each id that the registry knows.

    Raises:
        SchemaError: the registry cannot be reached, or refuses.
    """
    found = {}
    try:
        with SchemaRegistryClient(dict(options)) as client:
            for topic, id_ in ids:
                schema = (
                    _by_guid(client, id_)
                    if isinstance(id_, str)
                    else _by_number(client, id_, f"{topic}-value")
                )
                if schema:
                    found[topic, id_] = schema
    except Exception as error:
        # A URL may hold a password.
        raise SchemaError(re.sub(r"\S*@", "", f"{type(error).__name__}: {error}")[:500]) from None
    return found


def _by_guid(client: Any, guid: str) -> dict[str, Any] | None:
    try:
        schema = client.get_schema_by_guid(guid, "serialized")
    except SchemaRegistryError as error:
        if error.http_status_code != HTTPStatus.NOT_FOUND:
            raise
        return None
    return _whole(client, schema, "")


def _by_number(client: Any, number: int, subject: str | None) -> dict[str, Any] | None:
    """Each context of a registry counts its own ids, and the subject selects the context."""
    if number > _LARGEST_ID:
        return None
    try:
        schema = client.get_schema(number, subject, "serialized")
    except SchemaRegistryError as error:
        # A producer need not name its subjects after the topic.
        if subject and error.http_status_code in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
            return _by_number(client, number, None)
        if error.error_code != _NO_SUCH_SCHEMA:
            raise
        return None
    return _whole(client, schema, _context_of_id(client, number, subject) if schema.references else "")


def _context_of_id(client: Any, number: int, subject: str | None) -> str:
    try:
        subjects = client.get_subjects_by_schema_id(number, subject, deleted=True)
    except SchemaRegistryError as error:
        # Not every registry offers this list to every user.
        if error.http_status_code not in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
            raise
        return ""
    return _context(subjects[0]) if subjects else ""


def _context(subject: str) -> str:
    """The prefix `:.name:` of a subject. The default context has none."""
    prefix = re.match(r":\.[^:]*:", subject)
    return prefix[0] if prefix else ""


def _whole(client: Any, schema: Any, context: str) -> dict[str, Any]:
    if schema.schema_type == "JSON":
        return {"format": "json"}
    references = _references(client, schema, context)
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


def _references(client: Any, schema: Any, context: str) -> dict[str, str]:
    """The text of each schema that this one refers to, after those that it refers to itself."""
    texts: dict[str, str] = {}
    for reference in schema.references or ():
        subject = reference.subject if _context(reference.subject) else context + reference.subject
        other = client.get_version(subject, reference.version, True, "serialized").schema
        texts |= {**_references(client, other, _context(subject)), reference.name: other.schema_str}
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
