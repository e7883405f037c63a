"""Public data that is not part of the project. It is in the folder `shared` beside the checkout."""

from pathlib import Path

import pytest

SHARED = Path(__file__).resolve().parents[3] / "shared"
UPLINKS = SHARED / "data" / "lorawan_uplinks.ndjson.gz"
NO_OUTSIDE_DATA = "This test reads outside data, and the checkout has no folder `shared` beside it."

# A missing file in an existing folder is a failure.
needs_outside_data = pytest.mark.skipif(not SHARED.is_dir(), reason=NO_OUTSIDE_DATA)
