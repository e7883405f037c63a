"""Shortcuts through dbt's parser (docs/decisions/0029-shortcuts-in-dbt.md)."""

import re
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path
from typing import Any

from dbt.parser.manifest import ManifestLoader
from dbt_common.clients.jinja import MacroFuzzEnvironment, get_environment
from jinja2 import nodes

_CLOCK = "resequencer__as_of"
_READS_CLOCK = re.compile(rf"""['"]{_CLOCK}['"]""".encode())
_TREES_KEPT = 4096

_dbts_state_check = ManifestLoader.build_manifest_state_check
_jinjas_parse = MacroFuzzEnvironment.parse


def shorten_parsing() -> None:
    """Installs the shortcuts for the rest of this process."""
    ManifestLoader.build_manifest_state_check = _state_check
    MacroFuzzEnvironment.parse = _parse  # type: ignore[method-assign, assignment]


def _state_check(loader: Any) -> Any:
    """dbt's fingerprint of a parse, without the clock. The package reads the clock only while it runs."""
    config = loader.root_project
    given = config.cli_vars
    if _CLOCK in given and not any(_READS_CLOCK.search(file.read_bytes()) for file in _users_files(loader)):
        config.cli_vars = {name: value for name, value in given.items() if name != _CLOCK}
    try:
        return _dbts_state_check(loader)
    finally:
        config.cli_vars = given


def _users_files(loader: Any) -> Iterator[Path]:
    """The files in which a user might read the clock during the parse: all but the package's own macros."""
    for name, project in loader.all_projects.items():
        root = Path(project.project_root)
        yield root / "dbt_project.yml"
        yield from root.glob("vars.yml")
        for folder in project.model_paths if name == "resequencer" else project.all_source_paths:
            found = (root / folder).rglob("*")
            yield from (file for file in found if file.suffix in (".sql", ".yml", ".yaml") and file.is_file())


def _parse(self: MacroFuzzEnvironment, source: str, *arguments: Any, **options: Any) -> nodes.Template:
    return _jinjas_parse(self, source, *arguments, **options) if arguments or options else _tree_of(source)


@lru_cache(maxsize=_TREES_KEPT)
def _tree_of(source: str) -> nodes.Template:
    """Parses a macro once. dbt reads its tree twice: for its name, and for the macros that it calls."""
    return _jinjas_parse(get_environment(), source)
