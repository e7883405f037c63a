"""Kills and simultaneous runs on stock dbt-spark, and kills on S3."""

import os
import re
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml
from pyarrow import fs
from tests.support.process import ProcessProject, left_running, wait_for
from tests.support.records import message
from tests.support.s3 import s3_server

from resequencer.cli.main import main

LEDGER = ("--select", "+resequencer__ledger")
IN_ORDER = [(number, number) for number in (1, 2, 3, 4)]
# The files that a run begins, in this order.
ARRIVALS, SCRATCH, BATCH = r"arrivals/kind.*parquet$", r"__step_.*/", r"ledger/disposition.*parquet$"
COMMIT = r"ledger/_delta_log/.*json$"


def kill_at(victim, pattern, storage, folder, **settings):
    """Kills a run and its Java as soon as it has made a file whose path has the pattern."""

    def files():
        listed = storage.get_file_info(fs.FileSelector(folder, recursive=True, allow_not_found=True))
        return {one.path for one in listed if re.search(pattern, one.path)}

    before, process = files(), victim.start(*LEDGER, **settings)
    with ThreadPoolExecutor() as pool:
        output = pool.submit(process.communicate)
        while not files() - before:
            assert not output.done(), output.result()[0][-5000:]
            time.sleep(0.1)
        os.killpg(process.pid, signal.SIGKILL)
    assert not left_running(process.pid)


def decided(project, tables):
    assert (
        len(project.query(f"select 1 from delta.`{tables}/resequencer__arrivals` where kind = 'record'")) == 4
    )
    return project.query(
        f"select sequence_number, release_position from delta.`{tables}/resequencer__ledger`"
        " where disposition in ('released', 'bypass', 'failure') order by 1"
    )


@pytest.mark.long(part="versions")
def test_stock_dbt_spark_is_killed_at_each_write(project, tmp_path):
    victim = ProcessProject.on_stock(tmp_path / "stock", project.landing)
    for name, numbers in (("a", (2, 1, 4)), ("b", (3,))):
        project.land(f"{name}.json", [message(number, 0) for number in numbers])
        for write in (ARRIVALS, SCRATCH, BATCH, COMMIT) if name == "a" else (ARRIVALS, BATCH):
            kill_at(victim, write, fs.LocalFileSystem(), str(victim.warehouse()))
    assert list(victim.warehouse().glob("*__step_*"))
    victim.run(*LEDGER)
    assert decided(project, victim.warehouse()) == IN_ORDER
    assert not list(victim.warehouse().glob("*__step_*"))


@pytest.mark.long(part="versions")
def test_a_lake_in_s3_is_killed_at_each_write(project, tmp_path, monkeypatch):
    with s3_server(tmp_path / "s3", monkeypatch) as s3:
        victim = ProcessProject.in_lake(
            tmp_path / "home", project.landing, RESEQUENCER_TARGET="s3", RESEQUENCER_BUCKET="lake"
        )
        landing = {"format": "csv", "path": "s3a://lake/in"}
        for name, numbers in (("a", (2, 1, 4)), ("b", (3,))):
            with s3.open_output_stream(f"lake/in/{name}.csv") as file:
                file.write(
                    b"sequence_id;sequence_number\n" + b"".join(b"s;%d\n" % number for number in numbers)
                )
            for write in (ARRIVALS, BATCH, COMMIT) if name == "a" else (ARRIVALS, BATCH):
                kill_at(victim, write, s3, "lake/warehouse", landing=landing)
        victim.run(*LEDGER, landing=landing, tidy_every=2)
        (tmp_path / "copy").mkdir()
        fs.copy_files("lake/warehouse/lake.db", str(tmp_path / "copy"), source_filesystem=s3)
    assert decided(project, tmp_path / "copy") == IN_ORDER


@pytest.mark.integration
def test_init_reads_a_bucket(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    with s3_server(tmp_path / "s3", monkeypatch) as s3:
        for name, content in {
            "a b.csv": b"order;version\nx;2\nx;1\ny;1\ny;2\n",
            "_hidden/a.json": b'{"a": 1}',
        }.items():
            with s3.open_output_stream(f"lake/my orders/{name}") as file:
                file.write(content)
        assert main(["init", "s3://lake/typo"]) == 2
        assert "s3a://lake/typo does not exist" in capsys.readouterr().err
        assert main(["init", "s3://lake/my orders/"]) == 0
    settings = yaml.safe_load((tmp_path / "dbt_project.yml").read_text())["vars"]
    assert settings["resequencer__landing"]["path"] == "s3a://lake/my orders"
    assert settings["resequencer__columns"]["sequence_number"] == "version"
    assert "'RESEQUENCER_TARGET', 's3'" in (tmp_path / "profiles.yml").read_text()


@pytest.mark.long(part="versions")
def test_of_two_simultaneous_runs_one_commits(project, tmp_path):
    """Each has its own metastore. Both are paused as they begin the ledger's write, and then continue together."""
    one = ProcessProject.on_stock(tmp_path / "one", project.landing)
    other = ProcessProject.on_stock(tmp_path / "other", project.landing, str(one.warehouse().parent))
    project.land("a.json", [message(number, 0) for number in (2, 1, 4)])
    one.run(*LEDGER)
    project.land("b.json", [message(3, 1)])
    processes = []
    try:
        for runner in (one, other):
            processes.append(runner.start("--log-level", "debug", *LEDGER))
            assert "replace where" in wait_for(processes[-1], "resequencer__ledger replace where")
            os.killpg(processes[-1].pid, signal.SIGSTOP)
    finally:
        for process in processes:
            os.killpg(process.pid, signal.SIGCONT)
    with ThreadPoolExecutor() as pool:
        outputs = list(pool.map(lambda process: process.communicate()[0], processes))
    codes = [process.returncode for process in processes]
    assert sorted(codes) == [0, 1]
    assert re.search(r"DELTA_CONCURRENT|\] Another run wrote", outputs[codes.index(1)])
    assert decided(project, one.warehouse()) == IN_ORDER
    assert not list(one.warehouse().glob("*__step_*"))
