"""Which rows of a rebuilt table or a view are new, while its rows and columns change."""

import json
import random
from collections import Counter
from uuid import uuid4

import pytest
from dbt_common.exceptions import CompilationError
from pyspark.sql import SparkSession
from tests.oracle.examples import TIMES

pytestmark = pytest.mark.integration
LONG = pytest.mark.long(part="sources")

# The forms of each column, as SQL over a small number. A cast leads from any form to the others.
FORMS = {
    "k": ["string({})", "binary(string({}))"],
    "n": ["int({})", "bigint({})", "string({})", "decimal({})"],
    "t": ["timestamp_seconds({})", "string(timestamp_seconds({}))"],
}
CHANGES = ["retyped", "renamed", "added", "moved", "dropped"]


def sql(query):
    return SparkSession.active().sql(query).collect()


def view(query):
    name = f"rows_{uuid4().hex}"
    sql(f"create temporary view {name} as {query}")
    return name


@pytest.fixture
def new_rows(call_macro):
    """Compares two queries as a run does. Gives the new records, or None if the run stops."""

    def arrivals_of(rows, has_types):
        fields = call_macro("table_fields", relation=rows)
        state = {"table": "view", "columns": list(fields)}
        state |= {"types": list(fields.values())} if has_types else {}
        return view(
            f"select 1 as intake, 'file' as kind, '{json.dumps(state)}' as read_state, null as raw_record"
            f" union all select 1, 'record', null, {call_macro('as_json', struct='struct(*)')} from {rows}"
        )

    def compare(source, earlier, current, **options):
        context = {"settings": lambda: {"landing": {"options": options}}}
        earlier, current = view(earlier), view(current)
        try:
            if source == "table":
                query = call_macro(
                    "rows_not_in", context=context, current=current, earlier=earlier, version=1
                )
            else:
                table = {"copies": arrivals_of(earlier, has_types=source == "view"), "newest": 1}
                commits = call_macro("_unread_rows", context=context, table=table, rows_=current)
                query = commits[0].get("query") if commits else None
        except CompilationError as error:
            if "run once with the option compareBy" not in str(error):
                raise
            return None
        rows = sql(query) if query else []
        return sorted(row.raw_record for row in rows if row.asDict().get("kind") != "known")

    with call_macro.connected():
        yield compare


def select(rows, columns):
    """`columns` is {column of the rows: (its name, its form)}."""
    selected = ", ".join(f"{form.format(column)} as {name}" for column, (name, form) in columns.items())
    values = ", ".join(map(str, rows)).replace("None", "int(null)")
    return f"select {selected} from values {values} as rows_ (k, n, t, d)"


def changed_columns(columns, changes, draw):
    columns = dict(columns)
    for change in changes:
        column = draw.choice(list(FORMS))
        name, form = columns[column]
        if change == "retyped":
            columns[column] = (name, draw.choice([other for other in FORMS[column] if other != form]))
        elif change == "renamed":
            columns[column] = (draw.choice([f"{name}_2", f"new_{name}", name.upper()]), form)
        elif change == "added":
            columns["k + 5"] = ("added", "{}")
        elif change == "moved":
            columns = dict(draw.sample(list(columns.items()), len(columns)))
        else:
            del columns["d"]
    return columns


@pytest.mark.parametrize("seed", [*range(2), *(pytest.param(n, marks=LONG) for n in range(2, 60 * TIMES))])
def test_each_new_row_is_read_once_or_the_run_names_the_way_on(new_rows, call_macro, seed):
    draw, source = random.Random(seed), ("table", "view")[seed % 2]

    def some_rows(count):
        return [(draw.randrange(2), draw.randrange(6), draw.choice([0, 1, None]), 0) for _ in range(count)]

    earlier = some_rows(draw.randint(1, 6))
    kept = draw.sample(earlier, draw.randint(0, len(earlier)))
    current = [*kept, *some_rows(draw.randrange(3)), (earlier[0][0], 9, *earlier[0][2:])]
    draw.shuffle(current)
    before = {name: (name, draw.choice(forms)) for name, forms in FORMS.items()} | {"d": ("d", "{}")}
    changes = sorted({CHANGES[seed // 2 % len(CHANGES)], *draw.sample(CHANGES, draw.randrange(3))})
    after = changed_columns(before, changes, draw)

    queries = select(earlier, before), select(current, after)
    found = new_rows(source, *queries)
    if found is None:
        is_cast_unproven = "retyped" in changes and (
            len(kept) < len(earlier) or all(None in row for row in kept)
        )
        assert "renamed" in changes or {"added", "dropped"} <= set(changes) or is_cast_unproven, queries
        found = new_rows(source, *queries, compareBy=", ".join(f"{n} as {after[n][0]}" for n in FORMS))
    new = select((Counter(current) - Counter(earlier)).elements(), after)
    expected = sql(f"select {call_macro('as_json', struct='struct(*)')} from ({new})")
    assert found == sorted(row[0] for row in expected), queries


def numbers(first, last, columns):
    return f"select 'a' as k, {columns} from range({first}, {last + 1}, 1, 1)"


def test_a_rolling_window_with_a_new_type_or_name(new_rows):
    earlier, renamed = numbers(1, 2, "int(id) as n"), numbers(2, 3, "id as m")
    assert new_rows("table", earlier, numbers(2, 3, "id as n")) == ['{"k":"a","n":3}']
    assert new_rows("table", earlier, renamed, compareBy="k, n; wrong; n as as as") is None
    assert new_rows("table", earlier, renamed, compareBy="k, n; k, n as m") == ['{"k":"a","m":3}']


def test_a_new_unit_or_format_doubles_no_row(new_rows):
    cents, euros = numbers(0, 2, "id, id * 100 as amount"), numbers(0, 3, "id, double(id) as amount")
    assert new_rows("table", cents, euros) is None
    as_text = numbers(0, 2, "id, id || ' EUR' as amount")
    assert new_rows("table", as_text, euros, compareBy="id, amount") is None


def test_one_ambiguous_pair_does_not_hide_a_retyped_column(new_rows):
    earlier, current = (
        numbers(0, 99, f"least(id, 98) as n, {to}(id / 10) as x") for to in ("float", "double")
    )
    assert new_rows("table", earlier, current) is None


def test_a_cast_in_a_view_whose_lake_has_no_types(new_rows):
    earlier = numbers(1, 2, "string(timestamp_seconds(id)) as t, id")
    (new,) = new_rows("view of 0.5.0", earlier, numbers(1, 3, "timestamp_seconds(id) as t, id"))
    assert json.loads(new)["id"] == 3


@LONG
@pytest.mark.parametrize("source", ["table", "view"])
@pytest.mark.parametrize(
    ("before", "after", "count"),
    [
        ("id as n", "id as m", 1),
        ("struct(id) as s", "struct(string(null) as note, id) as s", 1),
        (
            "map('a', id) as m, parse_json(string(id)) as v",
            "parse_json(string(id)) as v, map('a', id) as m",
            1,
        ),
        ("id as t", "timestamp_millis(id) as t", None),
        ("id as n", "array(id) as n", None),
        ("id / 10 as n", "int(id / 10) as n", None),
        ("0 as n, id", "0 as n", None),
        ("0 as n", "0 as n, id", None),
    ],
)
def test_a_change_stops_the_run_only_if_it_leaves_a_doubt(new_rows, source, before, after, count):
    found = new_rows(source, numbers(1, 2, before), numbers(1, 3, after))
    assert (found and len(found)) == count
