"""The first `dbt build` of the README's example on stock dbt-spark, beside that of another checkout."""

import os
import re
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path
from uuid import uuid4

import yaml

from bench.lake import ROOT, seconds
from bench.measures import Measure, in_rounds


def first_build(home: Path, rounds: int, baseline: Path) -> Measure:
    """first-build: both sides have this checkout's profile, seed and input model, and no unit tests."""
    sides = {"ours": partial(_build, home, ROOT), "baseline": partial(_build, home, baseline)}
    pairs = [(one["ours"], one["baseline"]) for one in in_rounds(sides, rounds, warm_up=0)]
    return Measure("first-build", "a first dbt build", "the baseline", pairs)


def _build(home: Path, package: Path) -> float:
    project = home / uuid4().hex
    for folder in ("models", "seeds", "dbt_packages"):
        (project / folder).mkdir(parents=True)
    for file in ("profiles.yml", "seeds/order_changes.csv", "models/stg_order_changes.sql"):
        shutil.copy(ROOT / "integration_tests" / file, project / file)
    (project / "dbt_packages/resequencer").symlink_to(package)
    (project / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")

    blocks = re.findall(r"```yaml\n(.*?)```", (package / "README.md").read_text(), re.DOTALL)
    example = yaml.safe_load(next(block for block in blocks if "stg_order_changes" in block))
    example |= {"name": "shop", "profile": "resequencer", "unit_tests": {"+enabled": False}}
    (project / "dbt_project.yml").write_text(yaml.safe_dump(example))

    command = [sys.executable, "-m", "dbt.cli.main", "--no-send-anonymous-usage-stats", "build"]
    plain = {name: value for name, value in os.environ.items() if "SPARK" not in name}
    return seconds(partial(subprocess.run, command, cwd=project, env=plain, check=True, capture_output=True))
