"""The size of random tests and soaks."""

from __future__ import annotations

import os

# It multiplies the examples of a property, the sequences of a large population, and the kills of a soak.
TIMES = int(os.environ.get("RESEQUENCER_TIMES_EXAMPLES", "1"))
