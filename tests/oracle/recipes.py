"""The manual's recipes for `accumulate`, as plain loops over one sequence's released rows."""

from datetime import timedelta
from decimal import Decimal

TRANSITIONS = {
    ("closed", "open"): "active",
    ("active", "freeze"): "frozen",
    ("frozen", "thaw"): "active",
    ("active", "close"): "closed",
}


def balances(rows):
    balance = Decimal(0)
    for row in rows:
        balance += row.amount or 0
        yield (balance,)


def previous_values(rows):
    previous = None
    for row in rows:
        yield previous, row.action
        previous = row.action


def sessions(rows):
    session, start, active_at = 0, None, None
    for row in rows:
        if active_at is None or row.sent_at - active_at > timedelta(minutes=30):
            session, start = session + 1, row.sent_at
        active_at = max(active_at or row.sent_at, row.sent_at)
        yield session, start, active_at


def statuses(rows):
    status = "closed"
    for row in rows:
        is_refused = (status, row.action) not in TRANSITIONS
        status = TRANSITIONS.get((status, row.action), status)
        yield status, is_refused


# In the manual's order, with the columns that each loop gives.
RECIPES = {
    balances: "balance",
    previous_values: "previous_action, last_action",
    sessions: "session, session_start, active_at",
    statuses: "status, is_refused",
}
