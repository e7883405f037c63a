"""Settings of earlier releases that are still accepted."""

from __future__ import annotations

from tests.support.project import Project


def test_part_size_is_accepted_with_one_warning(project: Project) -> None:
    with project.heard() as lines:
        project.run("--select", "resequencer__arrivals", part_size=1000)
    assert sum("resequencer__part_size has no effect" in line for line in lines) == 1
