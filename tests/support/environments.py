"""Python environments with other versions of dbt and Spark, and none of our Python. They are kept in target/."""

import os
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

from filelock import FileLock

ROOT = Path(__file__).resolve().parents[2]


def environment_with(*requirements):
    """Returns the environment's bin folder. With a pyspark that the ledger supports, Delta's jars are installed too."""
    folder = ROOT / "target/environments" / sha256(" ".join(requirements).encode()).hexdigest()[:12]
    folder.parent.mkdir(parents=True, exist_ok=True)
    uv, python = Path(sys.executable).with_name("uv"), folder / "bin/python"
    with FileLock(f"{folder}.lock"):
        if not (folder / "ready").exists():
            subprocess.run([uv, "venv", "-q", "--clear", "--python", sys.executable, folder], check=True)
            # dbt 1.12 runs without this optional parser, whose build downloads a binary.
            (folder / "excluded.txt").write_text("dbt-core-experimental-parser")
            install = [uv, "pip", "install", "-q", "--python", python, "--excludes", folder / "excluded.txt"]
            subprocess.run([*install, *requirements], check=True)
            if any(one.startswith(("pyspark==4.0", "pyspark==4.1", "pyspark==4.2")) for one in requirements):
                ours = {**os.environ, "PYTHONPATH": str(ROOT / "python")}
                subprocess.run([python, "-m", "resequencer.setup.environment", "jars"], env=ours, check=True)
            (folder / "ready").touch()
    return python.parent
