"""A step's values keep the types of `initial`. One that does not fit stops the query, with ANSI mode on or off."""

import random
import re
from datetime import date
from decimal import Decimal

import pytest
from tests.support.user_project import call

ANSI = "spark.sql.ansi.enabled"
ROWS = """(select * from values
    (2, 2147483647, 9223372036854775807L, 'x', 0.125, map('k', 2)), (1, 1, 1L, '7', 1.000, map('k', 1)), (3, null, null, null, null, null)
    as rows(release_position, n, big, `the text`, fraction, tags))"""
NESTED = "named_struct('day', date(null), 'counts', cast(map() as map<string, array<tinyint>>))"
# The initial value, the step, and the values after the three rows. Without those, row 2 does not fit.
CASES = [
    ("0L", "previous.x + row.n", [1, 2147483648, None]),
    ("0", "previous.x + row.n", None),
    ("0", "previous.x + bigint(row.n)", None),
    ("0L", "greatest(previous.x + row.big, 0)", None),
    ("0L", "row.n * 2", None),
    ("0", "int(row.big)", None),
    ("0", "row.`the text`", None),
    ("0", "try_cast(row.`the text` as int)", [7, None, None]),
    ("0", "row.fraction", None),
    ("cast(0 as decimal(5, 2))", "row.fraction", None),
    ("cast(0 as decimal(5, 2))", "row.fraction + 0.001D", [Decimal(1), Decimal("0.13"), None]),
    ("cast(0 as decimal(5, 2))", "cast(previous.x + row.n as decimal(5, 2))", None),
    ("cast(0 as decimal(38, 0))", f"previous.x + {6 * 10**37}", None),
    ("0", "10 div (row.release_position - 2)", None),
    ("''", "string(decimal(row.`the text`))", None),
    ("cast(null as struct<state: int>)", "struct(row.n as state)", [(1,), (2147483647,), (None,)]),
    ("float(0)", "power(row.n, 9)", None),
    ("''", "previous.x || '-- it\\'s' || nvl(row.tags.k, 0) -- a comment", ["-- it's1", "-- it's1-- it's2", "-- it's1-- it's2-- it's0"]),
    ("date '2026-01-31'", "previous.x + row.release_position", [date(2026, 2, 1), date(2026, 2, 3), date(2026, 2, 6)]),
    ("array(0)", "slice(previous.x || array(bigint(row.n)), -2, 2)", [[0, 1], [1, 2147483647], [2147483647, None]]),
    ("array(0)", "array(row.big)", None),
    ("map(0, 0)", "map(nvl(row.big, 0), 1)", None),
    (NESTED, "named_struct('counts', map('a', array(row.tags.k)), 'day', '2026-01-31')",
        [(date(2026, 1, 31), {"a": [one]}) for one in (1, 2, None)]),
    (NESTED, "named_struct('day', null, 'counts', map('a', array(row.n)))", None),
    ("''", "left(to_json(row), 22)", [f'{{"release_position":{one},' for one in (1, 2, 3)]),
]  # fmt: skip
OPERANDS = ["a", "b", "c", "-a", "- - b", "3", "-2", "1e-1", "2.5", "s.`end`", "s.case", "l[1 - 1]", "abs(c)", "1Y"]  # fmt: skip
FORMS = [
    "{} + {}", "{} - {}", "{} * {}", "{}-1*{}", "({})", "{} / 4 * {}", "{} % 7 + {}", "(bigint({}) div 2 * {})", "int({})",
    "cast({} as decimal(4, 1))", "if({} between {} and 2 * 3, a, b)", "CASE WHEN not {} > 0 THEN -1 ELSE {} END",
    "aggregate(l, 0D, (sum, x) -> sum + x * {})", "length(a || b) + {}", "(a & b + 1) - {}", "greatest({}, /* + */ {})",
    "datediff(date '2026-01-31' - interval -1 day + b % 9, date '2026-01-01') * {}",
]  # fmt: skip
VALUES = (
    "select a, b, c, named_struct('end', a, 'case', 5) as s, array(b, 2) as l from values {} as rows(a, b, c)"
)


def test_a_value_fits_or_stops_the_query(user, session_settings):
    session_settings({ANSI: "false"})
    queries = user.compiled(
        *(
            call("accumulate", repr(ROWS), initial={"x": initial}, step={"x": step})
            for initial, step, _ in CASES
        )
    )
    for query, (_, step, wanted) in zip(queries, CASES, strict=True):
        frame = user.spark.sql(f"select x from ({query}) order by release_position")
        if wanted:
            assert [row.x for row in frame.collect()] == wanted, step
        else:
            with pytest.raises(Exception, match=r"The step of x .* does not fit .* at position 2"):
                frame.collect()


def test_casts_of_spark_4_are_checked(user, session_settings):
    if user.spark.version < "4":
        pytest.skip("Spark 3.5 has no variants and no operator ::.")
    session_settings({ANSI: "false"})
    steps = ["-true::int + nvl(parse_json('null')::int, row.release_position)", "row.big::int::string"]
    fitting, overflowing = user.compiled(
        *(call("accumulate", repr(ROWS), initial={"x": "0L"}, step={"x": step}) for step in steps)
    )
    assert user.rows(f"select x from ({fitting}) order by 1") == [(0,), (1,), (2,)]
    with pytest.raises(Exception, match="does not fit"):
        user.rows(overflowing)


def test_checked_sql_gives_the_results_and_errors_of_ansi_mode(user, session_settings):
    draw = random.Random(1)

    def expression(depth):
        form = draw.choice(FORMS) if depth else draw.choice(OPERANDS)
        return re.sub("{}", lambda _: expression(depth - 1), form)

    def outcome(sql, row, is_ansi):
        session_settings({ANSI: str(is_ansi).lower()})
        frame = user.spark.sql(f"select {sql} as x from ({VALUES.format(row)})")
        try:
            return frame.dtypes, frame.collect()
        except Exception as error:
            if not re.search("OVERFLOW|OUT_OF_RANGE|overflow" if is_ansi else "does not fit", str(error)):
                raise
            return "stopped"

    texts = [expression(draw.choice([1, 2, 3])) for _ in range(60)]
    checked = user.compiled(
        *(f"{{{{ resequencer.checked_sql({text!r}, \"'does not fit'\") }}}}" for text in texts)
    )
    stopped = 0
    for text, sql in zip(texts, checked, strict=True):
        for row in (
            draw.choice(["(7, -3, 5L)", "(7, int(null), 5L)"]),
            "(2000000000, 1000000000, 9000000000000000000L)",
        ):
            wanted = outcome(text, row, is_ansi=True)
            assert outcome(sql, row, is_ansi=False) == wanted, (text, row)
            stopped += wanted == "stopped"
    assert 10 < stopped < 60
