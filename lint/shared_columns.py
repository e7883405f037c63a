"""Check that the ledger's README lists the models that write each shared column, in the order of a run.

A model writes a column if its own file has `as <column>` outside a comment. Macros are not expanded.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from pathlib import Path

COLUMNS = ("release_position", "ready_moment", "rejected_as")
README = "models/ledger/README.md"
CHAIN = "macros/features/chain.sql"
# The README and the chain name models without this prefix.
PREFIX = "int_resequencer__"

COMMENT = re.compile(r"\{#.*?#\}|--[^\n]*", re.DOTALL)


def read(path: Path) -> str:
    """Return the text of a file, or empty text if there is no such file."""
    return path.read_text(encoding="utf-8") if path.is_file() else ""


def listed_writers(readme: str, column: str) -> list[str]:
    """Return the models in the first cells of the table under a column's heading."""
    section = readme.partition(f"### `{column}`\n")[2].partition("\n#")[0]
    return re.findall(r"^\| `(\w+)` \|", section, re.MULTILINE)


def parents_by_model(sql_by_model: Mapping[str, str], chain: str) -> dict[str, set[str]]:
    """Return the models that each model reads if every feature is in use."""
    previous = {step: before for before, step in pairwise(re.findall(r"'step': '(\w+)'", chain))}
    parents = {}
    for model, sql in sql_by_model.items():
        refs = re.findall(r"\bref(?:_or_empty)?\(\s*'(\w+)'\s*\)", sql)
        # A model beside the chain names the step whose input it shares.
        steps = [model, *re.findall(r"\bprevious_step\(\s*'(\w+)'", sql)]
        parents[model] = {name.removeprefix(PREFIX) for name in refs}
        parents[model] |= {previous[step] for step in steps if step in previous}
    return parents


def ancestors(model: str, parents: Mapping[str, set[str]]) -> set[str]:
    """Return the models that a model reads, directly or through others."""
    found: set[str] = set()
    new = {model}
    while new := {parent for child in new for parent in parents.get(child, ())} - found:
        found |= new
    return found


def list_faults(listed: Sequence[str], writers: set[str], parents: Mapping[str, set[str]]) -> Iterator[str]:
    """Yield the faults of one column's list. Models that do not depend on each other can be in any order."""
    for model in sorted(writers - set(listed)):
        yield f"add {model}, which writes it"
    for model in sorted(set(listed) - writers):
        yield f"remove {model}, which does not write it"
    for index, model in enumerate(listed):
        for ancestor in sorted(ancestors(model, parents).intersection(listed[index + 1 :])):
            yield f"move {ancestor} above {model}, which runs after it"


def shared_column_faults(root: Path) -> list[str]:
    """Return a message for each missing, outdated or misplaced model in the README's lists."""
    sql_by_model = {
        path.stem.removeprefix(PREFIX): COMMENT.sub("", read(path))
        for path in (root / "models").rglob("*.sql")
    }
    parents = parents_by_model(sql_by_model, read(root / CHAIN))
    readme = read(root / README)
    faults = []
    for column in COLUMNS:
        alias = re.compile(rf"\bas\s+{column}\b")
        writers = {model for model, sql in sql_by_model.items() if alias.search(sql)}
        listed = listed_writers(readme, column)
        faults += [f"{README}, {column}: {fault}" for fault in list_faults(listed, writers, parents)]
    return faults
