"""The recommendation for each ruleset, as a sentence and as settings to copy."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any

import numpy as np
import pandas as pd
import yaml

from resequencer.advice.history import bin_end_ms
from resequencer.advice.outages import FEWEST_OUTAGES
from resequencer.advice.trade_off import interpolated
from resequencer.report.tables import Origin, Tables
from resequencer.report.words import bake_time, between, count, duration, percent, rate, rounded_up, several

_RAISED_FROM, _LOWERED_FROM = 1.05, 0.75
"""The same thresholds as `bake_time: auto`: change a bake time only if the advice is outside these ratios."""


class Act(Enum):
    """The recommended action for a ruleset."""

    SET = "set"
    """Its bake time is to be changed, or it has none yet."""
    KEEP = "keep"
    FOLLOW = "follow"
    """`bake_time: auto` follows the advice."""
    WAIT = "wait"
    """There is too little history."""


@dataclass(frozen=True)
class Advised:
    """The recommendation for one ruleset."""

    ruleset: str
    act: Act
    setting: str | None
    """The bake time to set or keep, written as a setting."""
    promise: str
    """The expected result, or the reason why there is no advice."""
    details: tuple[str, ...]
    """Further explanation."""
    now: str
    """The current bake time."""
    meets: bool = False
    """Whether the current bake time already meets the goal with the requested confidence."""

    @property
    def short(self) -> str:
        """The recommendation in a few words."""
        words = {
            Act.SET: f"set {self.setting} (now {self.now})",
            Act.KEEP: f"keep {self.setting}",
            Act.FOLLOW: f"auto, now {self.now}",
            Act.WAIT: "no advice yet",
        }
        return words[self.act]


def advised(tables: Tables, origin: Origin) -> list[Advised]:
    """Return the recommendation for each ruleset that has advice, with changes first."""
    if tables.advice is None:
        return []
    asked = (
        {} if tables.asked is None else {str(row["ruleset"]): row for row in tables.asked.to_dict("records")}
    )
    autos = origin.autos
    each = [
        _advised(
            row,
            asked.get(str(row["ruleset"])),
            _curve(tables, row["ruleset"]),
            _longest_ms(tables, row["ruleset"]),
            str(row["ruleset"]) in autos,
        )
        for row in tables.advice.sort_values("ruleset").to_dict("records")
    ]
    return sorted(each, key=lambda one: list(Act).index(one.act))


@dataclass(frozen=True)
class Caveats:
    """What the headline must say beside the advice."""

    restarts: list[tuple[str, str]]
    """Each ruleset whose advice leaves out messages after a probable restart, and how many in words."""
    beyond_history: list[str]
    """The rulesets whose advice is longer than their history."""


def caveats(tables: Tables) -> Caveats:
    """Find the caveats. Advice that an earlier release stored lacks their columns, and has none."""
    rows = [] if tables.advice is None else tables.advice.sort_values("ruleset").to_dict("records")

    def has(row: Mapping[Any, Any], column: str) -> bool:
        return not pd.isna(row.get(column)) and bool(row[column])

    return Caveats(
        [
            (
                str(row["ruleset"]),
                f"{several(int(row['messages_after_restarts']), 'message')}"
                f" of {several(int(row['restarted_sequences']), 'sequence')}",
            )
            for row in rows
            if has(row, "messages_after_restarts")
        ],
        [str(row["ruleset"]) for row in rows if has(row, "exceeds_history")],
    )


def aim(target_late_rate: Any, settings: Mapping[str, Any] | None) -> str:
    """Describe the goal of one ruleset's advice."""
    if settings is not None and not pd.isna(settings["late_cost"]):
        late, wait = rate(settings["late_cost"]), rate(settings["wait_cost"])
        return f"lowest cost, if a late message costs {late} and a second of waiting costs {wait}"
    if pd.isna(target_late_rate):
        return "lowest cost"
    target = f"at most {percent(target_late_rate)} late"
    if settings is None or pd.isna(settings["target_confidence"]):
        return target
    return f"{target}, with {percent(settings['target_confidence'])} confidence"


def in_force_ms(settings: Mapping[str, Any] | None) -> float | None:
    """The current bake time in milliseconds, or None if it is unset or unknown."""
    return None if settings is None or pd.isna(settings["bake_us"]) else float(settings["bake_us"]) / 1000


