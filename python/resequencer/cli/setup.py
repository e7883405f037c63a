"""`resequencer setup`."""

from collections.abc import Sequence

from resequencer.cli.arguments import Parser
from resequencer.cli.project import link_package
from resequencer.setup.class_archive import ensure_archive
from resequencer.setup.environment import CHECKS

DESCRIPTION = """\
Check Java, and install Spark's jars and the dbt package. Plain dbt works after that."""


def main(arguments: Sequence[str]) -> int:
    """Install whatever a run needs."""
    Parser("resequencer setup", DESCRIPTION, "resequencer setup && dbt run").parse_args(arguments)
    for step in (CHECKS["java"], CHECKS["jars"], ensure_archive):
        print(step(), flush=True)
    link_package()
    return 0
