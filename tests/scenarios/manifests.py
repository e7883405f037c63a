"""Parsing the project takes longer than a small run. So tests parse it once for each shape of the graph.

`python -m tests.scenarios.manifests FILE ARGUMENTS...` is dbt's command line with a manifest that a test has saved.
"""

from __future__ import annotations

import json
import os
import re
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

from dbt.cli.main import dbtRunner
from dbt.contracts.graph.manifest import Manifest
from dbt.parser.manifest import extended_mashumuro_decoder

# Settings that change no model's place in the graph, nor its configuration (test_parsing.py).
OF_A_RUN = {
    "as_of", "columns", "policies", "landing", "compile_from", "max_undecodable",
    "max_skipped_ranges", "retain", "tidy_every", "producer", "advice_slice", "what_if_from", "what_if_to", "sequence_class",
    "pipelines", "publisher", "max_references", "progress_after",
}  # fmt: skip
# Parsing asks only whether these settings are there, and in which form.
CONTENTS = {
    "subscriptions", "throughput", "resend", "deliveries", "actions", "arrivals_relation", "arrivals_cursor",
    "arrivals_cursor_by", "arrivals_lookback", "forwarding", "failover", "rulesets", "ruleset_defaults",
}  # fmt: skip
# Fields of a ruleset that enable no feature.
PLAIN_FIELDS = {
    "name",
    "match",
    "group_by",
    "order_group",
    "start",
    "step",
    "max_ahead",
    "format",
    "set_properties",
}


class Edit(NamedTuple):
    """Other text in one place of a model or a macro. It must not change what the model refers to."""

    path: str
    old: str
    new: str


def asked_by_parsing(settings: Mapping[str, Any]) -> str:
    """A text that is the same for all settings with the same graph."""
    if isinstance(subscriptions := settings.get("subscriptions"), list):
        ordered = [one for one in subscriptions if isinstance(one, dict) and one.get("ordered") is not None]
        settings = {**settings, "subscriptions": ordered}
    asked = {
        name: _form(value) if name in CONTENTS else value
        for name, value in settings.items()
        if name not in OF_A_RUN and value is not None
    }
    if asked.get("rulesets") == _form([{}]):
        del asked["rulesets"]
    return json.dumps(asked, sort_keys=True, default=str)


def _form(value: Any) -> tuple[Any, ...]:
    """What macros ask of a setting while dbt parses: its type, its format, and the features of its entries."""
    if isinstance(value, dict) and not value.keys() & {"path", "relation"}:
        value = [value]
    if isinstance(value, list):
        return ("list", *sorted({_features_of(entry) for entry in value if isinstance(entry, dict)}))
    return (type(value).__name__, value.get("format") if isinstance(value, dict) else None)


def _features_of(entry: dict[str, Any]) -> str:
    """A text that is the same for rulesets, or for subscriptions, that enable the same features."""
    if isinstance(entry.get("ordered"), dict):
        return f"ordered {_features_of(entry['ordered'])}"
    fields = {name: value for name, value in entry.items() if name not in PLAIN_FIELDS}
    if fields.get("bake_time") != "auto":
        fields.pop("bake_time", None)
    if isinstance(fields.get("key"), str):
        del fields["key"]
    return str(sorted(fields.items()))


def load(file: Path) -> Manifest:
    """The manifest in a copy of dbt's partial_parse.msgpack."""
    manifest = Manifest.from_msgpack(file.read_bytes(), decoder=extended_mashumuro_decoder)
    manifest.build_flat_graph()
    return manifest


def put_into_schema(manifest: Manifest, schema: str) -> None:
    """Makes a manifest that was parsed for one schema that of another."""
    before = manifest.nodes["model.resequencer.resequencer__ledger"].schema
    if before == schema:
        return
    graph = manifest.flat_graph
    for name, node in manifest.nodes.items():
        of_graph = graph["nodes"][name]
        node.schema = of_graph["schema"] = schema + node.schema.removeprefix(before)
        relation_name = getattr(node, "relation_name", None)
        if relation_name:
            relation_name = re.sub(rf"^(`?){before}\b", rf"\g<1>{schema}", relation_name)
            node.relation_name = of_graph["relation_name"] = relation_name
    # The project keeps facts about the previous run's lake here.
    for name in [name for name in graph if name.startswith("_resequencer_")]:
        del graph[name]


@contextmanager
def edited(manifest: Manifest, edits: list[Edit]) -> Iterator[None]:
    """Within the block the manifest has the edits."""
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
