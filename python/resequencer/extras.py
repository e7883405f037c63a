"""Names the extra that installs a missing library."""

import re

EXTRA_OF_MODULE = {
    "authlib": "kafka",
    "cachetools": "kafka",
    "confluent_kafka": "kafka",
    "grpc_tools": "kafka",
    "httpx2": "kafka",
    "openpyxl": "excel",
    "matplotlib": "advice",
    "scipy": "advice",
    "simpy": "advice",
}


def missing_extra(error: object) -> str | None:
    """Return one line with the remedy, if the error says that the library of an extra is missing."""
    # The error of a Spark worker arrives as text.
    found = re.search(r"No module named '(\w+)['.]", str(error))
    if found is None or found[1] not in EXTRA_OF_MODULE:
        return None
    return f"The library {found[1]} is missing. Fix: pip install 'resequencer[{EXTRA_OF_MODULE[found[1]]}]'"
