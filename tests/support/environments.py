"""Python environments with other versions of dbt and Spark, and none of our Python. They are kept in target/."""

import os
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

from filelock import FileLock

from resequencer.setup.maven import download

ROOT = Path(__file__).resolve().parents[2]
# Clusters with an older Spark have this dbt, which cannot be imported on Python 3.14.
OLDER_DBT = "dbt-core~=1.11.0"


def environment_with(*requirements):
    """Returns the environment's bin folder."""
    folder = ROOT / "target/environments" / sha256(" ".join(requirements).encode()).hexdigest()[:12]
    folder.parent.mkdir(parents=True, exist_ok=True)
    uv, python = Path(sys.executable).with_name("uv"), folder / "bin/python"
    with FileLock(f"{folder}.lock"):
        if not (folder / "ready").exists():
            base = "3.11" if OLDER_DBT in requirements else sys.executable
            subprocess.run(
                [uv, "venv", "-q", "--no-project", "--clear", "--python", base, folder], check=True
            )
            # In this folder, pyproject.toml excludes dbt's optional parser.
            subprocess.run(
                [uv, "pip", "install", "-q", "--python", python, *requirements], cwd=ROOT, check=True
            )
            (folder / "ready").touch()
    return python.parent


def spark_variables(commands, jars):
    """The variables with which an environment's Spark finds a Java that it supports, and these jars."""
    (spark,) = commands.parent.glob("lib/*/site-packages/pyspark/jars/spark-core_*.jar")
    version = spark.stem.rpartition("-")[2]
    folder = commands.parent / "jars" / sha256(" ".join(jars).encode()).hexdigest()[:12]
    with FileLock(f"{commands.parent}.lock"):
        if not (folder / "ready").exists():
            # Delta 4 has many dependencies. Spark's own jars come first on the class path.
            download(
                "java", next(spark.parent.glob("ivy-*.jar")), jars, folder, version >= "4", settings=None
            )
            (folder / "ready").touch()
    return {"SPARK_DIST_CLASSPATH": f"{folder}/*"} | ({"JAVA_HOME": java_17()} if version < "4.2" else {})


def java_17():
    home = os.environ.get("JAVA_HOME_17_X64") or min(Path("/usr/lib/jvm").glob("*-17-*"), default=None)
    assert home, "An older Spark needs Java 17. Set JAVA_HOME_17_X64 to its folder."
    return str(home)
