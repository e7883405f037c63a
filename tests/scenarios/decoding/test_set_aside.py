"""Records over which Spark raises what no SQL can catch: a run finds them, and goes on without them (G7)."""

from __future__ import annotations

from typing import Any

import pytest
from tests.support.project import Project, failure_text
from tests.support.tables import VERDICTS

AFTER = "2026-03-02T00:00:00Z"
# Java goes into the group once more for each letter.
DEEP_PATTERN = "^(a|b)*$"
TOO_LONG = "ab" * 1_500_000
PADDED = {"body": "lpad(body, width, '0')"}
# No array of Java's can be so long, however much memory there is.
TOO_WIDE = 2**31 - 1
OUTLETS = [f"+resequencer__{outlet}" for outlet in ("released", "bypass", "failure", "pending", "nohit")]
SET_ASIDE = "a record was set aside"

pytestmark = pytest.mark.usefixtures("verdicts_only")


def message(id: str, sequence: str, number: int, **fields: Any) -> dict[str, Any]:
    return {
        "message_id": id, "sequence_id": sequence, "sequence_number": number, "arrived_at": "2026-03-01T10:00:00Z",
        "body": "ab", "width": 3, **fields,
    }  # fmt: skip


def run(project: Project, *arguments: str, **settings: Any) -> int:
    """One run; how many records it has set aside."""
    with project.captured_logs() as lines:
        project.run(*arguments, as_of=AFTER, **settings)
    return sum(SET_ASIDE in line for line in lines)


def failures(project: Project) -> list[tuple[str, str]]:
    """Of each, the id in its record, and its detail."""
    rows = project.query(
        "select get_json_object(raw_record, '$.message_id'), detail from {s}.resequencer__failure order by 1"
    )
    return [(row[0], row[1]) for row in rows]


@pytest.mark.parametrize("goes_on", [False, pytest.param(True, marks=pytest.mark.long(part="inputs"))])
def test_a_text_that_is_too_long_for_a_pattern(project: Project, goes_on: bool) -> None:
    on_exit = [{"field": "body", "substitution": f"s/{DEEP_PATTERN}/<$1>/"}]
    rulesets: list[dict[str, Any]] = [
        {"name": "formatted", "match": {"properties": [{"kind": "^formatted$"}]}, "format": on_exit},
        {"name": "matched", "match": {"body": [[DEEP_PATTERN]]}},
    ]
    project.variables["rulesets"] = rulesets
    formatted = {"properties": {"kind": "formatted"}}
    bad = message("bad", "other", 1, body=TOO_LONG)
    project.land("1.json", [
        message("s1", "s", 1), bad, message("s2", "s", 2),
        message("f1", "f", 1, **formatted), message("f2", "f", 2, body=TOO_LONG, **formatted),
        message("f3", "f", 3, body=None, **formatted),
    ])  # fmt: skip
    assert run(project) == 1
    released = dict(map(tuple, project.query("select message_id, body from {s}.resequencer__released")))
    assert released == {"s1": "ab", "s2": "ab", "f1": "<b>", "f2": None, "f3": None}
    assert project.query("select message_id from {s}.resequencer__format_errors") == [("f2",)]
    ((id, detail),) = failures(project)
    assert id == "bad"
    assert "StackOverflowError: a regular expression recurses too far" in detail
    if not goes_on:
        return

    # It is not sought again, also not by a rebuild.
    project.land("2.json", [message("s3", "s", 3)])
    assert run(project) == 0
    assert project.verdict_counts() == {"released": 6, "failure/undecodable": 1}
    verdicts = sorted(project.query(VERDICTS))
    assert run(project, "--full-refresh") == 0
    assert sorted(project.query(VERDICTS)) == verdicts
    # With a better pattern it is a message like the others.
    rulesets[1]["match"] = {"body": [["^[ab]*$"]]}
    assert run(project, "--full-refresh") == 0
    assert project.verdict_counts() == {"released": 7}


@pytest.mark.long(part="inputs")
@pytest.mark.parametrize(
    "settings",
    [{"as_of": "newest"}, {"subscriptions": [{"name": "all", "match": "all", "ordered": {}}]}],
    ids=["newest", "subscriptions"],
)  # fmt: skip
def test_a_length_that_no_memory_holds(project: Project, settings: dict[str, Any]) -> None:
    project.variables |= {
        "as_of": AFTER,
        "columns": PADDED | {"arrived_at": "lpad(at, greatest(width, 20), ' ')"},
    } | settings
    at = {"at": "2026-03-01T10:00:00Z"}
    for part in (1, 2):
        bad = [message(f"bad-{part}-{n}", "other", n, width=TOO_WIDE, **at) for n in (0, 1)]
        project.land(f"{part}.json", [bad[0], message(f"s{part}", "s", part, **at), bad[1]])
        project.run("--select", *OUTLETS)
        assert project.verdict_counts() == {"released": part, "failure/undecodable": 2 * part}
    assert all("OutOfMemoryError" in detail for _, detail in failures(project))
    # Other settings bring none of them back to the views; and an error of a reader's is told as it is.
    project.variables["columns"] |= {"message_type": "upper(body)"}
    project.run("--select", *OUTLETS)
    assert project.query("select distinct body from {s}.resequencer__released") == [("0ab",)]
    assert len(project.query("select * from {s}.stg_resequencer__records")) == 6
    typo = project.invoke("show", "--inline", "select typo from {{ ref('stg_resequencer__records') }}")
    assert "UNRESOLVED_COLUMN" in failure_text(typo)


