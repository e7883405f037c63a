"""One hostile value in one field of a record must not change how the good records around it are decoded."""

from __future__ import annotations

import json
from typing import Any

from tests.support.hostile import VALUES
from tests.support.project import Project

Place = tuple[str | int, ...]
Decoded = dict[str, Any]

# Expressions that read a field, an object, a list of objects and a deeply nested field, and paths into the
# same objects.
COLUMNS = {
    "message_id": "id",
    "sequence_id": "id",
    "sequence_number": "meta.n",
    "sequence_total": "size(items) + least(meta.n, 5)",
    "arrived_at": "timestamp_millis(received)",
    "is_last": "flag",
    "message_type": "concat_ws('/', upper(meta.x), upper(get(items, 0).x), cast(unix_millis(timestamp_millis(get(items, 0).t)) as string))",
    "body": "meta.y",
    "properties": "map('deep', cast(cast(deep.er.n as bigint) + 1 as string), 'first', to_json(get(items, 0)))",
}
FIELDS: dict[str, Any] = {
    "received": 1767225600000,
    "flag": False,
    "meta": {"x": "a", "y": "b", "n": 1},
    "items": [{"x": "c", "t": 1767225600000}, {"x": "d", "t": 0}],
    "deep": {"er": {"n": 7}},
    "unmapped": {"a": 1},
}
ITEM_COLUMNS = {"message_type", "sequence_total", "properties"}
# Each path, with the columns that are derived from its value.
PLACES: dict[Place, set[str]] = {
    ("received",): {"arrived_at", "arrived_at_text"},
    ("flag",): {"is_last"},
    ("meta",): {"sequence_number", "sequence_total", "message_type", "body"},
    ("meta", "x"): {"message_type"},
    ("meta", "y"): {"body"},
    ("meta", "n"): {"sequence_number", "sequence_total"},
    ("items",): ITEM_COLUMNS,
    ("items", 0): ITEM_COLUMNS,
    ("items", 0, "x"): ITEM_COLUMNS,
    ("items", 0, "t"): ITEM_COLUMNS,
    ("deep",): {"properties"},
    ("deep", "er"): {"properties"},
    ("deep", "er", "n"): {"properties"},
    ("unmapped",): set(),
}


def nested(depth: int, of: str) -> str:
    return "[" * depth + "]" * depth if of == "lists" else '{"x":' * depth + "1" + "}" * depth


TWINS = '{"x": "p", "X": "q", "n": 1, "N": "z", "t": 1, "er": {"n": 2}, "ER": {}}'
DEEP = [nested(990, "lists"), nested(700, "objects"), nested(150, "objects"), nested(25, "objects")]
# Only one value of each kind, because testing a first file for each value at each path is slow.
KINDS = [None, "null", '"n/a"', "0.1", "9" * 40, "1e400", "true", "[]", "{}", '[1, "a", {"x": null}]', '{"a": 1, "a": 2}', TWINS, *DEEP]  # fmt: skip
ALL = [*VALUES, TWINS, *DEEP]
# Only these values may cause their whole record to be rejected.
REJECTED_WHOLE = ["9" * 1500, nested(990, "lists")]


def good(id: str, **fields: Any) -> str:
    return json.dumps({"id": id, **FIELDS, **fields})


def corrupted(id: str, place: Place, value: str | None) -> str:
    """A good record with the value at one path replaced by JSON text. None removes the value."""
    whole = json.loads(good(id))
    at = whole
    for name in place[:-1]:
        at = at[name]
    if value is None:
        del at[place[-1]]
        return json.dumps(whole)
    at[place[-1]] = "@"
    return json.dumps(whole).replace('"@"', value, 1)


def decode(project: Project) -> dict[str, Decoded]:
    """The decoded records, by the id in their text. Ordering is skipped to save time."""
    project.run("--select", "resequencer__arrivals", "stg_resequencer__records")
    rows = project.query(
        "select undecodable, sequence_number, sequence_total, is_last, arrived_at, arrived_at_text, message_type, properties, body,"
        ' regexp_extract(raw_record, \'"id": ?"([^"]*)"\', 1) as id from {s}.stg_resequencer__records'
    )
    found = [row.asDict(recursive=True) for row in rows]
    return {fields.pop("id"): fields for fields in found}


def differing(found: Decoded, wanted: Decoded, place: Place, value: str | None) -> Decoded:
    """The columns that differ from a good record's, although they are not derived from the replaced value."""
    if value in REJECTED_WHOLE and (found["undecodable"] or "").startswith("the record"):
        return {}
    return {
        column: decoded
        for column, decoded in found.items()
        if column not in {"undecodable", *PLACES[place]} and decoded != wanted[column]
    }
