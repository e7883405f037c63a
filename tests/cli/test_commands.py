"""The command's help, its mistakes and `init`. These tests start no Spark."""

import json
import os
import re
import shlex
import socket
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock, Mock, patch

import jsonschema
import pytest
import yaml
from tests.support.manual import ROOT, blocks, read

from resequencer.cli.arguments import duration
from resequencer.cli.fitting import fitted
from resequencer.cli.follow import seconds_of
from resequencer.cli.main import COMMANDS, main
from resequencer.cli.outlets import selection
from resequencer.cli.progress import Progress
from resequencer.cli.project import VENDORED, link_package
from resequencer.cli.show import table_lines
from resequencer.cli.why import operation_of
from resequencer.server.discovery import Server, announced, running_server
from resequencer.setup.environment import CHECKS

GETTING_STARTED = read("docs/ledger/getting-started.md")


@pytest.fixture
def call(tmp_path, monkeypatch, capsys):
    """Calls the command in a folder that has only the manual's CSV file. Returns the exit code and the text."""
    monkeypatch.chdir(tmp_path)
    Path("in").mkdir()
    Path("in/monday.csv").write_text(blocks(GETTING_STARTED, "csv")[0])

    def call(line):
        try:
            code = main(shlex.split(line, comments=True))
        except SystemExit as ended:
            code = ended.code
        return code, "".join(capsys.readouterr())

    return call


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_help_with_an_example(call, name):
    code, text = call(f"{name} --help")
    assert code == 0
    assert f"example:\n  resequencer {name}" in text
    assert f"[`{name}" in read("docs/reference/commands.md")


def test_a_command_finds_the_lake_that_a_dotenv_file_names(call):
    Path("dbt_project.yml").write_text("name: shop")
    Path(".env").write_text("RESEQUENCER_HOME=named_lake")
    with patch.dict(os.environ):
        os.environ.pop("RESEQUENCER_HOME", None)
        assert "named_lake has no server" in call("stop")[1]


def test_an_export_stays_out_of_the_landing_folder_of_vars_yml(call):
    Path("dbt_project.yml").write_text("name: shop")
    Path("vars.yml").write_text("vars: {resequencer__landing: {format: csv, path: in}}")
    assert "is in the landing folder" in call("export released in/ordered.jsonl")[1]


def test_no_command_imports_spark_or_dbt_before_it_needs_them():
    imports = "; ".join(f"import resequencer.cli.{name}" for name in COMMANDS)
    code = f"import sys; {imports}; print(sorted({{'pyspark', 'dbt'}} & set(sys.modules)))"
    assert subprocess.check_output([sys.executable, "-c", code], text=True) == "[]\n"


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("stauts", "Did you mean status?"),
        *((line, "no dbt_project.yml") for line in ("run", "status", "serve", "report", "docs", "why a")),
        ("show", "required: OUTLET"),
        ("show released --limit 0", "--limit must be"),
        ("export released out.csv", ".jsonl or .parquet"),
        ("export released none/out.jsonl", "none does not exist"),
        ("status --max-wait 5", "not a duration"),
        ("status --max-wait 99999999999999999999d", "longer than"),
        ("follow --full-refresh", "use it once"),
        ("follow --every 0.05s", "at least 100ms"),
        ("why --number=", "give either"),
        ("init in --bake-time 0.5ms", "whole number of milliseconds"),
        ("init none", "none"),
        ("init .", "would read it as messages"),
        ("init in --bake-time soon", "not a duration"),
        ("init in --number none", "version"),
    ],
)
def test_a_mistake_gets_one_line_and_writes_nothing(call, line, said):
    code, text = call(line)
    assert code == 2
    assert said in text
    assert text.count("\n") == 1
    assert [path.name for path in Path().iterdir()] == ["in"]


def test_an_export_into_the_landing_folder_is_refused(call):
    call("init in")
    assert "is in the landing folder" in call("export released in/out.jsonl")[1]


