"""The SQL that a user reads when they debug a model."""

import re

from tests.support.manual import blocks, read
from tests.support.user_project import call, final_config

COLUMNS = (
    "parcel string, scan int, received_at timestamp, is_delivery boolean,"
    " depot string, weight decimal(8,2), sent_on date, load_id bigint"
)
ARGUMENTS = {"sequence": "parcel", "number": "scan", "arrived_at": "received_at", "bake_time": "10m"}
FINAL = ARGUMENTS | {"as_of": "newest", "loaded_at": "load_id", "lookback": "all"}


def lines_of(query):
    return [line for line in query.splitlines() if line.strip()]


def test_an_incremental_run_over_typed_columns_compiles_to_short_flat_sql(user):
    def land(scan, load):
        user.rows(
            f"insert into {{s}}.scans values ('A', {scan}, now(), false, 'x', 1.5, current_date(), {load})"
        )

    table = user.append("scans", COLUMNS, [])
    land(2, 1)
    user.models(
        ordered=final_config() + call("resequence", table, **FINAL),
        misspelled=call("resequence", table, **ARGUMENTS | {"arrived_at": "timestamp(recieved_at)"}),
    )
    (error,) = user.errors("run").values()
    assert "The argument arrived_at names the column recieved_at, which the input lacks." in error
    assert "parcel, scan, received_at, is_delivery, depot, weight, sent_on, load_id." in error
    assert len(error.splitlines()) < 12

    land(1, 2)
    compiled = user.dbt("compile", "--select", "ordered")[0].node.compiled_code
    last_line, of_step = blocks(read("docs/model/resequence.md").split("## Read the compiled SQL")[1], "sql")[0].split("\n")[:2]  # fmt: skip
    steps = re.findall(r"(?m)^    (?:with )?(_\w+) as \($", compiled)
    assert len(user.rows(compiled.replace(last_line.removeprefix("-- "), of_step))) == 2
    for step in steps:
        user.spark.sql(compiled.replace("select * from _verdicts", f"select * from {step}"))

    second = user.dbt("run", "--select", "ordered")[0].node.compiled_code
    others = user.compiled(
        *(call(macro, table, **ARGUMENTS) for macro in ("resequence", "sequence_status", "missing_numbers")),
        call("status_of_verdicts", "ref('ordered')", sequence="parcel"),
    )
    assert len(lines_of(second)) <= 280
    for query in (second, compiled, *others):
        assert len(re.findall(r"(?m)^ *with ", query)) == 1
        assert (
            re.findall(
                r"typeof|rlike|try_cast|string\(input_row|announced_last\b.*is_last|< bigint\(null", query
            )
            == []
        )
