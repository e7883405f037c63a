"""An archive of the Java classes that a run loads. Java maps it instead of reading and verifying each class.

The first run that writes a batch lists its classes. `ensure_archive` builds the archive from that list. Both
files belong to the Python environment, as the jars do. Java ignores an archive that does not fit.
"""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from resequencer.environment import jar_directory, java_command, pyspark_home
from resequencer.java_environment import spark_home

ARCHIVE = Path(sys.prefix) / "spark-classes.jsa"
# A list without these classes comes from a command that ordered nothing.
_OF_A_BATCH = b"org/apache/spark/sql/execution/window/WindowExec"
_OF_A_WRITE = b"org/apache/spark/sql/delta/files/DeltaFileFormatWriter$"


def java_option(recording: Path | None) -> str:
    """The option with which Java uses the archive, or else lists its classes in the file `recording`."""
    if spark_home() != pyspark_home():
        return ""
    if ARCHIVE.exists() and _is_current():
        return f'"-XX:SharedArchiveFile={ARCHIVE}"'
    if recording is None or _class_list().exists() or not os.access(ARCHIVE.parent, os.W_OK):
        return ""
    return f'"-XX:DumpLoadedClassList={recording}"'


def keep_class_list(recording: Path) -> None:
    """Keep the list of a Java that has ended, if it wrote a batch."""
    with suppress(OSError):
        classes = recording.read_bytes()
        recording.unlink()
        if _OF_A_BATCH in classes and _OF_A_WRITE in classes:
            unfinished = ARCHIVE.with_suffix(f".{os.getpid()}")
            unfinished.write_bytes(classes[: classes.rfind(b"\n") + 1])
            unfinished.replace(_class_list())


def is_due() -> bool:
    """Whether `ensure_archive` would build the archive now. That takes too long to do it unasked."""
    return _class_list().exists() and os.access(ARCHIVE.parent, os.W_OK) and not _is_current()


def ensure_archive() -> str:
    """Build the archive if a run has listed the classes, and return a summary. A failure only costs speed."""
    if not ARCHIVE.exists() and not os.access(ARCHIVE.parent, os.W_OK):
        return "Class archive: none, because the Python environment is read-only"
    if not _class_list().exists():
        return "Class archive: none yet; the setup builds it after the first run"
    log = ARCHIVE.with_suffix(".log")
    if is_due():
        with suppress(OSError):
            _build(log)
    return f"Class archive: {ARCHIVE}" if ARCHIVE.exists() else f"Class archive: none; see {log}"


def _build(log: Path) -> None:
    unfinished = ARCHIVE.with_suffix(f".{os.getpid()}")
    options = f'-Xshare:dump "-XX:SharedClassListFile={_class_list()}" "-XX:SharedArchiveFile={unfinished}"'
    home = pyspark_home()
    environment = {**os.environ, "SPARK_HOME": str(home), "SPARK_SUBMIT_OPTS": f"-XX:+UseSerialGC {options}"}
    with log.open("w") as output:
        print(
            "Archiving Java's classes so that Spark starts faster. This takes a minute or two ...", flush=True
        )
        ARCHIVE.unlink(missing_ok=True)
        try:
            # spark-submit gives Java the same class path as in a run.
            command = [str(home / "bin" / "spark-submit"), "--version"]
            if subprocess.call(command, env=environment, stdout=output, stderr=output) == 0:
                unfinished.replace(ARCHIVE)
        finally:
            unfinished.unlink(missing_ok=True)
    # A failed build is not repeated with the same Java and jars.
    ARCHIVE.with_suffix(".sources").write_text(_sources())


def _class_list() -> Path:
    return ARCHIVE.with_suffix(".txt")


def _sources() -> str:
    """A text that changes with Java or the jars."""
    paths = (Path(java_command() or "java").resolve(), jar_directory())
    return "\n".join(f"{path} {path.stat().st_mtime_ns}" for path in paths)


def _is_current() -> bool:
    try:
        return ARCHIVE.with_suffix(".sources").read_text() == _sources()
    except OSError:
        return False