def settings_yaml(acts: Sequence[Advised], origin: Origin) -> str | None:
    """Write the rulesets or subscriptions with the advised bake times as YAML to copy.

    If they are defined in the settings, all are included with all their fields, so that the text can replace
    the old setting. Otherwise only those to change are included. For a user's model, it is the argument.

    Returns:
        None if nothing is to be changed, or if subscriptions come from a table or files.
    """
    changed = {one.ruleset: one for one in acts if one.act is Act.SET}
    if origin.model is not None:
        return f"bake_time='{changed[origin.model].setting}'" if changed else None
    subscriptions = origin.subscriptions
    written = origin.rulesets if subscriptions is None else subscriptions
    if not changed or subscriptions == []:
        return None
    if not {str(entry.get("name")) for entry in written} >= set(changed):
        written = [{"name": name} for name in changed]
    lines = ["resequencer__rulesets:" if subscriptions is None else "resequencer__subscriptions:"]
    for entry in written:
        one = changed.get(str(entry.get("name")))
        fields: Mapping[str, Any] = entry
        if one is not None and subscriptions is None:
            fields = {"name": entry["name"], "bake_time": None} | entry | {"bake_time": one.setting}
        elif one is not None:
            ordered = {"bake_time": None} | (entry.get("ordered") or {}) | {"bake_time": one.setting}
            fields = entry | {"ordered": ordered}
        flow = yaml.safe_dump(
            dict(fields), default_flow_style=True, sort_keys=False, width=float("inf"), allow_unicode=True
        )
        lines.append(f"  - {flow.strip()}" + (f"  # was {one.now}" if one is not None else ""))
    return "\n".join(lines)


def _curve(tables: Tables, ruleset: Any) -> pd.DataFrame:
    if tables.curve is None:
        return pd.DataFrame({"bake_time_ms": [], "late_rate": [], "mean_wait_ms": []})
    of_ruleset = tables.curve[tables.curve["ruleset"] == ruleset]
    return of_ruleset.dropna(subset=["late_rate", "mean_wait_ms"])


def _longest_ms(tables: Tables, ruleset: Any) -> float:
    """The longest observed lateness, or nan if it is unknown."""
    if tables.lateness is None:
        return np.nan
    return float(tables.lateness.loc[tables.lateness["ruleset"] == ruleset, "lateness_ms"].max())


def _advised(
    row: Mapping[str, Any],
    settings: Mapping[str, Any] | None,
    curve: pd.DataFrame,
    longest_ms: float,
    is_auto: bool,
) -> Advised:
    ruleset, now_ms = str(row["ruleset"]), in_force_ms(settings)
    now = "not known" if settings is None else "none" if now_ms is None else duration(now_ms)
    wanted = aim(row["target_late_rate"], settings)
    landed_late = int(row["landed_late_count"])
    if landed_late:
        their, them = ("its", "it") if landed_late == 1 else ("their", "them")
        parts = (
            f"{several(landed_late, 'message')} landed after a run's clock had passed {their} arrival time, "
            f"as in a backfill. {their.capitalize()} lateness reflects how files were loaded, so the advice "
            f"and the curves leave {them} out."
        )
    if pd.isna(row["advised_ms"]):
        why = (
            f"Too little data ({several(int(row['sample_size']), 'message')} so far) for the goal: {wanted}. "
            f"{_until_advised('delay', longest_ms, is_auto)} {_more_history(row, settings)}"
        )
        # Advice that was stored before 0.5.0 has no columns about outages.
        if row.get("has_too_few_outages"):
            said = [
                f"Too few outages ({int(row['outage_count'])} so far, {FEWEST_OUTAGES} needed) for the goal: "
                f"{wanted}.",
                *_at_current(curve, now_ms),
                *_for_calm(row.get("calm_advised_ms"), is_auto),
                _until_advised("outage", longest_ms, is_auto),
            ]
            why = " ".join(said)
        if not row["sample_size"]:
            why = "No message that landed in time has been put in order yet."
        if landed_late:
            why += f" {parts}"
        return Advised(ruleset, Act.WAIT, None, why, (), now)
    advised_ms = float(row["advised_ms"])
    setting_ms = rounded_up(advised_ms)
    details = [_why(row, advised_ms, longest_ms)]
    if not pd.isna(outage_count := row.get("outage_count")) and outage_count:
        details.append(
            f"The history has {several(int(outage_count), 'outage')}. The advice allows for a worse one, and "
            "that margin shrinks with more history. A rare, far longer outage can still break the target."
        )
    details += _at_current(curve, now_ms)
    if now_ms is None and settings is not None:
        details.append("No bake time is set, so a message behind a gap waits until the gap is filled.")
    if row["drift"]:
        details.append("Lateness has changed significantly in recent history. Check the advice again soon.")
    if landed_late:
        details.append(parts)
    promise = f"{wanted[0].upper()}{wanted[1:]}."
    # A longer bake time than advised makes fewer messages late, but costs more.
    is_by_cost = pd.isna(row["target_late_rate"])
    meets = now_ms is not None and advised_ms <= now_ms and not (is_by_cost and now_ms > setting_ms)
    if is_auto:
        return Advised(ruleset, Act.FOLLOW, "auto", promise, tuple(details), now, meets)
    if now_ms is not None and _LOWERED_FROM * now_ms <= advised_ms <= _RAISED_FROM * now_ms:
        if not meets:
            beside = "slightly shorter" if now_ms < advised_ms else "longer"
            promise = f"{beside[0].upper()}{beside[1:]} than advised ({duration(advised_ms)})."
        return Advised(ruleset, Act.KEEP, bake_time(now_ms), promise, tuple(details), now, meets)
    return Advised(ruleset, Act.SET, bake_time(setting_ms), promise, tuple(details), now)


