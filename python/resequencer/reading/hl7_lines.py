"""The lines of an HL7 file: which are segments, which are a log's, and where a header begins a message."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from resequencer.reading.lines import lines_of

FRAME_START, FRAME_END = "\x0b", "\x1c"
_BREAK = re.compile(r"(\r\n?|[\n\x0b\x1c])")
_GLUED_HEADER = re.compile(r"(?<=[^\ufeff])MSH\|\^~\\&#?\|")
# The standard's names have three capitals or digits. Hand-written files may indent them.
_NAME = re.compile(r"[\s\ufeff]*+([A-Z][A-Z0-9]{2})")
# Only a known name is a segment without fields, because a log has such lines as ACK.
# These are the names of HL7 2.1 to 2.8.2, apart from the headers and trailers.
_EMPTY_SEGMENT = re.compile(
    r"Z..|..\d"
    r"|ABS|ACC|ADD|ADJ|AFF|AIG|AIL|AIP|AIS|APR|ARQ|ARV|AUT|BLC|BLG|BPO|BPX|BTX|BUI|CDM|CDO|CER|CNS|CON|CSP"
    r"|CSR|CSS|CTD|CTI|DMI|DON|DPS|DRG|DSC|DSP|ECD|ECR|EDU|EQL|EQP|EQU|ERQ|ERR|EVN|FAC|GOL|IAM|IAR|IIM|ILT"
    r"|INV|IPC|IPR|ISD|ITM|IVC|IVT|LAN|LCC|LCH|LDP|LOC|LRL|MCP|MFA|MFE|MFI|MRG|MSA|NCK|NDS|NPU|NSC|NST|NTE"
    r"|OBR|OBX|ODS|ODT|OMC|ORC|ORG|ORO|OVR|PAC|PCE|PCR|PDA|PDC|PEO|PES|PID|PKG|PMT|PRA|PRB|PRC|PRD|PRT|PSG"
    r"|PSH|PSL|PSS|PTH|PYE|QAK|QID|QPD|QRD|QRF|QRI|RCP|RDF|RDT|REL|RFI|RGS|RMI|ROL|RQD|RXA|RXC|RXD|RXE|RXG"
    r"|RXO|RXR|RXV|SAC|SCD|SCH|SCP|SDD|SFT|SGH|SGT|SHP|SID|SLT|SPM|SPR|STF|STZ|TCC|TCD|TXA|UAC|URD|URS|VAR"
    r"|VND|VTQ"
)
_NEVER_SECOND = ("MSH", "FHS", "BHS", "BTS", "FTS", "ERR")
_DATE, _TIME = r"\d{1,4}[-/.]\d\d?[-/.]\d{1,4}", r"\d\d:\d\d"
_LEVEL = "(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)"
_LOG_STAMP = re.compile(
    rf"\[?(?:{_DATE}[ T]{_TIME}:\d\d"
    rf"|[\W\d]{{0,12}}{_TIME}[\W\d]{{1,20}}{_LEVEL}\b|{_LEVEL}[\W\d]{{1,20}}{_TIME})"
)
_TEXT_TYPES = ("TX", "FT", "ST", "CF", "ED")
_MOST_BLANK_LINES = 100


class Line(NamedTuple):
    """A line and its end. It has none at the end of the file, or before a message on the same line."""

    text: str
    end: str
    precedes_header: bool = False

    def is_segment(self, separator: str) -> bool:
        """Whether it begins with a segment's name."""
        name = _NAME.match(self.text)
        if not name:
            return False
        rest = self.text[name.end() : name.end() + 1]
        return rest == separator if rest else bool(_EMPTY_SEGMENT.fullmatch(name[1]))

    def is_logged(self) -> bool:
        """Whether it has a log's stamp, or introduces a message as in `Received: MSH|`."""
        return bool(_LOG_STAMP.match(self.text)) or (self.precedes_header and self.text.endswith(": "))

    def ends_in_note(self, separator: str) -> bool:
        """Whether its last field is free text: NTE-3, or OBX-5 of a text type."""
        if not self.text.startswith(("NTE", "OBX")):
            return False
        fields = self.text.split(separator, 6)
        return len(fields) == 4 if fields[0] == "NTE" else len(fields) == 6 and fields[2] in _TEXT_TYPES


def hl7_lines(chunks: Iterable[str], limit: int) -> Iterator[Line]:
    """Yield the lines. A header within a line begins a new one if a segment follows. Else it is quoted."""
    held: list[Line] = []
    at = 0
    for _, text, end in lines_of(chunks, limit, _BREAK):
        line = Line(text, end)
        if held:
            is_ended = held[-1].end == FRAME_END
            if not is_ended and not text.strip() and len(held) < _MOST_BLANK_LINES:
                held.append(line)
                continue
            if not is_ended and _may_follow_header(line):
                first = held[0]
                held[:1] = Line(first.text[:at], "", precedes_header=True), Line(first.text[at:], first.end)
            yield from held
            held = []
        at = max((one.start() for one in _GLUED_HEADER.finditer(text)), default=0) if "MSH|" in text else 0
        if at:
            held = [line]
        else:
            yield line
    yield from held


def _may_follow_header(line: Line) -> bool:
    is_segment = line.is_segment("|") or re.match(r"\w{3,4}\|", line.text)
    return bool(is_segment) and not line.text.lstrip("\ufeff").startswith(_NEVER_SECOND)
