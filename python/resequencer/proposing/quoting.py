"""Writes users' names and paths so that Spark and dbt take them literally."""

import re
from pathlib import Path

from resequencer.proposing.model import ProposalError

# dbt renders Jinja, and Spark substitutes ${…}, even within quotes.
TEMPLATE = re.compile(r"\{[{%#]|\$\{")
_KEYWORD = re.compile(
    r"null|true|false|(session_)?user|current_\w+|localtimestamp|all|distinct|case|when|then|else|end"
    r"|select|from|where|order|group|table|interval|not|and|or|in|is|as"
)


def sql_name(*path: str) -> str:
    """Return the SQL for a field, or for a path to a nested one."""
    _refuse_template(".".join(path), "field")
    return ".".join(name if _is_plain(name) else f"`{name.replace('`', '``')}`" for name in path)


def literal_glob(path: Path) -> str:
    """Return a glob that matches only this path."""
    _refuse_template(str(path), "path")
    return re.sub(r"[\\{}*?\[\]]", r"\\\g<0>", str(path))


def _is_plain(name: str) -> bool:
    return bool(re.fullmatch(r"[A-Za-z]\w*", name, re.ASCII)) and not _KEYWORD.fullmatch(name.lower())


def _refuse_template(text: str, what: str) -> None:
    if found := TEMPLATE.search(text):
        raise ProposalError(f"The {what} {text} has {found[0]}, which would start a template. Rename it.")
