"""The released name of `resequencer.setup.java_environment`."""

import sys

from resequencer.setup import java_environment

sys.modules[__name__] = java_environment
