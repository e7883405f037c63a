"""Read the report's data from a user's model of final verdicts. Only aggregates are collected."""

from typing import Any

import pandas as pd
from pyspark.sql import SparkSession

from resequencer.advice.bake_time import Settings
from resequencer.report.tables import MODELS, Origin, Tables, read_table
from resequencer.report.workers import prepare_workers
from resequencer.verdicts import Verdicts

_OF_ADVICE = ("advice", "curve", "lateness", "backtest")

_MESSAGES = """
    select '' as ruleset, {verdict} as disposition, coalesce({reason}, '') as reason, {arrived_us} as at_us
    from {relation}
"""


def origin_of(model: Verdicts) -> Origin:
    """The model's place and arguments."""
    arguments = {name: value for name, value in model.arguments.items() if value not in (None, "")}
    return Origin(model.adapter.config.target_name, model.relation.schema, arguments, model=model.name)


def session_of(model: Verdicts) -> SparkSession | None:
    """The Spark session of the model's connection, or None if that accepts only SQL."""
    is_session = getattr(model.adapter.config.credentials, "method", None) == "session"
    return SparkSession.active() if is_session else None


def read_model(model: Verdicts, session: SparkSession | None) -> Tables:
    """Read the report's data.

    Args:
        model: a built model.
        session: the Spark session, or None if the connection accepts only SQL. There is then no advice, and
            the trade-off comes from the macro `bake_time_trade_off`.
    """
    frames: dict[str, Any] = dict.fromkeys(MODELS)
    run = model.newest_run()
    if run is None:
        return Tables(**frames)
    frames["batch"] = pd.DataFrame(
        [{"number": run["number"], "clock": pd.Timestamp(run["clock_us"], unit="us")}]
    )
    frames["outcomes"], bucket = read_table(
        "outcomes",
        lambda query: pd.DataFrame(model.rows(query)),
        messages=_MESSAGES.format(relation=model.relation, **model.columns),
        clock=f"select bigint({run['clock_us']}) as clock_us",
    )
    frames["asked"] = _asked(model)
    if session is None:
        frames["curve"] = pd.DataFrame(
            # Held rows have no wait yet, so a bake time that holds most rows would look free.
            model.rows(
                f"select * from ({model.sql_of('bake_time_trade_off')}) where held_count <= released_count"
            ),
            columns=["bake_time_ms", "late_rate", "mean_wait_ms"],
            dtype=float,
        ).assign(ruleset=model.name)
    else:
        frames |= _advice(model, session)
    stuck_count, stuck = model.needing_attention()
    return Tables(
        **frames,
        buckets={"outcomes": bucket},
        stuck=pd.DataFrame(stuck, dtype=object),
        stuck_count=stuck_count,
    )


def _asked(model: Verdicts) -> pd.DataFrame:
    bake_us = model.macro("microseconds_of_duration", duration=model.arguments["bake_time"])
    goal = {"target_confidence": Settings().confidence, "late_cost": None, "wait_cost": None}
    return pd.DataFrame([{"ruleset": model.name, "bake_us": bake_us, **goal}])


def _advice(model: Verdicts, session: SparkSession) -> dict[str, pd.DataFrame]:
    from resequencer.advice.on_spark.of_model import model_tables

    prepare_workers(session, model.adapter.config.credentials)
    tables = model_tables(session.table(str(model.relation)), model.sequence, model.prefix)

    def read(name: str) -> pd.DataFrame:
        # Spark fills in the placeholder.
        frame, _ = read_table(
            name, lambda query: session.sql(query, table=tables[MODELS[name]]).toPandas(), relation="{table}"
        )
        return frame.assign(ruleset=model.name)

    return {name: read(name) for name in _OF_ADVICE}
