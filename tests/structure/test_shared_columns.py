"""The check of the lists of models that write the shared columns."""

from __future__ import annotations

from pathlib import Path

import pytest
from lint.shared_columns import CHAIN, PREFIX, README, shared_column_faults
from lint.structure import Project

MODELS = {
    "first": "select 1\n    as release_position",
    "second": "select 2 as release_position from {{ previous_step() }}",
    "beside": "select 3 as release_position from {{ previous_step('second') }}",
    "reader": """-- 4 as release_position
        {# 5 as release_position #}
        select release_position as release_position_before from {{ ref('int_resequencer__second') }}""",
    "last": "select 6 as release_position from {{ ref_or_empty('int_resequencer__reader') }}",
}


def write_project(root: Path, listed: str) -> None:
    """Write the models, and a README that lists the given ones as writers of release_position."""
    rows = "".join(f"| `{model}` | writes it |\n" for model in listed.split())
    files = {
        README: f"### `release_position`\n\n{rows}\n## Another table\n\n| `reader` | reads it |\n",
        CHAIN: "[{'step': 'first'}, {'step': 'second', 'feature': 'hold'}]",
        **{f"models/{PREFIX}{model}.sql": sql for model, sql in MODELS.items()},
    }
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")


@pytest.mark.parametrize("listed", ["first beside second last", "first second last beside"])
def test_independent_models_can_be_in_any_order(tmp_path: Path, listed: str) -> None:
    write_project(tmp_path, listed)
    assert shared_column_faults(tmp_path) == []


@pytest.mark.parametrize(
    ("listed", "fault"),
    [
        ("first beside second", "add last, which writes it"),
        ("first beside second reader last", "remove reader, which does not write it"),
        ("first beside second last deleted", "remove deleted, which does not write it"),
        ("second first beside last", "move first above second, which runs after it"),
        ("beside first second last", "move first above beside, which runs after it"),
        ("first beside last second", "move second above last, which runs after it"),
    ],
)
def test_a_wrong_list_is_reported(tmp_path: Path, listed: str, fault: str) -> None:
    write_project(tmp_path, listed)
    assert shared_column_faults(tmp_path) == [f"{README}, release_position: {fault}"]


def test_the_structure_check_fails_without_the_readme(tmp_path: Path) -> None:
    write_project(tmp_path, "first beside second last")
    (tmp_path / README).unlink()
    faults = Project(tmp_path).faults()["descriptions of models and columns"]
    assert f"{README}, release_position: add first, which writes it" in faults
