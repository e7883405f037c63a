"""Modules that have moved keep their released names."""

import subprocess
import sys
from importlib import import_module

import pytest


@pytest.mark.parametrize(
    ("module", "function"),
    [
        ("class_archive", "ensure_archive"),
        ("environment", "java_problem"),
        ("jars", "spark_version"),
        ("java_environment", "prepare_java_environment"),
        ("maven", "download"),
        ("serving", "running_server"),
    ],
)
def test_a_released_module_has_its_functions(module, function):
    assert callable(getattr(import_module(f"resequencer.{module}"), function))


def test_the_released_command_checks_the_environment():
    usage = subprocess.check_output([sys.executable, "-m", "resequencer.environment", "--help"], text=True)
    assert "jars" in usage
