"""The released name of `resequencer.server.discovery`."""

import sys

from resequencer.server import discovery

sys.modules[__name__] = discovery
