"""Locks on a lake: this adapter's process lock, and Derby's lock on its database."""

from importlib import import_module
from pathlib import Path
from typing import Any

from filelock import FileLock, Timeout

from dbt.adapters.sparksession.errors import lake_in_use

try:
    _fcntl: Any = import_module("fcntl")
except ImportError:  # Windows
    _fcntl = None

_claimed: FileLock | None = None


def claim(path: Path) -> None:
    """Locks the file until this process ends. Derby locks only after Spark creates its scratch folder.

    Raises:
        DbtRuntimeError: another process has locked it.
    """
    global _claimed
    if _claimed is not None:
        if Path(_claimed.lock_file) == path:
            return
        _claimed.release()
        _claimed = None
    path.parent.mkdir(parents=True, exist_ok=True)
    lock = FileLock(path, thread_local=False, fallback_to_soft=False)
    try:
        lock.acquire(timeout=0)
    except Timeout:
        raise lake_in_use() from None
    except OSError:
        return  # the file system may not support locks; then only Derby's lock applies
    _claimed = lock


def is_locked_by_derby(path: Path) -> bool:
    """Whether another process holds the lock that Derby keeps on an open database.

    Java uses POSIX locks (fcntl), which `filelock` (flock) cannot see. Windows has no fcntl, so there Derby
    reports the conflict itself, half a minute later.
    """
    if _fcntl is None:
        return False
    try:
        with path.open("r+b") as file:
            _fcntl.lockf(file, _fcntl.LOCK_EX | _fcntl.LOCK_NB)
    except FileNotFoundError:
        return False
    except OSError:
        return True
    return False
