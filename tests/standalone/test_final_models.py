"""Final verdicts in a team's project: the manual's models, edits, mistakes and concurrent runs."""

import json
import shutil
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from uuid import uuid4

import pytest
import yaml
from tests.support.manual import blocks, first_table, read
from tests.support.user_project import FILE_FORMAT, call, final_config, merged_by

PAGE = read("docs/model/final-verdicts.md")
COLUMNS = "order_id int, version int, status string, load_id int"
ARGUMENTS = {
    "sequence": "order_id",
    "number": "version",
    "arrived_at": "timestamp_seconds(load_id)",
    "loaded_at": "load_id",
}
# The stored format. The hash `reading` has the input's name, which differs in each test, as does `id`.
PINNED = {
    "definition": {
        "sequence": 207136304,
        "number": 149970779,
        "start": 95144437,
        "is_last": 260530758,
        "total": 260530758,
    },
    "reading": None,
    "id": None,
    "loaded_at": 129462001,
    "tiebreak": 201819875,
    "clock_us": 60_000_000,
    "load_type": "int",
    "input": -29724137041,
    "model_rows": 3,
    "timers": 141043817,
}


def merge(user, model, query):
    predicate = "and stored.verdict = 'pending'" * (FILE_FORMAT == "delta")
    view = f"new_{uuid4().hex}"
    user.spark.sql(f"create temporary view {view} as {query}")
    user.rows(
        f"merge into {{s}}.{model} as stored using {view} as new on stored._row_key = new._row_key {predicate}"
        " when matched then update set * when not matched then insert *"
    )


def test_the_manual_s_models_follow_two_loads_and_an_edit(user):
    names = ["ordered_versions", "status", "gaps", "bypassed"]
    user.models(**dict(zip(names, blocks(PAGE, "sql"), strict=False)))
    contract, unit_test, _ = map(yaml.safe_load, blocks(read("docs/model/model-properties.md"), "yaml"))
    properties = yaml.safe_load(blocks(PAGE, "yaml")[0]) | unit_test
    properties["models"][0] |= contract["models"][0]
    (user.root / "models/tests.yml").write_text(yaml.safe_dump(properties))
    table = user.append("raw", COLUMNS, [(7, 1, "a", 1), (7, 3, "b", 1)]).strip("'")
    user.models(
        order_events=f"select order_id, version, upper(status) as status, timestamp_seconds(load_id) as received_at from {table}"
    )
    user.dbt("run", "--select", "+ordered_versions")

    user.append("raw", COLUMNS, [(7, 2, "c", 2), (7, 3, "b", 2), (8, 2, "d", 2)])
    user.models(
        order_events=f"select order_id, version, if(version = 1, 'edited', upper(status)) as status, timestamp_seconds(load_id) as received_at from {table}"
    )
    assert [one.status for one in user.dbt("build")].count("pass") == 6
    assert user.log + user.row_warnings == []
    header, *wanted = first_table(PAGE)
    shown = ", ".join(f"nvl(string({name}), '')" for name in header)
    found = user.rows(
        f"select {shown} from {{s}}.ordered_versions where order_id = 7 order by received_at, version"
    )
    assert list(map(list, found)) == wanted

    user.rows("drop table {s}.raw")
    for query, rows in {
        "select order_id, next_expected, pending_count from {s}.status": [(7, 4, 0), (8, 1, 1)],
        "select order_id, missing_count, is_complete from {s}.status": [(7, 0, False), (8, 1, False)],
        "select * from {s}.gaps": [(8, 1, 1, "open")],
        "select order_id, version, reason from {s}.bypassed": [(7, 3, "duplicate")],
    }.items():
        assert user.rows(f"{query} order by 1") == rows


