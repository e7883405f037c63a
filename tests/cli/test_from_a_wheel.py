"""Getting started, outside the checkout, with the code of a built wheel. One server does all of Spark's work."""

import json
import os
import pty
import shlex
import shutil
import subprocess
import sys
import termios
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pyarrow.parquet as pq
import pytest
from hatchling.builders.wheel import WheelBuilder
from tests.support.java import FEW_ROWS, PLANS_ONCE, SHORT_LIFE
from tests.support.manual import ROOT, blocks, read
from tests.support.process import left_running, wait_for
from tests.support.reporting import count_runs
from tests.support.spark_home import free_port

pytestmark = pytest.mark.integration

PAGE = read("docs/ledger/getting-started.md")
UMASK = 0o027
STORED = "--select resequencer__arrivals resequencer__ledger"


class User:
    """Types commands in a project folder."""

    def __init__(self, folder, installed):
        self.folder, self.installed = folder, installed
        kept = {name: value for name, value in os.environ.items() if not name.startswith("RESEQUENCER_")}
        self.environment = kept | {
            "PATH": os.pathsep.join([str(installed / "bin"), str(Path(sys.executable).parent), kept["PATH"]]),
            "PYTHONPATH": str(installed),
            "RESEQUENCER_JAVA_OPTIONS": f"{SHORT_LIFE} {FEW_ROWS} {PLANS_ONCE}",
            "RESEQUENCER_SHUFFLE_PARTITIONS": "2",
            # Nothing listens there. The commands must reach their server without it.
            "https_proxy": f"http://127.0.0.1:{free_port()}",
            "no_proxy": "",
            "TZ": "Asia/Tokyo",
        }

    def start(self, line, **options):
        return subprocess.Popen(
            shlex.split(line),
            cwd=self.folder,
            env=self.environment,
            text=True,
            stdout=subprocess.PIPE,
            umask=UMASK,
            **options,
        )

    def __call__(self, line, code=0):
        process = self.start(line, stderr=subprocess.PIPE)
        out, errors = process.communicate(timeout=400)
        assert process.returncode == code, out + errors
        return errors if code == 2 else out


@pytest.fixture(scope="module")
def user(tmp_path_factory):
    installed, folder = tmp_path_factory.mktemp("installed"), tmp_path_factory.mktemp("my orders")
    (wheel,) = WheelBuilder(str(ROOT)).build(directory=str(installed), versions=["standard"])
    install = ["install", "--quiet", "--no-deps", "--no-index", "--target", installed, wheel]
    subprocess.run([sys.executable, "-m", "pip", *install], check=True)
    (folder / "in").mkdir()
    (folder / "in/monday.csv").write_text(blocks(PAGE, "csv")[0].replace(",", ";"))
    user = User(folder, installed)
    init, run, *_ = blocks(PAGE, "sh")
    user(init)
    assert (folder / "dbt_packages/resequencer").resolve().is_relative_to(installed)

    with user.start("resequencer serve", start_new_session=True) as server:
        try:
            assert "is ready" in wait_for(server, "is ready")
            user.server = server
            user.before_the_run = user("resequencer status", code=2)
            count_runs()
            user.first_run = user(f"{run} --check")
            yield user
            assert user("resequencer stop") == "The server has stopped.\n"
            server.wait(timeout=30)
        finally:
            server.terminate()
    assert server.returncode == 0
    assert not left_running(server.pid)
    assert not (folder / ".resequencer/server.json").exists()


def test_a_run_prints_its_stages_and_the_summary(user):
    stages, summary = user.first_run.split("\nArrivals and where they went\n")
    # Each of the two warnings has three lines.
    assert len(stages.splitlines()) == 7 + 6, stages
    assert "The commonest failure is invalid_key" in stages
    assert "WARN 1 no_new_failures" in stages
    assert "WARN 1 no_blocked_sequences" in stages
    assert " 4 data tests passed" in stages
    assert "6 arrived: 4 released" in stages
    assert "messages / order-8" in summary


@pytest.mark.parametrize("example", blocks(PAGE, "console"), ids=lambda text: "-".join(text.split()[2:4]))
def test_the_manual_shows_what_the_commands_print(user, example):
    command, printed = example.removeprefix("$ ").split("\n", 1)
    assert user(command) == printed


