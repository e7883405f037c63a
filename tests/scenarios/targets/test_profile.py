"""A whole run as users have it. All other tests give Spark other memory, partitions or Java options."""

from dataclasses import replace

import pytest
from tests.support.process import ProcessProject
from tests.support.records import message

pytestmark = pytest.mark.long(part="targets")


def test_a_whole_run_with_the_untouched_profile(project, tmp_path):
    project.land("a.json", [message(3, 0), message(1, 1), message(2, 30), "not json"])
    lake = replace(ProcessProject.in_lake(tmp_path / "lake", project.landing), is_tuned=False)
    lake.run(rulesets=[{"name": "all", "bake_time": "10m"}])
    verdicts = project.query(
        f"select sequence_number, reason, release_position from delta.`{lake.warehouse()}/resequencer__ledger`"
        " where disposition in ('released', 'bypass', 'failure') order by 1"
    )
    assert verdicts == [(None, "undecodable", None), (1, None, 1), (2, "late", None), (3, None, 2)]
