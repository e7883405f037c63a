"""The released name of `resequencer.setup.environment`."""

import sys

from resequencer.setup import environment

if __name__ == "__main__":
    sys.exit(environment.main())
sys.modules[__name__] = environment
