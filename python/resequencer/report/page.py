"""Put the sections together, and render them with the templates."""

from datetime import datetime
from functools import cache

import yaml
from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape

from resequencer.report.advice import Act, advised, caveats, settings_yaml
from resequencer.report.exhibits import FOLDED_FROM, Exhibit
from resequencer.report.notes import advice_note
from resequencer.report.sections.attention import attention_section
from resequencer.report.sections.baseline import baseline_section
from resequencer.report.sections.figures import advice_figures
from resequencer.report.sections.header import made_of
from resequencer.report.sections.outcomes import outcomes_section
from resequencer.report.sections.rulesets import ruleset_sections
from resequencer.report.sections.runs import runs_section
from resequencer.report.sections.sequences import completeness_section, gaps_section
from resequencer.report.tables import Origin, Tables


def page(tables: Tables, made_at: datetime, origin: Origin) -> str:
    """Write the report as one self-contained HTML page.

    Args:
        tables: the data. If a table was not built, its section explains how to build it.
        made_at: the creation time to show, in UTC.
        origin: the target, schema and settings.
    """
    acts = advised(tables, origin)
    rulesets, others = ruleset_sections(tables, acts, origin)
    prefix = "resequencer__" if origin.model is None else ""
    settings = {f"{prefix}{name}": value for name, value in origin.settings.items()}
    values = {
        "made_of": made_of(tables, made_at, origin),
        "settings": yaml.safe_dump(settings, sort_keys=False, width=100, allow_unicode=True)
        if settings
        else None,
        "model": origin.model,
        "are_upper_bounds": origin.model is not None and not origin.settings.get("strict_bake_time"),
        "caveats": caveats(tables),
        "stuck_count": tables.stuck_count,
        "advice_note": advice_note(tables, origin),
        "acts": {act.value: [one for one in acts if one.act is act] for act in Act},
        "yaml": settings_yaml(acts, origin),
        "is_subscribed": origin.subscriptions is not None,
        "happened": None if tables.is_nothing() else outcomes_section(tables, origin),
        "rulesets": rulesets,
        "others": others,
        "is_folded": len(rulesets) >= FOLDED_FROM,
        "figures": advice_figures(tables, origin),
        "exhibits": _exhibits(tables, origin),
    }
    return _environment().get_template("report.html").render(values)


def _exhibits(tables: Tables, origin: Origin) -> list[Exhibit]:
    if tables.is_nothing():
        return []
    if tables.stuck is not None:
        return [attention_section(tables.stuck, tables.stuck_count)]
    return [
        runs_section(tables.runs, origin),
        gaps_section(tables.missing_ranges, tables.bucket("missing_ranges"), origin),
        completeness_section(tables.completeness, tables.least_complete, origin),
        baseline_section(tables.baseline, origin),
    ]


@cache
def _environment() -> Environment:
    environment = Environment(
        loader=PackageLoader("resequencer.report"),
        autoescape=True,
        trim_blocks=True,
        lstrip_blocks=True,
        undefined=StrictUndefined,
    )
    environment.filters["unbroken"] = _unbroken
    return environment


def _unbroken(said: str) -> Markup:
    """Keep a number and its percent sign on one line."""
    return Markup(str(escape(said)).replace(" %", "&nbsp;%"))
