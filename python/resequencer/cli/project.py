"""The dbt project in the current folder, and the dbt package that comes with the command."""

import os
import sys
from collections.abc import Sequence
from contextlib import redirect_stdout, suppress
from pathlib import Path
from typing import Any

import yaml

from resequencer.cli.arguments import CommandError
from resequencer.cli.invoking import common_arguments, with_variables
from resequencer.lake import load_credentials
from resequencer.package import bundled_package
from resequencer.setup.environment import CHECKS, java_problem, lacks_jars
from resequencer.setup.java_environment import prepare_java_environment

VENDORED = Path("vendor/resequencer")
"""Where a project made by `resequencer init` finds the package. Its files then name no machine's paths."""
# This file holds the target of the link that a command has made.
_LINK_MARKER = Path("dbt_packages/.linked-by-resequencer")


def require_project() -> None:
    """Raise CommandError unless the current folder is a dbt project."""
    if not Path("dbt_project.yml").is_file():
        raise CommandError(
            "This folder has no dbt_project.yml. Change to your project, or create one with resequencer init."
        )


def prepare_project(for_dbt: Sequence[str] = ()) -> None:
    """Set up whatever dbt needs to run with these arguments. Raise CommandError without a project or Java."""
    require_project()
    problem = java_problem()
    if (problem or lacks_jars()) and _starts_java(for_dbt):
        if problem:
            raise CommandError(f"{problem} `resequencer setup` installs it, or explains how to.")
        with redirect_stdout(sys.stderr):
            CHECKS["jars"]()
    prepare_java_environment()
    link_package()


def _starts_java(for_dbt: Sequence[str]) -> bool:
    """Whether the target runs Spark in this process, and not on a server."""
    from dbt_common.exceptions import DbtBaseException

    common = common_arguments(for_dbt)
    given = dict(zip(common[::2], common[1::2], strict=True))
    profiles = given.get("--profiles-dir")
    try:
        credentials = load_credentials(
            Path(given.get("--project-dir", "")),
            Path(profiles) if profiles else None,
            given.get("--target"),
            given.get("--profile"),
            yaml.safe_load(given.get("--vars", "{}")),
        )
    except DbtBaseException, yaml.YAMLError:
        return False  # dbt reports the mistake
    is_session = getattr(credentials, "method", None) == "session"
    return is_session and "spark.remote" not in credentials.server_side_parameters


def is_lean(for_dbt: Sequence[str]) -> bool:
    """Whether the project or --vars sets resequencer__lean."""
    common = common_arguments(with_variables(for_dbt, dict))
    given = dict(zip(common[::2], common[1::2], strict=True))
    variables = _variables(Path(given.get("--project-dir", ""))) | yaml.safe_load(given["--vars"])
    return bool(variables.get("resequencer__lean"))


def project_variables(project: Path) -> dict[str, Any]:
    """The variables of vars.yml or dbt_project.yml. dbt refuses a project that has them in both."""
    files = [*project.glob("vars.yml"), project / "dbt_project.yml"]
    found = ((yaml.safe_load(file.read_bytes()) or {}).get("vars") for file in files)
    variables: dict[str, Any] = next(filter(None, found), {})
    return {**variables, **(variables.get("resequencer") or {})}


def _variables(project: Path) -> dict[str, Any]:
    try:
        return project_variables(project)
    except OSError, yaml.YAMLError, AttributeError, TypeError:
        return {}  # dbt reports the mistake


def input_paths() -> list[str]:
    """The paths and globs from which the project reads messages, outcomes, actions and subscriptions."""
    from jinja2 import TemplateError
    from jinja2.sandbox import SandboxedEnvironment

    variables, paths = _variables(Path()), []
    for name in ("landing", "deliveries", "actions", "subscriptions"):
        with suppress(KeyError, TypeError, TemplateError):
            template = SandboxedEnvironment().from_string(variables[f"resequencer__{name}"]["path"])
            paths.append(template.render(env_var=os.environ.get, var=variables.get))
    return paths


def link_package() -> None:
    """Install the bundled package if packages.yml asks for it. A user's own copy of it is left alone."""
    try:
        packages = yaml.safe_load(Path("packages.yml").read_text(encoding="utf-8"))["packages"]
        if {"local": VENDORED.as_posix()} not in packages:
            return
    except OSError, yaml.YAMLError, KeyError, TypeError:
        return  # dbt reports a broken file
    if _is_users_link():
        print(
            f"{VENDORED} links to {VENDORED.readlink()}. Remove it to use the installed package.",
            file=sys.stderr,
        )
    else:
        _link(VENDORED, bundled_package())
    # `dbt deps` does the same, but takes seconds.
    _link(Path("dbt_packages/resequencer"), os.pardir / VENDORED)
    if VENDORED.resolve() == bundled_package():
        with suppress(OSError):
            _LINK_MARKER.write_bytes(bytes(bundled_package()))


def _is_users_link() -> bool:
    """Whether VENDORED links to another package that exists, and no command has made that link."""
    target = VENDORED.resolve()
    if not VENDORED.is_symlink() or not target.exists() or target.match("resequencer/project"):
        return False
    with suppress(OSError):
        if _LINK_MARKER.read_bytes() == bytes(target):
            return False
    return target != bundled_package()


def _link(link: Path, target: Path) -> None:
    if link.is_symlink() and link.resolve() != (link.parent / target).resolve():
        print(f"{link} now links to {target}, instead of {link.readlink()}.", file=sys.stderr)
        link.unlink(missing_ok=True)
    if not link.exists():
        link.parent.mkdir(exist_ok=True)
        # Another command may be doing the same.
        with suppress(FileExistsError):
            link.symlink_to(target, target_is_directory=True)
