"""An archive of the Java classes that a run loads. Java maps it instead of reading and verifying each class.

The first run that writes a batch lists its classes. An idle server, or else the next run, starts a process
that builds the archive from that list. Both files belong to the Python environment, as the jars do.
Java ignores an archive that does not fit.
"""

import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from filelock import BaseFileLock, FileLock

from resequencer.setup.environment import is_ci, jar_directory, java_command, pyspark_home
from resequencer.setup.java_environment import spark_home

ARCHIVE = Path(sys.prefix) / "spark-classes.jsa"
# A list without these classes comes from a command that ordered nothing.
_OF_A_BATCH = b"org/apache/spark/sql/execution/window/WindowExec"
_OF_A_WRITE = b"org/apache/spark/sql/delta/files/DeltaFileFormatWriter$"
_builders: list[subprocess.Popen[bytes]] = []


def java_option(recording: Path | None) -> str:
    """The option with which Java uses the archive, or else lists its classes in the file `recording`."""
    if os.path.realpath(spark_home()) != os.path.realpath(pyspark_home()):
        return ""
    if ARCHIVE.exists() and _is_current():
        return f'"-XX:SharedArchiveFile={ARCHIVE}"'
    if recording is None or _class_list().exists() or not os.access(ARCHIVE.parent, os.W_OK):
        return ""
    return f'"-XX:DumpLoadedClassList={recording}"'


def keep_class_list(recording: Path) -> None:
    """Keep the list of a Java that has written a batch."""
    with suppress(OSError):
        classes = recording.read_bytes()
        if _OF_A_BATCH in classes and _OF_A_WRITE in classes:
            unfinished = ARCHIVE.with_suffix(f".{os.getpid()}")
            unfinished.write_bytes(classes[: classes.rfind(b"\n") + 1])
            unfinished.replace(_class_list())


def is_due() -> bool:
    """Whether `ensure_archive` would build the archive now."""
    return _class_list().exists() and os.access(ARCHIVE.parent, os.W_OK) and not _is_current()


def ensure_archive() -> str:
    """Build the archive if a run has listed the classes, and return a summary. A failure only costs speed."""
    if not ARCHIVE.exists() and not os.access(ARCHIVE.parent, os.W_OK):
        return "Class archive: none, because the Python environment is read-only"
    if not _class_list().exists():
        return "Class archive: none yet; it is built after the first run"
    log = ARCHIVE.with_suffix(".log")
    _build_if_due()
    return f"Class archive: {ARCHIVE}" if ARCHIVE.exists() else f"Class archive: none; see {log}"


def background_lock() -> BaseFileLock:
    """No further build starts in the background while this lock is held. A taken lock raises OSError."""
    return FileLock(ARCHIVE.with_suffix(".background.lock"), timeout=0)


def build_in_background() -> None:
    """Build a missing archive in a process that can outlive this one. CI would not reuse the archive."""
    if is_ci() or not is_due():
        return
    with suppress(OSError):
        with background_lock():
            pass
        # With our streams, the builder would keep the reader of a pipe waiting.
        builder = subprocess.Popen(
            [sys.executable, "-P", "-m", __name__, ARCHIVE],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            process_group=0,
        )
        _builders.append(builder)


def cancel_build() -> None:
    """End a build that this process has started. A later process starts it again."""
    for builder in _builders:
        if builder.poll() is None:
            with suppress(OSError):
                os.killpg(builder.pid, signal.SIGKILL)
                builder.wait()


def _build_if_due() -> None:
    with suppress(OSError), FileLock(ARCHIVE.with_suffix(".lock")):
        if is_due():
            print("Archiving Java's classes once, so that Spark starts faster ...", file=sys.stderr)
            ARCHIVE.unlink(missing_ok=True)
            unfinished = ARCHIVE.with_suffix(".unfinished")
            code = _dump(unfinished)
            if code == 0:
                unfinished.replace(ARCHIVE)
            unfinished.unlink(missing_ok=True)
            # A failed build is not repeated with the same Java and jars. An interrupted one is.
            if 0 <= code < 128:
                ARCHIVE.with_suffix(".sources").write_text(_sources())


def _dump(file: Path) -> int:
    options = f'-Xshare:dump "-XX:SharedClassListFile={_class_list()}" "-XX:SharedArchiveFile={file}"'
    home = pyspark_home().resolve()
    environment = {**os.environ, "SPARK_HOME": str(home), "SPARK_SUBMIT_OPTS": f"-XX:+UseSerialGC {options}"}
    # spark-submit gives Java the same class path as in a run.
    command = ["nice", str(home / "bin" / "spark-submit"), "--version"]
    with ARCHIVE.with_suffix(".log").open("w") as log:
        java = subprocess.run(
            command, cwd=ARCHIVE.parent, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
        )
    return java.returncode


def _class_list() -> Path:
    return ARCHIVE.with_suffix(".txt")


def _sources() -> str:
    """A text that changes with Java or the jars."""
    paths = (Path(java_command() or "java").resolve(), jar_directory().resolve())
    return "\n".join(f"{path} {path.stat().st_mtime_ns}" for path in paths)


def _is_current() -> bool:
    try:
        return ARCHIVE.with_suffix(".sources").read_text() == _sources()
    except OSError:
        return False


if __name__ == "__main__":
    ARCHIVE = Path(sys.argv[1])
    with background_lock():
        _build_if_due()