@pytest.mark.parametrize("line", ["show released", "export released out.jsonl"])
def test_reading_without_a_lake_starts_nothing(call, monkeypatch, line):
    monkeypatch.setenv("RESEQUENCER_HOME", "lake")
    monkeypatch.setattr(f"resequencer.cli.{line.split()[0]}.run_in_server", Mock(side_effect=AssertionError))
    call("init in")
    code, text = call(line)
    assert (code, text.partition(": ")[2]) == (2, "The lake has no tables yet. Call resequencer run first.\n")
    assert not Path("lake").exists()


def test_a_named_page_of_the_manual_exists(call):
    assert Path(re.search(r"See (.+[.]md)", call("process --help")[1])[1]).is_file()
    call("init in")
    assert "See dbt_packages/resequencer/docs/optional/processors.md" in call("process --help")[1]


@pytest.mark.parametrize(("option", "added"), [("--test", "all_tests"), ("--check", "tag:resequencer_alert")])
def test_only_a_lean_project_gets_further_tests(call, monkeypatch, option, added):
    invoke = Mock(return_value=SimpleNamespace(success=True, result=None))
    monkeypatch.setattr(Progress, "invoke", invoke)
    call("init in")
    call(f"run {option}")
    call(f"run {option} --vars 'resequencer__lean: false'")
    assert [added in str(one) for one in invoke.call_args_list] == [True, False]


def test_a_run_passes_on_notices_about_unread_files(capsys):
    progress = Progress()
    for text in ("resequencer__landing: these files wait", "resequencer, after 11 s (+1.0): a step"):
        progress(SimpleNamespace(info=SimpleNamespace(name="JinjaLogInfo"), data=SimpleNamespace(msg=text)))
    assert capsys.readouterr().out.endswith("resequencer__landing: these files wait\n")


def test_a_run_without_java_names_the_fix(call, monkeypatch):
    call("init in")
    monkeypatch.setenv("JAVA_HOME", "nowhere")
    code, text = call("run")
    assert code == 2
    assert "resequencer setup" in text


def test_the_commands_in_the_manual_have_valid_arguments(call):
    pages = "".join(map(read, ["README.md", *(ROOT / "docs").rglob("*.md")]))
    lines = re.findall(r"^(?:\$ )?resequencer (?!init|setup|process)(.+)", pages, re.MULTILINE)
    assert len(lines) > 15
    assert [line for line in lines if "dbt_project.yml" not in call(line)[1]] == []


def test_init_writes_the_settings_that_the_manual_shows(call):
    code, text = call("init in")
    assert code == 0
    assert "The number is version" in text
    project = yaml.safe_load(Path("dbt_project.yml").read_text())
    assert project["vars"] == yaml.safe_load(blocks(GETTING_STARTED, "yaml")[0])
    jsonschema.validate(project, json.loads(Path("settings.schema.json").read_text()))


@pytest.mark.parametrize("name", ["dbt_project.yml", "profiles.yml", "packages.yml", ".gitignore"])
def test_init_overwrites_nothing(call, name):
    Path(name).write_text("mine")
    code, _ = call("init in")
    assert Path(name).read_text() == "mine"
    assert (code, Path("vendor").exists()) == ((0, True) if name == ".gitignore" else (2, False))


def test_a_stale_link_to_the_package_is_renewed_and_a_copy_is_kept(call):
    call("init in")
    VENDORED.unlink()
    VENDORED.symlink_to("gone")
    link_package()
    assert Path("dbt_packages/resequencer").resolve() == ROOT
    VENDORED.unlink()
    VENDORED.mkdir()
    link_package()
    assert Path("dbt_packages/resequencer").resolve() == VENDORED.absolute()


