"""Parsing the project takes longer than a small run. So tests parse it once for each shape of the graph (shapes.py).

`python -m tests.support.manifests FILE ARGUMENTS...` is dbt's command line with a manifest that a test has saved.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

from dbt.cli.main import dbtRunner
from dbt.contracts.graph.manifest import Manifest
from dbt.parser.manifest import extended_mashumuro_decoder


class Edit(NamedTuple):
    """One text replacement in a model or macro. It must not change the model's dependencies."""

    path: str
    old: str
    new: str


def load(file: Path) -> Manifest:
    """The manifest in a copy of dbt's partial_parse.msgpack."""
    manifest = Manifest.from_msgpack(file.read_bytes(), decoder=extended_mashumuro_decoder)
    manifest.build_flat_graph()
    return manifest


def put_into_schema(manifest: Manifest, schema: str) -> None:
    """Points a parsed manifest to another schema."""
    before = manifest.nodes["model.resequencer.resequencer__ledger"].schema
    if before == schema:
        return
    graph = manifest.flat_graph
    for name, node in manifest.nodes.items():
        graph_node = graph["nodes"][name]
        node.schema = graph_node["schema"] = schema + node.schema.removeprefix(before)
        relation_name = getattr(node, "relation_name", None)
        if relation_name:
            relation_name = re.sub(rf"^(`?){before}\b", rf"\g<1>{schema}", relation_name)
            node.relation_name = graph_node["relation_name"] = relation_name
    # The project keeps facts about the previous run's lake here.
    for name in [name for name in graph if name.startswith("_resequencer_")]:
        del graph[name]


@contextmanager
def edited(manifest: Manifest, edits: list[Edit]) -> Iterator[None]:
    """Applies the edits to the manifest within the block."""
    texts = [(node, "raw_code") for node in manifest.nodes.values()]
    texts += [(macro, "macro_sql") for macro in manifest.macros.values()]
    with ExitStack() as stack:
        for edit in edits:
            ((node, name),) = (
                (node, name)
                for node, name in texts
                if node.original_file_path == edit.path and edit.old in getattr(node, name)
            )
            assert getattr(node, name).count(edit.old) == 1, edit
            stack.enter_context(patch.object(node, name, getattr(node, name).replace(edit.old, edit.new)))
        yield


if __name__ == "__main__":
    saved = load(Path(sys.argv[1]))
    put_into_schema(saved, os.environ["RESEQUENCER_SCHEMA"])
    sys.exit(not dbtRunner(manifest=saved).invoke(["--no-write-json", *sys.argv[2:]]).success)
