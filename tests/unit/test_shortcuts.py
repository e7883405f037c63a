"""The adapter's shortcuts through dbt's compiler give what dbt gives."""

import pytest
from dbt.clients.jinja import get_rendered
from dbt.contracts.graph.nodes import InjectedCTE

from dbt.adapters.sparksession.compiling import dbts_inject_ctes, inject_ctes

CTES = [InjectedCTE(id=name, sql=f" {name} as (select 1)") for name in "xy"]


@pytest.mark.parametrize("before", ["", "\n\n", "-- with a comment\n  -- it's two\n", "/* with b */ "])
@pytest.mark.parametrize(
    "query",
    [
        "with a as (select ';' from x) select * from a\n",
        "WITH\n  final\nas (select 1) select * from final",
        "with recursive a as (select 1) select * from a",
        "with a as (select 1) select * from a;\n",
        "with `a b` as (select 1) select 2",
        "select * from (with a as (select 1) select * from a)",
    ],
)
def test_ephemeral_models_stand_where_dbt_puts_them(before: str, query: str) -> None:
    assert inject_ctes(before + query, CTES) == dbts_inject_ctes(before + query, CTES)
    assert inject_ctes(before + query, []) == before + query


def test_a_template_that_is_kept_is_rendered_with_what_it_is_given() -> None:
    assert [get_rendered("{{ n }}", {"n": n}) for n in (1, 2)] == ["1", "2"]
    assert get_rendered("{{ n }}", {"n": [1]}, native=True) == [1]
