"""The version and the supported range of dbt-core are the same everywhere."""

from __future__ import annotations

import re
import tomllib
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]


def test_the_version_is_the_same_everywhere() -> None:
    version = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
    for folder in (ROOT, ROOT / "standalone"):
        assert yaml.safe_load((folder / "dbt_project.yml").read_text(encoding="utf-8"))["version"] == version
    assert f"## [{version}] - " in (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")


def test_the_range_of_dbt_is_the_one_that_is_tested() -> None:
    project = yaml.safe_load((ROOT / "dbt_project.yml").read_text(encoding="utf-8"))
    first = project["require-dbt-version"][0].removesuffix(".0")
    tested = re.search(
        r"^dbt-core==(\d+\.\d+)\.", (ROOT / "requirements.txt").read_text(encoding="utf-8"), re.M
    )
    assert tested is not None
    assert first == f">={tested[1]}"
    # pip would take the newest version, and 1.12 cannot be installed from a package mirror alone.
    installed = f"dbt-core{first},<1.12"
    package = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    assert installed in package["project"]["dependencies"]
    assert installed in (ROOT / "requirements.in").read_text(encoding="utf-8").splitlines()
