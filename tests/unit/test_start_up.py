"""When Java gets the class archive, and when a new clock needs a new parse."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from dbt.adapters.sparksession import parsing, starting
from dbt.adapters.sparksession.java_options import class_list, with_java_options
from resequencer import class_archive
from resequencer.server import lifetime

OPTIONS = "spark.driver.extraJavaOptions"
OF_A_RUN = "org/apache/spark/sql/execution/window/WindowExec\norg/apache/spark/sql/delta/files/DeltaFileFormatWriter$\n"


def test_the_archive_is_built_from_a_run_and_used_until_the_jars_change(tmp_path, monkeypatch):
    monkeypatch.setattr(class_archive, "ARCHIVE", tmp_path / "an archive.jsa")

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
            builder.join()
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
