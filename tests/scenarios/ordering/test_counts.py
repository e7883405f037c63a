"""What has arrived of a sequence is in one count of its views each; and a stream that is thrown away says so."""

from tests.support.population import miscounted
from tests.support.scenario import FIRST, SECOND, Scenario, message

COUNTS = (
    "received_count, released_count, duplicate_count, late_count, refused_count, pending_count, missing_count"
)


def sent(ruleset, sequence, *arrivals, **fields):
    """Messages by number and second of arrival."""
    return [
        message(
            number, second, sequence, ruleset=ruleset, message_id=f"{sequence} {number} at {second}", **fields
        )
        for number, second in arrivals
    ]


def repeated(sequence, *seconds):
    return sent("plain", sequence, *((5, second) for second in seconds))


def look(project, prefix):
    """The miscounted sequences, the summary, and how many inputs a run says that it has to decide."""
    with project.captured_logs() as said:
        assert project.invoke("run-operation", "resequencer_summary").success
    (told,) = project.compiled(["{{ newest_input(model_relation('resequencer__inputs'), none)['count'] }}"])
    ((inputs,),) = project.query(
        "select count_if(kind in ('delivery', 'action')) from {s}.resequencer__inputs"
    )
    summary = "\n".join(said).replace(prefix, "")
    return [row for row in miscounted(project) if prefix in row], summary, (int(told), inputs)


counted = Scenario(
    {
        "begins": {"restart": {"backward": 5, "forward": 50}},
        "plain": {"start": 5, "bake_time": "10s"},
        "keys": {"previous": "##earlier##", "bake_time": "10s"},
        "waits": {"previous": "##earlier##"},
        "order": {"key_type": "long", "bake_time": "10s"},
        "aside": {"outlink": "bypass", "max_ahead": "1h"},
    },
    [
        *sent("begins", "later", (1, 0), (2, 1), (500, 2), (501, 25)),
        *sent("begins", "at once", (500, 2), (1, 26)),
        *sent("plain", "counted", (3, 0), (5, 1), (6, 2), (6, 3), (8, 4), (10, 19), (7, 30), (9, 31)),
        *sent("plain", "ended", (5, 0), (6, 1), (7, 2), sequence_total=3), *repeated("ended", *range(3, 13), *range(21, 31)),
        *repeated("thrown", *range(11), *range(21, 31)), *repeated("nearly", *range(11), *range(21, 30)),
        *sent("keys", "keys", (10, 0)), *sent("keys", "keys", (30, 1), properties={"earlier": "20"}),
        *sent("no ruleset", "keys", (30, 2), properties={"earlier": "30"}),
        # Of the shared lake's incomplete sequences this one holds most, so the summary lists it.
        *sent("waits", "holds", (10, 0)),
        *(one for n in range(30, 60) for one in sent("waits", "holds", (n, 1), properties={"earlier": str(n - 1)})),
        *sent("order", "order", (1, 0), (3, 1)),
        *sent("aside", "aside", (1, 80_000), lands=FIRST),
    ],
    first_run_at=20,
    look=look,
)  # fmt: skip


def counts(seen, sequence):
    return seen.rows("sequence_completeness", f"epoch, {COUNTS}", sequence)


def state(seen, sequence):
    """How the newest epoch of a sequence stands, and how many messages it holds."""
    *_, newest = seen.rows(
        "session_state", "epoch, status, status_reason, closed_by, deferred_count", sequence
    )
    ((held,),) = seen.rows("next_expected", "pending_count", sequence)
    return (*newest[1:], held)


@counted
def test_each_arrival_is_in_one_count(seen):
    first, second = seen.after(FIRST), seen.after(SECOND)
    assert counts(first, "later") == [(1, 3, 2, 0, 0, 0, 1, 0)]
    assert counts(first, "at once") == [(1, 1, 0, 0, 0, 0, 1, 0)]
    # 3 lies before the start, 7 has been given up, and 10 still waits for 9.
    assert counts(first, "counted") == [(1, 6, 3, 1, 0, 1, 1, 2)]
    assert counts(first, "keys") == counts(first, "order") == [(1, 2, 2, 0, 0, 0, 0, None)]
    assert first.reasons("nohit") == {"keys 30 at 2": None}
    assert first.rows("bypass", "bypassed_at", "aside") == [(20,)]
    assert state(first, "later") == state(first, "at once") == ("open", "awaiting_confirmation", None, 1, 1)
    assert state(first, "counted") == ("open", "waiting", None, 1, 1)
    # The first epoch had been counted whole; 500 and 501 are of the second.
    assert counts(second, "later") == [(1, 2, 2, 0, 0, 0, 0, 0), (2, 2, 2, 0, 0, 0, 0, 0)]
    assert counts(second, "at once") == [(1, 2, 1, 0, 0, 0, 1, 498)]
    assert counts(second, "counted") == [(1, 8, 4, 1, 2, 1, 0, 0)]
    wrong, summary, (told, inputs) = seen.looked
    assert wrong == []
    assert "waits / holds " in summary.partition("Incomplete sequences")[2]
    assert told == inputs


@counted
def test_twenty_bypassed_messages_in_a_row_are_told(seen):
    assert state(seen.after(FIRST), "ended") == ("closed", "completion", "completion", 0, 0)
    assert state(seen.after(FIRST), "thrown") == ("open", None, None, 0, 0)
    assert state(seen, "ended") == ("closed", "all_bypassed", "completion", 0, 0)
    assert state(seen, "thrown") == ("open", "all_bypassed", None, 0, 0)
    assert state(seen, "nearly") == ("open", None, None, 0, 0)
    listed = seen.looked[1].partition("Sequences whose last 20 arrivals were all bypassed\n")[2]
    assert "plain / ended\n" in listed
    assert "plain / thrown\n" in listed
    assert "plain / nearly" not in listed
