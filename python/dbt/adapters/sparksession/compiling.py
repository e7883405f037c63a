"""Shortcuts through dbt's compiler, for a project of many ephemeral models and macros.

Without them, Python takes half the time of a small run. No shortcut changes what a model compiles to
(docs/decisions/0029-shortcuts-in-dbt.md).
"""

import gc
import re
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from importlib.metadata import version
from pickle import UnpicklingError
from types import CodeType
from typing import Any
from uuid import uuid4

import dbt.compilation
from dbt.artifacts.resources import InjectedCTE
from dbt_common.clients.jinja import MacroFuzzEnvironment, NativeSandboxEnvironment, get_environment
from jinja2 import FileSystemBytecodeCache

# The leading comments and first words of a query. They alone decide where its ephemeral models go.
_HEAD = re.compile(r"(?>(?:\s|--[^\n]*\n)*)(?:with\s+(?!recursive\b)\w+|select)(?=\s)", re.IGNORECASE)
# A placeholder for the ephemeral models. dbt's parser would make an upper-case copy of their whole text.
_PLACE = uuid4().hex
_HEADS_KEPT = 512
_TEMPLATES_KEPT = 8192
_LINES_WORTH_A_FILE = 3
_COMPILED_BY = f"jinja2 {version('jinja2')} dbt-common {version('dbt-common')}"
_OBJECTS_BETWEEN_COLLECTIONS = 100_000

dbts_inject_ctes = dbt.compilation.inject_ctes_into_sql
_jinjas_compile = MacroFuzzEnvironment.compile


def take_shortcuts() -> None:
    """Installs the shortcuts for the rest of this process."""
    # dbt creates an object for each macro and model. The garbage collector would scan them all repeatedly.
    gc.set_threshold(max(gc.get_threshold()[0], _OBJECTS_BETWEEN_COLLECTIONS))
    dbt.compilation.inject_ctes_into_sql = inject_ctes
    MacroFuzzEnvironment.compile = _compile  # type: ignore[method-assign, assignment]


def inject_ctes(sql: str, ctes: Sequence[Any]) -> str:
    """Prepends its ephemeral models to a query. dbt does the work, but parses only the query's head."""
    if not ctes:
        return sql
    head = _HEAD.match(sql)
    # dbt keeps only the first of several statements, so it must see a query that ends in a semicolon whole.
    end = len(sql) if head is None or sql.rstrip().endswith(";") else head.end()
    return _with_place(sql[:end]).replace(_PLACE, ", ".join(cte.sql for cte in ctes)) + sql[end:]


@lru_cache(maxsize=_HEADS_KEPT)
def _with_place(head: str) -> str:
    return str(dbts_inject_ctes(head, [InjectedCTE(id="", sql=_PLACE)]))


def _compile(self: MacroFuzzEnvironment, source: Any, *arguments: Any, **options: Any) -> Any:
    if arguments or options or not isinstance(source, str):
        return _jinjas_compile(self, source, *arguments, **options)
    return _code_of(source, isinstance(self, NativeSandboxEnvironment))


@lru_cache(maxsize=_TEMPLATES_KEPT)
def _code_of(source: str, is_native: bool) -> CodeType:
    """Compiles a template to Python code once. dbt would compile it while parsing and again in every run."""
    environment = get_environment(native=is_native)
    # Native templates are values from YAML files, including the profile. They must not be written to disk.
    if not is_native and len(source.splitlines()) >= _LINES_WORTH_A_FILE:
        # Jinja's cache is in the user's temporary folder. It is skipped if the folder is full or unsafe.
        with suppress(OSError, RuntimeError, ValueError, EOFError, UnpicklingError):
            cache = FileSystemBytecodeCache()
            bucket = cache.get_bucket(environment, f"{_COMPILED_BY} {source}", None, source)
            if bucket.code is None:
                bucket.code = _jinjas_compile(environment, source)
                cache.set_bucket(bucket)
            return bucket.code
    return _jinjas_compile(environment, source)
