"""Write landing files atomically, so that readers never see a partial file."""

import json
import os
import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any


def local_folder(path: str | Path) -> Path | None:
    """Return a local folder, creating it if needed. Return None for a path on another file system."""
    text = str(path).removeprefix("file://")
    if re.match(r"\w+:/", text):
        return None
    folder = Path(text).absolute()
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def land(folder: Path, name: str, records: Iterable[Mapping[str, Any]]) -> Path:
    """Write records as JSON lines. The file is hidden until it is complete."""
    hidden = folder / f"_{name}"
    with hidden.open("w", encoding="utf-8") as file:
        file.writelines(f"{json.dumps(record)}\n" for record in records)
        file.flush()
        os.fsync(file.fileno())
    return hidden.rename(folder / name)
