"""Records with one hostile value each, mixed with good records that must be unaffected."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from typing import Any

LARGEST = 9_223_372_036_854_775_807
XML_BOMB = '<!DOCTYPE a [<!ENTITY b "bb"><!ENTITY c "&b;&b;&b;&b;">]><a><b>&c;&c;&c;</b></a>'

# These are JSON text, to include values that Python cannot write. None omits the field.
VALUES: list[str | None] = [
    None,
    "null",
    "true",
    '""',
    '" "',
    "0",
    "-0",
    "-1",
    str(LARGEST),
    str(-LARGEST - 1),
    str(LARGEST + 1),
    "9" * 1500,
    "0.1",
    "12345678.0",
    "1e3",
    "1e400",
    "-1e400",
    "1e-400",
    "NaN",
    "-Infinity",
    '"NaN"',
    '"n/a"',
    '"%zz"',
    json.dumps("x" * 60_000),
    '"http://a b/%"',
    '"9999-99-99T99:99:99Z"',
    '"Nowhere/Land"',
    '"\\ud800"',
    '"\\u0000"',
    '"\\\\"',
    '"\'; drop table canary; --"',
    '"<a>"',
    json.dumps(XML_BOMB),
    json.dumps("<a>" * 3000 + "</a>" * 3000),
    "[]",
    "{}",
    "[1, [2.50, null], {}]",
    '{"a b": 1.50, "A B": null, "": ""}',
    '{"a": 1, "a": 2}',
    "[" * 300 + "]" * 300,
    '{"a":' * 300 + "1" + "}" * 300,
]
TEN_MEGABYTES = json.dumps("x" * 10_000_000)
# A field between the separators of HL7, X12, EDIFACT, FIX or CSV.
TEXT_FIELD = re.compile(r"[^|^*~+:=,'\x00-\x1f]+")
# Invalid records, such as those with an unclosed quote or trailing text.
LINES = ['{"id": "broken', '{"id": "broken"} "', '{"id": "broken", "n": 1, }', "NaN"]

COLUMNS = {
    "message_id": "id",
    "sequence_id": "concat_ws('/', dev, xpath_string(xml, 'a/b'))",
    "sequence_number": "n",
    "sequence_total": "element_at(split(totals, ','), cast(place as int))",
    "arrived_at": "timestamp_millis(at)",
    "message_type": "concat(element_at(array('x', 'y'), cast(place as int)), date_format(timestamp_millis(at), zone))",
    "properties": "map(tag, url_decode(val), 'host', parse_url(url, 'HOST'))",
    "body": "meta.`a b`",
}
GOOD: dict[str, Any] = {
    "xml": "<a><b>1</b></a>", "n": 1, "totals": "9,8", "place": 1, "at": 1767225600000, "zone": "yyyy", "tag": "t",
    "val": "%41", "url": "http://example.org/x", "meta": {"a b": "the body", "seq no": 1},
}  # fmt: skip
FIELDS = ["id", "dev", *GOOD]


def record(**fields: Any) -> str:
    return json.dumps({**GOOD, **fields})


def with_value(field: str, value: str | None, **fields: Any) -> str:
    """A good record with one field replaced, as a line of JSON."""
    others = {name: v for name, v in {**GOOD, **fields}.items() if name != field}
    text = json.dumps(others)
    return text if value is None else f'{text[:-1]}, "{field}": {value}}}'


def landing(part: int) -> tuple[list[str], set[str]]:
    """Returns the hostile and good lines of one file, and the ids of the good ones."""
    lines: list[str] = []
    good: set[str] = set()
    hostile = [
        with_value(field, value, id=f"bad-{part}-{field}-{i}", dev=f"bad-{part}-{field}-{i}")
        for field in FIELDS
        for i, value in enumerate(VALUES)
    ] + LINES
    for place, line in enumerate(hostile):
        if place % 25 == 0:
            device, number = divmod(place // 25, 4)
            good.add(f"good-{part}-{place}")
            lines.append(
                record(id=f"good-{part}-{place}", dev=f"good-{device}", n=4 * (part - 1) + number + 1)
            )
        lines.append(line)
    return lines, good


def corrupted_cells(line: str) -> list[str]:
    """Variants of a CSV line, each with one hostile value in one cell, both unquoted and quoted."""
    cells = line.split(",")
    variants = []
    for place in range(len(cells)):
        for value in VALUES:
            text = value or ""
            for cell in (text, '"' + text.replace('"', '""') + '"'):
                variants.append(",".join([*cells[:place], cell, *cells[place + 1 :]]))
    return variants


def broken(line: str) -> list[str]:
    """Malformed variants of a record of any format."""
    return [
        line[: len(line) // 2],
        line + line,
        line.replace('"', ""),
        f"\x00{line}",
        line + "x" * 100_000,
        XML_BOMB,
    ]


def corrupted(line: str, turn: int = 0) -> list[str]:
    """Variants of a record of any format. Each is malformed, or has one hostile value in one field."""
    variants = broken(line)
    for number, (before, after) in enumerate(fields_of(line).values()):
        # Each field gets a third of the values. `turn` selects which third.
        variants += [put_between(before, value, after) for value in VALUES[(number + turn) % 3 :: 3]]
    return [variant for variant in variants if variant.strip()]


def with_ten_megabytes(line: str, settings: str) -> list[str]:
    """Variants of a record with 10 MB in one field.

    Each field that the settings name is used. If fields have no names, four evenly spaced ones are used.
    """
    fields = fields_of(line)
    words = set(re.findall(r"\w+", settings))
    chosen = [around for path, around in fields.items() if path[-1] in words]
    chosen = chosen or [*fields.values()][:: len(fields) // 4 + 1]
    return [put_between(before, TEN_MEGABYTES, after) for before, after in chosen]


def put_between(before: str, value: str | None, after: str) -> str:
    """Replaces a field with a value. The value keeps its quotes in JSON, and loses them in text."""
    return before + ((value or "null") if before.startswith("{") else (value or "").strip('"')) + after


def fields_of(line: str) -> dict[Sequence[str | int], tuple[str, str]]:
    """The text before and after each field, by path.

    Fields are JSON values at any depth, or text between separators.
    """
    if not line.startswith("{"):
        return {(one.start(),): (line[: one.start()], line[one.end() :]) for one in TEXT_FIELD.finditer(line)}
    fields: dict[Sequence[str | int], tuple[str, str]] = {}
    for path in paths_in(json.loads(line)):
        whole = parent = json.loads(line)
        for name in path[:-1]:
            parent = parent[name]
        parent[path[-1]] = "@"
        before, _, after = json.dumps(whole).partition('"@"')
        fields[path] = before, after
    return fields


def paths_in(value: Any) -> Iterator[tuple[str | int, ...]]:
    """The paths of all object fields and array elements."""
    if isinstance(value, dict | list):
        for name, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield (name,)
            yield from ((name, *path) for path in paths_in(inner))
