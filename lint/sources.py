"""Lint the source SQL of all models and tests: sqlfluff, without sqlparse's limit on a model's length.

dbt lifts that limit in its own commands (`--sqlparse`), but not when sqlfluff calls its compiler. The limit
would reject steps whose macros expand to long SQL.
"""

import sys
from functools import cache, lru_cache

from sqlfluff.cli.commands import cli
from sqlfluff.core.parser import BaseSegment
from sqlfluff.utils.reflow.depthmap import DepthMap
from sqlfluff_templater_dbt.templater import DbtTemplater
from sqlparse.engine import grouping

from resequencer.cli.docs import EVERY_MODEL

RECURSION = 20_000
"""sqlfluff parses recursively, with about twenty calls for each level of nested functions."""


@cache
def share_depths() -> None:
    """Let the layout rules share one depth map per file. Otherwise each rule computes its own."""
    find = DepthMap.from_parent

    # sqlfluff treats trees with the same text as equal, but looks up their segments by identity.
    @lru_cache(maxsize=1)
    def depths(tree: BaseSegment, identity: int) -> DepthMap:
        return find(tree)

    DepthMap.from_parent = lambda parent: depths(parent, id(parent))  # type: ignore[method-assign]


def main() -> None:
    """Call sqlfluff with the arguments of the command line."""
    grouping.MAX_GROUPING_TOKENS = sys.maxsize
    sys.setrecursionlimit(RECURSION)
    share_depths()
    # sqlfluff skips disabled models, and its own file cannot hold the nested variables that enable them.
    DbtTemplater._get_cli_vars = lambda _: dict(EVERY_MODEL)
    cli()


if __name__ == "__main__":
    main()
