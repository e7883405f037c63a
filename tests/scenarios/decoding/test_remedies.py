"""The changes of a ruleset that the recipes offer under Pitfalls. Each is read from its page."""

import yaml
from tests.support.manual import read
from tests.support.recipes import FOLDER, read_recipe
from tests.support.scenario import Scenario, message, messages

HOUR = 3600


def ruleset(page, remedy, place=0, without=()):
    """The page's ruleset with a remedy that the page offers."""
    assert f"`{remedy}`" in read(f"docs/recipes/{page}.md").partition("## Pitfalls")[2]
    given = read_recipe(FOLDER / f"{page}.md").variables["rulesets"][place]
    fields = {name: value for name, value in given.items() if name not in ("name", "match", *without)}
    return {"r": fields | yaml.safe_load(f"{{{remedy}}}")}


def by_epoch(seen):
    return [(row[0], row[2]) for row in seen.rows("released", "epoch, release_position, sequence_number")]


@Scenario(ruleset("hl7", "start_after: 1m, on_gap: suspend"), messages((4712, 1), (4711, 2), (4714, 3)))
def test_hl7_waits_for_an_operator(seen):
    assert seen.released() == [(4711, 61), (4712, 61)]
    assert seen.reasons("pending") == {"s-4714": "suspended"}


@Scenario(ruleset("hl7", "restart: {backward: 10}"), messages((4711, 1), (1, 900), (2, 901)))
def test_hl7_restarts(seen):
    assert by_epoch(seen) == [(1, 4711), (2, 1), (2, 2)]


def fix_message(number, second, **properties):
    return message(number, second, message_id=f"at-{second}", properties={"to": str(number), **properties})


@Scenario(
    ruleset("fix", "start: 1", without=["bake_time"]), [fix_message(1, 1, reset="Y"), fix_message(3, 2)]
)
def test_fix_skips_no_gap(seen):
    assert seen.released() == [(1, 1)]
    assert seen.reasons("pending") == {"at-2": "waiting_for_predecessor"}


def restarted(page):
    return messages((4711, 1), (1, 9 * HOUR), (2, 10 * HOUR), sequence=page, ruleset=page)


RESTARTING = ("cloudevents", "protobuf", "edi-edifact")


@Scenario(
    {page: ruleset(page, "restart: {backward: 10}")["r"] for page in RESTARTING},
    [one for page in RESTARTING for one in restarted(page)],
)
def test_a_sender_restarts(seen):
    assert seen.rows("released", "epoch, sequence_number") == sorted(3 * [(1, 4711), (2, 1), (2, 2)])


@Scenario(ruleset("cloudevents", "start: auto"), messages((501, 1), (500, 2)))
def test_a_running_feed_has_no_gap_below_its_start(seen):
    assert seen.released() == [(500, 61), (501, 61)]
    assert seen.rows("missing_ranges", "range_start") == []


@Scenario(ruleset("edi-x12", "restart: {backward: 10, forward: 1000}"), messages((4711, 1), (1, 9 * HOUR), (2, 10 * HOUR)))  # fmt: skip
def test_a_partner_restarts_a_counter_that_wraps(seen):
    assert by_epoch(seen) == [(1, 4711), (2, 1), (2, 2)]
