"""The captures of real senders in tests/captures/senders."""

import gzip
import json
from pathlib import Path

CAPTURES = Path(__file__).resolve().parents[1] / "captures"
SENDERS = CAPTURES / "senders"


def captured_files(kind):
    """The unpacked files by name."""
    paths = sorted((SENDERS / kind / "landing").iterdir())
    return {path.stem: gzip.decompress(path.read_bytes()) for path in paths}


def truth_of(kind):
    return json.loads((SENDERS / kind / "truth.json").read_text(encoding="utf-8"))
