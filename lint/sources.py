"""Lint the SQL of models and tests as it is written: sqlfluff without the limit on how long a model may be.

dbt sets that limit aside in its own commands (`--sqlparse`), but not where sqlfluff has it compile: there it
would refuse steps of which macros make a long text.
"""

from __future__ import annotations

import sys
from functools import cache, lru_cache

from sqlfluff.cli.commands import cli
from sqlfluff.core.parser import BaseSegment
from sqlfluff.utils.reflow.depthmap import DepthMap
from sqlparse.engine import grouping

RECURSION = 20_000
"""sqlfluff parses by recursion, some twenty calls for each function within another."""


@cache
def share_depths() -> None:
    """Let the rules of layout share how deep each word of a file stands: each would find it out again."""
    find = DepthMap.from_parent

    # sqlfluff takes trees of the same text for equal, though it knows their words by identity.
    @lru_cache(maxsize=1)
    def depths(tree: BaseSegment, identity: int) -> DepthMap:
        return find(tree)

    DepthMap.from_parent = lambda parent: depths(parent, id(parent))  # type: ignore[method-assign]


def main() -> None:
    """Call sqlfluff with the arguments of the command line."""
    grouping.MAX_GROUPING_TOKENS = sys.maxsize
    sys.setrecursionlimit(RECURSION)
    share_depths()
    cli()


if __name__ == "__main__":
    main()
