"""The dbt project in the current folder, and the dbt package that comes with the command."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from contextlib import redirect_stdout, suppress
from pathlib import Path

import yaml

from resequencer.cli.arguments import CommandError
from resequencer.cli.invoking import common_arguments
from resequencer.environment import CHECKS, java_problem, lacks_jars
from resequencer.java_environment import prepare_java_environment
from resequencer.lake import load_credentials

VENDORED = Path("vendor/resequencer")
"""Where a project made by `resequencer init` finds the package. Its files then name no machine's paths."""


def bundled_package() -> Path:
    """The dbt package: a folder of the wheel, or the root of a clone."""
    python_package = Path(__file__).resolve().parents[1]
    in_wheel = python_package / "project"
    return in_wheel if in_wheel.is_dir() else python_package.parents[1]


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
    profiles = given.get("--profiles-dir", os.environ.get("DBT_PROFILES_DIR"))
    try:
        credentials = load_credentials(
            Path(given.get("--project-dir", "")),
            Path(profiles) if profiles else None,
            given.get("--target", os.environ.get("DBT_TARGET")),
            given.get("--profile", os.environ.get("DBT_PROFILE")),
            yaml.safe_load(given.get("--vars", "{}")),
        )
    except (DbtBaseException, yaml.YAMLError):
        return False  # dbt reports the mistake
    is_session = getattr(credentials, "method", None) == "session"
    return is_session and "spark.remote" not in credentials.server_side_parameters


def landing_folder() -> Path | None:
    """The landing path that dbt_project.yml names, if it names one."""
    try:
        project = yaml.safe_load(Path("dbt_project.yml").read_text(encoding="utf-8"))
        return Path(project["vars"]["resequencer__landing"]["path"]).resolve()
    except (OSError, yaml.YAMLError, KeyError, TypeError):
        return None


def link_package() -> None:
    """Install the bundled package if packages.yml asks for it. A user's own copy of it is left alone."""
    try:
        packages = yaml.safe_load(Path("packages.yml").read_text(encoding="utf-8"))["packages"]
        if {"local": VENDORED.as_posix()} not in packages:
            return
    except (OSError, yaml.YAMLError, KeyError, TypeError):
        return  # dbt reports a broken file
    _link(VENDORED, bundled_package())
    # `dbt deps` does the same, but takes seconds.
    _link(Path("dbt_packages/resequencer"), os.pardir / VENDORED)


def _link(link: Path, target: Path) -> None:
    if link.is_symlink() and link.resolve() != (link.parent / target).resolve():
        print(f"{link} now links to {target}, instead of {link.readlink()}.", file=sys.stderr)
        link.unlink(missing_ok=True)
    if not link.exists():
        link.parent.mkdir(exist_ok=True)
        # Another command may be doing the same.
        with suppress(FileExistsError):
            link.symlink_to(target, target_is_directory=True)