def test_an_incremental_model_of_final_verdicts_stops_before_harm(user):
    table = user.append("events", COLUMNS, [(7, 1, "a", 1), (7, 3, "b", 1), (None, 1, "c", 1)])

    def model(**more):
        return call("resequence", table, **ARGUMENTS | {"as_of": "1970-01-01T00:01:00Z"} | more)

    user.models(ordered=final_config() + model())
    user.dbt("run", "--sample", "1 day")
    (volatile,) = user.compiled(model(loaded_at="now()"))
    with pytest.raises(Exception, match="computed from the current time"):
        user.rows(volatile)
    assert user.rows("select * from {s}.ordered") == []
    user.models(ordered=final_config() + model(arrived_at="load_id"))
    assert "No row of the input is valid" in user.refusal("run")
    user.models(ordered=final_config() + model())
    user.dbt("run")
    (row,) = user.rows("select * from {s}.ordered where version = 3")
    assert list(row.asDict())[9:] == [
        "_row_key", "settled_run", "_number", "_arrived_us", "_last_number", "_total", "_start", "_run", "_last_load", "_last_run",
    ]  # fmt: skip
    assert row[9:-1] == ("1-B1664E2DBC7A5EB-c3923001837-2", None, 3, 1_000_000, None, None, 1, 1, 1)
    assert json.loads(row._last_run) | {"reading": None, "id": None} == PINNED

    # This run has read the cursor, and another one overtakes it.
    user.append("events", COLUMNS, [(7, 2, "d", 2), (9, 2, "e", 2), (None, 1, "c", 1)])
    overtaken = user.dbt("compile")[0].node.compiled_code
    user.dbt("run")
    with pytest.raises(Exception, match="Another run has written ordered"):
        merge(user, "ordered", overtaken)
    stored = user.rows("select * from {s}.ordered order by _row_key")
    assert sorted(row.verdict for row in stored) == ["failure"] * 2 + ["pending"] + ["released"] * 3

    for text, said in [
        (final_config() + model(start=0), "The argument start of ordered has changed"),
        (final_config() + model(as_of="1970-01-01T00:00:59Z"), "the clock never goes back"),
        (merged_by("_row_key") + model(loaded_at=None), "store is missing, but"),
        (
            final_config() + f"select * from ({model()}) where verdict = 'released'",
            "must store all of the macro's rows",
        ),
        *(
            (merged_by("_row_key", incremental_predicates=[predicate]) + model(), "could store a row twice")
            for predicate in ("DBT_INTERNAL_DEST.load_id > 1", "DBT_INTERNAL_DEST.verdict = 'PENDING'")
        ),
        (final_config() + model(tiebreak="_metadata.file_name"), "an argument cannot be _metadata.file_name"),
    ]:
        user.models(ordered=text)
        assert said in user.refusal("run")
    user.models(ordered=final_config() + model())
    user.replace("events", COLUMNS.replace("order_id int", "order_id double"), [(9.5, 1, "f", 3)])
    assert "which would change the value 9.5" in user.refusal("run")
    user.replace("events", COLUMNS.replace("status string", "status array<int>"), [(9, 1, [6], 3)])
    assert "The column status has changed its type to array<int>" in user.refusal("run")
    user.replace("events", "order_id int, version int, load_id int", [(9, 1, 3)])
    assert "The column status is stored in ordered" in user.refusal("run")
    wider = COLUMNS.replace(" int", " bigint")
    user.replace("events", wider, [(2**32 + 9, 1, "f", 3)])
    assert "would change the value" in user.refusal("run")
    assert user.rows("select * from {s}.ordered order by _row_key") == stored

    # Wider numbers that fit continue their sequences. The rows of load 2 are read again, and get no second verdict.
    doubles = wider.replace("order_id bigint", "order_id double")
    user.replace("events", doubles, [(7.0, 2, "d", 2), (9.0, 2, "e", 2), (9.0, 1, "f", 3)])
    user.dbt("run")
    assert user.rows("select status, release_position from {s}.ordered order by 1") == [
        ("a", 1), ("b", 3), ("c", None), ("c", None), ("d", 2), ("e", 2), ("f", 1),
    ]  # fmt: skip


def test_incremental_final_verdicts_of_a_cte_a_prefix_and_changed_columns(user):
    def land(*rows):
        user.rows("drop table if exists {s}.events")
        user.rows(
            f"create table {{s}}.events using parquet as {' union all '.join(f'select {row}' for row in rows)}"
        )

    land("5000000000 as order_id, 2 as version, struct('Oslo' as city, 150 as zip) as address, 1 as load_id, 'a' as verdict",
         "7, 2, struct('Oslo' as city, 150 as zip), 1, 'b'")  # fmt: skip
    table, arguments = f"'{user.schema}.events'", ARGUMENTS | {"prefix": "seq_"}
    cte = f"with events as (select order_id, version, load_id, binary(verdict) as body, 0 as helper from {user.schema}.events) "
    # Spark 3.5 has no `except`.
    kept = "*" if user.spark.version < "4" else "* except (helper)"
    user.models(
        of_table=merged_by("seq__row_key", on_schema_change="append_new_columns") + call("resequence", table, **arguments),
        of_cte=merged_by("_row_key") + cte + f"select {kept}, 1 as own from ({call('resequence', repr('events'), **ARGUMENTS)})",
        status="{{ config(materialized='ephemeral') }}" + call("status_of_verdicts", "ref('of_table')", sequence="order_id", end=3, prefix="seq_"),
    )  # fmt: skip
    user.dbt("run")
    land(
        "2 as load_id, 7 as order_id, 1 as version, struct(3000 as zip, 'Bern' as city) as address, 'c' as verdict, true as gained"
    )
    user.dbt("run", "--empty")
    user.dbt("run")
    assert user.rows("select address.city, address.zip, seq_release_position, gained from {s}.of_table where order_id = 7 order by version") == [
        ("Bern", 3000, 1, True), ("Oslo", 150, 2, None),
    ]  # fmt: skip
    assert user.rows("select string(body), release_position, own from {s}.of_cte order by 1") == [
        ("a", None, 1),
        ("b", 2, 1),
        ("c", 1, 1),
    ]
    (status,) = user.compiled(
        "select seq_next_expected, seq_missing_count from {{ ref('status') }} order by 1"
    )
    assert user.rows(status) == [(1, 2), (3, 1)]


