"""Rewrites the steps of a query as subqueries instead of common table expressions.

Spark resolves one level of a chain of `with` clauses in each pass over the whole query. It also copies a
step's inputs when it inlines the step. Both costs grow with the square of the chain's length. Nested
subqueries are resolved in one pass and give the same plan.
"""

from __future__ import annotations

import re
from collections import Counter
from functools import lru_cache

# String literals, quoted names and comments. Their contents are not SQL.
_OPAQUE = re.compile(
    r"\b[rR](?:'[^']*'|\"[^\"]*\")"  # a raw string, in which a backslash escapes nothing
    r"|'(?:[^'\\]|\\.)*'|`[^`]*`|\"(?:[^\"\\]|\\.)*\"|--[^\n]*|/\*.*?\*/",
    re.DOTALL,
)
_FIRST = re.compile(r"\s*with\s+(\w+)\s+as\s*\(", re.IGNORECASE)
_NEXT = re.compile(r"\s*,\s*(\w+)\s+as\s*\(", re.IGNORECASE)
# A reference to a relation, with its alias.
_READ = re.compile(r"(?<![\w.])((?:from|join)\s+)(\w+)\b(?!\s*[.(])(\s+as\s+\w+)?", re.IGNORECASE)
# This is an atomic group because possessive quantifiers have bugs before Python 3.11.5.
_BLANK = r"(?>(?:\s|--[^\n]*)*)"
_PASSES_ON = re.compile(rf"{_BLANK}select\s+\*\s+from\s+(\w+){_BLANK}", re.IGNORECASE)

_TEXTS_KEPT = 1024


def _join(steps: list[tuple[str, str]], rest: str) -> str:
    """The inverse of _split."""
    if not steps:
        return rest
    return "with " + ",\n".join(f"{name} as ({body}\n)" for name, body in steps) + f"\n{rest}"


@lru_cache(maxsize=_TEXTS_KEPT)
def nest_steps(query: str) -> str:
    """Inlines each step that is read once, and removes the steps that are never read.

    Steps that are read several times stay in the `with` clause, so that Spark sees they are the same.

    Args:
        query: A Spark SQL query. It and its subqueries may begin with a `with` clause.

    Returns:
        An equivalent query. A query without a `with` clause is returned unchanged.
    """
    return _nested(*_split(query))


def _nested(steps: list[tuple[str, str]], rest: str) -> str:
    """Does the work of nest_steps on a query that is already split."""
    if not steps:
        return rest
    nested = [(name, nest_steps(body)) for name, body in steps]
    readings = _readings([*nested, ("", rest)])
    kept: list[tuple[str, str]] = []
    written: dict[str, str] = {}  # the SQL that replaces each name
    for name, body in nested:
        if readings[name] > 1:
            kept.append((name, _put(written, body)))
        elif readings[name]:
            written[name.lower()] = _passed_on(written, body) or _put(written, body)
    if kept:
        return _join(kept, _put(written, rest))
    return (_passed_on(written, rest) or _put(written, rest)).lstrip()


def _passed_on(written: dict[str, str], query: str) -> str | None:
    """The step that a query selects unchanged (`select * from final`). Spark would resolve it again."""
    found = _PASSES_ON.fullmatch(query)
    return written.get(found.group(1).lower()) if found else None


def _readings(texts: list[tuple[str, str]]) -> Counter[str]:
    """Counts the reads of each step by steps that are read themselves.

    The last text is the main query. It has no name and counts as read. Each text is scanned only once,
    because a query of forty steps is long and slow to mask.
    """
    names = {name.lower(): name for name, _ in texts}
    counts: Counter[str] = Counter({"": 1})
    for place in range(len(texts) - 1, -1, -1):
        reader, text = texts[place]
        if counts[reader]:
            earlier = {name for name, _ in texts[:place]}
            read = map(names.get, _names_read(text))
            counts.update(name for name in read if name in earlier)
    return counts


@lru_cache(maxsize=_TEXTS_KEPT)
def _names_read(query: str) -> tuple[str, ...]:
    """The relations that a query reads, in lower case, once per reference."""
    return tuple(found.group(2).lower() for found in _READ.finditer(_mask(query)))


def _mask(query: str) -> str:
    """The query with literals, quoted names and comments blanked out. Positions do not change."""
    return _OPAQUE.sub(lambda found: " " * len(found.group()), query)


def _split(query: str) -> tuple[list[tuple[str, str]], str]:
    """The steps of the query's own `with` clause, in order, and what follows it."""
    masked = _mask(query)
    steps = []
    end = 0
    found = _FIRST.match(masked)
    while found:
        end = _closing(masked, found.end()) + 1
        steps.append((found.group(1), query[found.end() : end - 1]))
        found = _NEXT.match(masked, end)
    return steps, query[end:]


def _closing(masked: str, start: int) -> int:
    """The position of the parenthesis that closes the one before `start`."""
    depth = 1
    for parenthesis in re.finditer(r"[()]", masked[start:]):
        depth += 1 if parenthesis.group() == "(" else -1
        if depth == 0:
            return start + parenthesis.start()
    raise ValueError(f"a parenthesis is not closed: {masked[start - 80 : start + 80]}")


def _put(written: dict[str, str], query: str) -> str:
    """Replaces each reference to a step in `written` (keyed by lower-case name) with the step's SQL."""
    pieces = []
    end = 0
    for found in _READ.finditer(_mask(query)):
        name = found.group(2)
        if name.lower() in written:
            alias = query[slice(*found.span(3))] if found.group(3) else f" as {name}"
            pieces += [query[end : found.end(1)], f"({written[name.lower()]}\n){alias}"]
            end = found.end()
    return "".join([*pieces, query[end:]])
