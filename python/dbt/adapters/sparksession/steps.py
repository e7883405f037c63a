"""Rewrites the steps of a query as subqueries instead of common table expressions.

Spark resolves one level of a chain of `with` clauses in each pass over the whole query. It also copies a
step's inputs when it inlines the step. Both costs grow with the square of the chain's length. Nested
subqueries are resolved in one pass and give the same plan.
"""

import re
from collections import Counter
from functools import lru_cache

from dbt.adapters.sparksession.sql_text import TEXTS_KEPT, UnknownFormError, masked, reads_of, split

_PASSES_ON = re.compile(r"\s*select\s+\*\s+from\s+(\w+)\s*", re.IGNORECASE)


@lru_cache(maxsize=TEXTS_KEPT)
def nest_steps(query: str) -> str:
    """Inlines each step that is read once, and removes the steps that are never read.

    Steps that are read several times stay in the `with` clause, so that Spark sees they are the same.

    Args:
        query: A Spark SQL query. It and its subqueries may begin with a `with` clause.

    Returns:
        An equivalent query. A query is returned unchanged if it has no `with` clause, or a form that is not
        fully understood.
    """
    try:
        return _nested(*split(query))
    except UnknownFormError:
        return query


def _nested(steps: list[tuple[str, str]], rest: str) -> str:
    """Does the work of nest_steps on a query that is already split."""
    nested = [(name, nest_steps(body)) for name, body in steps]
    readings = _readings([*nested, ("", rest)])
    kept: list[str] = []
    written: dict[str, str] = {}  # the SQL that replaces each name
    for name, body in nested:
        if readings[name.lower()] > 1:
            kept.append(f"{name} as ({_put(written, body)}\n)")
        elif readings[name.lower()]:
            written[name.lower()] = _passed_on(written, body) or _put(written, body)
    if kept:
        return "with " + ",\n".join(kept) + f"\n{_put(written, rest)}"
    return (_passed_on(written, rest) or _put(written, rest)).lstrip()


def _passed_on(written: dict[str, str], query: str) -> str | None:
    """The step that a query selects unchanged (`select * from final`). Spark would resolve it again."""
    found = _PASSES_ON.fullmatch(masked(query))
    return written.get(found.group(1).lower()) if found else None


def _readings(texts: list[tuple[str, str]]) -> Counter[str]:
    """Counts the reads of each step, by lower-case name, by steps that are read themselves.

    The last text is the main query. It has no name and counts as read.

    Raises:
        UnknownFormError: a read is not plain, or a name would mean another relation after the rewrite.
    """
    places = {name.lower(): place for place, (name, _) in enumerate(texts)}
    if len(places) < len(texts):
        raise UnknownFormError
    counts: Counter[str] = Counter({"": 1})
    # The names that inner `with` clauses define at the place to which a step would move.
    around: dict[str, frozenset[str]] = {"": frozenset()}
    for reader, place in reversed(places.items()):
        if not counts[reader]:
            continue
        hiding = around[reader] if counts[reader] == 1 else frozenset()
        for read in reads_of(texts[place][1]):
            if read.name in hiding:
                raise UnknownFormError
            if read.name in places:
                if not read.is_plain or places[read.name] >= place:
                    raise UnknownFormError
                counts[read.name] += 1
                around[read.name] = hiding | read.in_scope
    return counts


def _put(written: dict[str, str], query: str) -> str:
    """Replaces each reference to a step in `written` (keyed by lower-case name) with the step's SQL."""
    pieces = []
    end = 0
    for read in reads_of(query):
        if read.name in written:
            alias = "" if read.has_alias else f" as {query[read.start : read.end]}"
            pieces += [query[end : read.start], f"({written[read.name]}\n){alias}"]
            end = read.end
    return "".join([*pieces, query[end:]])
