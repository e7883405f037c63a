"""What tests/support/small_tables keeps saves work, and changes no answer."""

from pyspark.sql import SparkSession
from tests.support.project import Project


def test_a_scan_is_one_job_and_reads_the_files_of_its_version(project: Project) -> None:
    project.query("create schema {s}")
    project.query(
        "create table {s}.t using delta partitioned by (odd) as select id, id % 2 as odd from range(4)"
    )

    def ids(which: str) -> list[int]:
        return sorted(row["id"] for row in project.query(f"select id from {{s}}.t {which}"))

    assert ids("where odd = 1") == [1, 3]
    project.query("insert into {s}.t replace where odd = 1 values (5, 1)")
    assert ids("version as of 0 where id > 1") == [2, 3]
    assert ids("where id > 1") == [2, 5]
    assert ids("where odd = 1") == [5]
    jobs = SparkSession.active()._jsc.sc().dagScheduler().numTotalJobs
    before = jobs()
    assert ids("where odd = 0") == [0, 2]
    assert jobs() == before + 1
