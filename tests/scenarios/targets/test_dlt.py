"""A real dlt pipeline writes a Delta table in three loads, and the README's call orders it on stock dbt-spark."""

import json
import os
import subprocess

import pytest
from pyspark.sql import SparkSession
from tests.support.environments import ROOT, environment_with
from tests.support.manual import first_table, read
from tests.support.project import Project
from tests.support.user_project import UserProject, call

pytestmark = pytest.mark.long(part="standalone")

DLT = ("dlt[deltalake]==1.31.0", "deltalake==1.8.0", "pandas")
ARGUMENTS = {
    "sequence": "parcel", "number": "scan", "arrived_at": "received_at", "bake_time": "10m", "store": "delta", "loaded_at": "_dlt_load_id",
}  # fmt: skip
# Parcel, scan and minute. These times are long past, so the current time as the clock would make A-2 late.
LOADS = [
    [("A", 1, 0), ("A", 3, 1), ("B", 1, 0), ("B", 3, 1)],
    [("A", 2, 3), ("A", 3, 12)],
    [("B", 2, 26), ("B", 5, 27)],
]
VERDICTS = [
    ["A 1 released 1", "A 3 pending waiting_for_predecessor", "B 1 released 1", "B 3 pending waiting_for_predecessor"],
    ["A 1 released 1", "A 2 released 2", "A 3 released 3", "A 3 bypass duplicate", "B 1 released 1", "B 3 released 2"],
    ["A 1 released 1", "A 2 released 2", "A 3 released 3", "A 3 bypass duplicate", "B 1 released 1", "B 2 bypass late", "B 3 released 2",
     "B 5 pending waiting_for_predecessor"],
]  # fmt: skip


@pytest.fixture
def user(lake, tmp_path):
    Project.in_folder(tmp_path).start_spark()
    (tmp_path / "user").mkdir()
    return UserProject(SparkSession.active(), tmp_path / "user")


def load_with_dlt(folder, scans, **settings):
    """Runs the pipeline once. Returns the folder of its tables."""
    rows = [
        {"parcel": parcel, "scan": scan, "received_at": f"2026-03-02T10:{minute:02}:00Z", "is_delivery": (parcel, scan) == ("A", 3)}
        for parcel, scan, minute in scans
    ]  # fmt: skip
    folder.mkdir(exist_ok=True)
    variables = {
        "PATH": os.environ["PATH"],
        "RUNTIME__DLTHUB_TELEMETRY": "false",
        # dlt reads its settings from the home folder, and keeps its state there.
        "HOME": str(folder),
        "DLT_DATA_DIR": str(folder / "state"),
    }
    python = environment_with(*DLT) / "python"
    command = [python, "-P", ROOT / "tests/support/dlt_pipeline.py", folder / "tables"]
    subprocess.run(
        command, input=json.dumps(rows), text=True, cwd=folder, env=variables | settings, check=True
    )
    return folder / "tables/raw"


def test_the_readme_s_call_orders_three_loads(user, tmp_path):
    scans = f"{user.schema}.scans"
    user.models(ordered_scans=call("resequence", repr(scans), **ARGUMENTS))
    for load, wanted in zip(LOADS, VERDICTS, strict=True):
        tables = load_with_dlt(tmp_path / "dlt", load)
        user.rows(f"create table if not exists {scans} using delta location '{tables}/scans'")
        user.dbt("run")
        assert user.log == []
        found = user.rows(
            "select concat_ws(' ', parcel, scan, verdict, reason, release_position) from {s}.ordered_scans"
            " order by parcel, scan, received_at"
        )
        assert [text for (text,) in found] == wanted

    # The manual's arrival time is the time of the load.
    (arrived_at,) = (
        row[2] for row in first_table(read("docs/model/loaders.md")) if row[0].startswith("[dlt]")
    )
    assert user.rows(
        f"select count(distinct {arrived_at}), every({arrived_at} between now() - interval 1 hour and now()) from {scans}"
    ) == [(3, True)]


def test_arrow_and_pandas_get_a_load_id_only_with_the_manual_s_setting(user, tmp_path):
    def tables_with_load_id(tables):
        names = ("scans", "arrow_scans", "pandas_scans")
        return [
            name for name in names if "_dlt_load_id" in user.spark.table(f"delta.`{tables}/{name}`").columns
        ]

    setting = "NORMALIZE__PARQUET_NORMALIZER__ADD_DLT_LOAD_ID"
    assert f"`{setting}=true`" in read("docs/model/loaders.md")
    assert tables_with_load_id(load_with_dlt(tmp_path / "default", LOADS[0])) == ["scans"]
    assert len(tables_with_load_id(load_with_dlt(tmp_path / "set", LOADS[0], **{setting: "true"}))) == 3
