"""What no ready-made linter checks here: the SQL that models compile to, and the structure of the core."""

import gc

# sqlfluff makes millions of objects for a file; looking through them for garbage took much of its time.
gc.set_threshold(500_000)
