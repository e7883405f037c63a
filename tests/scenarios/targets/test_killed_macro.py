"""A model with final verdicts on stock dbt-spark, whose runs are killed while they write."""

import os
import signal
import subprocess
import sys
import time
from datetime import UTC, datetime

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from tests.support.java import FEW_ROWS, SHORT_LIFE
from tests.support.process import left_running
from tests.support.project import ROOT
from tests.support.user_project import PACKAGE, call, final_config

pytestmark = pytest.mark.long(part="kills")

NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)
ARGUMENTS = {
    "sequence": "parcel", "number": "scan", "arrived_at": "received_at", "bake_time": "10m", "loaded_at": "load_id",
    "as_of": "2026-01-01T12:05:00Z",
}  # fmt: skip


class Shop:
    def __init__(self, root):
        self.root, self.table = root, root / "spark-warehouse/shop.db/ordered"
        for folder in ("models", "dbt_packages", "scans"):
            (root / folder).mkdir(parents=True)
        (root / "dbt_packages/resequencer").symlink_to(PACKAGE)
        (root / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
        (root / "dbt_project.yml").write_text(
            "{name: shop, profile: resequencer, flags: {send_anonymous_usage_stats: false}}"
        )
        scans = repr(f"parquet.`{root}/scans`")
        (root / "models/ordered.sql").write_text(final_config() + call("resequence", scans, **ARGUMENTS))

    def land(self, load, *numbers):
        rows = [{"load_id": load, "parcel": "A", "scan": number, "received_at": NOON} for number in numbers]
        pq.write_table(pa.Table.from_pylist(rows), self.root / f"scans/{load}.parquet")

    def run(self):
        assert self._start().wait() == 0, (self.root / "output.txt").read_text()

    def kill_before_the_commit(self):
        files, commits = self._files("*/*.parquet"), self._files("_delta_log/*.json")
        process = self._start()
        while self._files("*/*.parquet") == files:
            assert process.poll() is None, (self.root / "output.txt").read_text()
            time.sleep(0.01)
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        assert not left_running(process.pid)
        assert self._files("_delta_log/*.json") == commits

    def _files(self, pattern):
        return set(self.table.glob(pattern))

    def _start(self):
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("RESEQUENCER")}
        quick = {"SPARK_LOCAL_IP": "127.0.0.1", "SPARK_SUBMIT_OPTS": f"{SHORT_LIFE} {FEW_ROWS}"}
        command = [sys.executable, "-m", "dbt.cli.main", "run", "--profiles-dir", ROOT / "integration_tests"]
        with (self.root / "output.txt").open("w") as output:
            return subprocess.Popen(
                command, cwd=self.root, env=inherited | quick, stdout=output, stderr=output, start_new_session=True
            )  # fmt: skip


def test_killed_runs_lose_and_double_no_verdict(project, tmp_path):
    shop = Shop(tmp_path / "shop")
    shop.land(1, 1, 3, 5)
    shop.kill_before_the_commit()
    shop.run()

    shop.land(2, 2, 3)
    shop.kill_before_the_commit()
    shop.run()
    assert project.query(
        f"select scan, load_id, verdict, release_position, settled_run from delta.`{shop.table}` order by 1, 2"
    ) == [
        (1, 1, "released", 1, 1),
        (2, 2, "released", 2, 2),
        (3, 1, "released", 3, 2),
        (3, 2, "bypass", None, 2),
        (5, 1, "pending", None, None),
    ]
