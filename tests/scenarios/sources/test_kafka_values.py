"""Avro, Protobuf and JSON Schema on a real broker, written by the registry client's own serializers."""

import json
import random

import pytest
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf.descriptor_pb2 import FileDescriptorSet
from google.protobuf.message_factory import GetMessages
from tests.oracle.examples import TIMES
from tests.reading.files import damaged
from tests.support.broker import broker_in
from tests.support.registry import schema_registry
from tests.support.spark_home import free_port

from resequencer.schemas import protobuf
from resequencer.schemas.registry import schemas_of

ARRIVALS = ("--select", "resequencer__arrivals")
FORMATS = ("avro", "protobuf", "json")
VALUES = [{"version": 0, "tags": ["é"]}, {"version": 1, "tags": ["a", "b"], "note": "gift"}]
FIELDS = [
    {"name": "version", "type": "long"},
    {"name": "tags", "type": {"type": "array", "items": "string"}},
    {"name": "note", "type": ["null", "string"]},
]
AVRO = [json.dumps({"type": "record", "name": "Change", "fields": FIELDS[:count]}) for count in (2, 3)]
PROTO = [
    'syntax = "proto3"; package shop; message Change { int64 version = 1; repeated string tags = 2; }',
    'syntax = "proto3"; package shop; import "google/protobuf/timestamp.proto"; message Other { google.protobuf.Timestamp at = 1; }'
    " message Change { int64 version = 1; repeated string tags = 2; string note = 3; }",
]


@pytest.fixture(scope="module")
def broker(tmp_path_factory):
    with broker_in(tmp_path_factory.mktemp("kafka")) as running:
        yield running


def serialized(url, format, version):
    client, value, context = (
        SchemaRegistryClient({"url": url}),
        VALUES[version],
        SerializationContext(format, "value"),
    )
    if format == "protobuf":
        files = FileDescriptorSet.FromString(
            bytes.fromhex(protobuf.of_registry({"a.proto": PROTO[version]}, "a.proto")["text"])
        )
        message = GetMessages(files.file)["shop.Change"]
        return ProtobufSerializer(message, client)(message(**value), context)
    if format == "avro":
        return AvroSerializer(client, AVRO[version])(value, context)
    return JSONSerializer(json.dumps({"title": "Change", "type": "object", "required": list(value)}), client)(
        value, context
    )


def test_three_formats_in_two_versions_each(project, broker):
    project.start_spark()
    broker.create("changes", 1)
    landing, draw = broker.landing(subscribe="changes"), random.Random(0)
    project.variables = {
        "landing": landing,
        "columns": {"sequence_number": "version"},
        "rulesets": [{"name": "all", "start": 0}],
    }
    with schema_registry() as url:
        sound = [(0, format, serialized(url, format, version)) for version in (1, 0) for format in FORMATS]
        # The third claims a text of 2 GB.
        wrong = [
            b"plain",
            b"\0\0\0\0\x63a",
            sound[0][2][:5] + b"\2\2\xe0\xff\xff\xff\x0f",
            *(one[2][:-2] for one in sound[:3]),
        ]
        fuzzed = [value[:5] + damaged(value[5:], draw) for _ in range(50 * TIMES) for *_, value in sound]
        broker.send(
            "changes", *((0, "wrong", one) for one in wrong), *((0, "fuzzed", one) for one in fuzzed), *sound
        )
        assert "begin with a schema registry's frame" in project.refusal(*ARRIVALS)
        landing["value"] = {"registry": {"url": f"http://me:hush@127.0.0.1:{free_port()}", "max.retries": 0}}
        said = project.refusal(*ARRIVALS)
        assert "value.registry cannot be read" in said
        assert "hush" not in said
        landing["value"] = {"registry": {"url": url}}
        project.run(*ARRIVALS)
    project.run("--full-refresh", "--select", "+resequencer__ledger")
    verdicts = project.query(
        "select * from {s}.resequencer__ledger where message_id is not null order by release_position, place"
    )
    assert len(verdicts) == len(sound + wrong + fuzzed)
    for format in FORMATS:
        assert [(row.disposition, json.loads(row.body)) for row in verdicts if row.sequence_id == format] == [
            ("released", one) for one in VALUES
        ]
    details = [row.detail for row in verdicts if row.place < len(wrong)]
    causes = [
        "lacks the frame",
        "schema id 99",
        "as avro",
        *(f"as {format} with schema" for format in FORMATS),
    ]
    for offset, (cause, detail) in enumerate(zip(causes, details, strict=True)):
        assert cause in detail
        assert f"(partition changes-0, offset {offset})" in detail


@pytest.mark.parametrize(
    "format", ["avro", *(pytest.param(one, marks=pytest.mark.long(part="sources")) for one in FORMATS[1:])]
)
def test_local_schemas_with_and_without_a_frame(project, broker, tmp_path, format):
    project.start_spark()
    broker.create(format, 1)
    with schema_registry() as url:
        framed, bare = (
            serialized(url, format, 0),
            serialized(url, format, 1)[7 if format == "protobuf" else 5 :],
        )
    broker.send(format, (0, "a", framed), (0, "a", framed))
    landing = broker.landing(subscribe=format)
    value = {"format": format} | ({"message": "shop.Change"} if format == "protobuf" else {})
    if format != "json":
        files = [tmp_path / f"{version}.{'avsc' if format == 'avro' else 'proto'}" for version in (0, 1)]
        for file, text in zip(files, AVRO if format == "avro" else PROTO, strict=True):
            file.write_text(text)
        value |= {"schemas": {1: str(files[0])}, "schema": str(files[1])}
        for wrong, said in (({}, "framed: false"), ({9: str(files[0])}, "no schema for 2 new values")):
            assert said in project.refusal(*ARRIVALS, landing=landing | {"value": value | {"schemas": wrong}})
    broker.send(format, (0, "a", bare))
    rows = project.take_in("body", landing=landing | {"value": value})
    assert [json.loads(row.body) for row in rows] == [VALUES[0], *VALUES]


def test_references_become_part_of_the_schema():
    part = {"type": "record", "name": "shop.Part", "fields": [{"name": "n", "type": "long"}]}
    whole = {
        "type": "record",
        "name": "shop.Whole",
        "fields": [{"name": name, "type": "Part"} for name in "ab"],
    }
    with schema_registry() as url:
        client = SchemaRegistryClient({"url": url})
        for kind, first, second in (
            ("AVRO", json.dumps(part), json.dumps(whole)),
            (
                "PROTOBUF",
                PROTO[0],
                'syntax = "proto3"; import "x/part.proto"; message Whole { shop.Change a = 1; }',
            ),
        ):
            client.register_schema(kind, Schema(first, kind))
            client.register_schema("whole", Schema(second, kind, [SchemaReference("x/part.proto", kind, 1)]))
        found = schemas_of({"url": url}, [2, 4, 9])
    assert [field["type"] for field in json.loads(found[2]["text"])["fields"]] == [part, "shop.Part"]
    assert b"Change" in bytes.fromhex(found[4]["text"])
    assert (found[4]["messages"], 9 in found) == ({"00": "Whole"}, False)
