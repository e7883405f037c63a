"""The Spark of a profile: there is one way to get it, and a target without one is told."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from pyspark.sql import SparkSession

from resequencer.lake import lake_of_profile, load_credentials
from resequencer.processing.errors import ProcessorError

ROOT = Path(__file__).resolve().parents[2]


def test_a_thrift_server_has_no_session() -> None:
    before = SparkSession.getActiveSession()
    with pytest.raises(ProcessorError, match="type sparksession and method thrift"):
        lake_of_profile(ROOT, None, "thrift")
    assert SparkSession.getActiveSession() is before


@pytest.mark.parametrize("prefix", ["DBT_", "DBT_ENGINE_"])
def test_dbt_s_variables_choose_the_profiles_the_profile_and_the_target(prefix, tmp_path, monkeypatch):
    output = {"type": "spark", "method": "session", "host": "NA"}
    outputs = {name: output | {"schema": name} for name in ("dev", "prod")}
    (tmp_path / "profiles.yml").write_text(json.dumps({"other": {"target": "dev", "outputs": outputs}}))
    monkeypatch.setenv("DBT_TARGET", "dev")
    for name, value in {"PROFILES_DIR": str(tmp_path), "PROFILE": "other", "TARGET": "prod"}.items():
        monkeypatch.setenv(prefix + name, value)
    assert load_credentials(ROOT, None, None).schema == "prod"
    assert load_credentials(ROOT, None, "dev").schema == "dev"


def test_sessions_are_built_in_one_place() -> None:
    built = {
        path.relative_to(ROOT / "python").as_posix()
        for path in (ROOT / "python").rglob("*.py")
        if "SparkSession.builder" in path.read_text(encoding="utf-8")
    }
    # The second connects to a running server, which has read the profile.
    assert built == {"dbt/adapters/sparksession/session.py", "resequencer/cli/connecting.py"}
