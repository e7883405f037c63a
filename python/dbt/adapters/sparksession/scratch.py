"""The folder for the temporary files of one embedded Spark.

Each process creates a folder of its own, marks it and locks it. Only marked folders that nobody has locked
are ever deleted, so a user's files and those of a running process stay.
"""

import atexit
import shutil
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from uuid import uuid4

from filelock import FileLock

LOCAL_DIR = "spark.local.dir"
CHECKPOINT_DIR = "spark.checkpoint.dir"
MARKER = ".created-by-resequencer"
_PREFIX = "resequencer-"


def create_scratch(parameters: Mapping[str, str], home: Path | None) -> dict[str, str]:
    """Replaces the folders of killed runs with a new one, and returns the settings that name it.

    Nothing happens unless the profile sets `spark.local.dir` to a folder directly in the lake's home.
    """
    parent = Path(parameters.get(LOCAL_DIR, "")).absolute()
    if not parameters.get(LOCAL_DIR) or parent.parent != home:
        return {}
    for folder in parent.glob(f"{_PREFIX}*"):
        if not folder.is_symlink() and _is_abandoned(folder):
            shutil.rmtree(folder, ignore_errors=True)

    own = parent / f"{_PREFIX}{uuid4().hex}"
    own.mkdir(parents=True)
    lock = _lock_of(own)
    with suppress(OSError):  # without locks, no other process takes the folder for abandoned
        lock.acquire()
    (own / MARKER).touch()
    atexit.register(_remove, own, lock)
    settings = {LOCAL_DIR: str(own)}
    if CHECKPOINT_DIR in parameters and Path(parameters[CHECKPOINT_DIR]).absolute().parent == parent:
        settings[CHECKPOINT_DIR] = str(own / "checkpoints")
    return settings


def _lock_of(folder: Path) -> FileLock:
    return FileLock(folder / f"{MARKER}.lock", timeout=0, thread_local=False, fallback_to_soft=False)


def _is_abandoned(folder: Path) -> bool:
    with suppress(OSError):  # filelock's Timeout is one
        if (folder / MARKER).is_file():
            with _lock_of(folder):
                return True
    return False


def _remove(folder: Path, lock: FileLock) -> None:
    lock.release()
    shutil.rmtree(folder, ignore_errors=True)
