"""The names of the package's tables and views in a user's project."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from resequencer.processing.errors import ProcessorError

_RENAMES = re.compile(rb"""\+?(?:schema|alias|database|catalog)['"]?\s*[:=]""")
_NAMING_MACRO = re.compile(rb"generate_(?:schema|alias|database)_name")


@dataclass(frozen=True)
class Relations:
    """Gives a model's relation. By default that is the model's name in the schema."""

    schema: str
    named: Mapping[str, str] = field(default_factory=dict)

    def __getitem__(self, model: str) -> str:
        return self.named.get(model, f"{self.schema}.{model}")


def named_by_dbt(project: Path, for_dbt: Sequence[str]) -> dict[str, str]:
    """Return the relation of each model, or nothing if the project renames none. A parse takes seconds.

    Raises:
        ProcessorError: dbt cannot parse the project.
    """
    if not _may_rename(project):
        return {}
    from dbt.cli.main import dbtRunner

    parsed: Any = dbtRunner().invoke(
        [
            "--log-level=none",
            "parse",
            f"--project-dir={project}",
            "--no-write-json",
            "--target-path=target/names",
            *for_dbt,
        ]
    )
    if not parsed.success:
        raise ProcessorError(f"dbt cannot parse the project: {parsed.exception}")
    # A run may have enabled further models with --vars.
    disabled = [nodes[0] for nodes in parsed.result.disabled.values()]
    return {
        node.name: node.relation_name
        for node in (*disabled, *parsed.result.nodes.values())
        if node.unique_id.startswith("model.resequencer.") and node.relation_name
    }


def _may_rename(project: Path) -> bool:
    settings = yaml.safe_load((project / "dbt_project.yml").read_bytes())
    if "dispatch" in settings or _RENAMES.search(str(settings.get("models")).encode()):
        return True
    folders = settings.get("macro-paths", ["macros"])
    macros = (file for folder in folders for file in (project / folder).rglob("*.sql"))
    return any(_NAMING_MACRO.search(file.read_bytes()) for file in macros)
