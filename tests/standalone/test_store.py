"""The argument store, new columns, and real arrivals through the README's call."""

import gzip
import json
import re
import shutil
import time
from fractions import Fraction

import pytest
import yaml
from tests.oracle.simulator import newest_clocks
from tests.support.final_runs import SECOND, VERDICTS, assert_equal, tables_after_runs
from tests.support.manual import blocks, read
from tests.support.outside import UPLINKS, needs_outside_data
from tests.support.user_project import FILE_FORMAT, call, final_config, merged_by

ORDER = {"sequence": "id", "number": "n", "arrived_at": "at"}
STATE = {"key": "id", "order_by": "n"}


def test_store_sets_the_manual_s_config_unless_the_model_overrides_it(user):
    project = yaml.safe_load((user.root / "dbt_project.yml").read_text())
    project["models"] = {"+materialized": "table", "+tblproperties": {"delta.appendOnly": "false"}}
    (user.root / "dbt_project.yml").write_text(yaml.safe_dump(project))
    model = call("resequence", "'a.b'", **ORDER | {"arrived_at": "received_at"}, store="delta")
    own = """{{ config(pre_hook="{{ log('a') }}", partition_by='received_at', on_schema_change='fail') }}"""
    user.models(
        plain="-- {{ 'config(partition_by=1)' }}\n" + model,
        before=own + model,
        after=model + "{{ config({'partition_by': 'received_at'}) }}",
        iceberg=model.replace("'delta'", "'iceberg'"),
        history=call("state_history", "'a.b'", key=["shop", "id"], order_by="n", store="delta"),
    )
    configs = {node.name: node.config for node in user.dbt("parse").nodes.values()}

    (documented,) = blocks(read("docs/model/final-verdicts.md").split("## The config")[1], "text")
    for name, value in eval(f"dict({documented})").items():
        assert configs["plain"].get(name) == value
    assert configs["plain"].get("tblproperties") == {"delta.appendOnly": "false"}
    assert configs["before"].on_schema_change == "fail"
    for name in ("before", "after"):
        assert (configs[name].get("partition_by"), configs[name].materialized) == (
            "received_at",
            "incremental",
        )
        assert "received_at" not in str(configs[name].get("options")), (
            "Delta refuses statistics for a partition"
        )
    assert (configs["iceberg"].get("file_format"), configs["iceberg"].get("incremental_predicates")) == (
        "iceberg",
        None,
    )
    assert configs["history"].unique_key == ["shop", "id", "version_number"]


def test_state_modified_sees_a_variable_in_the_call(user):
    model = call("resequence", "'a.b'", **ORDER, store="delta").replace(
        ") }}", ", bake_time=var('wait', '1m')) }}"
    )
    user.models(bare=model, configured="{{ config(tags='a') }}" + model, other="select 1")
    user.dbt("parse", "--write-json")
    shutil.copytree(user.root / "target", user.root / "production")
    slim = ["ls", "--select", "state:modified", "--state", str(user.root / "production"), "--output", "name"]
    assert user.dbt(*slim) == []
    assert user.dbt(*slim, "--vars", "wait: 2m") == ["bare", "configured"]


def test_an_incremental_model_stores_a_new_column_or_stops(user):
    def land(*values):
        user.rows(
            f"insert into {{s}}.events values (1, {values[0]}, timestamp_seconds({values[0]}){''.join(values[1:])})"
        )

    user.rows(f"create table {{s}}.events (id int, n int, at timestamp) using {FILE_FORMAT}")
    land(1)
    table, cte = f"'{user.schema}.events'", f"with own as (select * from {user.schema}.events) "
    user.models(
        ordered=call("resequence", table, **ORDER, store=FILE_FORMAT),
        latest=call("latest_state", table, **STATE, store=FILE_FORMAT),
        ignoring=merged_by("id", on_schema_change="ignore") + call("latest_state", table, **STATE),
        written=final_config() + call("resequence", table, **ORDER, loaded_at="at"),
        written_state=merged_by("id") + call("latest_state", table, **STATE),
        written_cte=merged_by("id") + cte + call("latest_state", "'own'", **STATE),
    )
    own = {"delta.dataSkippingStatsColumns": "id,_run"}
    properties = {"models": [{"name": "own_statistics", "config": {"tblproperties": own}}]}
    (user.root / "models/own.yml").write_text(yaml.safe_dump(properties))
    user.models(own_statistics=call("resequence", table, **ORDER, store=FILE_FORMAT))
    user.dbt("run")
    assert set(own.items()) <= set(user.rows("show tblproperties {s}.own_statistics"))
    if FILE_FORMAT == "delta":
        user.rows("alter table {s}.events set tblproperties ('delta.feature.timestampNtz' = 'supported')")
    user.rows("alter table {s}.events add columns (weight int, local timestamp_ntz)")
    land(2, ", 70", ", timestamp_ntz '2026-01-31 12:00:00'")
    errors = user.errors("run", "--exclude", "own_statistics")
    assert sorted(errors) == ["written", "written_cte", "written_state"]
    assert all(
        re.search("The input has the new column weight.*Fix: give the macro the argument store", one)
        for one in errors.values()
    )
    assert user.rows("select weight, hour(local) from {s}.ordered order by n") == [(None, None), (70, 12)]
    assert user.rows("select weight, hour(local) from {s}.latest") == [(70, 12)]
    assert user.rows("select n from {s}.ignoring") == [(2,)]
    if FILE_FORMAT == "delta":
        assert ("delta.dataSkippingStatsColumns", "_run,settled_run,settled_at,at") in user.rows(
            "show tblproperties {s}.ordered"
        )


@pytest.mark.long(part="standalone")
@needs_outside_data
def test_the_readme_s_incremental_call_orders_real_uplinks_in_five_loads_that_expire(user):
    with gzip.open(UPLINKS, "rt") as lines:
        rows = [
            (place, f"{one['dev_eui']}/{one['devaddr']}", one["fcnt"], one["_timestamp"])
            for place, one in enumerate(map(json.loads, lines))
        ]
    loads = [rows[len(rows) * load // 5 : len(rows) * (load + 1) // 5] for load in range(5)]
    user.models(
        scans=f"select place as _place, parcel, scan, timestamp_millis(ms) as received_at from {user.schema}.landed",
        ordered=blocks(read("README.md"), "sql")[0].replace("'delta'", repr(FILE_FORMAT)),
    )
    runs = [[(*row[:3], Fraction(row[3], 1000), False, None) for row in load] for load in loads]
    clocks = newest_clocks([[row[3] * 1000 for row in load] for load in loads], time.time() * SECOND)
    for load, wanted in zip(loads, tables_after_runs({"bake_time": "600s"}, runs, clocks), strict=True):
        user.replace("landed", "place int, parcel string, scan long, ms long", load)
        user.dbt("run")
        assert user.log == []
        assert_equal(user.rows(f"select _{VERDICTS} from {{s}}.ordered"), wanted["resequence"], load[0])