def _at_current(curve: pd.DataFrame, now_ms: float | None) -> list[str]:
    """One sentence on the results of the current bake time, if they are known."""
    if now_ms is None:
        return []
    late, wait = (float(interpolated(curve, name, [now_ms])[0]) for name in ("late_rate", "mean_wait_ms"))
    if np.isnan(late):
        return []
    return [
        f"With the current bake time ({duration(now_ms)}), {percent(late)} of all messages so far would have "
        f"been late, with a mean wait of {duration(wait)}."
    ]


def _for_calm(calm_ms: float | None, is_auto: bool) -> list[str]:
    """Sentences on the advice for the history without its outages, and on what `auto` does with it."""
    if calm_ms is None or pd.isna(calm_ms):
        return ["The automatic bake time does not fall."] if is_auto else []
    said = [f"Without the outages, the advice would be {duration(calm_ms)}."]
    if is_auto:
        said.append("That can raise the automatic bake time, but not lower it.")
    return said


def _more_history(row: Mapping[str, Any], settings: Mapping[str, Any] | None) -> str:
    """Say when to make the report again."""
    target = row["target_late_rate"]
    if settings is not None and not (pd.isna(target) or pd.isna(confidence := settings["target_confidence"])):
        # This many independent messages without a late one just meet the target.
        fewest = int(np.ceil(np.log1p(-float(confidence)) / np.log1p(-float(target))))
        if row["sample_size"] < fewest:
            return f"Make the report again when there are more than {count(fewest)} messages."
    return "Make the report again when there is more history."


def _until_advised(cause: str, longest_ms: float, is_auto: bool) -> str:
    """Say what to set while there is no advice."""
    setting = "bake_time_min" if is_auto else "bake_time"
    said = f"Set {setting} to the longest {cause} that you want to wait for."
    if np.isnan(longest_ms) or not longest_ms:
        return said
    # The histogram has the start of each bin.
    return f"{said} With {bake_time(rounded_up(float(bin_end_ms(longest_ms))))}, no message so far is late."


def _why(row: Mapping[str, Any], advised_ms: float, longest_ms: float) -> str:
    """Describe the basis of the advice and its cost."""
    # Do not call it beyond if both durations print the same.
    is_beyond = advised_ms > longest_ms and duration(advised_ms) != duration(longest_ms)
    basis = {
        "empirical": f"from the lateness of {count(row['sample_size'])} messages",
        "run_interval": "as a hundredth of the time between two runs, since a shorter wait saves nothing",
        "fitted_tail": f"from a tail fitted to the lateness of {count(row['sample_size'])} messages"
        + (f", beyond the longest lateness seen ({duration(longest_ms)})" if is_beyond else ""),
    }
    said = f"Advised, {basis.get(row['basis'], row['basis'])}: {duration(advised_ms)}"
    if not (pd.isna(row["lower_ms"]) and pd.isna(row["upper_ms"])):
        needed = between(row["lower_ms"], row["upper_ms"])
        said += f" (likely range of the ideal bake time: {needed})"
    if not pd.isna(row["predicted_late_rate"]):
        late = percent(row["predicted_late_rate"])
        said += f". Expected, with more weight on recent history: {late} late"
        if not pd.isna(row["predicted_mean_wait_ms"]):
            said += (
                f", a mean wait of {duration(row['predicted_mean_wait_ms'])}, and at most"
                f" {several(int(row['predicted_max_buffer']), 'message')} held at once"
            )
    return f"{said}."
