"""The formats hl7 and fix: whole messages, whatever the encoding and however a file grows."""

import random
import re
import time
import timeit
import tracemalloc

import pytest
from tests.reading.files import damaged, file_of, settings_of, taken
from tests.support.manual import read
from tests.support.senders import captured_files

from resequencer.reading.content import File
from resequencer.reading.fix_records import fix_records
from resequencer.reading.records import records_of
from resequencer.reading.survey import State

HL7, VERIFIED = settings_of("hl7"), settings_of("fix")
# Most messages of these tests are edited, as in a masked log.
FIX = settings_of("fix", {"verifychecksum": "false"})
OTHER_LINE, UNFINISHED, GARBLED = (
    "the line is no HL7 segment",
    "the message is unfinished",
    "the message is garbled",
)


def hl7(name, character_set=""):
    return f"MSH|^~\\&|A|B|||20260101120000||ADT^A01|1|P|2.5||||||{character_set}\rPID|||1||{name}"


def frame(message, encoding="utf-8"):
    return b"\x0b" + message.encode(encoding) + b"\r\x1c\r"


def fix(text):
    return f"8=FIX.4.4|9=9|35=8|34=1|{text}|10=001|".replace("|", "\x01")


def valid_fix(fields, encoding="utf-8"):
    """A FIX message with the right BodyLength and CheckSum."""
    body = f"35=8|34=1|{fields}|".replace("|", "\x01")
    message = f"8=FIX.4.4\x019={len(body.encode(encoding))}\x01{body}"
    return f"{message}10={sum(message.encode(encoding)) % 256:03}\x01"


def data(tag, value):
    """A data field, after the field that has its length."""
    return f"{tag - 1}={len(value.encode())}|{tag}={value}"


def texts(content, settings, **more):
    """Each record's text, or the start of its fault."""
    return [
        one.fault.partition(",")[0] if one.fault else one.text for one in taken(content, settings, **more)[1]
    ]


@pytest.mark.parametrize(("kind", "ending"), [("hl7", b"\x1c"), ("fix", b"\x0110=")])
def test_a_capture_that_grows_gives_each_message_whole_and_once(kind, ending):
    draw, settings = random.Random(kind), settings_of(kind)
    for content in captured_files(kind).values():
        whole = taken(content, settings)[1]
        assert len(whole) == content.count(ending)
        assert not any(one.fault for one in whole)
        state, found = None, []
        for cut in [*sorted(draw.sample(range(1, len(content)), 12)), len(content)]:
            plan, records = taken(content[:cut], settings, state)
            state, found = plan.state, found + records
        assert [one.text for one in found] == [one.text for one in whole]


@pytest.mark.parametrize(
    ("settings", "first", "second"),
    [
        (HL7, frame(hl7("Ä")), frame(hl7("Ö"))),
        (FIX, f"{fix('58=ä')}\n".encode(), f"1 : {fix('58=ö')}".encode()),
    ],
)
def test_a_message_that_is_cut_at_any_byte_waits_and_then_fails(settings, first, second):
    whole = texts(first + second, settings)
    for cut in range(2, len(second.rstrip(b"\r"))):
        plan, records = taken(first + second[:cut], settings)
        assert ([one.text for one in records], plan.state.waits) == (whole[:1], True)
        assert texts(first + second, settings, before=plan.state) == whole[1:]
        (failure,) = taken(first + second[:cut], settings, plan.state, may_wait=False)[1]
        assert not failure.is_readable


def test_a_message_that_a_crash_has_cut_fails_alone():
    assert texts(frame(hl7("TRIAL"))[:-5] + frame(hl7("B")), HL7) == ["the message is unfinished", hl7("B")]
    assert texts(fix("58=a")[:-9] + fix("58=b"), FIX) == ["the message is unfinished", fix("58=b")]