def test_a_table_has_whole_values_and_no_control_characters():
    records = [
        {"at": "2026-01-31 12:00:00.000000", "none": None, "body": "x" * 500},
        {"at": "2026-01-31 12:00:10.500000", "none": None, "body": "a\nb\x1b[2J"},
    ]
    header, _, *rows = table_lines(records, {"at"}, keeps_empty=False)
    assert header.split() == ["at", "body"]
    assert rows == [f"2026-01-31 12:00:00    {'x' * 500}", r"2026-01-31 12:00:10.5  a\nb\x1b[2J"]


WIDE = {
    "ruleset": ["messages", "messages"],
    "sequence_id": ["order-7", "注文"],
    "sequence_number": ["1", "2"],
    "arrived_at": ["2026-01-31 12:00:00.123456"] * 2,
    "body": ["x" * 500, "語" * 100],
}


def test_a_table_in_a_terminal_says_what_it_leaves_out():
    lines, notes = fitted(WIDE, 60, is_chosen=False)
    assert lines[2:] == [
        f"order-7      1                {'x' * 29}…",
        f"注文         2                {'語' * 14} …",
    ]
    assert notes == [
        "Values that end in … are cut.",
        "These columns do not fit: ruleset, arrived_at.",
        "Use --wide to see everything, or --columns to choose.",
    ]
    assert fitted(WIDE, 70, is_chosen=True)[0][0].split() == list(WIDE)[:4]
    assert fitted(WIDE, 600, is_chosen=False)[1] == []


def test_a_table_does_not_read_a_value_as_markup():
    assert fitted({"[b]": ["[red]:smile:[/]"]}, 60, is_chosen=True)[0][::2] == ["[b]", "[red]:smile:[/]"]


def test_a_table_fits_any_terminal():
    for width in range(1, 130):
        lines, notes = fitted(WIDE, width, is_chosen=False)
        assert len(lines) == 4
        assert max(map(len, lines + notes)) <= width


@pytest.mark.parametrize(("text", "seconds"), [("500ms", 0.5), ("1.5s", 1.5), ("1d", 86400), ("0.5d", 43200)])
def test_all_options_take_the_same_durations(text, seconds):
    assert duration(text).total_seconds() == seconds_of(text) == seconds


@pytest.mark.parametrize(("given", "written"), [("5m", "5m"), ("1.5s", "1500ms")])
def test_init_writes_a_bake_time_that_the_settings_accept(call, given, written):
    call(f"init in --bake-time {given}")
    assert f"bake_time: {written}\n" in Path("dbt_project.yml").read_text()


def test_why_takes_a_number_for_the_ledger_and_for_a_model():
    line = ["--sequence", "a", "--number", "0", "--target", "plain"]
    assert operation_of(line)[4:] == ["{sequence: a, number: '0'}\n", "--target", "plain"]
    assert operation_of([*line, "--model", "m"])[4] == "{model: m, sequence: a, number: '0'}\n"


def test_make_why_passes_on_a_sequence_and_a_number(tmp_path):
    (tmp_path / "resequencer").write_text('#!/bin/sh\nprintf "%s\\n" "$@"\n')
    (tmp_path / "resequencer").chmod(0o755)
    command = [
        "make",
        "--silent",
        "--old-file=installed",
        "why",
        f"BIN={tmp_path}",
        "SEQUENCE=a $b",
        "NUMBER=0",
    ]
    printed = subprocess.check_output([*command, "ARGS="], cwd=ROOT, text=True)
    assert printed.splitlines() == ["why", "--number", "0", "--sequence", "a $b", "--"]


