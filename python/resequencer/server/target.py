"""Finds out whether a command uses the embedded lake, without the seconds that importing dbt takes."""

import os
import re
from pathlib import Path

import yaml
from jinja2 import TemplateError
from jinja2.sandbox import SandboxedEnvironment

from resequencer.dbt_variables import from_environment
from resequencer.server.discovery import default_home

_CHOOSES_OTHERWISE = re.compile(r"DBT_\w*(PROFILE|PROJECT_DIR)")


def embedded_adapter(profiles: Path | None, target: str | None) -> str | None:
    """The type of a target whose metastore is in RESEQUENCER_HOME. None for any other, and if in doubt."""
    embedded = _embedded_target(profiles, target)
    return embedded[0] if embedded else None


def lacks_catalog(profiles: Path | None, target: str | None) -> bool:
    """Whether the target's metastore belongs in RESEQUENCER_HOME, and has not been created."""
    embedded = _embedded_target(profiles, target)
    return embedded is not None and not embedded[1].exists()


def _embedded_target(profiles: Path | None, target: str | None) -> tuple[str, Path] | None:
    if any(map(_CHOOSES_OTHERWISE.fullmatch, os.environ)):
        return None
    default = Path() if Path("profiles.yml").is_file() else Path.home() / ".dbt"
    folder = Path(profiles or from_environment("profiles_dir") or default)
    target = target or from_environment("target")
    try:
        name = yaml.safe_load(Path("dbt_project.yml").read_bytes())["profile"]
        profile = yaml.safe_load((folder / "profiles.yml").read_bytes())[_rendered(name)]
        output = profile["outputs"][target or _rendered(profile["target"])]
        parameters = output["server_side_parameters"]
        metastore = _rendered(parameters["spark.hadoop.javax.jdo.option.ConnectionURL"])
    except OSError, yaml.YAMLError, TemplateError, LookupError, TypeError:
        return None
    derby = re.match("jdbc:derby:(?:;databaseName=)?([^;]+)", metastore)
    is_here = derby and Path(derby[1]).parent.resolve() == default_home().resolve()
    # With var(), the settings could differ in each command.
    is_fixed = "spark.remote" not in parameters and not re.search(r"\bvar\(", str(output))
    return (output.get("type"), Path(derby[1])) if derby and is_here and is_fixed else None


def _rendered(text: str) -> str:
    return SandboxedEnvironment().from_string(text).render(env_var=os.environ.get)
