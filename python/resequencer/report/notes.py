"""Explain why a part of the report is missing, and how to get it."""

from collections.abc import Mapping

from resequencer.report.tables import MODELS, Origin, Tables

_OF_EVERY_RUN = ("resequencer__ledger", "resequencer__missing_ranges", "resequencer__sequence_completeness")
"""Models that every run builds, even without advice."""


def not_built(name: str, origin: Origin) -> str:
    """Explain that a model was not built, and how to build it."""
    return f"Not shown: {MODELS[name]} was not built. {_how_to_have(name, origin)}"


def _how_to_have(name: str, origin: Origin) -> str:
    """Explain how to build a model."""
    is_of_every_run = MODELS[name] in _OF_EVERY_RUN
    needs = []
    if name == "baseline" and not (origin.settings.get("deliveries") or origin.settings.get("throughput")):
        needs.append("resequencer__deliveries or resequencer__throughput to be set")
    if origin.settings.get("python_models") is False and not is_of_every_run:
        needs.append("resequencer__python_models: true")
    if needs:
        return f"It needs {' and '.join(needs)}."
    if origin.is_of_run:
        return "--select or --exclude left it out."
    return f"Run `resequencer {'run' if is_of_every_run else 'report'}`."


def advice_note(tables: Tables, origin: Origin) -> str | None:
    """Explain why there is no advice at all."""
    if origin.model is not None:
        if tables.advice is not None:
            return None
        return (
            "There is no advice, because it is computed in Python and this connection accepts only SQL. "
            "Choose a bake time from the trade-off below, or use a target with `method: session`."
        )
    if tables.is_nothing():
        return (
            "No batch has been committed yet, so there is nothing to advise. Run `resequencer run`, or "
            "`resequencer report`, which also computes the advice."
        )
    if tables.advice is None:
        said = _how_to_have("advice", origin)
        return f"No advice yet: {said[0].lower()}{said[1:]}"
    if tables.lateness is not None and not len(tables.lateness):
        return (
            "No message has been put in order yet, so there is nothing to advise:"
            f" {_how_messages_come(origin)} and make the report again."
        )
    return None if len(tables.advice) else "No ruleset orders messages, so there is nothing to advise."


def _how_messages_come(origin: Origin) -> str:
    """Explain how to add messages."""
    relation, landing = (origin.settings.get(name) for name in ("arrivals_relation", "landing"))
    if relation:
        return f"insert rows into {relation} (resequencer__arrivals_relation)"
    if isinstance(landing, Mapping) and landing.get("format") == "kafka":
        return "send messages to the topics of resequencer__landing"
    return "add files to the folder of resequencer__landing"
