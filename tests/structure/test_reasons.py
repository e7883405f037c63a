"""A reason that the SQL gives is known wherever reasons are listed: by reading files only."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from lint.structure import ROOT


def column(outlet: str) -> dict[str, Any]:
    """What an outlet's YAML says of its reason."""
    (model,) = yaml.safe_load(
        (ROOT / f"models/outlets/resequencer__{outlet}.yml").read_text(encoding="utf-8")
    )["models"]
    return next(one for one in model["columns"] if one["name"] == "reason")


def accepted(outlet: str) -> set[str]:
    (test,) = (one["accepted_values"] for one in column(outlet)["data_tests"] if "accepted_values" in one)
    return set(test["arguments"]["values"])


def section(page: str, heading: str) -> str:
    return (ROOT / "docs" / page).read_text(encoding="utf-8").split(f"\n## {heading}\n")[1].split("\n## ")[0]


def test_the_outlets_accept_each_reason_of_the_verdicts() -> None:
    sql = (ROOT / "models/ordering/int_resequencer__verdicts.sql").read_text(encoding="utf-8")
    case = sql[sql.index("reasoned as (") : sql.index("end as reason")]
    given = set(re.findall(r"(?:then|else) '(\w+)'", case))
    assert "late" in given
    assert given - accepted("bypass") - accepted("failure") - accepted("pending") == set()


@pytest.mark.parametrize("outlet", ["bypass", "failure", "pending"])
def test_each_reason_is_described(outlet: str) -> None:
    assert accepted(outlet) - set(re.findall(r"\w+", column(outlet)["description"])) == set()


@pytest.mark.parametrize(
    ("outlet", "page", "heading"),
    [
        ("bypass", "semantics.md", "Reasons"),
        ("pending", "semantics.md", "Reasons"),
        ("bypass", "why.md", "Other reasons"),
    ],
)
def test_each_reason_is_on_its_page(outlet: str, page: str, heading: str) -> None:
    assert accepted(outlet) - set(re.findall(r"`(\w+)`", section(page, heading))) == set()
