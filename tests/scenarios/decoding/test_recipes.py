"""Every recipe of docs/recipes gives what its page says."""

from __future__ import annotations

import json
import os
import random
import re
import shutil
import subprocess
import sys
from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from tests.oracle.examples import TIMES
from tests.support.hostile import LARGEST, broken, corrupted, corrupted_cells, with_ten_megabytes
from tests.support.project import Project
from tests.support.recipes import (
    FOLDER,
    Recipe,
    all_recipes,
    answer,
    in_any_order,
    insert_rows,
    outcome,
    prepare,
    run,
)
from tests.support.spark_home import connect_server
from tests.support.tables import VERDICTS

RECIPES = all_recipes()
# One of each kind of page: changes of a database, documents in lines, a log, a device.
IN_CI = "edi-x12"
ALSO_SMALL = ("debezium-postgres", "edi-x12", "kafka", "mavlink")


@pytest.mark.parametrize(
    ("recipe", "size"),
    [
        *(
            pytest.param(
                one, "small", id=one.name, marks=() if one.name == IN_CI else pytest.mark.long(part="files")
            )
            for one in RECIPES
            if one.name in ALSO_SMALL
        ),
        *(
            pytest.param(one, "large", id=f"{one.name}-large", marks=pytest.mark.long(part="inputs"))
            for one in RECIPES
        ),
    ],
)
def test_a_recipe_gives_what_its_page_says(project: Project, recipe: Recipe, size: str) -> None:
    prepare(project, recipe)
    run(project, recipe)
    assert in_any_order(outcome(project, list(recipe.rows[0]))) == in_any_order(recipe.rows)
    for query, rows in recipe.queries:
        assert in_any_order(answer(project, query, rows[0])) == in_any_order(rows)
    corrupted_records_stop_nothing(project, recipe, size)


def corrupted_records_stop_nothing(project: Project, recipe: Recipe, size: str) -> None:
    """The recipe's records once more, each corrupted in many ways, and behind each of them the last good one.

    Every one has a verdict, those there were stand, and the good one is read as it was: that is all that its verdict goes by.
    """
    decided = f"select md5(message_id), outcome from ({VERDICTS}) where outcome not like 'pending%'"
    before = Counter(map(tuple, project.query(decided)))
    land = insert_corrupted_rows if recipe.format == "table" else land_corrupted_records
    good = decoded(project)
    count = land(project, recipe, size)
    later = datetime.fromisoformat(recipe.as_of) + timedelta(days=1)
    # Ordering is the same for all recipes, and test_hostile_values.py gives it such values in CI.
    if size == "small":
        project.run("--select", "+int_resequencer__routed", as_of=later.isoformat())
    else:
        run(project, replace(recipe, as_of=later.isoformat()))
    landed = project.query("select count(*) as n from {s}.resequencer__arrivals where kind <> 'file'")[0]["n"]
    assert landed >= len(recipe.rows) + 2 * count
    assert any(row in good and times >= count for row, times in (decoded(project) - good).items())
    routed = (
        "select rejection_reason, rejection_detail, md5(to_json(struct(*))) from {s}.int_resequencer__routed"
    )
    judged = project.query(routed)
    assert len(judged) == landed
    assert all(detail for reason, detail, _ in judged if reason)
    if size == "small":
        return
    assert len(project.query(f"select md5(message_id), md5(body), outcome from ({VERDICTS})")) == landed
    after = Counter(map(tuple, project.query(decided)))
    assert not before - after
    assert project.query("select 1 from {s}.resequencer__failure where coalesce(detail, '') = ''") == []


def variants_of(records: list[str], recipe: Recipe, size: str) -> list[str]:
    """The first three records, corrupted; `large`: with values of 10 MB, too."""
    lines = [line for turn, record in enumerate(records[:3]) for line in corrupted(record, turn)]
    return lines + (with_ten_megabytes(records[0], str(recipe.variables)) if size == "large" else [])


def land_corrupted_records(project: Project, recipe: Recipe, size: str) -> int:
    """Land them as files; how many are corrupted."""
    ends, records = records_of(recipe)
    header = []
    if recipe.variables["landing"].get("options", {}).get("header") is False:
        records = records[-3:]  # earlier files can have other columns
    elif recipe.format == "csv":
        header = [records.pop(0)]
    lines = variants_of(records, recipe, size)
    lines += [line for record in records[:3] if recipe.format == "csv" for line in corrupted_cells(record)]
    if ends is None and size == "small":
        # A file each: all that are broken as a whole, and a sample of the others.
        lines = [line for record in records[:3] for line in broken(record)] + lines[::20]
    mixed = [one for line in lines for one in (line, records[-1])]
    for number, text in enumerate(mixed if ends is None else [ends.join(header + mixed)]):
        # Named and dated like the last file, from which its time is read.
        path = project.landing / f"zz-{number}-{[*recipe.files][-1]}"
        path.write_bytes(text.encode("utf-8", "surrogatepass"))
        if recipe.format == "csv" and not header:
            shutil.copystat(project.landing / [*recipe.files][-1], path)
    return len(lines)


