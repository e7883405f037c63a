"""The Python names and commands of the manual work."""

from __future__ import annotations

import subprocess
import sys
from importlib import import_module
from importlib.util import find_spec
from inspect import signature
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from resequencer.deliveries import Folder
from resequencer.processor import Processor

OPTIONS = (
    "--deliveries-path", "--deliveries-relation", "--name", "--sessions", "--seconds", "--poll", "--once",
    "--project-dir", "--profiles-dir", "--target", "--schema",
)  # fmt: skip


def python(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.executable, *arguments], capture_output=True, text=True, check=True)


@pytest.mark.parametrize(
    ("module", "name", "home"),
    [
        ("deliveries", "Folder", "deliveries"),
        ("deliveries", "Relation", "deliveries"),
        ("handover", "NEXT", "handover"),
        ("leases", "LeaseStorageWarning", "leases"),
        ("processor", "LeaseLostError", "leases"),
        ("processor", "Message", "messages"),
        ("processor", "Processor", "processor"),
        ("processor", "ProcessorError", "errors"),
    ],
)
def test_a_public_name_is_the_object_that_processors_use(module: str, name: str, home: str) -> None:
    public = getattr(import_module(f"resequencer.{module}"), name)
    assert public is getattr(import_module(f"resequencer.processing.{home}"), name)


@pytest.mark.parametrize(
    ("method", "arguments", "options"),
    [
        ("lease", (), {"sessions": 10, "seconds": 60}),
        ("messages", (), {}),
        ("hand_on", (), {}),
        ("report", ("message", "delivered"), {}),
        ("renew", (), {}),
    ],
)
def test_a_processor_takes_the_documented_arguments(
    tmp_path: Path, method: str, arguments: tuple[str, ...], options: dict[str, Any]
) -> None:
    with Processor(Mock(), Folder(str(tmp_path)), schema="resequencer") as processor:
        signature(getattr(processor, method)).bind(*arguments, **options)


@pytest.mark.parametrize("module", ["advice.calibration", "sample"])
def test_a_documented_module_has_an_entry_point(module: str) -> None:
    source = Path(find_spec(f"resequencer.{module}").origin).read_text(encoding="utf-8")
    assert 'if __name__ == "__main__":' in source


@pytest.mark.parametrize("name", ["model_advice", "model_tables"])
def test_the_advice_for_a_model_takes_the_documented_arguments(name: str) -> None:
    parameters = signature(getattr(import_module("resequencer.advice.on_spark.of_model"), name)).parameters
    assert list(parameters)[:3] == ["verdicts", "sequence", "prefix"]
    defaults = {"prefix": "", "target_late_rate": 0.01, "target_confidence": 0.95, "name": "model"}
    defaults |= {"late_cost": None, "wait_cost": None}
    assert {one: parameters[one].default for one in defaults} == defaults


def test_the_command_process_has_the_documented_options() -> None:
    assert set(OPTIONS) <= set(python("-m", "resequencer", "process", "--help").stdout.split())


def test_the_help_of_process_does_not_import_spark() -> None:
    done = python("-X", "importtime", "-c", "from resequencer.cli.process import main; main(['--help'])")
    assert done.stdout.startswith("usage: resequencer process")
    assert "pyspark" not in done.stderr
