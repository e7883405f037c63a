"""A test process has dbt parse the same macros some dozen times, whenever settings differ: their trees are kept.

A tree depends on the text and on nothing else. Tests that start a process of their own run dbt without this.
"""

from __future__ import annotations

from typing import Any

from dbt_common.clients.jinja import MacroFuzzEnvironment
from dbt_common.tests import enable_test_caching


def remember_what_texts_give() -> None:
    """From now on, in this process."""
    enable_test_caching()  # as for dbt's own tests: the blocks of a file, and what a macro calls
    parse = MacroFuzzEnvironment._parse
    trees: dict[Any, Any] = {}

    def parse_once(self: MacroFuzzEnvironment, source: str, name: str | None, filename: str | None) -> Any:
        key = type(self), source, name, filename
        if key not in trees:
            trees[key] = parse(self, source, name, filename)
        return trees[key]

    MacroFuzzEnvironment._parse = parse_once  # type: ignore[method-assign]
