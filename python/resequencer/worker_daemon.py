"""What an embedded Spark starts its Python workers from (`spark.python.daemon.module`).

Spark puts archives of pyspark and py4j, and a jar, first on the path of its workers. From there each module
is compiled at every import, and before every task Python 3.11 reads their tables of contents again, once for
each package. This is pyspark's own daemon without them.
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