@pytest.mark.long(part="inputs")
@pytest.mark.parametrize("where", ["match", "pipeline", "key"])
def test_a_text_that_is_too_long_for_a_subscription(project: Project, where: str) -> None:
    def set_pattern(pattern: str) -> None:
        asked = {"message_type": {"pattern": pattern}} if where == "match" else "all"
        key = {"key": "##body####sequence_number##", "key_substitution": f"s/{pattern[:-1]}//"}
        project.variables["subscriptions"] = [
            {"name": "some", "match": asked, "ordered": key if where == "key" else {}}
        ]
        if where == "pipeline":
            project.variables["pipelines"] = [
                {"name": "p", "message_type": f"if(body rlike '{pattern}', 'ab', '')"}
            ]

    set_pattern(DEEP_PATTERN)
    for part in (1, 2):
        bad = message(f"bad-{part}", "other", part, message_type=TOO_LONG, body=TOO_LONG)
        project.land(f"{part}.json", [bad, message(f"s{part}", "s", part, message_type="ab")])
        assert run(project, "--select", *OUTLETS) == 1
        assert project.verdict_counts() == {"released": part, "failure/undecodable": part}
    tested = project.invoke("test", "--select", "every_message_is_routed", as_of=AFTER)
    assert tested.success, failure_text(tested)
    set_pattern("^[ab]*$")
    if where == "match":
        # A rebuild routes by the pattern of then.
        assert run(project, "--select", *OUTLETS, "--full-refresh") == 2
    assert (
        run(project, "--select", *OUTLETS, "--full-refresh", route_by="newest" if where == "match" else None)
        == 0
    )
    assert project.verdict_counts() == {"released": 4}


@pytest.mark.long(part="inputs")
@pytest.mark.usefixtures("compiled_queries")
def test_a_key_that_is_too_long_for_its_substitution(project: Project) -> None:
    substitution = "s/^(?:a|b)*([0-9]+)$/$1/"
    project.variables["rulesets"] = [{"name": "all", "key": "##body##", "key_substitution": substitution}]
    project.land("1.json", [message("s1", "s", 0, body="ab1"), message("bad", "s", 0, body=f"{TOO_LONG}2")])
    assert run(project) == 1
    assert project.verdict_counts() == {"released": 1, "failure/undecodable": 1}


def read_a_table(project):
    project.query("create database if not exists {s}")
    project.query(
        "create table {s}.source (load bigint, message_id string, sequence_id string, sequence_number int,"
        " arrived_at timestamp, body string, width int) using delta"
    )
    project.variables |= {
        "landing": None, "arrivals_relation": f"{project.schema}.source", "arrivals_cursor": "load", "columns": PADDED,
    }  # fmt: skip


@pytest.mark.long(part="files")
def test_bad_rows_of_a_table_with_subscriptions(project):
    read_a_table(project)
    project.variables["subscriptions"] = [{"name": "all", "match": "all"}]
    rows = [f"(7, 'm', 's', 1, timestamp'2026-03-01', 'ab', {width})" for width in (3, 3, TOO_WIDE, TOO_WIDE)]
    project.query(f"insert into {{s}}.source values {', '.join(rows)}")
    assert run(project, "--select", "+resequencer__failure") == 1
    assert ["OutOfMemoryError" in detail for _, detail in failures(project)] == [True, True]
    assert len(project.query("select distinct message_id from {s}.resequencer__failure")) == 2
    routed = "select distinct place from {s}.resequencer__messagebox where disposition = 'reference'"
    assert len(project.query(routed)) == 2
    assert run(project, "--select", "+resequencer__failure") == 0


@pytest.mark.long(part="inputs")
def test_rows_of_a_table_that_share_their_cursor(project: Project) -> None:
    read_a_table(project)
    # The second time, they turn up at the cursor that has been read.
    for part in (1, 2):
        project.query(
            f"insert into {{s}}.source values (7, 's{part}', 's', {part}, timestamp'2026-03-01', 'ab', 3),"
            f" (7, 'bad-{part}', 'other', 1, timestamp'2026-03-01', 'ab', {TOO_WIDE})"
        )
        assert run(project) == 1
        assert project.verdict_counts() == {"released": part, "failure/undecodable": part}
    for arguments in ((), ("--full-refresh",)):
        assert run(project, *arguments) == 0
        assert [id for id, _ in failures(project)] == ["bad-1", "bad-2"]


@pytest.mark.long(part="inputs")
def test_too_many_end_the_run_and_the_next_goes_on_behind_them(project: Project) -> None:
    project.variables |= {"columns": PADDED, "max_undecodable": 1}
    bad = [message(f"bad-{n}", "other", n, width=TOO_WIDE) for n in range(3)]
    project.land("1.json", [*bad, message("s1", "s", 1)])
    said = failure_text(project.invoke("run", as_of=AFTER))
    for part in (
        "resequencer__max_undecodable is 1",
        "at least 2 records",
        "OutOfMemoryError",
        '"message_id": "bad-',
    ):
        assert part in said
    assert run(project) == 1
    assert project.verdict_counts() == {"released": 1, "failure/undecodable": 3}


@pytest.mark.long(part="inputs")
def test_no_record_is_blamed_for_what_fails_without_any(project: Project) -> None:
    # What is random keeps Spark from leaving out records before it computes them: every half of them raises.
    project.variables["columns"] = {"body": "lpad(body, width + cast(rand() as int), '0')"}
    project.land("1.json", [message("s1", "s", 1), message("bad", "other", 1, width=TOO_WIDE)])
    assert "OutOfMemoryError" in failure_text(project.invoke("run", as_of=AFTER))
    assert project.query("show tables in {s} like 'resequencer__set_aside'") == []
