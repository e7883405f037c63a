"""Tests share what dbt has parsed (manifests.py). That hides nothing only while most settings leave the graph as it is."""

from typing import Any

import pytest
from dbt.contracts.graph.manifest import Manifest
from tests.scenarios.manifests import OF_A_RUN
from tests.scenarios.project import Project

COMMON: dict[str, Any] = {
    "as_of": "newest", "columns": {"body": "upper(text)"}, "landing": {"format": "csv", "path": "elsewhere"}, "compile_from": 0,
    "forwarding": [{"name": "on", "filter": "x = 1", "set": "SET y = 1"}], "max_undecodable": 1, "max_skipped_ranges": 1,
    "retain": "1d", "tidy_every": 2, "producer": "body", "progress_after": "1s",
}  # fmt: skip
OF_RULESETS = COMMON | {
    "rulesets": [{"name": "all", "restart": {"backward": 5}}], "ruleset_defaults": {"bake_time": "1s"}, "advice_slice": "1h",
    "policies": [{"name": "slow", "bake_time": "1m"}], "what_if_from": "2026-01-01", "what_if_to": "2026-01-02", "sequence_class": "body",
    "failover": ["all"],
}  # fmt: skip
OF_SUBSCRIPTIONS = COMMON | {
    "pipelines": [{"name": "all", "promote": ["x"]}], "publisher": {"user_name": "body"}, "max_references": 1,
}  # fmt: skip


def graph(manifest: Manifest) -> dict[str, Any]:
    return {
        name: (set(node.depends_on_nodes), node.config.to_dict()) for name, node in manifest.nodes.items()
    }


@pytest.mark.parametrize(
    ("shape", "others"),
    [
        ({"advice": True}, OF_RULESETS),
        ({"subscriptions": [{"name": "all", "match": "all"}]}, OF_SUBSCRIPTIONS),
    ],
)
def test_settings_of_a_run_leave_the_graph_as_it_is(
    project: Project, shape: dict[str, Any], others: dict[str, Any]
) -> None:
    assert OF_RULESETS.keys() | OF_SUBSCRIPTIONS.keys() == OF_A_RUN
    without, with_them = (project._dbt(None, "parse", settings) for settings in (shape, shape | others))
    assert with_them.success, with_them.exception
    assert graph(with_them.result) == graph(without.result)
