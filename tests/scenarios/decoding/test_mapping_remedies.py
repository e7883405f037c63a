"""The changes of a landing or of the columns that the recipes offer under Pitfalls."""

import json
import re

import pytest
import yaml
from tests.support.recipes import (
    FOLDER,
    in_any_order,
    insert_rows,
    outcome,
    pitfall,
    prepare,
    read_recipe,
    run,
)

pytestmark = pytest.mark.long(part="inputs")


def offered(page, topic, *names):
    """These settings, as the page's pitfall about this topic offers them."""
    text = pitfall(page, topic)
    return yaml.safe_load("\n".join(re.search(f"`({name}: .*?)`", text)[1] for name in names))


def released(project, columns="message_id"):
    rows = f"select {columns} from {{s}}.resequencer__released order by sequence_id, release_position"
    return [tuple(row) if len(row) > 1 else row[0] for row in project.query(rows)]


def test_the_offsets_of_a_table_are_checked_from_0_and_from_any_later_offset(project):
    recipe = read_recipe(FOLDER / "kafka.md")
    prepare(project, recipe)
    project.variables["columns"] |= offered("kafka", "every offset", "sequence_id", "sequence_number")
    project.variables["rulesets"][0] |= offered("kafka", "every offset", "start")
    project.run_for("released", "missing_ranges", as_of=recipe.as_of)
    assert released(project) == [
        "orders/2/1041",
        "orders/2/1042",
        "orders/2/1043",
        "orders/5/0",
        "orders/5/1",
    ]
    assert project.query("select * from {s}.resequencer__missing_ranges") == []


def test_a_new_topic_and_a_recreated_key_are_read_through_a_view_without_tombstones(project):
    recipe = read_recipe(FOLDER / "kafka.md")
    prepare(project, recipe)
    table = project.variables["arrivals_relation"]
    project.query(f"create view {table}_values as select * from {table} where value is not null")
    project.variables["arrivals_relation"] = f"{table}_values"
    project.variables["columns"] |= offered("kafka", "versions start again", "sequence_id")
    project.run_for("released", "failure", as_of=recipe.as_of)

    value = json.dumps({"version": 1, "created": "09:11"})
    row = {"key": "order-7", "value": value, "topic": "new", "partition": 2, "offset": 0}
    insert_rows(table, [json.dumps(row | {"timestamp": "2026-01-05T09:11:00Z"})])
    project.run_again(as_of="2026-01-05T09:20:00Z")
    assert released(project) == ["orders/2/1041", "orders/2/1042", "orders/5/0", "new/2/0"]
    assert project.query("select * from {s}.resequencer__failure") == []


def test_an_update_of_futures_waits_for_the_id_that_it_names(project):
    recipe = read_recipe(FOLDER / "order-books.md")
    updates = [(0, 157, 160, 149), (1, 181, 190, 175), (1.1, 168, 175, 160)]
    recipe.files = {
        "futures.json": "".join(
            json.dumps({"received": f"2026-01-05T09:00:{second:06.3f}Z", "data": data}) + "\n"
            for second, first, last, before in updates
            for data in [{"e": "depthUpdate", "E": 1, "s": "BTCUSDT", "U": first, "u": last, "pu": before}]
        )
    }
    prepare(project, recipe)
    project.variables["columns"] |= offered("order-books", "futures", "sequence_number", "properties")
    project.variables["rulesets"][0] |= offered("order-books", "futures", "previous")
    del project.variables["rulesets"][0]["span_to"]
    project.run_for("released", "missing_ranges", as_of=recipe.as_of)
    assert released(project, "sequence_number, date_format(released_at, 'ss.S')") == [
        (160, "00.2"), (175, "01.1"), (190, "01.1"),
    ]  # fmt: skip
    assert project.query("select * from {s}.resequencer__missing_ranges where status = 'skipped'") == []


def test_each_session_of_a_lorawan_device_is_a_sequence(project):
    recipe = read_recipe(FOLDER / "lorawan.md")
    prepare(project, recipe)
    project.variables["columns"] |= offered("lorawan", "new `devaddr`", "sequence_id")
    assert set(project.ingest("group_key")) == {("m-1/26011bda",), ("m-2/26017f31",), ("m-2/260160c4",)}


def test_a_batch_of_cloudevents_gives_the_verdicts_of_its_events(project):
    recipe = read_recipe(FOLDER / "cloudevents.md")
    events = [*map(json.loads, recipe.records)]
    recipe.files = {
        "a-batch-per-line.json": f"{json.dumps(events[:2])}\n{json.dumps(events[2:3])}\n",
        "indented.json": json.dumps(events[3:], indent=2),
    }
    prepare(project, recipe)
    run(project, recipe)
    assert in_any_order(outcome(project, list(recipe.rows[0]))) == in_any_order(recipe.rows)


def test_references_with_a_hyphen_between_date_and_time_are_read_whole(project):
    recipe = read_recipe(FOLDER / "edi-edifact.md")
    recipe.files = {name: text.replace("R0000000", "260105-0") for name, text in recipe.files.items()}
    prepare(project, recipe)
    project.variables["rulesets"][0] |= offered("edi-edifact", "date and time", "key_type")
    del project.variables["rulesets"][0]["start"]
    project.run_for("released", as_of=recipe.as_of)
    assert released(project) == ["260105-0117", "260105-0118", "260105-0119"]