def test_the_lake_and_the_server_follow_the_umask(user):
    files = [*(user.folder / ".resequencer").rglob("*"), *(user.folder / "logs").rglob("*")]
    assert {".parquet", ".json", ".log"} <= {file.suffix for file in files}
    assert [file for file in files if not file.is_symlink() and file.stat().st_mode & UMASK] == []


def test_exports_are_whole_and_in_order(user):
    for name in ("out.jsonl", "out.parquet"):
        user(f"resequencer export released {name} --sequence order-7")
    lines = (user.folder / "out.jsonl").read_text()
    assert user("resequencer show released --sequence order-7 --format jsonl") == lines
    records = [json.loads(line) for line in lines.splitlines()]
    assert records[0]["arrived_at"] == "2026-01-31T12:00:05.000000Z"
    for rows in (records, pq.read_table(user.folder / "out.parquet").to_pylist()):
        assert [json.loads(row["body"])["status"] for row in rows] == ["created", "paid", "shipped"]


def test_a_sequence_id_is_text(user):
    assert user("""resequencer show released --sequence "x' or '1' = '1" """) == "No rows.\n"


def test_status_alerts_only_beyond_the_limit(user):
    assert "message e4 of sequence order-8" in user("resequencer status --max-wait 36500d")
    status = json.loads(user("resequencer status --max-wait 1h --json", code=1))
    now = datetime.now(UTC)
    assert (status["held_by_reason"], status["open_gaps"]) == ({"waiting_for_predecessor": 1}, 1)
    waited = now - datetime(2026, 1, 31, 12, 0, 20, tzinfo=UTC)
    assert status["oldest_wait"]["seconds"] == pytest.approx(waited.total_seconds(), abs=600)
    assert abs(now - datetime.fromisoformat(status["last_run"]["at"])) < timedelta(hours=1)


def test_mistakes_name_the_fix(user):
    assert "Call resequencer run first" in user.before_the_run
    assert " released," in user("resequencer show relesed", code=2)
    assert "already has a server" in user("resequencer serve", code=2)
    assert "--no-such-flag" in user("resequencer run --no-such-flag", code=2)


@pytest.mark.long(part="targets")
def test_the_operations_page_summarizes(user):
    summary, *_ = blocks(read("docs/ledger/operations.md"), "sh")
    assert "messages / order-8" in user(summary)


@pytest.mark.long(part="targets")
def test_the_docs_need_neither_the_users_lake_nor_its_columns(user):
    user("resequencer docs --target-path target/docs --select +stg_resequencer__records")
    assert "resequencer__released" in (user.folder / "target/docs/static_index.html").read_text()


def test_why_works_in_a_project_of_ones_own(user):
    assert "waiting_for_predecessor" in user("resequencer why e4")
    by_number = user("resequencer why --sequence order-8 4")
    assert "Number 4 (ruleset messages, sequence order-8): held, waiting_for_predecessor" in by_number
    assert "with the id e4" in by_number
    ambiguous = user.start("resequencer why --number 1", stderr=subprocess.STDOUT)
    assert "Number 1 is in 2 sequences" in ambiguous.communicate(timeout=400)[0]


def test_show_fits_a_terminal_and_keeps_a_pipe_whole(user):
    screen, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (24, 70))
    with os.fdopen(screen, "rb", 0) as shown, os.fdopen(terminal, "wb") as output:
        environment = user.environment | {"COLUMNS": ""}
        command = ["resequencer", "show", "released"]
        subprocess.run(command, cwd=user.folder, env=environment, stdout=output, stderr=output, check=True)
        printed = shown.read(4096).decode()
    assert max(map(len, printed.splitlines())) <= 70
    assert "These columns do not fit" in printed
    assert '"status":"created"}' in user("resequencer show released")


def test_plain_dbt_uses_the_server_and_does_not_parse_for_a_new_clock(user):
    count_runs()
    printed = user(f"""dbt run --vars '{{resequencer__as_of: "{datetime.now(UTC).isoformat()}"}}'""")
    assert "nothing new and nothing due" in printed
    assert "partial parsing" not in printed


