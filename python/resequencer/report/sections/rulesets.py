"""Choose the rulesets that get charts, and collect their sections."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from resequencer.report.advice import Act, Advised, in_force_ms
from resequencer.report.exhibits import Exhibit
from resequencer.report.sections.backtest import backtest_section
from resequencer.report.sections.lateness import lateness_section
from resequencer.report.sections.trade_off import choices_section, trade_off_section
from resequencer.report.tables import Origin, Tables

MOST_RULESETS = 50
"""The most rulesets with charts. Those to change come first, then those with the most messages."""


@dataclass(frozen=True)
class OfRuleset:
    """The sections of one ruleset."""

    name: str
    act: Advised | None
    exhibits: Sequence[Exhibit]


def ruleset_sections(
    tables: Tables, acts: Sequence[Advised], origin: Origin
) -> tuple[list[OfRuleset], list[str]]:
    """Return the rulesets that get charts, sorted by name, and the names of the rest."""
    about = [
        frame
        for frame in (tables.advice, tables.curve, tables.lateness, tables.backtest)
        if frame is not None
    ]
    names = sorted({str(ruleset) for frame in about for ruleset in frame["ruleset"]})
    by_name = {one.ruleset: one for one in acts}
    sizes: Mapping[str, float] = {}
    if tables.lateness is not None:
        sizes = tables.lateness.groupby("ruleset")["message_count"].sum().to_dict()
    first = sorted(
        names, key=lambda name: (name not in by_name or by_name[name].act is not Act.SET, -sizes.get(name, 0))
    )
    drawn = set(first[:MOST_RULESETS])
    return (
        [
            OfRuleset(name, by_name.get(name), _of_ruleset(tables, name, origin))
            for name in names
            if name in drawn
        ],
        [name for name in names if name not in drawn],
    )


def _of_ruleset(tables: Tables, ruleset: str, origin: Origin) -> list[Exhibit]:
    advice, curve, asked, late, tested = (
        None if frame is None else frame[frame["ruleset"] == ruleset]
        for frame in (tables.advice, tables.curve, tables.asked, tables.lateness, tables.backtest)
    )
    row = None if advice is None or not len(advice) else advice.iloc[0]
    settings = None if asked is None or not len(asked) else asked.iloc[0].to_dict()
    now_ms = in_force_ms(settings)
    of_curve = [
        trade_off_section(curve, row, now_ms, ruleset, origin),
        *choices_section(curve, row, now_ms, ruleset),
    ]
    if origin.model is not None and advice is None:
        return of_curve
    return [
        *of_curve,
        lateness_section(late, ruleset, origin),
        backtest_section(tested, row, now_ms, ruleset, origin),
    ]
