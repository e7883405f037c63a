"""Compiles StreamingJob.java with the machine's JDK, and runs it in the benchmark's Spark."""

import shutil
import subprocess
from functools import cache, partial
from pathlib import Path
from typing import Any

import pyspark

from bench.arrivals import BAKE_SECONDS
from bench.lake import Lake, seconds


def jvm_job_seconds(lake: Lake, source: str, folder: Path, clock_us: int) -> float:
    """Run the job, which keeps its state and its verdicts in the folder. Its compilation is not timed."""
    session = lake.spark._jsparkSession
    return seconds(
        partial(_job_class(lake).run, session, source, str(folder), BAKE_SECONDS * 10**6, clock_us)
    )


@cache
def _job_class(lake: Lake) -> Any:
    if not shutil.which("javac"):
        raise SystemExit("The JVM job needs javac. Fix: install a JDK, and put it on the PATH.")
    classes, source = lake.home / "jvm_job", Path(__file__).with_name("StreamingJob.java")
    jars = Path(pyspark.__file__).with_name("jars")
    subprocess.run(
        ["javac", "--release", "25", "-proc:none", "-cp", f"{jars}/*", "-d", classes, source], check=True
    )
    jar = Path(shutil.make_archive(str(classes), "zip", classes)).rename(classes.with_suffix(".jar"))
    lake.spark.sql(f"add jar '{jar}'")
    jvm: Any = lake.spark._jvm
    return jvm.bench.StreamingJob
