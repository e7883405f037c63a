"""The manual's Python model, run by dbt on real arrivals, beside a ledger of the same arrivals."""

from __future__ import annotations

from pathlib import Path

import pytest
from pyspark.sql import SparkSession
from tests.advice.uplinks import uplinks, with_restarts
from tests.support.manual import blocks, read
from tests.support.outside import needs_outside_data
from tests.support.project import Project
from tests.support.user_project import UserProject, call, final_config

from resequencer.advice.on_spark.of_model import model_advice

CLOCK = "2026-01-01T00:00:00Z"


@needs_outside_data
@pytest.mark.long(part="histories")
@pytest.mark.usefixtures("compiled_queries")
def test_real_uplinks_get_the_ledger_s_advice_also_with_restarts(project: Project, tmp_path: Path) -> None:
    histories = {"real": uplinks(), "restarted": with_restarts(uplinks(), seed=6)}
    project.variables |= {
        "rulesets": [{"name": name, "match": {"body": [[name]]}, "bake_time": "60s"} for name in histories],
        "columns": {"arrived_at": "timestamp_millis(arrived_ms)"},
    }
    for name, rows in histories.items():
        project.land(f"{name}.json", rows.assign(body=name).to_dict("records"))
    project.run_for("bake_time_advice", as_of=CLOCK, advice=True)
    of_ledger = {
        row["ruleset"]: row for row in project.query("select * from {s}.resequencer__bake_time_advice")
    }

    (tmp_path / "user").mkdir()
    spark = SparkSession.active()
    user = UserProject(spark, tmp_path / "user", {"type": "sparksession", "method": "session", "host": "NA"})
    arguments = {
        "arrived_at": "timestamp_millis(ms)",
        "bake_time": "60s",
        "as_of": CLOCK,
        "loaded_at": "load",
    }
    for name, model in {"real": "ordered_versions", "restarted": "restarted"}.items():
        rows = list(histories[name].assign(load=1).itertuples(index=False, name=None))
        table = user.append(f"{name}_uplinks", "order_id string, n long, ms long, load int", rows)
        user.models(
            **{
                model: final_config()
                + call("resequence", table, sequence="order_id", number="n", **arguments)
            }
        )
    (user.root / "models/advised_bake_time.py").write_text(
        blocks(read("docs/optional/advice.md"), "python")[0]
    )
    user.dbt("run")
    (real,) = user.rows("select * from {s}.advised_bake_time")
    (restarted,) = model_advice(spark.table(f"{user.schema}.restarted"), "order_id").collect()

    for name, row in {"real": real, "restarted": restarted}.items():
        assert row.asDict() | {"ruleset": name, "order_group": name} == pytest.approx(
            of_ledger[name].asDict()
        )
    assert real["restarted_sequences"] == 1
    assert restarted["restarted_sequences"] > 10
    assert real["advised_ms"] / 2 <= restarted["advised_ms"] <= real["advised_ms"] * 2