def test_the_server_needs_its_token(user):
    import grpc

    port = json.loads((user.folder / ".resequencer/server.json").read_text())["port"]
    with grpc.insecure_channel(f"127.0.0.1:{port}") as channel, pytest.raises(grpc.RpcError) as refused:
        channel.unary_unary("/spark.connect.SparkConnectService/Config")(b"", timeout=60)
    assert refused.value.code() == grpc.StatusCode.UNAUTHENTICATED


def test_spark_listens_on_loopback_only(user):
    listed = subprocess.check_output(["pgrep", "-g", str(user.server.pid), "java"], text=True)
    sockets = {
        os.path.realpath(file).rpartition(":")[2] for file in Path(f"/proc/{int(listed)}/fd").iterdir()
    }
    rows = [line.split() for file in Path("/proc/net").glob("tcp*") for line in file.read_text().splitlines()]
    hosts = [row[1].partition(":")[0][-8:] for row in rows if row[3] == "0A" and f"[{row[9]}]" in sockets]
    assert len(hosts) >= 3
    assert set(hosts) == {"0100007F"}


def fill_the_gap(user, name):
    header = (user.folder / "in/monday.csv").read_text().splitlines()[0]
    missing = "".join(f"{name}-{number};order-8;{number};2026-01-31 13:00:00;\n" for number in (2, 3))
    (user.folder / "new.csv").write_text(f"{header}\n{missing}")
    (user.folder / "new.csv").rename(user.folder / f"in/{name}.csv")


def second_batch(user):
    folders = user.folder.glob(".resequencer/warehouse/*/*__ledger/disposition=released/batch_group=2")
    return sorted(name for folder in folders for name in pq.read_table(folder)["message_id"].to_pylist())


def test_a_copy_does_not_write_to_its_original(user, tmp_path):
    """The copy has new file times, as after `cp -r`."""
    copy = User(tmp_path / "a copy 100% ä", user.installed)
    shutil.copytree(user.folder, copy.folder, symlinks=True, copy_function=shutil.copy)
    fill_the_gap(copy, "of-copy")
    count_runs()
    assert "batch 2: 2 arrived: 3 released, 0 bypassed" in copy(f"dbt run {STORED}")
    assert second_batch(copy) == ["e4", "of-copy-2", "of-copy-3"]
    assert second_batch(user) == []


def test_follow_takes_a_new_file(user):
    """This test changes the lake."""
    count_runs(2)
    (follow,) = [block for block in blocks(read("docs/ledger/operations.md"), "sh") if "follow" in block]
    with user.start(f"{follow} {STORED}", start_new_session=True) as following:
        first = wait_for(following, "done in")
        assert "message e4" in user("resequencer status")
        fill_the_gap(user, "followed")
        wait_for(following, "done in")
        following.terminate()
        following.communicate()
    assert "nothing new" in first
    assert following.returncode == 0
    assert second_batch(user) == ["e4", "followed-2", "followed-3"]


def test_the_server_refuses_a_setting_that_was_edited_after_its_start(user):
    project = user.folder / "dbt_project.yml"
    before = project.read_text()
    project.write_text(before.replace("- name: messages", "- {name: messages, bake_time: soon}"))
    run = user.start("resequencer run", stderr=subprocess.STDOUT)
    printed = run.communicate(timeout=400)[0]
    project.write_text(before)
    assert run.returncode != 0
    assert "messages.bake_time" in printed


@pytest.mark.long(part="targets")
def test_the_server_takes_edited_settings_and_a_new_file_for_the_report(user):
    project = user.folder / "dbt_project.yml"
    edited = "- {name: messages, bake_time: 60s}\n  resequencer__throughput: {service_time: 100ms}"
    project.write_text(project.read_text().replace("- name: messages", edited))
    header = (user.folder / "in/monday.csv").read_text().splitlines()[0]
    (user.folder / "in/last.csv").write_text(f"{header}\nz;order-7;4;2026-01-31 14:00:00;\n")
    count_runs()
    printed = user(blocks(PAGE, "sh")[-1])
    assert " s  Computing the advice" in printed
    assert "START" not in printed
    landed = sum(len(file.read_text().splitlines()) - 1 for file in user.folder.glob("in/*.csv"))
    assert f"Of {landed} messages: {landed - 1} released" in (user.folder / "target/report.html").read_text()
    assert '"basis":"simulated"' in user("resequencer show throughput_baseline --format jsonl")
