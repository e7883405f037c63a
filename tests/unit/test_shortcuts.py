"""The adapter's shortcuts through dbt's compiler give what dbt gives."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest.mock import patch

import pytest
from dbt.clients.jinja import get_rendered
from dbt.contracts.graph.nodes import InjectedCTE
from dbt_common.clients.jinja import get_environment

from dbt.adapters.sparksession import compiling, parsing
from dbt.adapters.sparksession.compiling import dbts_inject_ctes, inject_ctes

CTES = [InjectedCTE(id=name, sql=f" {name} as (select 1)") for name in "xy"]
COUNT_PATCHES = """
from dbt.adapters.sparksession import Plugin
from dbt import compilation
from dbt.parser.manifest import ManifestLoader
from dbt_common.clients.jinja import MacroFuzzEnvironment

functions = [
    compilation.inject_ctes_into_sql, ManifestLoader.build_manifest_state_check,
    MacroFuzzEnvironment.compile, MacroFuzzEnvironment.parse,
]
print(sum("sparksession" in function.__module__ for function in functions))
"""


@pytest.mark.parametrize("before", ["", "\n\n", "-- with a comment\n  -- it's two\n", "/* with b */ "])
@pytest.mark.parametrize(
    "query",
    [
        "with a as (select ';' from x) select * from a\n",
        "WITH\n  final\nas (select 1) select * from final",
        "with recursive a as (select 1) select * from a",
        "with a as (select 1) select * from a;\n",
        "with `a b` as (select 1) select 2",
        "SELECT\n  'with' as a from x union all select b from y\n",
        "select * from (with a as (select 1) select * from a)",
    ],
)
def test_ephemeral_models_stand_where_dbt_puts_them(before: str, query: str) -> None:
    assert inject_ctes(before + query, CTES) == dbts_inject_ctes(before + query, CTES)
    assert inject_ctes(before + query, []) == before + query


def test_a_template_that_is_kept_is_rendered_with_what_it_is_given() -> None:
    assert [get_rendered("{{ n }}", {"n": n}) for n in (1, 2)] == ["1", "2"]
    assert get_rendered("{{ n }}", {"n": [1]}, native=True) == [1]


def test_the_next_process_finds_templates_compiled(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    in_new_process = compiling._code_of.__wrapped__
    in_new_process("a key\nof the\nprofile", True)
    code = in_new_process("select\n{{ n }}\nfrom a", False)
    (kept,) = tmp_path.glob("*/*.cache")
    with patch.object(compiling, "_jinjas_compile", side_effect=AssertionError("compiled again")):
        assert in_new_process("select\n{{ n }}\nfrom a", False) == code
    assert in_new_process("select\n{{ m }}\nfrom a", False) != code
    for length in (100, 30, 0):  # as a machine that lost its power leaves it
        kept.write_bytes(kept.read_bytes()[:length])
        assert in_new_process("select\n{{ n }}\nfrom a", False) == code


def test_a_macro_is_parsed_once_to_the_tree_that_dbt_gets() -> None:
    source, environment = "{% macro m(a=1) %}{% do return(ref('x') ~ a) %}{% endmacro %}", get_environment()
    tree = parsing._parse(environment, source)
    assert tree == parsing._jinjas_parse(environment, source)
    assert parsing._parse(environment, source) is tree


def count_patches_in_a_new_process() -> int:
    return int(subprocess.check_output([sys.executable, "-c", COUNT_PATCHES], text=True))


@pytest.mark.parametrize(("value", "count"), [("false", 0), ("", 4)])
def test_a_variable_turns_the_shortcuts_off(monkeypatch, value, count):
    monkeypatch.setenv("RESEQUENCER_DBT_SHORTCUTS", value)
    assert count_patches_in_a_new_process() == count


@pytest.mark.parametrize(("package", "version"), [("dbt_core", "1.13.0"), ("dbt_common", "1.40.0")])
def test_the_adapter_loads_without_shortcuts_on_an_untested_version(tmp_path, monkeypatch, package, version):
    metadata = tmp_path / f"{package}-{version}.dist-info" / "METADATA"
    metadata.parent.mkdir()
    metadata.write_text(f"Name: {package}\nVersion: {version}\n")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.delenv("RESEQUENCER_DBT_SHORTCUTS", raising=False)
    assert count_patches_in_a_new_process() == 0