def test_each_hl7_message_has_its_own_encoding():
    sent = [
        (hl7("PRÜFER", "8859/1"), "latin-1"), (hl7("PRÜFER", "UNICODE UTF-8"), "utf-8"), (hl7("Тест", "8859/5"), "iso8859-5"),
        (hl7("試験", "~ISO IR87"), "iso2022_jp"), (hl7("PRÜFER", "8859/1"), "utf-8"), (hl7("PRÜFER"), "utf-8"), (hl7("5 €", "8859/1"), "cp1252"),
    ]  # fmt: skip
    wrong = frame(hl7("Ü", "UNICODE UTF-8"), "latin-1") + frame(hl7("€"), "cp1252")
    content = wrong + b"".join(frame(*one) for one in sent)
    faults = ["the message is not utf-8 text", "the message is not UTF-8 text"]
    assert texts(content, HL7) == faults + [text for text, _ in sent]
    assert "`options: {encoding: windows-1252}`" in read("docs/recipes/hl7.md")
    with_option = settings_of("hl7", {"encoding": "windows-1252"})
    assert texts(content, with_option) == [faults[0], hl7("€"), *(text for text, _ in sent)]


@pytest.mark.parametrize("line_end", ["\r", "\n", "\r\n"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_an_hl7_batch_loses_only_its_envelope(line_end, encoding):
    messages = [hl7(name).replace("\r", line_end) for name in ("Ä", "a\x0bb")]
    lines = ["note", "FHS|^~\\&", "BHS|^~\\&", messages[0], "", messages[1], "BTS|2", "FTS|1"]
    assert texts(line_end.join(lines).encode(encoding), HL7) == ["the text is no HL7 message", *messages]
    assert texts(line_end.join(lines[1:6]).encode(encoding), HL7) == messages[:1]


def test_a_line_of_a_note_does_not_end_an_hl7_message():
    note = hl7("a\nMSH-2: lost\nFHS: 140 bpm\nFTS: negative")
    assert texts(frame(note), HL7) == [note]


def test_joined_hl7_files_give_their_messages():
    assert texts(hl7("A") + hl7("B"), HL7) == [hl7("A"), hl7("B")]


@pytest.mark.parametrize(("segment_end", "line_end"), [("\r", "\r"), ("\r", "\n"), ("\r", "\r\n"), ("\n", "\n"), ("\r\n", "\r\n")])  # fmt: skip
def test_a_log_line_stays_out_of_a_plain_hl7_message(segment_end, line_end):
    first, second = (hl7(name).replace("\r", segment_end) for name in "AB")
    content = line_end.join([first, "09:00 | INFO | ACK sent", "", f"Received: {second}", "Closed", ""])
    plan, records = taken(content, HL7)
    assert [(one.text, one.line, one.is_readable) for one in records] == [
        (first, 1, True), ("09:00 | INFO | ACK sent", 3, False), ("Received: ", 5, False), (second, 5, True), ("Closed", 7, False),
    ]  # fmt: skip
    assert texts(f"{content}Opened{line_end}{first}{line_end}", HL7, before=plan.state) == [OTHER_LINE, first]


@pytest.mark.parametrize(
    "message",
    [
        hl7("a\nb\n\nc"),
        hl7("a\r\nb"),
        hl7("a\rb\rPV1"),
        hl7("a\nb|||F").replace("\r", "\n"),
        hl7("a\r  PV1|1"),
    ],
)
def test_a_field_with_a_line_break_stays_in_a_plain_hl7_message(message):
    assert texts(f"{message}\r{message}\r", HL7) == [message, message]


@pytest.mark.parametrize("line_end", ["\r", "\n", "\r\n"])
def test_hapi_s_messages_are_the_same_without_frames_and_between_log_lines(line_end):
    framed = [one.text for one in taken(b"".join(captured_files("hl7").values()), HL7)[1]]
    messages = [one.replace("\r", line_end) for one in framed if one.isascii()]
    assert any(one.endswith("|one\ntwo") for one in messages)
    assert texts(line_end.join([*messages, ""]), HL7) == messages
    logged = "".join(f"{one}{line_end}2026-01-05 09:00:00 ACK sent{line_end}" for one in messages)
    assert texts(logged, HL7) == [text for one in messages for text in (one, OTHER_LINE)]


@pytest.mark.parametrize("line_end", ["\r", "\n", "\r\n"])
@pytest.mark.parametrize(
    "last",
    [
        "OBX|1|TX|x||line one\rline two", "NTE|1||Patient seen\rCalled at 10:15:00 by nurse", "NTE|1||a\r10:15:00 called\rERROR in b",
        "PV1|1|I|Ward\r 3|x", "PV1|1|I|Ward\rEast\r 3|x", "Zpi|1|x", "ZPID|1|x", "PV1", "ROL",
    ],
)  # fmt: skip
def test_a_plain_hl7_message_keeps_its_last_lines(last, line_end):
    message = hl7(f"A\r{last}").replace("\r", line_end)
    content = line_end.join([message, message, "2026-01-05 09:00:00 sent a||b", message])
    assert texts(content, HL7) == [message, message, OTHER_LINE, message]


@pytest.mark.parametrize(
    "lines", [["ACK"], ["log line", "NAK"], ["2026-01-05 09:00:00 a", "ACK", "INFO x||y"]]
)
def test_a_growing_hl7_log_gives_each_message_once(lines):
    first, second = (hl7(name).replace("\r", "\n") for name in "AB")
    content, state, found = "", None, []
    for line in [first, *lines, second]:
        content += f"{line}\n"
        found += texts(content, HL7, before=state)
        state = taken(content, HL7, state)[0].state
    assert found == [first, *[OTHER_LINE] * len(lines), second]


def test_a_quoted_hl7_header_is_no_message():
    header = hl7("").partition("\r")[0]
    error = f"{header}\rMSA|AE|1|Cannot parse: {header}"
    for message in (error, f"{error}\rERR|1", hl7(f"A\rNTE|||{header}")):
        assert texts(frame(message) * 2, HL7) == texts(f"{message}\r" * 2, HL7) == [message, message]
    assert texts(f"{hl7('A')}\rERROR in {header}\n", HL7) == [hl7("A"), OTHER_LINE]


@pytest.mark.parametrize("first", [hl7("A|"), hl7("A "), hl7("A\rMSA|AA|1|Accepted ")])
@pytest.mark.parametrize("second", [hl7("B"), hl7("B").replace("\r", "\r\r"), hl7("B").replace("PID", "Zpi")])
def test_an_hl7_message_that_begins_within_a_line_is_not_lost(first, second):
    assert texts(first + second, HL7) == [first, second]
    assert texts(frame(first + second), HL7) == [UNFINISHED, second]


@pytest.mark.parametrize("header", ["FHS", "BHS"])
def test_the_last_message_of_a_batch_waits_for_the_trailer(header):
    batch = f"{header}|^~\\&\r{hl7('A')}\r"
    plan, records = taken(batch, HL7)
    assert (records, plan.state.waits) == ([], True)
    assert texts(f"{batch}OBX|1\rBTS|1\r", HL7, before=plan.state) == [hl7("A") + "\rOBX|1"]
    assert texts(batch, HL7, before=plan.state, may_wait=False) == [hl7("A")]


def test_a_fix_message_keeps_a_line_feed_an_umlaut_and_a_message_inside_it():
    sent = [f"20260101-12:00:00.1: {fix('58=a')}".replace("=a", "=a\nb"), fix("58=ü"), fix(f"212=9|213=<a>{fix('58=c')}</a>")]  # fmt: skip
    found = texts("\r\n".join([sent[0], "Logon sent", *sent[1:], ""]).encode("latin-1"), FIX)
    assert found.pop(1).startswith("the line has no FIX message")
    assert found == sent
    message = valid_fix("58=€", "cp1252")
    assert texts(message.encode("cp1252"), settings_of("fix", {"encoding": "cp1252"})) == [message]


INNER = valid_fix("58=ü")
ENCLOSING = [
    data(355, INNER), data(213, f"<a>\n{INNER}{INNER}</a>"), data(355, INNER[:30]), data(96, "\x0110=123\x01"), f"58={INNER[:-1]}",
]  # fmt: skip


@pytest.mark.parametrize("fields", ENCLOSING)
def test_body_length_keeps_a_header_or_trailer_inside_a_fix_message(fields):
    lines = [f"1 : {valid_fix(fields)}", valid_fix(fields), INNER]
    content = "\n".join(lines)
    assert texts(content, VERIFIED) == lines
    assert [(one.text, one.line) for one in fix_records(content, VERIFIED)] == [
        (one.text, one.line) for one in taken(content, VERIFIED)[1]
    ]


@pytest.mark.parametrize("fields", ENCLOSING[:3])
def test_a_fix_log_that_ends_inside_an_enclosing_message_waits(fields):
    lines = [INNER, valid_fix(fields), INNER]
    content = "\n".join(lines).encode()
    for cut in range(1, len(content)):
        plan, records = taken(content[:cut], FIX)
        assert [one.text for one in records] + texts(content, FIX, before=plan.state) == lines


TRUNCATED = valid_fix("38=900|39=0|58=" + "a" * 900)[:50]
CUT_IN_DATA = valid_fix(data(96, "a" * 900))[:50]
CUT_QUOTATION = valid_fix(data(96, "8=FIX.4.4\x019=99\x0135=0"))
LONG = valid_fix("58=" + "d" * 999)


@pytest.mark.parametrize("truncated", [TRUNCATED, valid_fix(f"{data(96, 'a' * 20)}|58={'a' * 900}")[:40]])
def test_a_truncated_fix_message_holds_back_no_others(truncated):
    content, state = f"{truncated}\n", None
    for added, expected in [
        (f"{INNER}\n{INNER}\n", [UNFINISHED, INNER, INNER]), (f"{INNER}\n8=FI", [INNER]), (f"{INNER[4:]}\n", [INNER]), (LONG, [LONG]),
    ]:  # fmt: skip
        content += added
        assert texts(content, FIX, before=state) == expected
        state = taken(content, FIX, state)[0].state
        assert state.waits == added.endswith("8=FI")


@pytest.mark.parametrize("fields", [f"58={INNER}", ENCLOSING[3]])
def test_a_fix_message_that_was_read_too_early_is_loaded_when_it_is_whole(fields):
    outer = valid_fix(f"{fields}|55=a")
    plan, _ = taken(outer[:-9], FIX)
    assert texts(outer + INNER, FIX, before=plan.state) == [outer, INNER]


def test_a_body_length_that_leads_to_a_later_trailer_by_chance_joins_no_messages():
    long = valid_fix("58=" + "x" * 200)
    masked, cut = long.replace("x", "", len(INNER.encode()) + 1), long[: -len(INNER.encode())]
    assert texts(f"{masked}\n{INNER}\n", FIX) == [masked, INNER]
    assert texts(cut + INNER, FIX) == [UNFINISHED, INNER]
    assert texts(f"{masked}\n", FIX) == [masked]
    assert texts(cut[:30] + INNER, FIX, may_wait=False) == [UNFINISHED, INNER]


def test_a_wrong_checksum_fails_unless_the_log_is_masked():
    garbled = INNER.replace("34=1", "34=2")
    assert texts(garbled + INNER, FIX) == [garbled, INNER]
    failure, resend = taken(garbled + INNER, VERIFIED)[1]
    assert (failure.text, failure.is_readable, resend.fault) == (garbled, False, None)
    assert failure.fault.startswith(f"{GARBLED}, because its checksum (10) is {INNER[-4:-1]} and")


@pytest.mark.parametrize("saved_as", ["latin-1", "utf-8", "utf-16"])
def test_a_checksum_is_of_the_bytes_that_were_sent(saved_as):
    message = valid_fix("58=ü", "latin-1")
    assert texts(message.encode(saved_as), VERIFIED) == [message]


def test_the_captures_and_the_recipe_have_right_checksums():
    example = re.sub("\n|␊", "", re.search("(?s)```text(.*?)```", read("docs/recipes/fix.md"))[1])
    for content in [*captured_files("fix").values(), example.replace("␁", "\x01")]:
        assert texts(content, VERIFIED) == texts(content, FIX)


LOGGED = hl7("A\nlog line\n").replace("\r", "\n")


@pytest.mark.parametrize(
    ("settings", "old", "counted", "added", "expected"),
    [
        # That release found three records: the start of the message, the message inside it, and the end.
        (FIX, f"{valid_fix(ENCLOSING[0])}\n", {"count": 3}, INNER, [INNER]),
        (FIX, f"{INNER}\n{CUT_QUOTATION}\n", {"count": 1, "waits": True}, "", [CUT_QUOTATION]),
        (FIX, f"{INNER}\n{CUT_QUOTATION}\n", {"count": 1, "open_records": [1]}, INNER, [CUT_QUOTATION, INNER]),
        (FIX, f"{INNER}\n{CUT_QUOTATION}\n1 : ", {"count": 1, "waits": True}, INNER, [CUT_QUOTATION, f"1 : {INNER}"]),
        (FIX, f"{INNER}\n8=FI", {"count": 1, "waits": True}, INNER[4:], [INNER]),
        (FIX, f"{TRUNCATED}\n{INNER}\n{INNER}\n", {"count": 3}, LONG, [LONG]),
        (FIX, f"{CUT_IN_DATA}\n{INNER}\n{INNER}\n", {"count": 3}, LONG, [LONG]),
        (HL7, LOGGED, {"open_records": [1]}, hl7("B"), [hl7("B")]),
        (HL7, f"{hl7('A')}\r{hl7('B')}", {"count": 1, "waits": True}, "C", [hl7("BC")]),
    ],
)  # fmt: skip
def test_a_file_that_release_0_7_0_has_counted_gives_each_message_once(
    settings, old, counted, added, expected
):
    state = State(len(old.encode()), file_of(old).checksum(), **counted)
    assert texts(old + added, settings, before=state, may_wait=False) == expected


@pytest.mark.parametrize(
    ("settings", "part"),
    [(HL7, "log\nPID|1\n"), (HL7, "log\n"), (FIX, "8=FIX.4.4|9=999999|"), (FIX, "|95=1|96=8=FIX.4.4|9=1|10=000|a")],
)  # fmt: skip
def test_time_does_not_grow_with_the_square_of_a_file(settings, part):
    def seconds(times):
        content = hl7("A\n") + (part.replace("|", "\x01") if settings is FIX else part) * times
        # timeit pauses the garbage collector, whose time depends on the tests that ran before.
        timer = timeit.Timer(lambda: taken(content, settings, may_wait=False), timer=time.thread_time)
        return min(timer.repeat(repeat=3, number=1))

    assert seconds(20_000) < 30 * seconds(2_000)


@pytest.mark.parametrize("kind", ["hl7", "fix"])
def test_damage_costs_only_the_messages_that_it_touches(kind):
    draw, settings = random.Random(kind), settings_of(kind)
    content = max(captured_files(kind).values(), key=len)
    sent = [one.text for one in taken(content, settings)[1]]
    for _ in range(50):
        middle = len(content) // 2
        found = texts(damaged(content[:middle], draw)[:middle] + content[middle:], settings, may_wait=False)
        assert found[-len(sent) // 3 :] == sent[-len(sent) // 3 :] or re.search("cannot be read", found[-1])


@pytest.mark.parametrize(("settings", "message"), [(HL7, frame(hl7("x" * 900))), (FIX, fix("58=" + "x" * 900).encode())])  # fmt: skip
def test_memory_does_not_grow_with_the_file(tmp_path, settings, message):
    size = (tmp_path / "a").write_bytes(message * 5_000)
    tracemalloc.start()
    count = sum(1 for _ in records_of(File((tmp_path / "a").as_uri(), size), settings))
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert (count, peak < size / 4) == (5_000, True)
