"""The result of a proposal, and its error."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Proposal:
    """Settings for a user's files."""

    landing: dict[str, Any]
    """The value of `resequencer__landing`."""
    columns: dict[str, str] = field(default_factory=dict)
    """The value of `resequencer__columns`."""
    ruleset: dict[str, Any] = field(default_factory=dict)
    """The fields of a ruleset that the data needs."""
    rulesets: list[dict[str, Any]] = field(default_factory=list)
    """Whole rulesets, for a protocol. They take the place of `ruleset`."""
    reasons: list[str] = field(default_factory=list)
    """One sentence for each choice."""


class ProposalError(Exception):
    """No settings can be proposed. The message has one line for each problem."""

    def __init__(self, *problems: str) -> None:
        super().__init__(
            *("".join(one if one.isprintable() else repr(one)[1:-1] for one in line) for line in problems)
        )

    def __str__(self) -> str:
        return "\n".join(self.args)


@contextmanager
def noted(problems: list[str]) -> Iterator[None]:
    """Add an error to a list and go on, so that the user learns of all problems at once."""
    try:
        yield
    except ProposalError as error:
        problems.extend(error.args)
