"""Macros that interpret or print what Spark returns."""

from types import SimpleNamespace

import pytest
from dbt_common.exceptions import CompilationError

PLAN = "== Physical Plan ==\n"


@pytest.mark.parametrize(
    ("answer", "error"),
    [
        (f"{PLAN}*(1) Project [Error occurred AS a#1]\n+- Scan", None),
        (f"{PLAN}AdaptiveSparkPlan isFinalPlan=false", None),
        (f"{PLAN}HashAggregate(keys=[])", None),
        ("Error occurred during query planning: \n[PATH_NOT_FOUND] a\nb", "[PATH_NOT_FOUND] a b"),
        (f"{PLAN}org.apache.spark.sql.AnalysisException: [PATH_NOT_FOUND] a", "[PATH_NOT_FOUND] a"),
        ("Access denied", "Access denied"),
        ("", "Spark gave neither a plan nor a cause"),
    ],
)
def test_only_a_plan_is_a_success(call_macro, answer, error):
    table = SimpleNamespace(rows=[[line] for line in answer.split("\n")])
    assert call_macro("query_error", context={"run_query": lambda _: table}, query="select 1") == error


def test_control_characters_are_escaped(call_macro):
    assert call_macro("printable", text="ä\x1b[2J\n\x9b") == r"ä\x1b[2J\n\x9b"


def test_a_spark_before_4_is_refused(call_macro):
    call_macro("check_spark_version", version="4.0.1 29434ea7")
    with pytest.raises(CompilationError, match=r"Spark has version 3\.5\.10, but resequencer needs Spark 4"):
        call_macro("check_spark_version", version="3.5.10 c1b2a3d4")
