"""The released name of `resequencer.setup.maven`."""

import sys

from resequencer.setup import maven

sys.modules[__name__] = maven
