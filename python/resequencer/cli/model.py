"""The option --model, with which a command reads a model of final verdicts instead of the ledger."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

from resequencer.cli.arguments import CommandError
from resequencer.cli.connecting import plain_errors
from resequencer.cli.invoking import common_arguments
from resequencer.cli.project import prepare_project
from resequencer.cli.show import cell_text
from resequencer.verdicts import Verdicts

_ARGUMENTS = "resequencer_arguments"


def add_model_option(parser: argparse.ArgumentParser) -> None:
    """Add --model."""
    parser.add_argument("--model", metavar="NAME", help="read this model of final verdicts, not the ledger")


def is_about_model(given: argparse.Namespace, for_dbt: Sequence[str]) -> bool:
    """Whether --model is given, or is needed because the project has installed only the macros."""
    if given.model is not None:
        return True
    common = common_arguments(for_dbt)
    project = Path(dict(zip(common[::2], common[1::2], strict=True)).get("--project-dir", ""))
    try:
        settings = yaml.safe_load((project / "dbt_project.yml").read_bytes())
        package = project / settings.get("packages-install-path", "dbt_packages") / "resequencer"
    except (OSError, yaml.YAMLError, AttributeError, TypeError):
        return False  # dbt reports a broken file
    return (package / "macros").is_dir() and not (package / "models").is_dir()


def model_node(name: str | None, for_dbt: Sequence[str]) -> tuple[Any, Any]:
    """Parse the project, and return its manifest and the model's node.

    Raises:
        CommandError: the project has no such model of final verdicts. The message names those that it has.
    """
    prepare_project(for_dbt)
    # Import dbt late. It takes seconds.
    from dbt.cli.main import dbtRunner

    parsed: Any = dbtRunner().invoke(["--log-level=none", "parse", "--no-write-json", *for_dbt])
    if not parsed.success:
        raise CommandError(f"dbt cannot parse the project: {' '.join(str(parsed.exception).split())}")
    models = {
        node.name: node
        for node in parsed.result.nodes.values()
        if node.resource_type == "model"
        and node.config.meta.get(_ARGUMENTS)
        and (node.version is None or node.is_latest_version)
    }
    if name in models:
        return parsed.result, models[name]
    mistake = "This project has no ledger." if name is None else f"{name!r} is no model of final verdicts."
    if not models:
        raise CommandError(f"{mistake} No model here calls resequencer.resequence with loaded_at.")
    raise CommandError(f"{mistake} Give --model with one of: {cell_text(', '.join(sorted(models)))}.")


@contextmanager
def opened_model(name: str | None, for_dbt: Sequence[str]) -> Iterator[Verdicts]:
    """The model, through the connection of the project's profile. Raises CommandError if it is not built."""
    # Stock dbt-spark would give Spark's workers the first Python on the PATH, which may lack this package.
    os.environ.setdefault("PYSPARK_PYTHON", sys.executable)
    _, node = model_node(name, for_dbt)
    from dbt.adapters.factory import FACTORY

    adapter: Any = next(iter(FACTORY.adapters.values()))
    with plain_errors(), adapter.connection_named("resequencer"):
        relation = None
        if adapter.check_schema_exists(node.database, node.schema):
            relation = adapter.get_relation(node.database, node.schema, node.alias)
        if relation is None:
            raise CommandError(
                cell_text(f"{node.relation_name} does not exist yet. Build it with dbt first.")
            )
        model = Verdicts(node.name, relation, node.config.meta[_ARGUMENTS], adapter)
        if not model.has_its_sequence():
            raise CommandError(
                cell_text(
                    f"{node.relation_name} was built with another sequence. Restore it, or refresh the model."
                )
            )
        yield model
