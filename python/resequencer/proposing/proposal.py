"""Puts the choices together, each with its reason."""

import re
from pathlib import Path

from resequencer.proposing.arrival import arrival_of, time_expression
from resequencer.proposing.bucket import bucket_listing
from resequencer.proposing.contents import add_body, message_id_of
from resequencer.proposing.fields import MOST, Field, fields_of
from resequencer.proposing.formats import FORMATS, format_of, member_filter
from resequencer.proposing.listing import Listing, explaining_unread_files, listing_of
from resequencer.proposing.model import Proposal, ProposalError, noted
from resequencer.proposing.numbering import COUNTER_SIZE, Numbering, numbering_of
from resequencer.proposing.protocols import MESSAGE_LOGS, with_recipe, without_event_logs
from resequencer.proposing.quoting import literal_glob, sql_name
from resequencer.proposing.sampling import MAX_FILES, Sample, sample_of
from resequencer.proposing.start import start_of
from resequencer.reading.content import StorageError
from resequencer.reading.model import PROTOCOLS


def propose(
    path: Path | str,
    *,
    sequence: str | None = None,
    number: str | None = None,
    arrived_at: str | None = None,
    format: str | None = None,
) -> Proposal:
    """Return settings for a folder or file. An empty `sequence` or `arrived_at` means that there is none.

    Raises:
        ProposalError: the files cannot be read, or a field is wrong or cannot be identified.
    """
    if format not in (None, *FORMATS):
        raise ProposalError(f"--format must be one of {', '.join(FORMATS)}.")
    in_bucket = re.match(r"s3a?:/(/.*)", str(path))
    try:
        root = Path(in_bucket[1]) if in_bucket else _absolute(Path(path).expanduser())
        listing = bucket_listing(root) if in_bucket else listing_of(root)
        if format and (format == "delta") != bool(listing.table):
            raise ProposalError(
                f"{path} is {'a' if listing.table else 'not a'} Delta table. Remove --format."
            )
        with explaining_unread_files(listing):
            proposal, sample = _sampled(listing, "s3a:/" if in_bucket else "", root, format)
            return _with_fields(proposal, sample, sequence, number, arrived_at)
    except (OSError, StorageError) as error:
        raise ProposalError(f"{path} cannot be read: {error}") from error


def _with_fields(
    proposal: Proposal, sample: Sample, sequence: str | None, number: str | None, arrived_at: str | None
) -> Proposal:
    if proposal.landing["format"] in PROTOCOLS:
        return with_recipe(proposal, sample, has_flags=(sequence, number, arrived_at) != (None, None, None))
    fields, count = fields_of(sample.records), len(sample.records)
    problems: list[str] = []
    with noted(problems):
        numbering = numbering_of(fields, count, sequence, number)
    with noted(problems):
        arrival = arrival_of(fields, count, arrived_at)
    if problems:
        raise ProposalError(*problems)
    _add_numbering(proposal, numbering, is_whole=not sample.is_cut)
    if lacking := count - len(numbering.number.numbers):
        proposal.reasons.append(
            f"{_counted(lacking, 'record')} would fail without a number in {numbering.number}."
        )
    _add_arrival(proposal, arrival)
    if identifier := message_id_of(fields, numbering):
        _map(proposal, "message_id", identifier)
        proposal.reasons.append(f"The message id is {identifier}.")
    else:
        proposal.reasons.append("Message ids are generated, since no field clearly is one.")
    add_body(proposal, sample, fields, numbering, arrival)
    return proposal


def _absolute(path: Path) -> Path:
    """A link such as `current` stays in the path, so that runs follow it when it moves."""
    return path.resolve() if path.name in ("", "..") else path.parent.resolve() / path.name


def _sampled(listing: Listing, scheme: str, path: Path, format: str | None) -> tuple[Proposal, Sample]:
    logs = without_event_logs(listing.files)
    files = (logs or listing.files)[:MAX_FILES]
    members = member_filter(files[0])
    options = {"memberglobfilter": members} if members else {}
    format = "delta" if listing.table else format or format_of(files, options)
    proposal = Proposal({"format": format, "path": scheme + literal_glob(path)})
    say = proposal.reasons.append
    if listing.is_recursive:
        proposal.landing["options"] = {"recursiveFileLookup": True}
        say("Subfolders are read, since all files are in them.")
    if members:
        proposal.landing.setdefault("options", {})["memberGlobFilter"] = members
        say(f"Only the members {members} of archives are read.")
    if logs:
        proposal.landing.setdefault("options", {})["pathGlobFilter"] = MESSAGE_LOGS
        say("QuickFIX's event logs and store files are not read.")
    if listing.has_unread:
        say("Files in subfolders are not read, unless you set the option recursiveFileLookup.")
    sample = sample_of(files, format, path, options)
    if listing.table:
        names = listing.table.names
        sample.records = [
            {names.get(name, name): value for name, value in row.items()} for row in sample.records
        ]
    sample.is_cut |= len(files) < len(listing.files)
    size = f"{_counted(len(sample.records), 'record')} from {_counted(len(files), 'file')}"
    say(f"The format is {format}, and the sample has {size}.")
    if sample.faults:
        say(f"{len(sample.faults):,} of the records or whole files could not be read ({sample.faults[0]}).")
    return proposal, sample


def _add_numbering(proposal: Proposal, numbering: Numbering, is_whole: bool) -> None:
    say = proposal.reasons.append
    if numbering.sequence:
        _map(proposal, "sequence_id", numbering.sequence)
        say(f"The sequence is {numbering.sequence}, which has {_counted(len(numbering.starts), 'value')}.")
    else:
        proposal.ruleset["group_by"] = ""
        say("All messages are one sequence.")
    _map(proposal, "sequence_number", numbering.number)
    say(f"The number is {numbering.number}: within a sequence, {numbering.dense:.0%} of its steps are 1.")
    if numbering.unique < MOST:
        say(f"Check these fields, because {1 - numbering.unique:.0%} of the records would be duplicates.")
    if numbering.wraps:
        proposal.ruleset["wrap_at"] = COUNTER_SIZE
        say(f"The number wraps: 0 follows {COUNTER_SIZE - 1}.")
        say("If a sender can restart its counter, see the package's page docs/recipes/rtp.md.")
    start, reason = start_of(numbering.starts, is_whole)
    proposal.ruleset.update(start)
    say(reason)


def _add_arrival(proposal: Proposal, field: Field | None) -> None:
    if field is None:
        proposal.columns["arrived_at"] = "_file_modified_at"
        proposal.reasons.append("Without a time field, the time of arrival is the file's modification time.")
    elif field.pattern:
        proposal.columns["arrived_at"] = time_expression(field)
        proposal.reasons.append(f"The time of arrival is {field}, written as {field.pattern}, in UTC.")
    elif field.unit in ("text", None):
        _map(proposal, "arrived_at", field)
        proposal.reasons.append(f"The time of arrival is {field}, in UTC unless it has a zone.")
    else:
        proposal.columns["arrived_at"] = time_expression(field)
        proposal.reasons.append(f"The time of arrival is {field}, in {field.unit} since 1970.")


def _map(proposal: Proposal, column: str, field: Field) -> None:
    """Map a column, unless a run finds its field by name."""
    is_text = proposal.landing["format"] in ("json", "csv")
    if str(field) != column and not (is_text and field.canonical == column):
        proposal.columns[column] = sql_name(*field.path)


def _counted(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"
