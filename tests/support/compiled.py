"""A model's compiled SQL."""

from __future__ import annotations

from tests.support.project import Project

CLOCK = "2026-03-01T11:00:00Z"


def compiled(project: Project, model: str) -> str:
    """The statement a run would write the model with now."""
    assert project.invoke("compile", "--select", model, as_of=CLOCK).success
    (path,) = (project.landing.parent / "target" / "compiled").rglob(f"{model}.sql")
    return path.read_text()
