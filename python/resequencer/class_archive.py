"""The released name of `resequencer.setup.class_archive`."""

import sys

from resequencer.setup import class_archive

sys.modules[__name__] = class_archive
