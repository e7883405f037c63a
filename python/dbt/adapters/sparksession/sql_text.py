"""Finds the `with` clause of a Spark SQL query, and the places where it reads a relation by name.

This is no parser. It knows the usual forms, and reports every other form as unknown.
"""

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

TEXTS_KEPT = 1024

# String literals, quoted names and comments. Their contents are not SQL.
_OPAQUE = re.compile(
    r"\b[rR](?:'[^']*'|\"[^\"]*\")"  # a raw string, in which a backslash escapes nothing
    r"|'(?:[^'\\]|\\.)*'|`[^`]*`|\"(?:[^\"\\]|\\.)*\"|--(?:\\\n|[^\r\n])*|/\*.*?\*/",
    re.DOTALL,
)
# Variables and `identifier` can name any relation. Pipes have their own grammar.
_UNKNOWN = re.compile(r"\$|\|>|/\*|\bidentifier\s*\(", re.IGNORECASE)
_TOKEN = re.compile(r"`\w+`|\w+|\S")
_PARENTHESIS = re.compile(r"[()]")
_FIRST = re.compile(r"\s*with\s+(\w+)\s+as\s*\(", re.IGNORECASE)
_NEXT = re.compile(r"\s*,\s*(\w+)\s+as\s*\(", re.IGNORECASE)
_MAIN = re.compile(r"[\s(]*select\b", re.IGNORECASE)
_QUALIFIES = re.compile(r"\s*\.")
_BEFORE_SELECT = frozenset(("(", ")", "union", "intersect", "except", "minus", "all", "distinct"))
_BEFORE_BY = frozenset(("group", "order", "sort", "cluster", "distribute"))
# Most keywords are valid aliases, so they count only with the word after them.
_END_OF_RELATION = (
    r"\s*(?:\Z|[,)]|(?:join|inner|left|right|full|cross|semi|anti|natural|on|using|union|intersect|except"
    rf"|where|having|lateral\s+view|window\s+\w+\s+as|limit\s+\d+|(?:{'|'.join(_BEFORE_BY)})\s+by)\b)"
)
_NO_ALIAS = re.compile(_END_OF_RELATION, re.IGNORECASE)
_ALIAS = re.compile(rf"\s+(?:as\s+\w|\w+\b{_END_OF_RELATION})", re.IGNORECASE)


class UnknownFormError(Exception):
    """The query has a form that this module does not understand. It may still be valid."""


class Read(NamedTuple):
    """A place that may read a relation which the query itself does not define."""

    name: str
    """In lower case."""
    start: int
    end: int
    is_plain: bool
    """The name is certainly a relation, and a subquery can replace it."""
    has_alias: bool
    in_scope: frozenset[str]
    """The names that the query's `with` clauses define at this place."""


@dataclass
class _Level:
    """The state of the scan within one pair of parentheses."""

    in_scope: frozenset[str] = frozenset()
    is_in_from: bool = False
    has_select: bool = False


@lru_cache(maxsize=TEXTS_KEPT)
def masked(query: str) -> str:
    """The query with blanks for comments, and `?` for literals and hints. Positions do not change."""
    text = _OPAQUE.sub(_mask, query)
    if _UNKNOWN.search(text):
        raise UnknownFormError
    return text


def _mask(found: re.Match[str]) -> str:
    text = found.group()
    if text.startswith("/*") and "/*" in text[2:]:
        raise UnknownFormError
    if _TOKEN.fullmatch(text):
        return text
    is_comment = text.startswith(("--", "/*")) and not text.startswith("/*+")
    return ("" if is_comment else "?").ljust(len(text))


def split(query: str) -> tuple[list[tuple[str, str]], str]:
    """The names and queries of a leading `with` clause, and what follows it. Raises UnknownFormError."""
    steps = _with_clause(masked(query), 0)
    return [(name, query[start:end]) for name, start, end in steps], query[steps[-1][2] + 1 :]


def _with_clause(text: str, start: int) -> list[tuple[str, int, int]]:
    """Each name of the clause that begins here, with the start and the end of its query."""
    steps = []
    found = _FIRST.match(text, start)
    while found:
        start = _closing(text, found.end()) + 1
        steps.append((found[1], found.end(), start - 1))
        found = _NEXT.match(text, start)
    if not steps or not _MAIN.match(text, start):
        raise UnknownFormError
    return steps


def _closing(text: str, start: int) -> int:
    """The position of the parenthesis that closes the one before `start`."""
    depth = 1
    for parenthesis in _PARENTHESIS.finditer(text, start):
        depth += 1 if parenthesis.group() == "(" else -1
        if depth == 0:
            return parenthesis.start()
    raise UnknownFormError


@lru_cache(maxsize=TEXTS_KEPT)
def reads_of(query: str) -> tuple[Read, ...]:
    """Every word that stands where a relation can, in order. Raises UnknownFormError."""
    text, levels, reads = masked(query), [_Level()], []
    defined_at: dict[int, str] = {}
    previous = earlier = "("
    may_be_relation = is_relation = False
    for token in _TOKEN.finditer(text):
        word, level = token.group().lower(), levels[-1]
        name = word.strip("`")
        if may_be_relation and name not in level.in_scope and not _QUALIFIES.match(text, token.end()):
            has_alias = not _NO_ALIAS.match(text, token.end())
            is_plain = is_relation and (not has_alias or bool(_ALIAS.match(text, token.end())))
            reads.append(Read(name, *token.span(), is_plain, has_alias, level.in_scope))

        is_relation = False
        if word == "(":
            levels.append(_Level(level.in_scope, is_in_from=may_be_relation))
        elif word == ")":
            levels.pop()
            if not levels:
                raise UnknownFormError
            if token.start() in defined_at:
                levels[-1].in_scope |= {defined_at[token.start()]}
        elif word == "with" and previous == "(":
            level.is_in_from = False
            defined_at |= {end: step.lower() for step, _, end in _with_clause(text, token.start())}
        elif word == "select" and previous in _BEFORE_SELECT:
            level.is_in_from, level.has_select = False, True
        elif word == "by" and previous in _BEFORE_BY:
            level.is_in_from = False
        elif word == "from" and previous == "distinct" and earlier in ("is", "not"):
            word = "is distinct from"
        elif word in ("from", "join"):
            # Without a select, this may be extract(day from a), or a query that begins with `from`.
            is_in_place = level.is_in_from == (word == "join")
            is_relation = level.has_select and is_in_place and previous not in (".", ":", ",", "select")
            level.is_in_from |= word == "from"

        may_be_relation = word in ("from", "join", "table", "lateral", "stream") or (
            word in ("(", ",") and levels[-1].is_in_from
        )
        earlier, previous = previous, word
    return tuple(reads)
