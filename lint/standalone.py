"""Lint the example of `standalone/`, and the SQL that its macros generate.

The macros query Spark while they compile. So `tests/standalone/test_lint.py` builds a project,
and calls these functions.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from sqlfluff.core import FluffConfig, Linter

from lint.compiled import LEFT_OUT, ROOT, Finding, lint_files

# The macros' SQL may also break these rules.
ALSO_LEFT_OUT = {
    "aliasing.required": "Spark needs no name for a subquery, and a name could hide a user's column",
    "aliasing.expression": "inline() gives several columns, and a union takes its names from its first part",
    "aliasing.table": "dbt itself writes `(...) dbt_subquery` for a test's config `where`",
    "references.qualification": "a lambda's parameter and a window's name look like columns",
    "convention.coalesce": "nvl is shorter, and the metastore limits the length of a view",
    "convention.quoted_literals": "texts are always in single quotes, with escapes",
    "layout.functions": "sqlfluff mistakes `not (` for a function",
    "ambiguous.column_references": "a computed column is grouped by its position",
    "ambiguous.order_by_limit": "a check needs any one row",
    "ambiguous.distinct": "the distinct column is only a part of the group's key",
    "structure.nested_case": "a macro may give a whole `case`",
}
# Valid Spark SQL that sqlfluff cannot parse, and an equivalent that it can. Each keeps the line numbers.
UNPARSABLE = {
    r", lateral \(": " cross join (",
    # A name without a letter.
    r"\b_(\d)": r"_column_\1",
    # A struct without its function's name, as in `(1 as one, 2 as two)`.
    r"(?m)(^ *|-> |then |else |, |array\()\((?![\s(]*(select|with|--))": r"\1struct(",
    # A struct's type without colons.
    r" as struct<[^<>:]+>": " as string",
    # A lateral view without names for its columns, before another one.
    r"(\) \w+)(\n *lateral view)": r"\1 as one_column\2",
}


class _AnyMacro:
    """Replaces the package, so that no Spark is needed. Each macro gives one small query."""

    def __getattr__(self, name: str) -> object:
        if name.startswith("_"):
            raise AttributeError(name)
        return lambda *arguments, **named: "select 1 as one"


def lint_models(folder: Path) -> Iterator[Finding]:
    """Yield sqlfluff's findings for the models under a folder, with the project's rules."""
    config = FluffConfig.from_root(
        extra_config_path=str(ROOT / ".sqlfluff"), ignore_local_config=True, overrides={"templater": "jinja"}
    )
    config.get_section(["templater", "jinja"])["context"] = {"resequencer": _AnyMacro()}
    for path in sorted(folder.rglob("*.sql")):
        for one in Linter(config).lint_string(path.read_text(encoding="utf-8")).get_violations():
            yield Finding(path, one.line_no, one.rule_code(), one.desc())


def lint_generated(paths: Sequence[Path]) -> Iterator[Finding]:
    """Yield sqlfluff's findings for compiled files. The files are rewritten first, as `UNPARSABLE` says."""
    for path in paths:
        text = path.read_text(encoding="utf-8")
        for pattern, parsable in UNPARSABLE.items():
            text = re.sub(pattern, parsable, text)
        path.write_text(text, encoding="utf-8")
    return lint_files(paths, LEFT_OUT | ALSO_LEFT_OUT)
