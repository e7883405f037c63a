"""sqlfluff checks the example's models, and the SQL that the macros generate for a first and a later run."""

import pytest
from tests.support.change_events import event
from tests.support.every_macro import TYPES, write_models
from tests.support.user_project import PACKAGE, call, merged_by

# The environments of other Spark versions have no sqlfluff.
compiled = pytest.importorskip("lint.compiled")
standalone = pytest.importorskip("lint.standalone")

SKIPPED_LOADS = """
  - name: customers
    data_tests: [resequencer.no_load_skipped: {arguments: {input: ref('changes'), key: [id], order_by: [lsn], loaded_at: lsn}}]
"""


def test_the_example_s_models_pass():
    assert list(map(str, standalone.lint_models(PACKAGE / "example/models"))) == []


def test_a_fault_in_a_model_is_found(tmp_path):
    (tmp_path / "a.sql").write_text("SELECT a from ({{ resequencer.resequence(ref('b'), number='n') }})\n")
    assert [(one.line, one.code) for one in standalone.lint_models(tmp_path)] == [(1, "CP01")]


def test_the_generated_sql_passes(user):
    row = dict.fromkeys(TYPES) | {"id": 1}
    write_models(user.root, user.append("events", "value string, load int", [(event("u", 1, **row), 1)]), merged_by)  # fmt: skip
    state = {"key": "id", "order_by": "lsn", "loaded_at": "lsn", "track": ["tier"], "truncated_when": "op = 'T'"}  # fmt: skip
    user.models(
        tracked=merged_by(["id", "version_number"]) + call("state_history", "ref('changes')", **state),
        final_gaps=call("gaps_of_verdicts", "ref('final_events')", sequence=["shop", "order_id"]),
        compared=call("compare_verdicts", "ref('final_events'), ref('ordered_events')", key=["order_id", "version"]),
        decoded="select {{ resequencer.hl7('PID-3.1', 'tier') }} as a, {{ resequencer.fix(34, 'tier') }} as b from {{ ref('changes') }}",
    )  # fmt: skip
    with (user.root / "models/tests.yml").open("a") as tests:
        tests.write(SKIPPED_LOADS)
    user.dbt("seed")
    user.dbt("run", "--target-path", str(user.root / "target/first"))
    user.dbt("compile", "--target-path", str(user.root / "target/later"))

    seen = set()
    files = [one for run in ("first", "later") for one in compiled.new_files(user.root / f"target/{run}/compiled", seen)]  # fmt: skip
    assert [one.stem for one in files].count("final_events") == 2
    assert list(map(str, standalone.lint_generated(files))) == []
