"""Proposes the settings of the recipes for HL7 and FIX. Their fields need no guessing."""

import re
from collections.abc import Sequence
from dataclasses import replace
from fnmatch import fnmatch
from typing import Any

from resequencer.proposing.model import Proposal, ProposalError
from resequencer.proposing.sampling import Sample
from resequencer.reading.content import File

MESSAGE_LOGS = "*.messages*"
_EVENT_LOG_OR_STORE = re.compile(r"[.](event|(body|header|session|\w*seqnums)$)")
_COLUMNS = {
    "hl7": {
        "message_id": "{{ hl7('MSH-10') }}",
        "sequence_id": "concat_ws('/', {{ hl7('MSH-3') }}, {{ hl7('MSH-4') }})",
        "sequence_number": "{{ hl7('MSH-13') }}",
        "arrived_at": "coalesce(to_timestamp(regexp_substr(_raw_file, '[0-9]{8}T[0-9]{6}Z'),"
        " \"yyyyMMdd'T'HHmmssX\"), _file_modified_at)",
        "message_type": "{{ hl7('MSH-9') }}",
        "properties": "map('created_at', {{ hl7('MSH-7') }})",
        "body": "value",
    },
    "fix": {
        "message_id": "concat_ws('/', {{ fix(49) }}, {{ fix(56) }}, {{ fix(34) }}, {{ fix(52) }})",
        "sequence_id": "concat_ws('>', {{ fix(49) }}, {{ fix(56) }})",
        "sequence_number": "{{ fix(34) }}",
        "arrived_at": "coalesce(regexp_substr(value, '^[0-9]{8}-[0-9:.]*[0-9]'), {{ fix(52) }})",
        "message_type": "{{ fix(35) }}",
        "properties": "map('to', if({{ fix(35) }} = '4', string(bigint({{ fix(36) }}) - 1), {{ fix(34) }}),"
        " 'reset', {{ fix(141) }})",
        "body": "substr(value, instr(value, '8=FIX'))",
    },
}
_AUTO = {"start": "auto", "bake_time": "5m"}
_RULESETS: dict[str, list[dict[str, Any]]] = {
    "hl7": [
        {"name": "numbered", "match": {"properties": [{"sequence_number": "^[1-9]"}]}, **_AUTO},
        {"name": "by_time", "key": "##created_at##", "key_type": "time", "bake_time": "5m"},
    ],
    "fix": [{"name": "fix", "span_to": "##to##", **_AUTO, "restart": {"declared_by": "reset"}}],
}
_REASONS = {
    "hl7": [
        "The sequence is the sender (MSH-3 and MSH-4).",
        "Messages are ordered by MSH-13 if they have it. Others are ordered by MSH-7, which shows no gaps.",
        "The time of arrival is the time in the file's name, or else its modification time.",
    ],
    "fix": [
        "The sequence is the session's direction (49 and 56), and the number is MsgSeqNum (34).",
        "A gap fill covers its numbers, and a Logon with 141=Y restarts the sequence.",
        "The time of arrival is the log's time, or else SendingTime (52).",
    ],
}


def with_recipe(proposal: Proposal, sample: Sample, has_flags: bool) -> Proposal:
    """Return the proposal with the columns and rulesets of its format's recipe."""
    format = proposal.landing["format"]
    if has_flags:
        raise ProposalError(
            f"The format {format} takes its fields from its recipe. Remove the flags."
            " To use other fields, edit resequencer__columns in dbt_project.yml afterwards."
        )
    if format == "fix":
        proposal = _with_checksums(proposal, sample)
    reasons = [
        *proposal.reasons,
        *_REASONS[format],
        "The first messages wait for the bake time, so they are released only after later ones arrive.",
        "A gap that lasts longer than the bake time is skipped.",
        f"The package's page docs/recipes/{format}.md explains these settings.",
    ]
    return replace(proposal, columns=_COLUMNS[format], rulesets=_RULESETS[format], reasons=reasons)


def _with_checksums(proposal: Proposal, sample: Sample) -> Proposal:
    """A masked log has wrong checksums in its sound messages, which must not become failures."""
    if 2 * sample.wrong_checksums <= len(sample.records):
        return proposal
    reason = (
        f"{sample.wrong_checksums} of {len(sample.records)} messages have a wrong checksum (10),"
        " so the log seems masked or edited, and checksums are not checked."
    )
    options = proposal.landing.get("options", {}) | {"verifyChecksum": False}
    return replace(
        proposal, landing=proposal.landing | {"options": options}, reasons=[*proposal.reasons, reason]
    )


def without_event_logs(files: Sequence[File]) -> list[File]:
    """Return the message logs of a QuickFIX folder that also has event logs or its store, or else nothing."""
    logs = [file for file in files if fnmatch(file.path.name, MESSAGE_LOGS)]
    others = [file for file in files if not fnmatch(file.path.name, MESSAGE_LOGS)]
    return logs if others and all(_EVENT_LOG_OR_STORE.search(file.path.name) for file in others) else []
