"""A wrong argument of a model's macro is an error of one sentence. Jinja alone finds these, so they need no Spark."""

import json
import re
from types import SimpleNamespace

import pytest
from tests.support.manual import ROOT
from tests.support.settings_macros import RefusedError, SettingsMacros

BY_NUMBER = {"sequence": "id", "number": "n", "arrived_at": "at", "as_of": "1970-01-01T00:00:20Z"}
BY_KEY = {"sequence": "id", "sort_key": "key", "arrived_at": "at"}
STATE = {
    "key": "id", "order_by": "lsn", "columns": ["a", "b"], "ignore_nulls": ["a"], "unchanged_when": {"b": "b = 'same'"},
}  # fmt: skip


class Config(dict):
    def __call__(self, *_, **__):
        return ""


@pytest.fixture(scope="module")
def macros():
    """The macros in the model `wrong`, which has no table yet."""
    macros = SettingsMacros(ROOT)
    macros.names |= {
        "model": SimpleNamespace(name="wrong", unique_id="wrong", resource_type="model", raw_code=""),
        "config": Config(),
        "flags": SimpleNamespace(WHICH="compile"),
        "adapter": SimpleNamespace(dispatch=lambda name, _: macros.macros[f"default__{name}"]),
        "this": None,
        "dbt_version": "1.12.0",
        "invocation_args_dict": {},
        "is_incremental": lambda: False,
        "tojson": json.dumps,
        "fromjson": json.loads,
    }
    return macros


@pytest.fixture
def refuses(macros):
    """Calls a macro as dbt does while it parses. With `merged_by`, dbt compiles an incremental model."""

    def refuses(said, macro, arguments, merged_by=None):
        macros.names["execute"].is_on = merged_by is not None
        macros.names["config"].update(
            materialized="incremental", incremental_strategy="merge", unique_key=merged_by
        )
        with pytest.raises(RefusedError, match=re.escape(said)):
            macros.macros[macro]("events", **arguments)

    return refuses


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ({"number": None}, "number is missing, but"),
        ({"sequence": ["id", 1]}, "sequence is ['id', 1], but"),
        ({"bake_time": 10}, "bake_time is 10, but it must be a duration"),
        ({"start": 1.5}, "start is 1.5, but"),
        ({"start": "auto"}, "bake_time is missing, but it must be given with start='auto'."),
        ({"as_of": "yesterday"}, "as_of is 'yesterday', but"),
        ({"max_lag": "2h"}, "as_of is '1970-01-01T00:00:20Z', but it must be 'newest' with max_lag."),
        ({"sort_key": "second"}, "number is 'n', but it must be left out with sort_key"),
        ({"planned_times": True}, "planned_times is True, but it must be left out, because it needs sort_key"),
        ({"number": "least(n, 1), n"}, "number is 'least(n, 1), n', but it must be one column"),
        ({"bake_time_overrides": "waits"}, "bake_time_overrides must be left out, because it needs store."),
        ({"prefix": "a b"}, "prefix is 'a b', but"),
        ({"store": "parquet"}, "store is 'parquet', but it must be 'delta' or 'iceberg'"),
        ({"strict_bake_time": False}, "strict_bake_time is False, but it must be true, because the call has no store"),
        ({"store": "delta", "strict_bake_time": "no"}, "strict_bake_time is 'no', but it must be true or false"),
    ],
)  # fmt: skip
def test_a_wrong_argument_of_resequence(refuses, arguments, said):
    refuses(f"The argument {said}", "resequence", BY_NUMBER | arguments)


@pytest.mark.parametrize(
    ("macro", "arguments", "said"),
    [
        ("resequence", {}, "bake_time is missing, but it must be a duration above zero with sort_key"),
        ("resequence", {"bake_time": "1s", "is_last": "x"}, "is_last is 'x', but it must be left out with sort_key"),
        ("missing_numbers", {"bake_time": "1s"}, "missing_numbers needs consecutive numbers"),
    ],
)  # fmt: skip
def test_what_needs_consecutive_numbers_is_refused(refuses, macro, arguments, said):
    refuses(said, macro, BY_KEY | arguments)


@pytest.mark.parametrize(
    ("macro", "said"), [("resequence", "does not merge by _row_key"), ("missing_numbers", "stale rows")]
)
def test_an_incremental_model_with_the_wrong_config(refuses, macro, said):
    refuses(said, macro, BY_NUMBER, merged_by="id")


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ({"keep_deleted": False}, "select * from {{ ref('wrong') }} where not is_deleted"),
        ({"track": ["b"]}, "so use materialized='table'"),
        ({"track": ["typo"]}, "track is ['typo'], but"),
        ({"order_by": "lsn desc"}, "columns that grow with each change"),
        ({"columns": ["a", "b", "_last_load"]}, "The name _last_load is taken"),
        ({"lookback": "1h"}, "loaded_at is missing, but"),
        ({"loaded_at": "load", "lookback": -1}, "lookback is -1, but"),
        ({"columns": None}, "columns is missing, but"),
    ],
)
def test_a_wrong_argument_of_a_state_table(refuses, arguments, said):
    refuses(said, "state_history", STATE | arguments, merged_by=["id", "version_number"])


@pytest.mark.parametrize(
    ("initial", "step", "said"),
    [
        (None, {"a": "1"}, "initial is missing, but it must be a mapping such as"),
        ({"a": 0}, {"a": "1"}, "initial of a is 0, but it must be one SQL expression, in quotes"),
        ({"a": "0"}, {"b": "1"}, "a mapping with the same names as initial: a"),
        ({"a": "0", "A": "0"}, {"a": "1", "A": "1"}, "differ in more than their case"),
        ({"a b": "0"}, {"a b": "1"}, "have no blank"),
        ({"a": "row.n"}, {"a": "1"}, "must be a constant"),
        ({"a": "0"}, {"a": "previous.b"}, "The step of a reads previous.b, which does not exist. previous has only the entries"),
        ({"a": "0", "b": "0"}, {"a": "state.b", "b": "1"}, "state has only the entries above, which are: none."),
        *(({"a": "0"}, {"a": sql}, "must be one SQL expression") for sql in ("1, 2", "(1", "1) + (2", "case 1", "'a", "-- a")),
        *(({"a": "0"}, {"a": sql}, "no aggregate or window") for sql in ("sum(row.n)", "lag(row.n) over (order by 1)")),
        *(({"a": "0"}, {"a": sql}, "the same in each run") for sql in ("rand() > 0", "current_date", "(select 1)")),
    ],
)  # fmt: skip
def test_a_wrong_argument_of_accumulate(refuses, initial, step, said):
    refuses(said, "accumulate", {"initial": initial, "step": step})


def test_a_message_shows_a_time_beyond_the_calendar(macros):
    assert macros.macros["shown_time"](253402300800 * 10**6) == "a time after the year 9999"
