"""Sequences that expire and begin again: an outcome or an action ends a silence, as a message does."""

from typing import Any

from tests.support.scenario import Scenario, action, message, outcome

SILENT: dict[str, Any] = {"expire_after": "20s", "reopen": True}
FIELDS: dict[str, dict[str, Any]] = {
    "waits": {"delivery": "acknowledged"}, "quiet": {}, "tried": {"on_failure": "dead_letter", "max_attempts": 2},
    "wraps": {"wrap_at": 16, "start": 14}, "down": {"order": "descending", "start": 9, "delivery": "acknowledged"},
    "gaps": {"on_gap": "suspend", "bake_time": "5s"},
    "restarts": {"on_gap": "suspend", "bake_time": "5s", "restart": {"backward": 9}, "delivery": "acknowledged"},
}  # fmt: skip
# What happens: (second, ruleset, sequence, what, number).
HAPPENS: list[tuple[int, str, str, str, int]] = [
    # 2 waits behind a failure that is not settled; its sequence is not silent meanwhile.
    (0, "waits", "held", "message", 1), (5, "waits", "held", "failed", 1), (50, "waits", "held", "message", 2),
    (62, "waits", "held", "resume", 1), (65, "waits", "held", "delivered", 1),
    # An outcome ends a silence; the one that comes once more does not.
    (0, "quiet", "told", "message", 1), (15, "quiet", "told", "delivered", 1), (30, "quiet", "told", "message", 2),
    (0, "quiet", "again", "message", 1), (5, "quiet", "again", "delivered", 1), (15, "quiet", "again", "delivered", 1), (30, "quiet", "again", "message", 1),
    # So does what an operator does.
    (0, "quiet", "given up", "message", 1), (5, "quiet", "given up", "message", 4), (15, "quiet", "given up", "skip", 2), (30, "quiet", "given up", "message", 3),
    # Nothing does.
    (0, "quiet", "silent", "message", 1), (30, "quiet", "silent", "message", 1),
    # The second failure settles it.
    (0, "tried", "twice", "message", 1), (5, "tried", "twice", "failed", 1), (50, "tried", "twice", "failed", 1), (75, "tried", "twice", "message", 1),
    # What an operator ends leaves nothing unsettled; a sequence that is complete does.
    (0, "quiet", "ended", "message", 1), (5, "quiet", "ended", "failed", 1), (10, "quiet", "ended", "terminate", 1), (12, "quiet", "ended", "message", 1), (45, "quiet", "ended", "message", 1),
    # Sent again, it is over by the next outcome, whichever it is; and a failure that is skipped is settled.
    (0, "quiet", "resent", "message", 1), (5, "quiet", "resent", "delivered", 1), (10, "quiet", "resent", "resend", 1), (12, "quiet", "resent", "failed", 1), (50, "quiet", "resent", "message", 1),
    (0, "down", "skipped", "message", 9), (3, "down", "skipped", "message", 8), (5, "down", "skipped", "failed", 9), (20, "down", "skipped", "skip", 9), (45, "down", "skipped", "message", 9),
    # Of a counter that wraps, what is given up is an extended number.
    (0, "wraps", "counter", "message", 14), (1, "wraps", "counter", "message", 0), (10, "wraps", "counter", "skip", 15),
    # A gap that suspends a sequence keeps it from expiring; once that is filled it expires.
    (0, "gaps", "gapped", "message", 1), (1, "gaps", "gapped", "message", 3), (50, "gaps", "gapped", "message", 2), (80, "gaps", "gapped", "message", 1),
    # A gap that is open as its epoch ends keeps no later one.
    (0, "gaps", "left open", "message", 1), (1, "gaps", "left open", "message", 3), (10, "gaps", "left open", "terminate", 1), (12, "gaps", "left open", "message", 1),
    # All of it holds where numbers are compared, too.
    (0, "restarts", "compared gap", "message", 1), (1, "restarts", "compared gap", "message", 3), (2, "restarts", "compared gap", "delivered", 1),
    (50, "restarts", "compared gap", "skip", 2),
    (0, "restarts", "compared held", "message", 1), (5, "restarts", "compared held", "failed", 1), (50, "restarts", "compared held", "message", 2),
    (62, "restarts", "compared held", "resume", 1), (65, "restarts", "compared held", "delivered", 1), (90, "restarts", "compared held", "message", 1),
    (0, "restarts", "compared told", "message", 1), (15, "restarts", "compared told", "delivered", 1), (30, "restarts", "compared told", "message", 2),
]  # fmt: skip
RELEASED = [
    ("again", 1, 1, 0), ("again", 2, 1, 30), ("compared gap", 1, 1, 0), ("compared gap", 1, 3, 50), ("compared held", 1, 1, 0), ("compared held", 1, 2, 65),
    ("compared held", 2, 1, 90), ("compared told", 1, 1, 0), ("compared told", 1, 2, 30), ("counter", 1, 14, 0), ("counter", 1, 16, 10), ("ended", 1, 1, 0), ("ended", 2, 1, 12),
    ("ended", 3, 1, 45), ("gapped", 1, 1, 0), ("gapped", 1, 2, 50), ("gapped", 1, 3, 50), ("gapped", 2, 1, 80),
    ("given up", 1, 1, 0), ("given up", 1, 3, 30), ("given up", 1, 4, 30), ("held", 1, 1, 0), ("held", 1, 2, 65), ("left open", 1, 1, 0),
    ("left open", 2, 1, 12), ("resent", 1, 1, 0), ("resent", 2, 1, 50),
    ("silent", 1, 1, 0), ("silent", 2, 1, 30), ("skipped", 1, 8, 20), ("skipped", 1, 9, 0), ("skipped", 2, 9, 45), ("told", 1, 1, 0), ("told", 1, 2, 30),
    ("twice", 1, 1, 0), ("twice", 2, 1, 75),
]  # fmt: skip


@Scenario(
    {name: SILENT | fields for name, fields in FIELDS.items()},
    [
        message(number, second, sequence, ruleset=ruleset, message_id=f"{sequence} {number} at {second}")
        for second, ruleset, sequence, what, number in HAPPENS
        if what == "message"
    ],
    [
        outcome(f"{sequence} {number} at 0", what, second)
        for second, _, sequence, what, number in HAPPENS
        if what in ("delivered", "failed")
    ],
    [
        action(what, second, sequence, ruleset=ruleset, from_number=number)
        for second, ruleset, sequence, what, number in HAPPENS
        if what in ("skip", "resume", "resend", "terminate")
    ],
)
def test_what_is_reported_ends_a_silence(seen):
    assert seen.rows("released", "sequence_id, epoch, sequence_number, released_at") == RELEASED
    assert seen.reasons("failure") == {"left open 3 at 1": "expired"}
    assert seen.rows("sequence_closure", "epoch, closed_by", "left open") == [
        (1, "exception"),
        (2, "expiration"),
    ]
    assert seen.rows("rejected_inputs", "action_id, message_id, reason") == [
        (None, "again 1 at 0", "no_attempt")
    ]
