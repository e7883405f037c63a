"""The formats hl7 and fix: whole messages, whatever the encoding and however a file grows."""

import random
import re
import tracemalloc

import pytest
from tests.reading.files import damaged, settings_of, taken
from tests.support.manual import read
from tests.support.senders import captured_files

from resequencer.reading.content import File
from resequencer.reading.records import records_of

HL7, FIX = settings_of("hl7"), settings_of("fix")


def hl7(name, character_set=""):
    return f"MSH|^~\\&|A|B|||20260101120000||ADT^A01|1|P|2.5||||||{character_set}\rPID|||1||{name}"


def frame(message, encoding="utf-8"):
    return b"\x0b" + message.encode(encoding) + b"\r\x1c\r"


def fix(text):
    return f"8=FIX.4.4|9=9|35=8|34=1|{text}|10=001|".replace("|", "\x01")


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
    assert texts(fix("58=€").encode("cp1252"), settings_of("fix", {"encoding": "cp1252"})) == [fix("58=€")]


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
