"""The changes of a ruleset that the recipes offer under Pitfalls. Each is read from its page."""

import yaml
from tests.support.recipes import FOLDER, pitfall, read_recipe
from tests.support.scenario import Scenario, message, messages

HOUR = 3600


def ruleset(page, remedy="", place=0, without=(), about=""):
    """The page's ruleset with a remedy that the page offers. The remedy may remove fields."""
    pitfall(page, about, *(f"`{offered}`" for offered in (remedy, *without) if offered))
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
    ruleset("fix", "start: 1", without=["start", "bake_time"]),
    [fix_message(1, 1, reset="Y"), fix_message(3, 2)],
)
def test_fix_skips_no_gap(seen):
    assert seen.released() == [(1, 1)]
    assert seen.reasons("pending") == {"at-2": "waiting_for_predecessor"}


def restarted(page):
    return messages((4711, 1), (1, 9 * HOUR), (2, 10 * HOUR), sequence=page, ruleset=page)


RESTARTING = ("cloudevents", "protobuf", "edi-edifact", "kafka")


@Scenario(
    {page: ruleset(page, "restart: {backward: 10}")["r"] for page in RESTARTING},
    [one for page in RESTARTING for one in restarted(page)],
)
def test_a_sender_restarts(seen):
    assert seen.rows("released", "epoch, sequence_number") == sorted(
        len(RESTARTING) * [(1, 4711), (2, 1), (2, 2)]
    )


@Scenario(
    ruleset("edi-x12", "restart: {backward: 10, forward: 1000}, max_gap: 1000"),
    messages((4711, 1), (9000, 5 * HOUR), (4712, 10 * HOUR), (1, 11 * HOUR), (2, 12 * HOUR)),
)
def test_a_partner_restarts_a_counter_that_wraps(seen):
    assert by_epoch(seen) == [(1, 4711), (1, 4712), (2, 1), (2, 2)]
    assert seen.reasons("bypass") == {"s-9000": "too_far_ahead"}


def counted(*arrivals):
    """Messages by number and second. Each has an id of its own, even if its number repeats."""
    return [message(number, second, message_id=f"at-{second}") for number, second in arrivals]


def as_sent(seen):
    """The epoch and the sender's number of each released message, in order of release."""
    return [(epoch, int(key)) for _, epoch, key in seen.rows("released", "release_position, epoch, sort_key")]


@Scenario(ruleset("restarts", "restart: {backward: 10}"), counted((1, 1), (50, 2), (1, 60), (2, 61)))
def test_a_meter_restarts_without_a_pause(seen):
    assert as_sent(seen) == [(1, 1), (1, 50), (2, 1), (2, 2)]


@Scenario(
    ruleset(
        "restarts",
        "restart: {backward: 100, forward: 20000}, max_gap: 20000",
        without=["expire_after", "reopen"],
    ),
    counted(
        (1, 1), (40000, 2), (500, HOUR), (1, 2 * HOUR), (2, 3 * HOUR), (30000, 4 * HOUR), (30001, 5 * HOUR)
    ),
)
def test_a_meter_with_long_pauses_restarts_at_a_lower_or_a_higher_number(seen):
    assert as_sent(seen) == [(1, 1), (1, 500), (2, 1), (2, 2), (3, 30000), (3, 30001)]
    assert seen.reasons("bypass") == {"at-2": "too_far_ahead"}


def twice(*arrivals):
    """Two copies of each message. The id has the sender's time."""
    return [
        message(number, sent + lag, message_id=f"{number}/{sent}")
        for number, sent in arrivals
        for lag in (0, 0.1)
    ]


@Scenario(
    ruleset("restarts", "restart: {backward: 10}, unique_ids: 1h"), twice((1, 1), (50, 2), (1, 60), (2, 61))
)
def test_a_meter_that_sends_copies_restarts(seen):
    assert as_sent(seen) == [(1, 1), (1, 50), (2, 1), (2, 2)]


@Scenario(
    ruleset("lorawan", "restart: {backward: 100, forward: 20000, silence: 2h}"),
    counted((7, 1), (8, HOUR), (0, 4 * HOUR), (500, 5 * HOUR), (0, 5.5 * HOUR), (1, 6 * HOUR)),
)
def test_a_pause_or_a_jump_back_reveals_a_session(seen):
    assert as_sent(seen) == [(1, 7), (1, 8), (2, 0), (2, 500), (3, 0), (3, 1)]


@Scenario(
    ruleset("lorawan", without=["wrap_at"]),
    counted((65535, 1), (65536, 900), (0, 1800), (1, 2700)),
)
def test_a_frame_counter_of_32_bits_does_not_wrap(seen):
    assert as_sent(seen) == [(1, 65535), (1, 65536), (2, 0), (2, 1)]


@Scenario(ruleset("mavlink", "restart: {silence: 2s}"), counted((10, 1), (200, 4), (201, 4.1), (0, 9)))
def test_a_pause_reveals_an_outage_and_a_restart_of_a_vehicle(seen):
    assert as_sent(seen) == [(1, 10), (2, 200), (2, 201), (3, 0)]


