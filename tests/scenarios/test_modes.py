"""Every way of deciding when a message leaves, besides pure next-expected and baking (docs/semantics.md)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from tests.scenarios.project import Project, failure_text


def at(seconds: float) -> str:
    return f"2026-03-01T12:{int(seconds) // 60:02d}:{seconds % 60:06.3f}Z"


def message(sequence: str, number: int, seconds: float, **fields: Any) -> dict[str, Any]:
    return {
        "message_id": f"{sequence}{number}@{seconds:g}", "sequence_id": sequence, "sequence_number": number,
        "arrived_at": at(seconds), **fields,
    }  # fmt: skip


def released(project: Project, sequence: str) -> list[tuple[int, float]]:
    """Numbers in order of release, with the seconds at which each left."""
    rows = project.query(
        "select sequence_number, cast(unix_micros(released_at) / 1e6 - unix_timestamp('2026-03-01 12:00:00') as double),"
        " release_position from {s}.resequencer__released"
        f" where sequence_id = '{sequence}' order by release_position"
    )
    assert [row[2] for row in rows] == list(range(1, len(rows) + 1))
    return [(row[0], round(row[1], 3)) for row in rows]


def reasons(project: Project, outlet: str, sequence: str) -> dict[str, str | None]:
    reason = "cast(null as string)" if outlet == "nohit" else "reason"
    return {
        row[0]: row[1]
        for row in project.query(
            f"select message_id, {reason} from {{s}}.resequencer__{outlet} where sequence_id = '{sequence}'"
        )
    }


def in_steps(project: Project, records: list[dict[str, Any]], clocks: list[float], **settings: Any) -> None:
    """Each run takes in what has arrived by its clock."""
    before = -1.0
    for clock in clocks:
        name = f"{clock:07.1f}.json"
        due = [r for r in records if at(before) < r["arrived_at"] <= at(clock)] if before >= 0 else [
            r for r in records if r["arrived_at"] <= at(clock)
        ]  # fmt: skip
        if due:
            project.land(name, list(due))
        run = project.run if before < 0 else project.run_again
        run(as_of=at(clock), **settings)
        before = clock


MATCH = {
    name: {"properties": [{"mode": f"^{name}$"}]}
    for name in (
        "slides",
        "tumbles",
        "ticks",
        "stands_in",
        "suspends",
        "down",
        "wraps",
        "whole",
        "sorted_down",
    )
}
RULESETS: list[dict[str, Any]] = [
    {"name": "slides", "match": MATCH["slides"], "key_type": "long", "session_timeout": "10s"},
    {"name": "tumbles", "match": MATCH["tumbles"], "key_type": "long", "session_timeout": "10s",
     "session_window": "tumbling"},
    {"name": "ticks", "match": MATCH["ticks"], "bake_time": "5s", "heartbeat": "10s"},
    {"name": "stands_in", "match": MATCH["stands_in"], "bake_time": "5s", "on_gap": "stand_in", "max_stand_ins": 2,
     "stand_in": {"body": "##sequence_number## is lost", "properties": {"of": "##sequence_id##"}}},
    {"name": "suspends", "match": MATCH["suspends"], "bake_time": "5s", "on_gap": "suspend"},
    {"name": "down", "match": MATCH["down"], "order": "descending", "start": 5, "bake_time": "5s"},
    {"name": "wraps", "match": MATCH["wraps"], "wrap_at": 65536, "start": 65534},
    {"name": "whole", "match": MATCH["whole"], "hold": "whole_sequence"},
    {"name": "sorted_down", "match": MATCH["sorted_down"], "key_type": "long", "order": "descending",
     "session_timeout": "10s"},
]  # fmt: skip


def mode(name: str, numbers: list[tuple[int, float]], **fields: Any) -> list[dict[str, Any]]:
    return [
        message(name, number, seconds, properties={"mode": name}, **fields) for number, seconds in numbers
    ]


RECORDS = [
    # Two sessions; the second one's low key is not late. The repeat keeps the first session open.
    *mode("slides", [(5, 0), (3, 6), (4, 12), (4, 12), (2, 23), (9, 30)]),
    # From the first message on: 0 to 10, 12 to 22.
    *mode("tumbles", [(5, 0), (3, 6), (4, 9), (2, 12), (9, 15)]),
    *mode("ticks", [(1, 1), (3, 2), (4, 3), (2, 8), (5, 11)]),
    # 2 and 3 are stood in for at 7; of 6 to 9 there are too many: suspended; 6 and 7 are not late for that.
    *mode("stands_in", [(1, 1), (4, 2), (5, 3), (10, 4), (3, 8), (6, 20), (7, 21)]),
    *mode("suspends", [(1, 1), (3, 2), (2, 30), (5, 31)]),
    *mode("down", [(4, 1), (5, 2), (2, 3), (1, 4), (6, 5), (3, 20)]),
    *mode("wraps", [(65534, 1), (0, 2), (65535, 3), (1, 4), (3, 5), (2, 6)]),
    *mode("whole", [(2, 1), (1, 2)]),
    *mode("whole", [(3, 9)], is_last=True),
    *mode("sorted_down", [(1, 1), (7, 2), (3, 3)]),
]


def check_sessions(project: Project) -> None:
    assert released(project, "slides") == [(3, 22), (4, 22), (5, 22), (2, 40), (9, 40)]
    assert reasons(project, "bypass", "slides") == {"slides4@12": "duplicate"}
    assert released(project, "tumbles") == [(3, 10), (4, 10), (5, 10), (2, 22), (9, 22)]
    assert released(project, "sorted_down") == [(7, 13), (3, 13), (1, 13)]


def check_gaps(project: Project) -> None:
    # Due at 1, 7, 7, 11: at the next tick. 2 came at 8, a second after its turn was over.
    assert released(project, "ticks") == [(1, 10), (3, 10), (4, 10), (5, 20)]
    assert reasons(project, "bypass", "ticks") == {"ticks2@8": "late"}
    assert released(project, "stands_in") == [(1, 1), (2, 7), (3, 7), (4, 7), (5, 7), (6, 20), (7, 21)]
    stand_ins = project.query(
        "select sequence_number, message_id, body, properties['of'] from {s}.resequencer__released"
        " where ruleset = 'stands_in' and is_stand_in order by 1"
    )
    assert [tuple(row) for row in stand_ins] == [
        (n, f"stand-in {n} of stands_in/stands_in", f"{n} is lost", "stands_in") for n in (2, 3)
    ]
    assert reasons(project, "bypass", "stands_in") == {"stands_in3@8": "late"}
    assert reasons(project, "pending", "stands_in") == {"stands_in10@4": "suspended"}
    assert [tuple(row) for row in project.query(
        "select range_start, range_end, status from {s}.resequencer__missing_ranges where ruleset = 'stands_in' order by 1"
    )] == [(2, 2, "stood_in"), (8, 9, "open")]  # fmt: skip
    assert released(project, "suspends") == [(1, 1), (2, 30), (3, 30)]
    assert reasons(project, "pending", "suspends") == {"suspends5@31": "suspended"}
    assert [tuple(row) for row in project.query(
        "select next_expected, status from {s}.resequencer__next_expected where ruleset in ('suspends', 'stands_in') order by 1"
    )] == [(4, "suspended"), (8, "suspended")]  # fmt: skip


def check_counters(project: Project) -> None:
    assert released(project, "down") == [(5, 2), (4, 2), (2, 8), (1, 8)]
    assert reasons(project, "bypass", "down") == {"down6@5": "before_start", "down3@20": "late"}
    down = project.query(
        "select next_expected, highest_released, highest_received from {s}.resequencer__next_expected where ruleset = 'down'"
    )[0]
    assert tuple(down) == (0, 1, 1)
    assert released(project, "wraps") == [
        (65534, 1), (65535, 3), (65536, 3), (65537, 4), (65538, 6), (65539, 6),
    ]  # fmt: skip
    assert released(project, "whole") == [(1, 9), (2, 9), (3, 9)]


GROUPS: dict[str, tuple[tuple[str, ...], list[float], Callable[[Project], None]]] = {
    "sessions": (("slides", "tumbles", "sorted_down"), [13, 25], check_sessions),
    "gaps": (("ticks", "stands_in", "suspends"), [3.5, 7.5, 20.5], check_gaps),
    "counters": (("down", "wraps", "whole"), [3.5, 8], check_counters),
}


@pytest.mark.long
def test_all_modes_in_two_runs(project: Project) -> None:
    in_steps(project, RECORDS, [13, 59], rulesets=RULESETS)
    for _, _, check in GROUPS.values():
        check(project)


@pytest.mark.long
@pytest.mark.parametrize("group", GROUPS)
def test_modes_over_many_runs(project: Project, group: str) -> None:
    names, clocks, check = GROUPS[group]
    rulesets = [ruleset for ruleset in RULESETS if ruleset["name"] in names]
    records = [record for record in RECORDS if record["sequence_id"] in names]
    # That one run, or a rebuild, comes to the same is shown by test_exactness.py.
    in_steps(project, records, [*clocks, 59], rulesets=rulesets)
    check(project)


# From shared/sortnode_traces (claim_basic, claim_dup, claim_ttl_expired, claim_bad): what SortNode did, in hundredths
# of a second; what was baked and not claimed is released here, as its page says (DESIGN 3.3).
CLAIM_RULESETS: list[dict[str, Any]] = [
    {"name": "claims", "type": "claim", "match": {"properties": [{"rule": "^C$"}]}, "key_type": "long",
     "bake_time": "40s", "order_group": "node", "id": "##mid##", "time_to_live": "100s"},
    {"name": "baked", "match": {"properties": [{"rule": "^A$"}]}, "key_type": "long", "bake_time": "40s",
     "order_group": "node", "id": "##mid##"},
]  # fmt: skip


def claim(sequence: str, number: int | str, rule: str, mid: str, seconds: float) -> dict[str, Any]:
    return {
        "message_id": f"{rule}{number}@{seconds:g}", "sequence_id": sequence, "sequence_number": number,
        "arrived_at": at(seconds), "properties": {"rule": rule, "mid": mid},
    }  # fmt: skip


@pytest.mark.long
def test_claims(project: Project) -> None:
    records = [
        claim("basic", 5, "A", "a", 1), claim("basic", 6, "A", "b", 5), claim("basic", 7, "A", "c", 10),
        claim("basic", 6, "C", "b", 15),
        claim("dup", 5, "C", "x", 0), claim("dup", 5, "C", "x", 2), claim("dup", 7, "A", "p", 4),
        claim("dup", 8, "C", "q", 6), claim("dup", 7, "C", "p", 8), claim("dup", 9, "A", "r", 10),
        claim("ttl", 5, "C", "x", 1), claim("ttl", 6, "A", "x", 50), claim("ttl", 7, "A", "x", 170),
        claim("bad", 5, "A", "a", 0), claim("bad", "abc", "C", "i1", 2), claim("bad", 6, "C", "", 4),
        claim("bad", "zz", "A", "n", 6), claim("bad", 5, "A", "i1", 8),
    ]  # fmt: skip
    in_steps(project, records, [5, 9, 60, 300], rulesets=CLAIM_RULESETS)
    assert reasons(project, "bypass", "basic") == {"A5@1": "claimed", "A6@5": "claimed"}
    assert reasons(project, "nohit", "basic") == {"C6@15": None}
    assert released(project, "basic") == [(7, 50)]
    assert reasons(project, "bypass", "dup") == {"A7@4": "claimed"}
    assert reasons(project, "nohit", "dup") == {"C5@0": None, "C5@2": None, "C8@6": None, "C7@8": None}
    assert released(project, "dup") == [(9, 50)]
    assert reasons(project, "bypass", "ttl") == {"A6@50": "claimed"}
    assert released(project, "ttl") == [(7, 210)]
    assert reasons(project, "bypass", "bad") == {"A5@0": "claimed", "A5@8": "claimed"}
    assert reasons(project, "failure", "bad") == {"C6@4": "missing_key", "Azz@6": "invalid_key"}
    assert reasons(project, "nohit", "bad") == {"Cabc@2": None}


def test_failover(project: Project) -> None:
    """The master has failed: what is unclaimed is given back at once, and each message leaves once."""
    records = [claim("over", key, "A", f"id{key}", key) for key in (1, 2, 3, 4)]
    records.append(claim("over", 1, "C", "id1", 5))
    given_back = [ruleset | {"session_size": 0} for ruleset in CLAIM_RULESETS]
    in_steps(project, records, [6], rulesets=CLAIM_RULESETS)
    assert reasons(project, "pending", "over").keys() == {"A2@2", "A3@3", "A4@4"}
    # In a quiet moment: nothing new has come, only the settings are others.
    in_steps(project, [], [8], rulesets=given_back)
    assert released(project, "over") == [(2, 8), (3, 8), (4, 8)]
    later = [claim("over", 4, "C", "id4", 9), claim("over", 6, "A", "id6", 10)]
    in_steps(project, later, [60], rulesets=CLAIM_RULESETS)
    assert released(project, "over") == [(2, 8), (3, 8), (4, 8), (6, 50)]
    assert reasons(project, "bypass", "over") == {"A1@1": "claimed"}
    assert not reasons(project, "pending", "over")


@pytest.mark.long
def test_what_a_setting_left_out_has_left_behind_is_no_message(project: Project) -> None:
    """The claims that are remembered, and what left an open session for want of room, when no ruleset asks any more."""
    session: dict[str, Any] = {
        "name": "session", "match": {"properties": [{"rule": "^S$"}]}, "key_type": "long", "session_timeout": "60s",
    }  # fmt: skip
    crowded = [session | {"session_size": 0}, *CLAIM_RULESETS]
    in_steps(
        project,
        [claim("s", 1, "S", "s", 1), claim("c", 5, "C", "x", 5)],
        [10],
        rulesets=[session, *CLAIM_RULESETS],
    )
    in_steps(project, [claim("s", 2, "S", "s", 11)], [20], rulesets=crowded)
    assert released(project, "s") == [(1, 20), (2, 20)]
    later = [claim("s", 1, "S", "s", 1) | {"arrived_at": at(30)}, claim("c", 6, "A", "y", 60)]
    in_steps(project, later, [120], rulesets=[session, *CLAIM_RULESETS[1:]])
    assert released(project, "s") == [(1, 20), (2, 20)]
    assert reasons(project, "bypass", "s") == {"S1@1": "duplicate"}
    assert released(project, "c") == [(6, 100)]
    assert not reasons(project, "bypass", "c")


def test_a_closed_sequence_stays_closed_while_something_waits_in_it(project: Project) -> None:
    """A claim that is remembered, and an equal key that waits for its tick."""
    ticking: dict[str, Any] = {
        "name": "ticking", "match": {"properties": [{"rule": "^T$"}]}, "key_type": "long", "bake_time": "5s",
        "heartbeat": "10s",
    }  # fmt: skip
    rulesets = [ticking, *CLAIM_RULESETS]

    def closures() -> list[tuple[str, str]]:
        rows = project.query(
            "select sequence_id, date_format(closed_at, 'ss') from {s}.resequencer__sequence_closure order by 1"
        )
        return [(row[0], row[1]) for row in rows]

    first = [
        claim("claimed", 1, "A", "a", 1) | {"is_last": True},
        claim("claimed", 1, "C", "a", 5),
        claim("ticking", 5, "T", "t", 1) | {"is_last": True},
    ]
    in_steps(project, first, [12], rulesets=rulesets)
    assert closures() == [("claimed", "05"), ("ticking", "10")]
    in_steps(project, [claim("ticking", 5, "T", "t", 13)], [15], rulesets=rulesets)
    assert closures() == [("claimed", "05"), ("ticking", "10")]
    assert reasons(project, "pending", "ticking") == {"T5@13": "baking"}
    in_steps(project, [], [25], rulesets=rulesets)
    assert closures() == [("claimed", "05"), ("ticking", "10")]
    assert released(project, "ticking") == [(5, 10), (5, 20)]
    # What is received is counted as it comes, and once.
    counts = project.query(
        "select sequence_id, received_count, released_count from {s}.resequencer__sequence_completeness order by 1"
    )
    assert [tuple(row) for row in counts] == [("claimed", 1, 0), ("ticking", 2, 2)]


def test_a_claim_without_a_group_is_no_sequence(project: Project) -> None:
    project.land(
        "a.json", [{"message_id": "c", "arrived_at": at(1), "properties": {"rule": "C", "mid": "x"}}]
    )
    in_steps(project, [], [10], rulesets=CLAIM_RULESETS)
    assert project.verdict_counts() == {"failure/missing_sequence_id": 1}
    assert not project.query("select * from {s}.resequencer__next_expected")


def test_what_was_later_than_the_clock_is_counted_when_it_comes(project: Project) -> None:
    project.land("a.json", [message("s", 1, 20)])
    project.run(as_of=at(10))
    project.run_again(as_of=at(30))
    counts = project.query(
        "select received_count, released_count from {s}.resequencer__sequence_completeness"
    )
    assert [tuple(row) for row in counts] == [(1, 1)]


@pytest.mark.long
def test_late_by_counts_from_the_threshold_then_in_force_although_room_was_made_since(
    project: Project,
) -> None:
    rulesets = [{"name": "all", "session_size": 1}]
    in_steps(project, [message("s", 5, 1), message("s", 6, 2)], [7], rulesets=rulesets)
    in_steps(
        project, [message("s", 3, 9), message("s", 9, 10), message("s", 11, 11)], [13], rulesets=rulesets
    )
    late = project.query("select reason, late_by_ms from {s}.resequencer__bypass")
    assert [tuple(row) for row in late] == [("late", 2000)]


@pytest.mark.long
def test_room(project: Project) -> None:
    rulesets: list[dict[str, Any]] = [
        {
            "name": name,
            "match": {"properties": [{"mode": f"^{name}$"}]},
            "session_size": 2,
            "on_overflow": name,
        }
        for name in ("release", "bypass")
    ]
    records = [*mode("release", [(9, 1), (5, 2), (6, 2), (8, 3)]), *mode("bypass", [(9, 1), (5, 2), (7, 3)])]
    in_steps(project, records, [1, 3], rulesets=rulesets)
    assert released(project, "release") == [(5, 3), (6, 3)]
    assert reasons(project, "pending", "release") == {
        "release8@3": "waiting_for_predecessor", "release9@1": "waiting_for_predecessor",
    }  # fmt: skip
    # One has to leave, and 9 is next after 8.
    in_steps(project, mode("release", [(12, 4)]), [5], rulesets=rulesets)
    assert released(project, "release") == [(5, 3), (6, 3), (8, 5), (9, 5)]
    assert reasons(project, "pending", "release").keys() == {"release12@4"}
    assert reasons(project, "bypass", "bypass") == {"bypass7@3": "overflow"}
    assert reasons(project, "pending", "bypass").keys() == {"bypass9@1", "bypass5@2"}

    project.land("more.json", list(mode("fail", [(9, 4), (5, 5), (7, 6)])))
    rulesets.append(
        {
            "name": "fail",
            "match": {"properties": [{"mode": "^fail$"}]},
            "session_size": 2,
            "on_overflow": "fail",
        }
    )
    refused = project.invoke("run", as_of=at(6), rulesets=rulesets)
    assert not refused.success
    text = failure_text(refused)
    assert "resequencer__rulesets fail.session_size is 2" in text
    assert "3 messages would be held" in text
    rulesets[-1]["on_overflow"] = "release"
    project.leaves_out = []
    project.run(as_of=at(6), rulesets=rulesets)
    assert released(project, "fail") == [(5, 6)]


@pytest.mark.long
def test_a_sequence_whose_id_is_used_again_begins_anew(project: Project) -> None:
    """Several times in one run, and again after that; beside it one that stays closed."""
    project.leaves_out = []  # all of the project's tests are to run
    fields = {"sequence_total": 3}
    numbers = [
        (1, 1), (2, 2), (3, 3), (2, 4), (1, 5), (3, 6), (1, 7), (4, 8), (3, 9), (2, 21), (0, 22), (2, 23),
    ]  # fmt: skip
    records = [
        message(name, number, at_, **fields) for name in ("again", "closed") for number, at_ in numbers
    ]
    rulesets: list[dict[str, Any]] = [
        {"name": "closed", "match": {"properties": [{"sequence_id": "^closed$"}]}},
        {"name": "again", "reopen": True},
    ]
    in_steps(project, records, [15, 30], rulesets=rulesets)
    assert released(project, "closed") == [(1, 1), (2, 2), (3, 3)]
    epochs = [(1, 1), (2, 2), (3, 3), (1, 5), (2, 5), (3, 6), (1, 7), (2, 21), (3, 21)]
    assert released(project, "again") == epochs
    assert reasons(project, "bypass", "again") == {"again4@8": "after_last", "again0@22": "before_start"}
    assert reasons(project, "pending", "again") == {"again2@23": "waiting_for_predecessor"}
    closed = project.query(
        "select epoch, date_format(closed_at, 'ss'), last_number from {s}.resequencer__sequence_closure"
        " where sequence_id = 'again' order by 1"
    )
    assert [tuple(row) for row in closed] == [(1, "03", 3), (2, "06", 3), (3, "21", 3)]
    completeness = project.query(
        "select epoch, received_count, released_count, missing_count, is_complete"
        " from {s}.resequencer__sequence_completeness where sequence_id = 'again' order by 1"
    )
    assert [tuple(row) for row in completeness] == [
        (1, 3, 3, 0, True), (2, 3, 3, 0, True), (3, 5, 3, 0, True), (4, 1, 0, 2, False),
    ]  # fmt: skip
    missing = project.query(
        "select epoch, range_start, range_end from {s}.resequencer__missing_ranges where sequence_id = 'again' order by 2"
    )
    assert [tuple(row) for row in missing] == [(4, 1, 1), (4, 3, 3)]
    expected = project.query(
        "select next_expected, status, pending_count from {s}.resequencer__next_expected where sequence_id = 'again'"
    )
    assert [tuple(row) for row in expected] == [(1, "open", 1)]
    tested = project.invoke("test", "--exclude", "test_type:unit", rulesets=rulesets)
    assert tested.success, failure_text(tested)


@pytest.mark.long
def test_what_is_held_opens_no_epoch_when_a_gap_is_let_go_of(project: Project) -> None:
    """By the new setting 3 has left at 11, and 2 was late at 20; so the sequence is closed when the next message comes."""
    suspends: dict[str, Any] = {"name": "a", "reopen": True, "bake_time": "10s", "on_gap": "suspend"}
    early = [message("a", number, at_, sequence_total=3) for number, at_ in [(3, 1), (2, 20)]]
    in_steps(project, early, [100], rulesets=[suspends])
    assert set(reasons(project, "pending", "a").values()) == {"suspended"}
    late = [message("a", number, at_, sequence_total=3) for number, at_ in [(1, 130), (3, 131), (2, 132)]]
    project.land("later.json", list(late))
    project.run_again(as_of=at(200), rulesets=[suspends | {"on_gap": "skip"}])
    rows = project.query(
        "select epoch, sequence_number, date_format(released_at, 'mm:ss') from {s}.resequencer__released order by release_position"
    )
    assert [tuple(row) for row in rows] == [
        (1, 3, "00:11"), (2, 1, "02:10"), (2, 2, "02:12"), (2, 3, "02:12"),
    ]  # fmt: skip
    assert reasons(project, "bypass", "a") == {"a2@20": "late"}


def test_first_in_first_out_and_a_failover(project: Project) -> None:
    """By arrival, whatever the numbers are; beside it claims by defaults, all of which one run hands on."""
    project.variables = {
        "ruleset_defaults": {"key_type": "long", "bake_time": "10m", "order_group": "node", "group_by": ""},
        "rulesets": [
            {"name": "fifo", "match": {"properties": [{"rule": "^F$"}]}, "key_type": "arrival", "bake_time": None,
             "order_group": "fifo", "group_by": "##sequence_id##"},
            {"name": "done", "match": {"properties": [{"rule": "^C$"}]}, "type": "claim"},
            {"name": "work"},
        ],
    }  # fmt: skip
    mail = {"properties": {"rule": "F"}}
    records = [
        message("mail", 9, 5, **mail), message("mail", 3, 5, **mail), message("mail", 9, 4, **mail), message("mail", 9, 12, **mail),
        claim("job", 5, "A", "", 1), claim("job", 6, "A", "", 2), claim("job", 7, "A", "", 3), claim("job", 6, "C", "", 5),
    ]  # fmt: skip
    project.land("1.json", list(records))
    project.run(as_of=at(10))
    assert released(project, "mail") == [(1, 4), (2, 5), (3, 5)]
    assert reasons(project, "pending", "mail") == {"mail9@12": "after_clock"}
    assert reasons(project, "bypass", "") == {"A5@1": "claimed", "A6@2": "claimed"}
    # What lands late comes after what was there.
    project.land("2.json", [message("mail", 1, 2, **mail), message("mail", 1, 15, **mail)])
    project.run_again(as_of=at(20), failover=["node"])
    mails = project.query(
        "select message_id, sequence_number from {s}.resequencer__released where sequence_id = 'mail' order by release_position"
    )
    assert [tuple(row) for row in mails] == [
        ("mail9@4", 1), ("mail9@5", 2), ("mail3@5", 3), ("mail1@2", 4), ("mail9@12", 5), ("mail1@15", 6),
    ]  # fmt: skip
    assert reasons(project, "bypass", "mail") == {}
    assert released(project, "") == [(7, 20)]
    project.land("3.json", [claim("job", 7, "C", "", 21), claim("job", 8, "A", "", 22)])
    project.run_again(as_of=at(30))
    assert released(project, "") == [(7, 20)]
    assert reasons(project, "pending", "") == {"A8@22": "baking"}
