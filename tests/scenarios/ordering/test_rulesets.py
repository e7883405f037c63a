"""Where messages go and how they look there: outlets, formatting, status, acknowledgement, many rulesets."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from tests.support.project import Project
from tests.support.scenario import FIRST, SECOND, Scenario
from tests.support.scenario import message as arrival

Record = dict[str, Any]


def message(
    name: str, number: int | str, second: int, /, body: str = "b", **properties: str | None
) -> Record:
    return {
        "message_id": name, "sequence_id": "s", "sequence_number": number, "body": body,
        "arrived_at": f"2026-03-01T10:00:{second:02d}Z", "message_type": "T", "properties": properties,
    }  # fmt: skip


def clock(second: int) -> str:
    return f"2026-03-01T10:00:{second:02d}Z"


def sent(name, number, second, ruleset, body="b", **properties):
    return arrival(
        number, second, message_id=name, ruleset=ruleset, body=body, message_type="T", properties=properties
    )


FORMATTED = {
    "set_properties": {"route": "##region##/##message_type##", "region": "<##region##>", "fixed": "it's"},
    "format": [
        {"field": "body", "template": "##route##: ##body##", "substitution": ["s/two/2/", "s|o|0|g"]},
        {"field": "code", "substitution": r"s/K0*(\d)(\d*)/$2-$1-${1}0-$&-\$/i"},
        {"field": "copy", "template": "##code##|##nothing##|##sequence_number##"},
        {"field": "message_type", "template": "##message_type####copy##"},
    ],
}


@Scenario(
    {"formatted": FORMATTED, "plain": {}},
    [
        sent("full", 1, 1, "formatted", "one, two, two", region="eu", code="k007 k008"),
        sent("bare", 2, 2, "formatted"),
        sent("plain", 1, 1, "plain", "two", region="eu"),
    ],
    look=lambda project, prefix: project.query(
        f"select body, properties['region'], properties['code'] from {{s}}.resequencer__ledger"
        f" where message_id = '{prefix}full' and disposition = 'released'"
    ),
)
def test_messages_look_as_their_ruleset_asks_and_are_kept_as_they_came(seen):
    rows = {row["message_id"]: row for row in seen.records("released")}
    # The substitution of the code ignores case, and changes the first number only. Its one digit is 7.
    code = "-7-70-k007-$ k008"
    assert rows["full"]["properties"] == {
        "rule": "formatted", "region": "<eu>", "route": "eu/T", "fixed": "it's", "code": code, "copy": f"{code}||1",
    }  # fmt: skip
    assert rows["full"]["body"] == "eu/T: 0ne, 2, tw0"
    assert rows["full"]["message_type"] == f"T{code}||1"
    # A missing field is empty in a template. Without a template it stays missing.
    assert rows["bare"]["properties"] == {
        "rule": "formatted", "region": "<>", "route": "/T", "fixed": "it's", "copy": "||2",
    }  # fmt: skip
    assert (rows["plain"]["body"], rows["plain"]["properties"]) == ("two", {"rule": "plain", "region": "eu"})
    assert seen.looked == [("one, two, two", "eu", "k007 k008")]


@Scenario(
    {
        "held": {"acknowledge": "on_hold", "summary": ["rule", "region", "secret"], "mask": ["secret"]},
        "exit": {"mask": ["secret"]},
        "idle": {},
    },
    [
        sent("h3", 3, 3, "held", region="eu", other="x", secret="pin"), sent("h2", 2, 2, "held", secret="pin"),
        sent("h9", 9, 50, "held") | {"lands": FIRST}, sent("e2", 2, 4, "exit", other="y", secret="pin"), sent("i1", 1, 5, "idle"),
        sent("none", 1, 1, "unknown"), sent("bad", "x", 2, "exit"),
        sent("h1", 1, 12, "held"), sent("e1", 1, 20, "exit"), sent("h4", 4, 15, "held"),
    ],
)  # fmt: skip
def test_status_and_acknowledgement(seen):
    first, second = seen.after(FIRST), seen.after(SECOND)
    status = first.rows("ruleset_status", "ruleset, pending_count, oldest_held_at, summary")
    assert [(*row[:3], json.loads(row[3] or "null")) for row in status] == [
        ("exit", 1, 4, [{"message_id": "e2", "properties": {"rule": "exit", "other": "y"}}]),
        ("held", 2, 2, [
            {"message_id": "h2", "properties": {"rule": "held"}},
            {"message_id": "h3", "properties": {"rule": "held", "region": "eu"}},
        ]),
        ("idle", 0, None, None),
    ]  # fmt: skip
    assert [
        row["pending_count"] for row in first.whole_lake["ruleset_status"] if row["ruleset"] == "nohit"
    ] == [0]
    assert second.rows("ruleset_status", "pending_count") == [(0,)] * 3
    # With on_hold the source may forget a message when it is held. Otherwise it may when the message has left.
    early = [("bad", 2), ("h2", 2), ("h3", 3), ("i1", 5), ("none", 1)]
    assert first.rows("acknowledgeable", "message_id, acknowledgeable_at") == early
    later = [("h1", 12), ("h4", 15), ("e1", 20), ("e2", 20)]
    assert second.rows("acknowledgeable", "message_id, acknowledgeable_at") == sorted(early + later)


@pytest.mark.long(part="histories")
def test_what_an_outlet_cannot_take_at_once_is_handed_over_later_in_order(project: Project) -> None:
    """Capacity 3 by `file`, of which 1 is for `slow`; `discarded` takes what goes straight to it, and what is late.

    Capacity 3 by `returned`, all of it partitions: 1 for x1, 2 for x2, though they are ordered together.
    """
    together: dict[str, Any] = {"order_group": "x", "key_type": "long", "outlets": {"bypass": "returned"}}
    limited: list[dict[str, Any]] = [
        {
            "name": "slow",
            "match": {"properties": [{"kind": "^slow$"}]},
            "outlets": {"released": "file"},
            "capacity": 3,
            "partition": 1,
        },
        {"name": "straight", "match": {"properties": [{"kind": "^straight$"}]}, "outlets": {"bypass": "discarded"},
         "outlink": "discarded"},
        {"name": "x1", "match": {"properties": [{"kind": "^x1$"}]}, "capacity": {"bypass": 3}, "partition": {"bypass": 1},
         **together},
        {"name": "x2", "match": {"properties": [{"kind": "^x2$"}]}, "partition": {"bypass": 2}, **together},
        {"name": "fast", "outlets": {"released": "file", "bypass": "discarded"}, "match": {"properties": [{"kind": "."}]}},
    ]  # fmt: skip
    project.land(
        "a.json",
        [
            *(message(f"f{n}", n, 10 - n, kind="fast") for n in range(5, 0, -1)),
            *(message(f"s{n}", n, n, kind="slow") for n in range(1, 4)),
            message("again", 1, 11, kind="fast"),
            message("straight", "no key", 12, kind="straight"),
            message("nobody", 1, 13),
            message("x9", 9, 14, kind="x1"),
            *(message(f"{kind} {n}", n, 15, kind=kind) for kind in ("x1", "x2") for n in (1, 2)),
        ],
    )
    project.run("--select", "+resequencer__handover", rulesets=limited, as_of=clock(20))
    first = {
        "file": ["f1", "f2", "s1"], "discarded": ["again", "straight"], "nohit": ["nobody"],
        "released": ["x9"], "returned": ["x1 1", "x2 1", "x2 2"],
    }  # fmt: skip
    second = {"file": ["f3", "f4", "s2"], "returned": ["x1 2"]}
    assert handed_over(project) == {1: first, 2: second, 3: {"file": ["f5", "s3"]}}
    assert handed_over_count(project) == 10

    # A run with something new: what waits goes before it. Then runs with nothing new, as long as something waits.
    project.land("b.json", [message("f6", 6, 21, kind="fast")])
    project.run("--select", "+resequencer__handover", rulesets=limited, as_of=clock(30))
    assert handed_over_count(project) == 14
    for _ in range(2):
        project.run("--select", "+resequencer__handover", rulesets=limited, as_of=clock(30))
    assert handed_over(project) == {1: first, 2: second, 3: {"file": ["f5", "f6", "s3"]}}
    assert handed_over_count(project) == 17
    assert project.query("select max(batch_id) as n from {s}.resequencer__ledger")[0]["n"] == 3

    # Verdicts and their times know nothing of it.
    left = {
        row["message_id"]: (row["verdict"], row["left"])
        for row in project.query(
            "select *, date_format(left_at, 'ss') as left from {s}.resequencer__handover"
        )
    }
    assert left == {
        **{f"f{n}": ("released", "09") for n in range(1, 6)}, **{f"s{n}": ("released", f"0{n}") for n in range(1, 4)},
        "x9": ("released", "14"), **{f"{kind} {n}": ("bypass", "15") for kind in ("x1", "x2") for n in (1, 2)},
        "f6": ("released", "21"), "again": ("bypass", "11"), "straight": ("bypass", "12"), "nobody": ("nohit", "13"),
    }  # fmt: skip


@pytest.mark.long(part="histories")
@Scenario(
    {"plain": {}},
    [
        sent("p1", 1, 1, "plain"), sent("p3", 3, 2, "plain"), sent("p2", 2, 10, "plain"),
        *(sent(name, key, second, "texts") for name, key, second in [("tb", "b", 11), ("ta", "a", 12), ("tc", "c", 21), ("late", "aa", 22), ("tb2", "b", 23)]),
    ],
    changes={SECOND: {"plain": {}, "texts": {"key_type": "string", "bake_time": "5s"}}},
    is_alone=True,
    views=("released",),
)  # fmt: skip
def test_keys_that_are_values_come_to_a_ledger_that_had_none(seen):
    released = seen.rows("released", "ruleset, release_position, message_id")
    assert [row[2] for row in released] == ["p1", "p2", "p3", "ta", "tb", "tb2", "tc"]


BOTH = {"key": ["##major##", "##minor##"]}


@Scenario(
    {
        "packets": BOTH | {"wrap_at": 100, "start": 198},
        "revisions": BOTH | {"key_type": "long", "bake_time": "5s"},
        "down": BOTH | {"key_type": "string", "bake_time": "5s", "order": "descending"},
        "sorted": BOTH | {"session_timeout": "5s"},
    },
    [
        sent(f"{kind} {major}/{minor}", "", second, kind, major=str(major), minor=str(minor))
        for kind, major, minor, second in [
            ("packets", 2, 0, 1), ("packets", 1, 98, 2), ("packets", 1, 100, 3), ("packets", 1, 99, 11), ("packets", 2, 1, 12),
            ("revisions", 2, -(2**63), 1), ("revisions", 1, 2**63 - 1, 2), ("revisions", 1, "x", 3), ("revisions", 1, 5, 11), ("revisions", 10, 0, 12),
            ("down", "a/a", "b", 1), ("down", "a", "c", 2), ("down", "a", "b", 3), ("down", "a", "bb", 11), ("down", "a", "", 12), ("down", "a", "a", 13),
            ("sorted", 2, 0, 1), ("sorted", 1, 98, 2), ("sorted", 2, 0, 3), ("sorted", 1, 7, 4),
        ]
    ],
)  # fmt: skip
def test_keys_of_two_parts(seen):
    released = {}
    for ruleset, _, key, number in seen.rows(
        "released", "ruleset, release_position, sort_key, sequence_number"
    ):
        released.setdefault(ruleset, []).append(key if ruleset == "sorted" else (key, number))
    assert released == {
        "packets": [("1/98", 198), ("1/99", 199), ("2/0", 200), ("2/1", 201)],
        "revisions": [(key, None) for key in (f"1/{2**63 - 1}", f"2/-{2**63}", "10/0")],
        "down": [(key, None) for key in ("a/a/b", "a/c", "a/b", "a/a")],
        "sorted": ["1/7", "1/98", "2/0"],
    }
    assert seen.reasons("failure") == {
        "packets 1/100": "invalid_key",
        "revisions 1/x": "invalid_key",
        "down a/": "missing_key",
    }
    assert seen.reasons("bypass") == {"revisions 1/5": "late", "down a/bb": "late", "sorted 2/0": "duplicate"}


def handed_over(project: Project) -> dict[int, dict[str, list[str]]]:
    """Messages by the batch that hands them over, and outlet."""
    found: dict[int, dict[str, list[str]]] = {}
    for row in project.query(
        "select handover_batch_id as batch, outlet, message_id from {s}.resequencer__handover"
        " order by outlet, ruleset, release_position, message_id"
    ):
        found.setdefault(row["batch"], {}).setdefault(row["outlet"], []).append(row["message_id"])
    return found


def handed_over_count(project: Project) -> int:
    rows = project.query("select count_if(is_handed_over) as n from {s}.resequencer__handover")
    count: int = rows[0]["n"]
    return count


@pytest.mark.long(part="variants")
def test_the_first_of_many_rulesets_wins(project: Project) -> None:
    """So many that they are looked up by value: as if one pattern after the other were tried."""
    rulesets: list[dict[str, Any]] = [
        {"name": f"type_{n}", "match": {"properties": [{"type": f"^type {n}$", "region": "."}]}} for n in range(30)
    ] + [
        {"name": f"pair_{n}", "match": {"properties": [{"type": rf"^a\.{n}$", "region": "^eu$"}, {"type": f"^b{n}$"}]}}
        for n in range(20)
    ]  # fmt: skip
    rulesets.insert(
        0, {"name": "loose", "match": {"properties": [{"type": "^type 2"}], "not_body": [["draft"]]}}
    )
    rulesets.insert(
        9, {"name": "other_rest", "match": {"properties": [{"type": "^type 11$"}], "body": [["x"]]}}
    )
    rulesets.insert(20, {"name": "same", "match": {"properties": [{"type": "^type 3$", "region": "."}]}})
    rulesets.append({"name": "several", "match": {"properties": [{"type": f"^s{n}$"} for n in range(20)]}})
    rulesets.append({"name": "column", "match": {"properties": [{"message_type": "^T$", "type": "^c"}]}})
    values = [
        *(f"type {n}" for n in range(31)),
        *(f"a.{n}" for n in range(3)),
        "axx1",
        "s0",
        "s19",
        "b7",
        "b77",
        "cc",
        "d",
        "",
    ]
    records = [
        message(f"{number}", number, 1, body=body, **{"type": value + end, "region": region})
        for number, (value, end, region, body) in enumerate(
            (value, end, region, body)
            for value in values
            for end in ("", "\n", "\r\n", "\u2028", "\n\n", " ")
            for region in ("eu", "us", None)
            for body in ("x", "draft")
        )
    ]
    project.land("a.json", list(records))
    result = project.invoke(
        "run", "--select", "resequencer__arrivals", "stg_resequencer__records", "int_resequencer__forwarded",
        "int_resequencer__routed",
        rulesets=rulesets, as_of=clock(9),
    )  # fmt: skip
    assert result.success
    routed = {
        row["message_id"]: row["ruleset"]
        for row in project.query("select * from {s}.int_resequencer__routed")
    }
    assert len(routed) == len(records)
    wrong = {
        record["message_id"]: (
            record["properties"],
            routed[record["message_id"]],
            first_match(rulesets, record),
        )
        for record in records
        if routed[record["message_id"]] != first_match(rulesets, record)
    }
    assert not wrong
    assert len(set(routed.values())) > 35


def first_match(rulesets: list[dict[str, Any]], record: Record) -> str | None:
    """The name of the first ruleset that matches, by Java's rules: `$` stands before one line break of any kind."""

    def found(pattern: str, value: str | None) -> bool:
        java = re.sub(r"(?<!\\)\$$", "(?=(?:\r\n|[\n\r\u0085\u2028\u2029])?\\\\Z)", pattern)
        return value is not None and re.search(java, value) is not None

    for ruleset in rulesets:
        match = ruleset["match"]
        fields = record["properties"] | {"message_type": record["message_type"]}
        if (
            any(all(found(p, fields.get(n)) for n, p in group.items()) for group in match["properties"])
            and all(any(found(p, record["body"]) for p in group) for group in match.get("body", []))
            and not any(found(p, record["body"]) for group in match.get("not_body", []) for p in group)
        ):
            name: str = ruleset["name"]
            return name
    return None
