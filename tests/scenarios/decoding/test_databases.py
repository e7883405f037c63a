"""The events of a real Debezium give the tables of a real PostgreSQL and MySQL, with and without the ledger."""

import json
import random
import re

import pytest
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES
from tests.support.change_events import assert_same_table, debezium
from tests.support.databases import servers
from tests.support.databases.samples import SAMPLES, SHOWN_WITH_PRINTED_TYPE, WITHOUT_PLACEHOLDER
from tests.support.databases.workload import COLUMNS, KEYS, capture
from tests.support.recipes import FOLDER, read_recipe
from tests.support.user_project import UserProject, call, merged_by

pytestmark = [
    pytest.mark.long(part="databases"),
    pytest.mark.parametrize("seed", range(TIMES), scope="module"),
]


@pytest.fixture(scope="module", params=["postgres", "mysql"])
def sender(request):
    return request.param


@pytest.fixture(scope="module")
def captured(sender, seed, tmp_path_factory):
    folder = tmp_path_factory.mktemp(sender)
    with getattr(servers, sender)(folder) as database:
        return capture(database, folder, seed)


@pytest.fixture
def stages(captured):
    return captured.stages


@pytest.fixture
def user(project, tmp_path):
    project.start_spark()
    return UserProject(SparkSession.active(), tmp_path)


def envelopes(lines):
    return [event and event.get("payload", event) for event in map(json.loads, lines)]


def shuffled_table(user, lines, seed):
    return user.append(
        "events", "value string", [(line,) for line in random.Random(seed).sample(lines, len(lines))]
    )


def is_of_orders(line):
    return '"table":"orders' in line


def test_incremental_models_equal_the_database(user, stages, seed):
    truncates = [line for line in stages[0][0] if '"op":"t"' in line and not is_of_orders(line)]
    assert len(truncates) == 2, "the kill has caused a replay"
    events = {table: debezium(f"'{user.schema}.events'", table, key, COLUMNS) for table, key in KEYS.items()}
    user.models(
        customers=merged_by([*KEYS["customers"], "version_number"])
        + call("state_history", events["customers"]),
        items=merged_by(KEYS["items"]) + call("latest_state", events["items"], loaded_at="load_number"),
    )
    landed = load = 0
    for lines, truth in stages:
        new, landed = lines[landed:], len(lines)
        random.Random(seed).shuffle(new)
        for part in (new[::2], new[1::2]):
            load += 1
            user.replace("events", "value string, load_number int", [(line, load) for line in part])
            user.dbt("run")
        for table, current in {"customers": "is_current", "items": "true"}.items():
            rows = user.rows(f"select * from {{s}}.{table} where {current}")
            assert_same_table(rows, truth[table], KEYS[table], COLUMNS, envelopes(lines))
    (faults,) = user.compiled(
        call("test_contiguous_periods", "ref('customers')", sequence_columns=KEYS["customers"])
    )
    assert user.rows(faults) == []


def test_partitions_and_compressed_transactions_equal_the_database(user, sender, stages, seed):
    lines, truth = stages[0]
    changes = [event for event in envelopes(filter(is_of_orders, lines)) if event.get("op", "r") != "r"]
    if sender == "postgres":
        assert {event["source"]["table"] for event in changes if event["op"] == "t"} == {"orders_2025"}
        table, more = ["orders", "orders_20*"], {"truncate_scope": "own_table"}
    else:
        first, second, *_ = (event["source"] for event in changes if event["after"]["id"] == 2)
        assert (first["pos"], first["row"], second["row"]) == (second["pos"], 1, 0)
        table, more = "orders", {}
    events = debezium(shuffled_table(user, lines, seed), table, ["id"], COLUMNS, **more)
    (query,) = user.compiled(call("latest_state", events))
    assert_same_table(user.rows(query), truth["orders"], ["id"], COLUMNS, changes)


def test_flattened_events_equal_the_database(user, captured, seed):
    lines, truth = captured.flattened
    sent = [{"op": row.get("__op"), "after": row} for row in map(json.loads, lines) if row]
    events = shuffled_table(user, lines + lines[::5], seed)
    queries = user.compiled(
        *(call("latest_state", debezium(events, table, key, COLUMNS)) for table, key in KEYS.items())
    )
    for (table, key), query in zip(KEYS.items(), queries, strict=True):
        assert_same_table(user.rows(query), truth[table], key, COLUMNS, sent)


@pytest.mark.parametrize(
    ("form", "types"), [("envelope", "declared"), ("envelope", "printed"), ("flattened", "printed")]
)
def test_every_type_keeps_its_value(user, sender, captured, seed, form, types):
    samples = SAMPLES[sender]
    lines, _ = captured.flattened if form == "flattened" else captured.stages[0]
    events = shuffled_table(user, lines, seed)
    columns = {"id": "int", "touched": "int"} | {name: sample[0] for name, sample in samples.items()}
    filled = [name for name in columns if columns[name] in WITHOUT_PLACEHOLDER]
    other_texts = {}
    if types == "printed":
        assert list(captured.sample_columns) == list(columns)
        columns, other_texts = captured.sample_columns, SHOWN_WITH_PRINTED_TYPE
    (query,) = user.compiled(
        call("latest_state", debezium(events, "shop.samples", "id", columns), ignore_nulls=filled)
    )
    state = user.spark.sql(query)
    shown = (f"{'hex' if type_ == 'binary' else 'string'}({name}) as {name}" for name, type_ in state.dtypes)
    # The rows come from the snapshot, an insert, an update and an insert of nulls.
    *rows, empty = sorted(state.selectExpr(*shown).collect())
    assert not [
        (row.id, type_, str(row[name])[:60])
        for row in rows
        for name, (type_, _, text) in samples.items()
        if row[name] != other_texts.get((sender, type_), text)
    ]
    assert [(row.touched, row.read_error) for row in rows] == [("0", None), ("0", None), ("1", None)]
    assert {empty[name] for name in [*samples, "touched", "read_error"]} == {None}


def test_the_recipe_gives_the_database_through_the_ledger(project, sender, stages, seed):
    recipe = read_recipe(FOLDER / f"debezium-{sender}.md")
    project.variables |= recipe.variables
    project.variables["landing"] |= {
        "path": str(project.landing),
        "records": "array(coalesce(get_json_object(value, '$.payload'), value))",
    }
    models = [
        re.sub(r"table=.*", f"table={table!r}, key={key}, columns={COLUMNS}", recipe.queries[0][0])
        for table, key in KEYS.items()
    ]
    landed = 0
    for run, (lines, truth) in enumerate(stages, 1):
        # The recipe takes the tables' topics. Those of the second stage have schemas.
        new, landed = [line for line in lines[landed:] if line == "null" or '"op":' in line], len(lines)
        new = [line for line in new if not is_of_orders(line)]
        random.Random(seed).shuffle(new)
        project.land(f"{run}.json", new)
        project.run_for("released", "bypass", "failure", as_of=f"2100-01-0{run}T00:00:00Z")
        assert project.query("select reason, detail from {s}.resequencer__failure") == []
        for (table, key), query in zip(KEYS.items(), project.compiled(models), strict=True):
            rows = SparkSession.active().sql(query).collect()
            assert_same_table(rows, truth[table], key, COLUMNS, envelopes(lines))
