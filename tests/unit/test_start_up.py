"""When Java gets the class archive, and when a new clock needs a new parse."""

import os
import subprocess
import sys
import time
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from tests.support.process import left_running

from dbt.adapters.sparksession import parsing, starting
from dbt.adapters.sparksession.java_options import class_list, with_java_options
from resequencer.server import lifetime
from resequencer.setup import class_archive

OPTIONS = "spark.driver.extraJavaOptions"
OF_A_RUN = "org/apache/spark/sql/execution/window/WindowExec\norg/apache/spark/sql/delta/files/DeltaFileFormatWriter$\n"
SHORT_COMMAND = """
import pathlib, sys
from resequencer.setup import class_archive
class_archive.ARCHIVE = pathlib.Path(sys.argv[1])
class_archive.build_in_background()
"""
# It ends when the test deletes the file `building`.
SLOW_BUILD = """#!/bin/sh
cd "$(dirname "$0")" && touch building
while [ -e building ]; do sleep 0.1; done
touch "an archive.unfinished"
"""


@pytest.fixture(autouse=True)
def own_archive(tmp_path, monkeypatch):
    monkeypatch.setattr(class_archive, "ARCHIVE", tmp_path / "an archive.jsa")
    monkeypatch.setattr(class_archive, "_builders", [])
    monkeypatch.delenv("SPARK_HOME", raising=False)


@pytest.fixture
def building(tmp_path, monkeypatch):
    """Makes the archive due, and replaces Java. Returns the file that exists during a build."""
    (tmp_path / "nice").write_text(SLOW_BUILD)
    (tmp_path / "nice").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    class_list(tmp_path).write_text(OF_A_RUN)
    class_archive.keep_class_list(class_list(tmp_path))
    yield tmp_path / "building"
    (tmp_path / "building").unlink(missing_ok=True)


def wait_for_file(file):
    end = time.monotonic() + 60
    while not file.exists():
        assert time.monotonic() < end, f"{file} has not appeared"
        time.sleep(0.05)


def test_a_command_ends_before_its_archive_is_built(building):
    command = [sys.executable, "-c", SHORT_COMMAND, class_archive.ARCHIVE]
    subprocess.run(command, capture_output=True, timeout=60, check=True)
    wait_for_file(building)
    building.unlink()
    assert class_archive.ensure_archive() == f"Class archive: {class_archive.ARCHIVE}"


def test_a_build_keeps_the_path_that_it_started_with(building, tmp_path, monkeypatch):
    archive = class_archive.ARCHIVE
    class_archive.build_in_background()
    wait_for_file(building)
    monkeypatch.setattr(class_archive, "ARCHIVE", tmp_path / "other.jsa")
    building.unlink()
    wait_for_file(archive)
    assert not class_archive.ARCHIVE.exists()


def test_one_build_runs_at_a_time_and_is_due_again_if_cancelled(building):
    class_archive.build_in_background()
    wait_for_file(building)
    class_archive.build_in_background()
    (builder,) = class_archive._builders
    class_archive.cancel_build()
    assert not left_running(builder.pid)
    assert class_archive.is_due()


def test_a_linked_environment_has_the_same_archive(building, tmp_path, monkeypatch):
    (tmp_path / "nice").write_text(f"#!/bin/sh\ntouch '{tmp_path}/an archive.unfinished'")
    class_archive.ensure_archive()
    (tmp_path / "link").symlink_to(class_archive.pyspark_home())
    monkeypatch.setattr(class_archive, "jar_directory", lambda: tmp_path / "link/jars")
    monkeypatch.setenv("SPARK_HOME", str(tmp_path / "link"))
    assert not class_archive.is_due()
    assert "SharedArchiveFile" in class_archive.java_option(None)


def test_the_archive_is_built_from_a_run_and_used_until_the_jars_change(tmp_path, monkeypatch):
    def options(of_profile=""):
        return with_java_options({OPTIONS: of_profile}, tmp_path)[OPTIONS]

    for listed in ("java/lang/Object\n", OF_A_RUN):
        assert "DumpLoadedClassList" in options()
        assert not class_archive.is_due()
        class_list(tmp_path).write_text(listed)
        class_archive.keep_class_list(class_list(tmp_path))
    for ci in ("true", ""):
        monkeypatch.setenv("CI", ci)
        class_archive.build_in_background()
        for builder in class_archive._builders:
            builder.wait()
        assert class_archive.ARCHIVE.exists() == (not ci)
    assert class_archive.ensure_archive() == f"Class archive: {class_archive.ARCHIVE}"
    assert "SharedArchiveFile" in options()
    assert "SharedArchiveFile" not in options("-XX:StartFlightRecording")
    monkeypatch.setattr(class_archive, "jar_directory", lambda: tmp_path)
    assert "SharedArchiveFile" not in options()
    assert class_archive.is_due()


@pytest.mark.parametrize(
    ("model", "counts"), [("select 1", False), ("{{ var('resequencer__as_of') }}", True)]
)
def test_the_clock_counts_for_the_parse_only_if_a_user_reads_it(tmp_path, monkeypatch, model, counts):
    (tmp_path / "models").mkdir()
    (tmp_path / "models/mine.sql").write_text(model)
    (tmp_path / "dbt_project.yml").write_text("vars: {resequencer__as_of: now}")
    given = {"resequencer__as_of": "newest", "other": 1}
    project = SimpleNamespace(project_root=tmp_path, all_source_paths=["models"], cli_vars=dict(given))
    monkeypatch.setattr(parsing, "_dbts_state_check", lambda loader: loader.root_project.cli_vars)
    checked = parsing._state_check(SimpleNamespace(root_project=project, all_projects={"mine": project}))
    assert checked == (given if counts else {"other": 1})
    assert project.cli_vars == given


def test_a_run_and_an_idle_server_ask_for_the_archive(monkeypatch, tmp_path):
    monkeypatch.setattr(class_archive, "build_in_background", build := Mock())
    monkeypatch.setattr(starting, "_start", Mock())
    monkeypatch.setattr(starting, "get_flags", lambda: SimpleNamespace(WHICH="run"))
    monkeypatch.setattr(starting, "SparkContext", SimpleNamespace(_active_spark_context=None))
    starting.start_early({})
    lifetime._use_pause(Mock(**{"sparkContext.getConf.return_value": {"spark.local.dir": str(tmp_path)}}))
    assert build.call_count == 2
