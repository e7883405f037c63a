"""The manual's script for CI fits the installed tools. The long part `stock` runs the whole script."""

import shlex
from importlib.metadata import version

from dbt.cli.flags import args_to_context
from packaging.requirements import Requirement
from tests.support.manual import blocks, read


def arguments_of(program):
    (script,) = [block for block in blocks(read("docs/ledger/operations.md"), "sh") if "dbt deps" in block]
    return [words[1:] for words in map(shlex.split, script.splitlines()) if words[:1] == [program]]


def test_the_script_installs_the_tested_versions():
    (arguments,) = arguments_of("pip")
    wanted = [Requirement(word) for word in arguments[1:] if not word.startswith("-")]
    tested = {one.name for one in wanted if "parser" not in one.name and version(one.name) in one.specifier}
    assert tested == {"dbt-core", "dbt-spark", "pyspark"}


def test_dbt_accepts_the_commands_of_the_script():
    commands = [args_to_context(arguments) for arguments in arguments_of("dbt")]
    assert [one.command.name for one in commands] == ["deps", "build", "generate"]
    assert commands[-1].params["static"]
