"""Three shortcuts through dbt's compiler, for a project of many ephemeral models and macros.

Without them Python takes half of a small run. None changes what a model compiles to
(docs/decisions/0029-shortcuts-in-dbt.md).
"""

import gc
import re
from collections.abc import Sequence
from functools import lru_cache
from types import CodeType
from typing import Any

import dbt.compilation
from dbt_common.clients.jinja import MacroFuzzEnvironment, NativeSandboxEnvironment, get_environment

# Comments, and the first words of a query: all that decides where its ephemeral models go.
_HEAD = re.compile(r"(?:\s|--[^\n]*\n)*+with\s+(?!recursive\b)\w+(?=\s)", re.IGNORECASE)
_TEMPLATES_KEPT = 8192
_OBJECTS_BETWEEN_COLLECTIONS = 100_000

dbts_inject_ctes = dbt.compilation.inject_ctes_into_sql
_jinjas_compile = MacroFuzzEnvironment.compile


def take_shortcuts() -> None:
    """From now on, in this process."""
    # dbt makes an object for each macro and model, and Python would look through all it has again and again.
    gc.set_threshold(max(gc.get_threshold()[0], _OBJECTS_BETWEEN_COLLECTIONS))
    dbt.compilation.inject_ctes_into_sql = inject_ctes
    MacroFuzzEnvironment.compile = _compile  # type: ignore[method-assign, assignment]


def inject_ctes(sql: str, ctes: Sequence[Any]) -> str:
    """A query with its ephemeral models before it. dbt does it, but need not parse all of the query."""
    head = _HEAD.match(sql)
    # Of several statements dbt keeps the first: so a closing semicolon is its business, too.
    if head is None or sql.rstrip().endswith(";"):
        return str(dbts_inject_ctes(sql, ctes))
    return str(dbts_inject_ctes(head.group(), ctes)) + sql[head.end() :]


def _compile(self: MacroFuzzEnvironment, source: Any, *arguments: Any, **options: Any) -> Any:
    if arguments or options or not isinstance(source, str):
        return _jinjas_compile(self, source, *arguments, **options)
    return _code_of(source, isinstance(self, NativeSandboxEnvironment))


@lru_cache(maxsize=_TEMPLATES_KEPT)
def _code_of(source: str, is_native: bool) -> CodeType:
    """A template as Python's code: dbt would compile it to parse a model, and again in every run."""
    return _jinjas_compile(get_environment(native=is_native), source)