def test_only_a_live_server_of_this_folder_is_used(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        server = Server(os.getpid(), listener.getsockname()[1], "token", str(Path.cwd()), "lake", {})
        with announced(tmp_path, replace(server, folder="/elsewhere")):
            assert running_server(tmp_path) is None
        with announced(tmp_path, server):
            assert running_server(tmp_path) == server
            assert (tmp_path / "server.json").stat().st_mode & 0o077 == 0
            (tmp_path / "copy").mkdir()
            (tmp_path / "copy/server.json").write_bytes((tmp_path / "server.json").read_bytes())
            assert running_server(tmp_path / "copy") is None
            listener.close()
            assert running_server(tmp_path) is None


@pytest.mark.parametrize(("target", "is_local"), [("connect", False), ("thrift", False), ("plain", True)])
def test_only_a_local_target_needs_the_jars(call, monkeypatch, target, is_local):
    call("init in")
    installed = []
    monkeypatch.setattr("resequencer.cli.project.lacks_jars", lambda: True)
    monkeypatch.setitem(CHECKS, "jars", lambda: installed.append(True))
    monkeypatch.setattr(
        "dbt.cli.main.dbtRunner.invoke", lambda *_: SimpleNamespace(success=True, exception=None)
    )
    assert call(f"why a --target {target}")[0] == 0
    assert bool(installed) == is_local


@pytest.mark.parametrize(
    ("path", "is_refused"),
    [
        ("in/*.jsonl", True),
        ("{in,b}", True),
        ("[^x]?", True),
        ("{{ env_var('NONE', 'in') }}", True),
        ("in/*.csv", False),
    ],
)
@pytest.mark.parametrize("setting", ["landing", "deliveries"])
def test_an_export_that_a_glob_matches_is_refused(call, monkeypatch, setting, path, is_refused):
    Path("dbt_project.yml").write_text(yaml.safe_dump({"vars": {f"resequencer__{setting}": {"path": path}}}))
    monkeypatch.setattr("resequencer.cli.export.opened_lake", Mock(side_effect=OSError("no lake")))
    assert ("a run would read it" if is_refused else "no lake") in call("export released in/out.jsonl")[1]


@pytest.mark.parametrize(("outlet", "first"), [("released", "sequence_id"), ("host_queue", "host")])
def test_passthrough_columns_do_not_change_the_order(monkeypatch, outlet, first):
    monkeypatch.setattr("pyspark.sql.functions.col", lambda name: Mock(asc_nulls_last=lambda: name))
    lake = MagicMock()
    lake.spark.table.return_value.columns = ["sequence_id", "release_position", "host", "queue_position"]
    given = SimpleNamespace(outlet=outlet, columns=None, sequence=None, ruleset=None)
    assert selection(lake, given)[1][0] == first


@pytest.mark.parametrize("line", ["why", "action resume --ruleset a --relation b --sequence"])
@pytest.mark.parametrize("text", ["a😀𠮷", "a\x7f\x85\u2028", "007"])
def test_dbt_gets_any_id_unchanged(call, monkeypatch, line, text):
    call("init in")
    invoke = Mock(return_value=SimpleNamespace(success=True, exception=None))
    monkeypatch.setattr("dbt.cli.main.dbtRunner.invoke", invoke)
    call(f"{line} '{text}'")
    given = yaml.load(invoke.call_args.args[0][4], yaml.CSafeLoader)
    assert text in given.get("action", given).values()


def test_a_user_without_a_name_can_write_an_action(call, monkeypatch):
    monkeypatch.setattr("getpass.getuser", Mock(side_effect=KeyError))
    assert call("action resume --ruleset a --sequence b --path actions")[0] == 0
    assert f"uid {os.getuid()}" in next(Path("actions").iterdir()).read_text()


def test_only_a_link_that_a_command_made_follows_the_installed_package(call, monkeypatch, tmp_path):
    call("init in")
    for name in ("newer", "fork"):
        Path(name).mkdir()
    monkeypatch.setattr("resequencer.cli.project.bundled_package", lambda: tmp_path / "newer")
    link_package()
    assert VENDORED.resolve().name == "newer"
    VENDORED.unlink()
    VENDORED.symlink_to(tmp_path / "fork")
    link_package()
    assert Path("dbt_packages/resequencer").resolve().name == "fork"
