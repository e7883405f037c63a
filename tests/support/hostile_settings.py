"""Settings whose expressions hostile values can break."""

from __future__ import annotations

from tests.support.hostile import COLUMNS

SETTINGS = {
    "columns": COLUMNS,
    "max_undecodable": 1_000_000,
    "rulesets": [
        {"name": "all", "start": 1, "set_properties": {"line": "##body##/##t##"}, "format": [{"field": "body", "substitution": "s/(b)ody/$1/"}]}
    ],
}  # fmt: skip
