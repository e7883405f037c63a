"""The changes of a landing or of the columns that the recipes offer under Pitfalls."""

import json
import re

import pytest
import yaml
from tests.support.manual import read
from tests.support.recipes import FOLDER, in_any_order, outcome, prepare, read_recipe, run

pytestmark = pytest.mark.long(part="inputs")


def offered(page, name):
    """The first value of this setting in the page's pitfalls."""
    pitfalls = read(f"docs/recipes/{page}.md").partition("## Pitfalls")[2]
    return yaml.safe_load(re.search(f"`({name}: .*?)`", pitfalls)[1])


def test_the_offsets_of_a_table_are_checked_from_0_and_from_any_later_offset(project):
    recipe = read_recipe(FOLDER / "kafka.md")
    prepare(project, recipe)
    project.variables["columns"] |= offered("kafka", "sequence_id") | offered("kafka", "sequence_number")
    project.variables["rulesets"][0] |= offered("kafka", "start")
    project.run_for("released", "missing_ranges", as_of=recipe.as_of)
    released = "select message_id from {s}.resequencer__released order by sequence_id, release_position"
    assert [row[0] for row in project.query(released)] == [
        "orders/2/1041", "orders/2/1042", "orders/2/1043", "orders/5/0", "orders/5/1",
    ]  # fmt: skip
    assert project.query("select * from {s}.resequencer__missing_ranges") == []


def test_each_session_of_a_lorawan_device_is_a_sequence(project):
    recipe = read_recipe(FOLDER / "lorawan.md")
    prepare(project, recipe)
    project.variables["columns"] |= offered("lorawan", "sequence_id")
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
