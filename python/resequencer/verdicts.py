"""Queries a user's model of final verdicts, with the package's own macros and on any adapter."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from hashlib import md5
from typing import Any

MOST_SEQUENCES = 20
"""The most sequences that are listed as needing attention."""

# dbt guesses the types of a result, so that the text 007 would become a number. JSON keeps them.
_AS_JSON = "to_json(struct(*), map('ignoreNullFields', 'false', 'timeZone', 'UTC'))"
_OF_STATUS = (
    "next_expected",
    "pending_count",
    "bypassed_in_a_row",
    "last_arrived_at",
    "held_since",
    "due_at",
)


@dataclass(frozen=True)
class Verdicts:
    """A built model of final verdicts. Its methods need an open connection of the adapter."""

    name: str
    relation: Any
    """dbt's relation."""
    arguments: Mapping[str, Any]
    """The arguments of the call, as the model's file has them now."""
    adapter: Any

    @property
    def sequence(self) -> list[str]:
        """The SQL of each column of the sequence."""
        given = self.arguments["sequence"]
        return [given] if isinstance(given, str) else list(given or [])

    @property
    def prefix(self) -> str:
        """The prefix of the added columns."""
        return str(self.arguments["prefix"])

    @cached_property
    def columns(self) -> dict[str, str]:
        """The stored name of each added column."""
        return dict(self.macro("verdict_names", prefix=self.prefix, is_sorted=True))

    def macro(self, name: str, **arguments: Any) -> Any:
        """Call a macro of the package."""
        return self.adapter.execute_macro(name, project="resequencer", kwargs=arguments)

    def sql_of(self, macro: str) -> str:
        """The query that a macro such as `status_of_verdicts` gives for this model."""
        given = {"sequence": self.sequence, "prefix": self.prefix, "sort_key": self.arguments.get("sort_key")}
        return str(self.macro(macro, relation=self.relation, **given))

    def rows(self, query: str) -> list[dict[str, Any]]:
        """Run a query with a small result. Its times become ISO texts, and its order is lost."""
        _, table = self.adapter.execute(f"select {_AS_JSON} as json from (\n{query}\n)", fetch=True)
        return [json.loads(row[0]) for row in table.rows]

    def newest_run(self) -> dict[str, int] | None:
        """The `number` and the `clock_us` of the newest run that wrote a row. None for an empty model."""
        run, facts = self.columns["run"], self.columns["last_run"]
        (found,) = self.rows(
            f"select max({run}) as number, max_by({facts}, {run}) as facts from {self.relation}"
        )
        if found["number"] is None:
            return None
        clock_us = json.loads(found["facts"])[self.macro("run_fact_keys")["clock_us"]]
        return {"number": found["number"], "clock_us": clock_us}

    def has_its_sequence(self) -> bool:
        """Whether the table was built with the `sequence` that the model's file has now."""
        facts = self.columns["last_run"]
        has_all = self.macro("has_all_facts", last_run=facts)
        rows = self.rows(f"select {facts} as facts from {self.relation} where {has_all} limit 1")
        return all(has_sequence(row["facts"], self.sequence) for row in rows)

    def needing_attention(self) -> tuple[int, list[dict[str, Any]]]:
        """Count the sequences of which the data test `no_stuck_sequence` warns, and list the worst.

        Returns:
            The count, and at most MOST_SEQUENCES rows. A row has `sequence` (a list with one value per
            column), `problem`, and some columns of the status without their prefix.
        """
        status = f"(\n{self.sql_of('status_of_verdicts')}\n)"
        stuck = self.macro("test_no_stuck_sequence", model=status, prefix=self.prefix)
        worst = [f"{self.prefix}bypassed_in_a_row desc", f"{self.prefix}held_ms desc"]
        worst += [str(place + 1) for place in range(len(self.sequence))]
        rows = self.rows(
            f"select *, count(*) over () as _stuck_count from (\n{stuck}\n)"
            f" order by {', '.join(worst)} limit {MOST_SEQUENCES}"
        )
        rows.sort(
            key=lambda row: [-(row[self.prefix + name] or 0) for name in ("bypassed_in_a_row", "held_ms")]
        )
        return rows[0]["_stuck_count"] if rows else 0, [
            {
                # A status begins with the columns of the sequence.
                "sequence": list(row.values())[: len(self.sequence)],
                "problem": row["problem"],
                **{name: row.get(self.prefix + name) for name in _OF_STATUS},
            }
            for row in rows
        ]


def has_sequence(facts: str, sequence: str | list[str] | None) -> bool:
    """Whether the run with this `_last_run` had that argument. The macro `definition_hash` gives the hash."""
    columns = [sequence] if isinstance(sequence, str) else list(sequence or [])
    digest = md5(f"({columns!r})".encode(), usedforsecurity=False).hexdigest()
    return bool(json.loads(facts)["definition"]["sequence"] == int(digest[:7], 16))


def sequence_text(values: list[Any]) -> str:
    """A sequence's name, from the values of its columns."""
    texts = (value if isinstance(value, str) else json.dumps(value, ensure_ascii=False) for value in values)
    return ", ".join(texts) if values else "all rows"
