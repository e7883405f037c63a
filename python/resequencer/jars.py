"""The released name of `resequencer.setup.jars`."""

import sys

from resequencer.setup import jars

sys.modules[__name__] = jars