@pytest.mark.long(part="standalone")
def test_of_concurrent_incremental_merges_one_commits(user):
    table = user.append("events", COLUMNS, [(7, 1, "a", 1)])
    user.models(ordered=final_config() + call("resequence", table, **ARGUMENTS))
    user.dbt("run")
    for load in range(2, 5):
        user.append("events", COLUMNS, [(7, load, "b", load)])
        query = user.dbt("compile")[0].node.compiled_code

        def attempt(_, query=query):
            with suppress(Exception):
                merge(user, "ordered", query)

        with ThreadPoolExecutor(2) as threads:
            list(threads.map(attempt, range(2)))
        assert user.rows("select version, release_position from {s}.ordered order by 1") == [
            (n, n) for n in range(1, load + 1)
        ]


@pytest.mark.long(part="standalone")
def test_slim_ci_selects_a_changed_bake_time_and_continues_a_clone(user):
    table = user.append("events", COLUMNS, [(7, 1, "a", 1), (7, 3, "b", 1)])
    arguments = ARGUMENTS | {"store": FILE_FORMAT, "as_of": "now"}
    user.models(ordered=call("resequence", table, **arguments), other="select 1 as one")
    user.dbt("run", "--write-json")
    shutil.copytree(user.root / "target", user.root / "production")
    profile = yaml.safe_load((user.root / "profiles.yml").read_text())
    profile["shop"]["outputs"]["default"]["schema"] += "_ci"
    (user.root / "profiles.yml").write_text(yaml.safe_dump(profile))

    user.models(ordered=call("resequence", table, **arguments, bake_time="1m"))
    slim = ["--select", "state:modified", "--state", str(user.root / "production")]
    user.dbt("clone", *slim)
    assert [one.node.name for one in user.dbt("run", *slim)] == ["ordered"]
    query = "select version, settled_run from {} order by 1"
    assert user.rows(query.format("{s}_ci.ordered")) == [(1, 1), (3, 2)]
    assert user.rows(query.format("{s}.ordered")) == [(1, 1), (3, None)]


@pytest.mark.long(part="standalone")
def test_incremental_final_verdicts_after_restarted_loads_and_with_a_wrapped_cte(user):
    def models(loaded_at, arrived_at="timestamp_seconds(load_id)"):
        of_cte = call(
            "resequence", "'events'", **ARGUMENTS | {"arrived_at": arrived_at, "loaded_at": "version"}
        )
        user.models(
            restarted=call(
                "resequence",
                table,
                **ARGUMENTS | {"loaded_at": loaded_at},
                start=1,
                total=3,
                store=FILE_FORMAT,
            ),
            wrapped=merged_by("_row_key", on_schema_change="append_new_columns")
            + f"with events as (select * from {user.schema}.events), final as ({of_cte}) select *, 1 as own from final",
        )

    table = user.append("events", COLUMNS, [(7, 2, "a", 500), (9, 0, "b", 500)])
    models("load_id", arrived_at="status")
    assert "No row of the input is valid" in user.errors("run")["wrapped"]
    models("load_id + 1000")
    user.replace("events", COLUMNS, [(8, 1, "c", 1)])
    user.dbt("run")

    user.replace("events", f"{COLUMNS}, gained int", [(8, 2, "d", 2, 5)])
    assert "The input has the new column gained" in user.errors("run")["wrapped"]
    user.rows("alter table {s}.wrapped add columns (gained int)")
    user.dbt("run", "--select", "wrapped")
    assert user.rows("select version, gained from {s}.wrapped order by 1") == [(1, None), (2, 5)]
    (gaps,) = user.compiled(call("gaps_of_verdicts", "ref('restarted')", sequence="order_id"))
    assert [row[:3] for row in user.rows(f"{gaps} order by 1, 2")] == [
        (7, 1, 1),
        (7, 3, 3),
        (8, 3, 3),
        (9, 1, 3),
    ]
