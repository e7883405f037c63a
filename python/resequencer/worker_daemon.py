"""The daemon that starts the Python workers of an embedded Spark (`spark.python.daemon.module`).

Spark puts the pyspark and py4j archives and a jar first on the workers' path. Modules in archives are
compiled at every import, and Python rereads the archives' indexes before every task.
This module runs pyspark's own daemon without those archives.
"""

import runpy
import sys
from importlib.machinery import PathFinder
from pathlib import Path


def without_archives(path: list[str]) -> list[str]:
    """Return a search path without the archives that belong to the pyspark installed on it."""
    installed = PathFinder.find_spec("pyspark", [entry for entry in path if Path(entry).is_dir()])
    if installed is None or installed.origin is None:
        return path
    home = Path(installed.origin).resolve().parent
    return [entry for entry in path if not Path(entry).resolve().is_relative_to(home)]


if __name__ == "__main__":
    sys.path[:] = without_archives(sys.path)
    sys.path_importer_cache.clear()
    runpy.run_module("pyspark.daemon", run_name="__main__")
