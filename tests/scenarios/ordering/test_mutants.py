"""Formulas that are broken on purpose. The comparison with an oracle must notice each, and must pass without it."""

from functools import cache

import pytest
from tests.oracle.messagebox import run_by_run as messagebox_oracle
from tests.support.manifests import Edit
from tests.support.messagebox import Box, differences, expected, random_population
from tests.support.population import Sequence, disagreements, draw_sequences, run_by_run
from tests.support.project import ROOT

MESSAGEBOX = ("messagebox", 1)
# The population that notices a mutant, with its number of runs, and the mutant.
MUTANTS = {
    "late one tick too late": (
        ("plain", 1),
        Edit(
            "models/ordering/int_resequencer__entries_flagged_late.sql",
            "coalesce(earliest_higher_deadline < arrival_moment, false)",
            "coalesce(earliest_higher_deadline.us < arrival_moment.us, false)",
        ),
    ),
    "numbers of another step are neighbours": (
        ("plain", 1),
        Edit(
            "models/ordering/int_resequencer__entries_positioned.sql",
            "{{ position_of('ascending_number') }} as position",
            "{{ position_of('ascending_number', '1') }} as position",
        ),
    ),
    "a message does not wait for those below it": (
        ("plain", 1),
        Edit(
            "models/ordering/int_resequencer__entries_ready_times.sql",
            "max(waits_until) over below",
            "last(waits_until) ignore nulls over below",
        ),
    ),
    "a repeat counted as first": (
        ("plain", 1),
        Edit(
            "models/ordering/int_resequencer__entries_flagged_late.sql",
            "is_eligible and nearest_position is distinct from position as is_first_copy,",
            "is_eligible as is_first_copy,",
        ),
    ),
    "a repeat of what was late is late": (
        ("plain", 1),
        Edit(
            "models/ordering/int_resequencer__verdicts.sql",
            "when (is_late and is_first_copy) or",
            "when is_late or",
        ),
    ),
    "what was skipped and comes is a duplicate": (
        ("plain", 2),
        Edit(
            "models/ordering/int_resequencer__verdicts.sql",
            " or was_skipped then 'late'",
            " then 'late'",
        ),
    ),
    "a skipped range stays whole when a number of it comes": (
        ("plain", 2),
        Edit(
            "models/ledger/int_resequencer__sequence_states_with_gaps.sql",
            "when one.state = 'forgotten' then array(one)",
            "when true then array(one)",
        ),
    ),
    "a late number is missing all the same": (
        ("plain", 1),
        Edit(
            "models/ledger/int_resequencer__verdicts_with_gaps.sql",
            "when is_new_number and is_late",
            "when false",
        ),
    ),
    "numbers of earlier runs are not counted": (
        ("plain", 2),
        Edit(
            "models/ledger/int_resequencer__sequence_states.sql",
            "coalesce(before.settled_numbers, 0) + settled_numbers",
            "settled_numbers",
        ),
    ),
    "equal keys are late where something bakes": (
        ("plain", 1),
        Edit(
            "models/features/sorted_keys/int_resequencer__sorted_deadlines.sql",
            "range between unbounded preceding and 1 preceding",
            "range between unbounded preceding and current row",
        ),
    ),
    "what comes as a session ends belongs to it": (
        ("sessions", 1),
        Edit(
            "models/features/session_windows/int_resequencer__session_windows_assigned.sql",
            "arrival_moment.us >= max(active_us)",
            "arrival_moment.us > max(active_us)",
        ),
    ),
    "one stand-in too few": (
        ("gaps", 1),
        Edit(
            "models/features/stand_ins/int_resequencer__stand_ins_counted.sql",
            "gap_width > max_stand_ins and",
            "gap_width >= max_stand_ins and",
        ),
    ),
    "what a gap too large had kept bakes before that is filled": (
        ("gaps", 1),
        Edit(
            "models/features/shared/int_resequencer__deadlines_forced.sql",
            "case when extras.resumes_at.us = deadline_us then extras.resumes_at end",
            "case when extras.resumes_at.us < deadline_us then extras.resumes_at end",
        ),
    ),
    "a message opens an epoch before it has baked": (
        ("epochs", 1),
        Edit(
            "models/features/epochs/int_resequencer__reopens_folded.sql",
            "waiting.deadline_us <= event.arrival_moment.us",
            "waiting.deadline_us < event.arrival_moment.us",
        ),
    ),
    "each epoch counts its places from one": (
        ("epochs", 1),
        Edit(
            "models/features/epochs/int_resequencer__release_positions_offset.sql",
            "then release_position + taken_before else",
            "then release_position else",
        ),
    ),
    "a claim for what has baked": (
        ("claims", 1),
        Edit(
            "models/features/sorted_keys/int_resequencer__sorted_ready_times.sql",
            "claimed_at.us < ready_moment.us",
            "claimed_at.us <= ready_moment.us",
        ),
    ),
    "a failed delivery leaves its instance running": (
        MESSAGEBOX,
        Edit("macros/messagebox/instance_fold.sql", "when 'failed' then 4", "when 'failed' then i.state"),
    ),
    "a message that an instance got is a routing failure, too": (
        MESSAGEBOX,
        Edit(
            "models/messagebox/routing/int_resequencer__box_routing_results.sql",
            "matched.is_sure or heard.intake is not null as is_got",
            "matched.is_sure as is_got",
        ),
    ),
    "a subscription matches when it is no longer in force": (
        MESSAGEBOX,
        Edit(
            "models/messagebox/routing/int_resequencer__box_messages_matched.sql",
            " and (candidate.until_place is null or at < candidate.until_place)",
            "",
        ),
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_fits_the_code(name):
    """Mutants run only in `make test-long`. This tells at once that one needs an update."""
    _, edit = MUTANTS[name]
    assert (ROOT / edit.path).read_text().count(edit.old) == 1


@cache
def sequences_of(mode, runs):
    """The same messages land in one run or in two."""
    stretches = [(0, 4)] if runs == 1 else [(0, 2), (2, 4)]
    return [
        Sequence(one.ruleset, tuple(sum(one.landings[first:end], ()) for first, end in stretches))
        for one in draw_sequences(mode, 200, 4 if mode == "plain" else 3, 3)
    ]


def wrong_results(project, mode, runs):
    if (mode, runs) == MESSAGEBOX:
        box, first = Box(project, in_a_file=True), random_population(0, 200, (20.0, 40.0))[:1]
        box.run(first[0])
        (wanted,) = messagebox_oracle(first)
        return differences(box.seen(), expected(wanted))
    clocks, population = [11, 40][-runs:], sequences_of(mode, runs)
    *_, last = run_by_run(project, population, clocks)
    return disagreements(project, population, clocks, last)


@pytest.fixture(scope="module")
def controls():
    """What the unbroken code gets wrong. The mutants of one population share a control."""
    return {}


@pytest.mark.long(part="mutants")
@pytest.mark.parametrize("name", MUTANTS, ids=lambda name: "{}{}: {}".format(*MUTANTS[name][0], name))
def test_a_broken_formula_is_noticed(new_project, controls, name):
    population, edit = MUTANTS[name]
    if population not in controls:
        controls[population] = wrong_results(new_project(), *population)
    assert not controls[population], "the unbroken code disagrees with the oracle"

    mutant = new_project()
    mutant.edits = [edit]
    assert wrong_results(mutant, *population)
