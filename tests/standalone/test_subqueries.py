"""Each argument that takes SQL also takes a subquery."""

import pytest
from tests.support.user_project import FILE_FORMAT, call

COLUMNS = "id int, n int, second int"


def models(user, table, **stored):
    def of(sql):
        return sql.replace("ZERO", f"(select min(zero) from {user.schema}.constants)")

    user.append("constants", "zero int", [(0,)])
    order = {
        "sequence": of("id + ZERO"),
        "arrived_at": of("timestamp_seconds(second + ZERO)"),
        "bake_time": "1s",
    }
    order |= {
        "tiebreak": of("n + ZERO"),
        "message_id": of("n + ZERO"),
        "as_of": f"timestamp_seconds((select 60 * max(second) from {table[1:-1]}))",
    }
    numbers = order | {"number": of("n + ZERO"), "is_last": of("n < ZERO"), "total": of("ZERO")}
    state = {"key": "id", "order_by": of("string(n + ZERO)"), "columns": {"n": of("n + ZERO")}}
    state |= {
        "deleted_when": of("n < ZERO"),
        "truncated_when": of("n < ZERO"),
        "unchanged_when": {"n": of("n < ZERO")},
    }
    stored = stored and stored | {"loaded_at": of("second + ZERO")}
    return {
        "numbers": call("resequence", table, **numbers, **stored),
        "keys": call("resequence", table, **order, sort_key=of("n + ZERO"), **stored),
        "history": call("state_history", table, **state, changed_at=of("second + ZERO"), **stored),
        "gaps": call("gaps_of_verdicts", "ref('numbers')", sequence=order["sequence"], end=of("4 + ZERO"))
        if stored
        else call("missing_numbers", table, **numbers, end=of("4 + ZERO")),
    }


def assert_results(user, queries):
    for name in ("numbers", "keys"):
        assert sorted(user.rows(f"select n, release_position from ({queries[name]})")) == [(1, 1), (2, 2)]
    assert sorted(user.rows(f"select n, valid_to from ({queries['history']})")) == [(1, 2), (2, None)]
    assert user.rows(f"select range_start, range_end from ({queries['gaps']})") == [(3, 4)]


def test_the_macros_take_subqueries(user):
    texts = models(user, user.append("events", COLUMNS, [(1, 1, 1), (1, 2, 2)]))
    assert_results(user, dict(zip(texts, user.compiled(*texts.values()), strict=True)))


@pytest.mark.long(part="standalone")
def test_incremental_models_take_subqueries(user):
    texts = models(user, user.append("events", COLUMNS, [(1, 1, 1)]), store=FILE_FORMAT)
    user.models(**texts)
    user.dbt("run", "--exclude", "gaps")
    user.append("events", COLUMNS, [(1, 2, 2)])
    user.dbt("run")
    assert_results(user, {name: f"table {{s}}.{name}" for name in texts})
