"""Synthetic sessions and backdated leases, for tests of processors."""

from __future__ import annotations

import time
from typing import Any

from tests.support.project import Project

# Longer than a test takes on any machine.
HOUR = 3600
# Substitutes for a project's tables: the leases, and `sessions` sessions of `messages` messages, each on its
# first attempt.
SYNTHETIC_TABLES = """
    create table {s}.resequencer__released using delta as
    select 'all' as ruleset, concat('s', session.id) as sequence_id, concat('s', session.id, '-', n.id) as message_id,
        n.id + 1 as sequence_number, n.id + 1 as release_position, 1L as batch_id,
        timestamp_seconds(1700000000 + session.id) as released_at, cast(null as string) as message_type,
        map('n', string(n.id)) as properties, 'body' as body
    from range({sessions}) as session cross join range({messages}) as n;
    create view {s}.int_resequencer__in_line as
    select ruleset, ruleset as order_group, sequence_id, message_id, sequence_number, release_position, batch_id, 'released' as verdict,
        1L as attempt, released_at as waiting_since, 'deliveries' as waits_for, true as failure_stops, false as is_failed,
        cast(null as string) as outcome
    from {s}.resequencer__released;
    create table {s}.resequencer__leases (
        ruleset string, sequence_id string, processor string, token bigint,
        leased_at timestamp, renewed_at timestamp, expires_at timestamp
    ) using delta tblproperties ('delta.isolationLevel' = 'Serializable')
"""


def backdate_lease(project: Project, session: str, interval: str) -> None:
    """Moves all times of a session's lease back by the interval."""
    shifted = ", ".join(
        f"{at} = {at} - interval {interval}" for at in ("leased_at", "renewed_at", "expires_at")
    )
    project.query(f"update {{s}}.resequencer__leases set {shifted} where sequence_id = '{session}'")


def wait_until(condition: Any, seconds: float) -> None:
    until = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < until
        time.sleep(0.2)