def insert_corrupted_rows(project: Project, recipe: Recipe, size: str) -> int:
    """Rows of a topic with one column corrupted, or one field of the value, each at an offset of its own; how many are."""
    rows = [json.loads(record) for record in recipe.records]
    for row in rows:
        del row["offset"]
    lines = [line for line in variants_of([*map(json.dumps, rows)], recipe, size) if line.endswith("}")]
    values = variants_of([row["value"] for row in rows[:3]], recipe, size)
    lines += [json.dumps(rows[0] | {"value": value}) for value in values]
    table = project.variables["arrivals_relation"]
    mixed = [one for line in lines for one in (line, json.dumps(rows[-1]))]
    insert_rows(table, [f'{{"offset": {offset}, {line[1:]}' for offset, line in enumerate(mixed, 10_000)])
    # Bytes that are no text, and the last time that Spark holds.
    project.query(
        f"insert into {table} values (x'ff', x'fe00', 'orders', 2, 9998, timestamp'2026-01-05', 0, array(struct('type', x'ff'))),"
        f" (x'61', x'7b7d', 'orders', 2, 9999, timestamp_micros({LARGEST}), 0, array(null))"
    )
    return len(project.query(f"select offset from {table} where offset >= 10000 and offset % 2 = 0"))


@pytest.mark.long(part="servers")
def test_recipes_over_spark_connect(tmp_path: Path) -> None:
    """The same tests in a process of their own, as a process has one kind of Spark session."""
    with connect_server(tmp_path, memory="4g") as server:
        tests = f"{__file__}::test_a_recipe_gives_what_its_page_says"
        chosen = "not long(part='inputs')" if TIMES == 1 else "long"
        aside = f"{Path(__file__).with_name('test_set_aside.py')}::test_a_text_that_is_too_long_for_a_pattern"
        done = subprocess.run(
            [sys.executable, "-m", "pytest", "-q", "-m", chosen, aside, tests],
            env=os.environ | {"RESEQUENCER_TEST_REMOTE": server.address},
        )
    assert done.returncode == 0


@pytest.mark.long(part="inputs")
@pytest.mark.parametrize("seed", range(TIMES))
@pytest.mark.parametrize(
    "name", [recipe.name for recipe in RECIPES if recipe.format in ("json", "text", "hl7", "fix")]
)
def test_one_corrupted_record_in_the_first_run_changes_none_of_a_recipe(
    project: Project, name: str, seed: int
) -> None:
    (recipe,) = (recipe for recipe in RECIPES if recipe.name == name)
    prepare(project, recipe)
    only = project.schema
    project.run("--select", "+stg_resequencer__records", as_of=recipe.as_of)
    before = decoded(project)

    # The same landing place, and a new lake.
    project.schema = f"{only}_corrupted"
    chance = random.Random(f"{name} {seed}")
    variant = chance.choice(corrupted(chance.choice(records_of(recipe)[1])))
    path = project.landing / f"0-{next(iter(recipe.files))}"
    path.write_bytes(variant.encode("utf-8", "surrogatepass"))
    project.run("--select", "+stg_resequencer__records", as_of=recipe.as_of)
    assert not before - decoded(project), variant


def decoded(project: Project) -> Counter[str]:
    """The records as they are decoded; where they lie, and ids that are hashes of that, differ from lake to lake."""
    rows = project.query(
        "select md5(to_json(struct(*))) from (select * except (intake_cursor, intake, place, message_id, raw_record) from {s}.stg_resequencer__records)"
    )
    return Counter(row[0] for row in rows)


def records_of(recipe: Recipe) -> tuple[str | None, list[str]]:
    """What ends a record (none: each file is one), and the records of all files."""
    options = recipe.variables["landing"].get("options", {})
    ends = (
        None
        if options.get("wholetext")
        else options.get("lineSep", "\x1c\r" if recipe.format == "hl7" else "\n")
    )
    texts = recipe.files.values()
    records = [record for text in texts for record in ([text] if ends is None else text.split(ends))]
    return ends, [record for record in records if record.strip()]


def test_every_recipe_is_in_the_index() -> None:
    index = (FOLDER / "README.md").read_text(encoding="utf-8")
    assert sorted(re.findall(r"\]\(([\w-]+)\.md\)", index)) == [recipe.name for recipe in RECIPES]
