"""Packs the Python code that a cluster's workers lack."""

import atexit
import shutil
from functools import cache
from importlib.resources import files
from pathlib import Path
from tempfile import mkdtemp
from zipfile import ZipFile

# The file readers use these libraries. Each also runs without compiled parts.
PACKAGES = ("resequencer", "bracex", "fastavro", "wcmatch", "webencodings")


@cache
def archive_for_workers() -> str:
    """Return the path of a zip file. It stays until the process ends, because workers fetch it late."""
    folder = mkdtemp(prefix="resequencer-")
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    with ZipFile(path := f"{folder}/resequencer.zip", "w", strict_timestamps=False) as archive:
        for package in (Path(str(files(name))) for name in PACKAGES):
            for file in package.rglob("*.py"):
                archive.write(file, file.relative_to(package.parent))
    return path
