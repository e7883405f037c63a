"""The option --model, with which a command reads a model of final verdicts instead of the ledger."""

import argparse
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
    project, settings = _project(for_dbt)
    package = project / str(settings.get("packages-install-path", "dbt_packages")) / "resequencer"
    return (package / "macros").is_dir() and not (package / "models").is_dir()


def model_node(name: str | None, for_dbt: Sequence[str]) -> tuple[Any, Any]:
    """Parse the project, and return its manifest and the model's node.

    Raises:
        CommandError: the project has no such model of final verdicts. The message names those that it has.
    """
    parsed = _parse(for_dbt)
    if not parsed.success:
        raise CommandError(f"dbt cannot parse the project: {' '.join(str(parsed.exception).split())}")
    models = _models(parsed.result)
    if name in models:
        return parsed.result, models[name]
    mistake = "This project has no ledger." if name is None else f"{name!r} is no model of final verdicts."
    if not models:
        raise CommandError(f"{mistake} No model here calls resequencer.resequence with store.")
    raise CommandError(f"{mistake} Give --model with one of: {_listed(models)}.")


def model_hint(for_dbt: Sequence[str]) -> str:
    """A sentence that names the models, to append if the ledger has no answer. It is empty without models."""
    project, settings = _project(for_dbt)
    folders = [*settings.get("model-paths", ["models"]), *settings.get("macro-paths", ["macros"])]
    files = (file for folder in folders for file in (project / folder).rglob("*.sql") if file.is_file())
    # A parse takes seconds, and most projects with a ledger have no such model.
    if not any(b"resequencer.resequence" in file.read_bytes() for file in files):
        return ""
    parsed = _parse(common_arguments(for_dbt))
    models = _models(parsed.result) if parsed.success else {}
    return f" For a model of final verdicts, give --model with one of: {_listed(models)}." if models else ""


@contextmanager
def naming_models(for_dbt: Sequence[str]) -> Iterator[None]:
    """Add the `model_hint` to the error about a lake without the ledger."""
    try:
        yield
    except CommandError as error:
        if not str(error).startswith("The lake has no table"):
            raise
        raise CommandError(f"{error}{model_hint(for_dbt)}") from error


@contextmanager
def opened_model(name: str | None, for_dbt: Sequence[str]) -> Iterator[Verdicts]:
    """The model, through the connection of the project's profile. Raises CommandError if it is not built."""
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


def _project(for_dbt: Sequence[str]) -> tuple[Path, dict[str, Any]]:
    """The project's folder, and the contents of its dbt_project.yml."""
    common = common_arguments(for_dbt)
    project = Path(dict(zip(common[::2], common[1::2], strict=True)).get("--project-dir", ""))
    try:
        return project, {**yaml.safe_load((project / "dbt_project.yml").read_bytes())}
    except OSError, yaml.YAMLError, TypeError:
        return project, {}  # dbt reports a broken file


def _parse(for_dbt: Sequence[str]) -> Any:
    prepare_project(for_dbt)
    # Import dbt late. It takes seconds.
    from dbt.cli.main import dbtRunner

    return dbtRunner().invoke(["--log-level=none", "parse", "--no-write-json", *for_dbt])


def _models(manifest: Any) -> dict[str, Any]:
    return {
        node.name: node
        for node in manifest.nodes.values()
        if node.resource_type == "model"
        and node.config.meta.get(_ARGUMENTS)
        and (node.version is None or node.is_latest_version)
    }


def _listed(models: dict[str, Any]) -> str:
    return cell_text(", ".join(sorted(models)))