@Scenario(
    ruleset("mavlink", "restart: {forward: 250, backward: 5}"),
    counted((10, 1), (200, 4), (0, 9), (3, 10), (0, 14), (1, 15)),
)
def test_a_jump_of_a_vehicle_is_a_gap_unless_it_goes_back_by_little(seen):
    assert as_sent(seen) == [(1, 10), (1, 200), (1, 0), (1, 3)]
    assert seen.reasons("bypass") == {"at-14": "duplicate", "at-15": "late"}


@Scenario(
    ruleset("mavlink", "restart: {forward: 50, backward: 5}, max_gap: 50"),
    counted((10, 1), (90, 2), (11, 3), (200, 3.5), (100, 4), (101, 4.1)),
)
def test_a_jump_of_a_vehicle_counts_only_with_its_successor(seen):
    assert as_sent(seen) == [(1, 10), (1, 11), (2, 100), (2, 101)]
    assert seen.reasons("bypass") == {"at-2": "too_far_ahead", "at-3.5": "late"}


@Scenario(
    ruleset("redundant-feeds", "restart: {backward: 1000, forward: 1000}"),
    twice((1, 1), (1000, 2), (1002, 3), (1, 7), (2, 8)),
)
def test_a_standby_starts_again_at_1_on_both_lines(seen):
    assert as_sent(seen) == [(1, 1), (1, 1000), (1, 1002), (2, 1), (2, 2)]
    assert seen.rows("bypass", "reason") == 5 * [("duplicate",)]


@Scenario(
    ruleset("protobuf", "reopen: true, reopen_after: 30s"),
    [*counted((0, 1)), message(1, 2, is_last=True), *counted((1, 3), (1, 60), (0, 61))],
)
def test_a_device_sends_a_second_series(seen):
    assert as_sent(seen) == [(1, 0), (1, 1), (2, 0), (2, 1)]
    assert seen.reasons("bypass") == {"at-3": "duplicate"}


@Scenario(ruleset("restarts"), [message(1, 1, is_last=True), *counted((1, 2), (2, 3))])
def test_a_last_reading_ends_an_epoch_without_a_pause(seen):
    assert as_sent(seen) == [(1, 1), (2, 1), (2, 2)]


def updates(*arrivals):
    """Updates of OKX by previous id, id and second. The first is a snapshot."""
    return [
        message(number, second, properties={"restarts": "true"} if before < 0 else {"previous": str(before)})
        for before, number, second in arrivals
    ]


@Scenario(ruleset("okx"), updates((-1, 5_000_000, 1), (4, 9, 2), (9, 16, 3)))
def test_a_book_restarts_although_the_declaration_is_lost(seen):
    assert as_sent(seen) == [(1, 5_000_000), (2, 9), (2, 16)]


@Scenario(
    ruleset("order-books", "restart: {backward: 1000000}"),
    [
        message(first, second, properties={"last": str(first + 2)})
        for first, second in [(5_000_000, 1), (1, 2), (4, 3)]
    ],
)
def test_an_exchange_starts_its_ranges_again(seen):
    assert as_sent(seen) == [(1, 5_000_000), (2, 1), (2, 4)]


@Scenario(ruleset("cloudevents", "key_type: string"), messages(("b", 1), ("a", 2)))
def test_a_sequence_of_texts_is_sorted(seen):
    assert seen.released(column="sort_key") == [("a", 61), ("b", 61)]


@Scenario(ruleset("order-books", without=["span_to"], about="one by one"), messages((7, 1), (9, 2), (8, 2.1)))
def test_a_book_is_numbered_one_by_one(seen):
    assert seen.released() == [(7, 1.2), (8, 2.1), (9, 2.1)]


@Scenario(
    ruleset("edi-edifact", "key_type: string", without=["start"]),
    messages(("R2601050909", 1), ("R2601050905", 60)),
)
def test_references_with_a_date_and_time_are_sorted(seen):
    assert seen.released(column="sort_key") == [("2601050905", 4 * HOUR + 1), ("2601050909", 4 * HOUR + 1)]


RUNNING = ("cloudevents", "protobuf", "edi-edifact", "kafka", "restarts")


@Scenario(
    {page: ruleset(page, "start: auto")["r"] for page in RUNNING},
    [one for page in RUNNING for one in messages((501, 1), (500, 2), sequence=page, ruleset=page)],
)
def test_a_running_feed_has_no_gap_below_its_start(seen):
    for page in RUNNING:
        assert [number for number, _ in seen.released(page)] == [500, 501]
    assert seen.rows("missing_ranges", "range_start") == []


@Scenario(ruleset("rtp"), counted((65535, 1), (0, 1.02), (9000, 2), (1, 2.02), (30000, 3), (30001, 3.02)))
def test_an_rtp_stream_wraps_ignores_a_stray_packet_and_restarts(seen):
    assert as_sent(seen) == [(1, 65535), (1, 0), (1, 1), (2, 30000), (2, 30001)]
    assert seen.reasons("bypass") == {"at-2": "too_far_ahead"}
