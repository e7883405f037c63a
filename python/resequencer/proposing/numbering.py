"""Chooses the sequence and its number together, because each is evidence for the other."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise, zip_longest

from resequencer.proposing.fields import MOST, Field, field_for, listed, undecided
from resequencer.proposing.model import ProposalError, noted
from resequencer.proposing.values import whole_number

_NUMBER_NAME = (
    "(?:seq|sequence|version|ver|revision|rev) ?(?:number|num|no|nr)?|offset|position|counter|f ?cnt"
    "|index|idx|step|part|^(?:number|num|no|nr|n)|(?:event|message|msg|part|line) (?:number|num|no|nr)"
)
_SEQUENCE_NAME = (
    "id|key|uuid|eui|ref|(?:sequence|stream|session|order|device|sensor|account|aggregate|partition|customer"
    "|user|group) ?(?:id|name|number|no)?"
)
_MAX_CANDIDATES = 20
_CLEAR_LEAD = 0.15
COUNTER_SIZE = 1 << 16
_NEAR_WRAP = 1000


@dataclass(frozen=True)
class Numbering:
    """How a field counts within the values of another. Without `sequence`, all records are one sequence."""

    sequence: Field | None
    number: Field
    starts: list[int]
    """The lowest number of each sequence."""
    unique: float
    """The share of the records that repeat no number of their sequence."""
    dense: float
    """The share of neighbouring numbers that differ by 1."""
    wraps: bool
    """The numbers have 16 bits, and a sequence passes from the highest ones to the lowest."""

    @property
    def names(self) -> int:
        """How many of the two names suggest their roles."""
        is_named = self.sequence is None or self.sequence.ends_in(_SEQUENCE_NAME)
        return is_named + self.number.ends_in(_NUMBER_NAME)

    @property
    def fit(self) -> float:
        """1 if every sequence counts up without a gap or a duplicate."""
        return self.unique * self.dense


def numbering_of(fields: Sequence[Field], count: int, sequence: str | None, number: str | None) -> Numbering:
    """Return the numbering of `count` records. Flags come first, then canonical names, then the values.

    Raises:
        ProposalError: it names each wrong flag, and each flag that is still needed.
    """
    problems: list[str] = []
    group = counter = None
    with noted(problems):
        group = None if sequence == "" else field_for("sequence_id", fields, sequence, "--sequence")
    with noted(problems):
        counter = _counter(fields, number, group)
    with noted(problems):
        numbering = _chosen(fields, count, group, counter, is_grouped=bool(group) or sequence == "")
    if problems:
        raise ProposalError(*problems)
    return numbering


def _counter(fields: Sequence[Field], number: str | None, group: Field | None) -> Field | None:
    counter = field_for("sequence_number", fields, number, "--number")
    if counter and not counter.numbers:
        example = next(text for text in counter.values.values() if whole_number(text) is None)
        raise ProposalError(f"{counter} has values like {example[:40]!r}, but --number needs whole numbers.")
    if counter and counter is group:
        raise ProposalError(f"--sequence and --number cannot both be {counter}.")
    return counter


def _chosen(
    fields: Sequence[Field], count: int, group: Field | None, counter: Field | None, is_grouped: bool
) -> Numbering:
    if counter and is_grouped:
        return _measured(group, counter)

    free = [one for one in fields if 2 * len(one.values) >= count and one not in (group, counter)]
    counters = [counter] if counter else _likeliest([one for one in free if one.numbers], _NUMBER_NAME)
    if not counters:
        raise ProposalError(f"No field has the whole numbers that --number needs. Fields: {listed(fields)}.")
    repeating = _likeliest([one for one in free if _repeats(one)], _SEQUENCE_NAME)
    groups: Sequence[Field | None] = [group] if is_grouped else repeating
    best = _best([_measured(one, other) for one in groups for other in counters if one is not other])
    if len(best) == 1 and (is_grouped or not _may_be_one_sequence(best[0])):
        return best[0]

    # The answer for one role can reopen the other, so both are asked for.
    if all(one.sequence and one.sequence.is_load for one in best):
        # The lines of a load fit perfectly, and would hide the fields that the user wants.
        best = []
    questions = []
    if not is_grouped:
        candidates = [one.sequence for one in best if one.sequence] or repeating or free
        flag = '--sequence FIELD, or --sequence "" for one sequence'
        questions.append(_question("identifies a sequence", candidates, flag))
    if not counter:
        questions.append(
            _question("numbers the messages", [one.number for one in best] or counters, "--number")
        )
    raise ProposalError(*questions)


def _question(what: str, candidates: Sequence[Field], flag: str) -> str:
    if len(set(candidates)) == 1:
        return f"Perhaps {candidates[0]} {what}, but the sample does not prove it. Give {flag}."
    return str(undecided(what, candidates, flag))


def _likeliest(fields: list[Field], name: str) -> list[Field]:
    return sorted(fields, key=lambda one: not one.ends_in(name))[:_MAX_CANDIDATES]


def _repeats(field: Field) -> bool:
    is_time = field.unit == "text" and not field.numbers
    return not is_time and len(set(field.values.values())) < len(field.values)


def _measured(sequence: Field | None, number: Field) -> Numbering:
    groups = defaultdict(list)
    for place, value in number.numbers.items():
        if sequence is None or place in sequence.values:
            groups[sequence.values[place] if sequence else ""].append(value)
    runs = [sorted(set(values)) for values in groups.values()]
    steps = [after - before for run in runs for before, after in pairwise(run)]
    unique = sum(map(len, runs)) / max(1, sum(map(len, groups.values())))
    # A few chance repeats of an almost unique field are no evidence.
    dense = steps.count(1) / max(1, len(steps), len(runs) / 4)
    wrapped = [_wrapped_start(run) for run in runs] if all(map(_has_16_bits, runs)) else []
    starts = [start or run[0] for run, start in zip_longest(runs, wrapped)]
    return Numbering(sequence, number, starts, unique, dense, any(wrapped))


def _has_16_bits(run: list[int]) -> bool:
    return run[0] >= 0 and run[-1] < COUNTER_SIZE


def _wrapped_start(run: list[int]) -> int | None:
    """The first number of a sequence that has both ends of the range, and lacks a wide middle part."""
    gap, start = max(((after - before, after) for before, after in pairwise(run)), default=(0, 0))
    return start if run[0] + COUNTER_SIZE - run[-1] < _NEAR_WRAP < gap else None


def _fits(pair: Numbering) -> bool:
    """Gaps are tolerated if the names fit. A sample of a large, shuffled file has many gaps."""
    if pair.names < 2:
        return pair.unique >= MOST and pair.dense >= 0.8
    return (pair.unique >= MOST and pair.dense >= 0.3) or (pair.unique >= 0.95 and pair.dense > 0)


def _best(pairs: list[Numbering]) -> list[Numbering]:
    """The pairs that fit about equally well. Names break a tie."""
    fitting = [one for one in pairs if _fits(one)]
    if not fitting:
        return []
    names, fit = max(one.names for one in fitting), max(one.fit for one in fitting)
    close = [one for one in fitting if one.fit > fit - _CLEAR_LEAD]
    # If the names and the values disagree, the user decides.
    return [one for one in close if one.names == names] or fitting


def _may_be_one_sequence(pair: Numbering) -> bool:
    if len(pair.starts) == 1:
        return pair.names < 2
    whole = _measured(None, pair.number)
    return whole.unique >= 0.95 * pair.unique and whole.dense >= pair.dense
