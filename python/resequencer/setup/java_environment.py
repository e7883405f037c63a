"""The environment variables with which a local Spark finds its jars and reads any file name."""

import os
import subprocess
import sys
from pathlib import Path

from resequencer.setup.environment import jar_directory, lacks_jars, pyspark_home
from resequencer.setup.jars import JARS, spark_version

_CLASS_PATH = "SPARK_DIST_CLASSPATH"
_PRINT_ENCODING = "import locale; locale.setlocale(locale.LC_ALL, ''); print(locale.getencoding())"


def prepare_java_environment() -> None:
    """Set the variables in this process. Java inherits them."""
    if sys.platform == "linux" and _reads_names_as_ascii():
        os.environ["LC_ALL"] = "C.UTF-8"
    home = spark_home()
    os.environ["SPARK_HOME"] = str(home)
    if not lacks_jars() and jar_directory() != home / "jars":
        ours = [str(jar_directory() / jar.file_name) for jar in JARS if not jar.versions_in(home / "jars")]
        theirs = filter(None, os.environ.get(_CLASS_PATH, "").split(os.pathsep))
        os.environ[_CLASS_PATH] = os.pathsep.join(dict.fromkeys([*theirs, *ours]))


def spark_home() -> Path:
    """`SPARK_HOME` if it has pyspark's minor version of Spark, and otherwise pyspark's own Spark."""
    home = Path(os.environ.get("SPARK_HOME") or pyspark_home())
    fits = os.access(home, os.R_OK) and any(home.glob(f"jars/spark-core_*-{spark_version()}.*.jar"))
    return home if fits else pyspark_home()


def _reads_names_as_ascii() -> bool:
    """Whether the locale is C, or is not installed. Hadoop then drops names such as März.csv in silence."""
    # Setting the locale in this process would affect its other threads.
    asked = subprocess.run([sys.executable, "-IS", "-c", _PRINT_ENCODING], capture_output=True, check=False)
    return asked.stdout.strip() in (b"", b"ANSI_X3.4-1968", b"ASCII")
