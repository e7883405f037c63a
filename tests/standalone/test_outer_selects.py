"""Selects around the macro in a model of final verdicts: right ones run, and wrong ones stop or warn."""

from tests.support.user_project import ADDED, call, final_config, merged_by

CALL = call("resequence", "ref('events')", sequence="id", number="n", arrived_at="at", loaded_at="load")
STATE = call("latest_state", "ref('events')", key="id", order_by="n")
EVENTS = (
    "{{ config(materialized='table', file_format='parquet') }}"
    "select *, timestamp_seconds(0) as at, 1 as load, 'x' as note from values (1, 1), (1, 3) as given (id, n)"
)
RIGHT = [
    f"with ordered as ({CALL}) select *, id is distinct from n as is_changed from ordered",
    f"select *, (select count(*) filter (where id > 0) from range(3) where id > 1 limit 1) as c from ({CALL})",
    f"with o as ({CALL}), names as (select distinct id from range(9) where id > 0) select o.* from o left join names using (id)",
    f"select id, n, at, load, note, {ADDED}, upper(note) as loud from ({CALL})",
    f"select * except (note) from ({CALL}) where true",
    f"with o as ({CALL}) select *, 'from o where' as text from o -- where n > 1",
    f"select o.* from range(3) as r right join ({CALL}) as o on o.n = r.id cross join range(1) join range(1) on true",
    "with kept as (select * from {{ ref('events') }} where n > 0) {{ ordered('kept') }}",
]
WRONG = {
    f"select * from ({CALL}) as o where verdict = 'released'": "has a `where`",
    "select * from ({{ ordered(ref('events')) }}) where verdict = 'released'": "has a `where`",
    f"with o as ({CALL}), final as (select * from o limit 5) select * from final": "has a `limit`",
    f"with o as ({CALL}) select o.* from o join range(3) as kept on o.n = kept.id": "has a `join`",
    f"select o.* from range(3) as r left join ({CALL}) as o using (id)": "has a `left join`",
    f"select * from ({CALL}) as o left anti join range(3) using (id)": "has a `left anti join`",
    f"{merged_by('id')}select * from ({STATE}) where not is_deleted": "has a `where`",
    f"select id, n, verdict, reason, release_position, _row_key, settled_run from ({CALL})": "leaves out _number",
    f"select * except (load) from ({CALL})": "leaves out load",
    f"select * except (_run) from ({CALL})": "leaves out _run",
    f"select * except (note), upper(trim(note)) as loud from ({CALL})": "renames or converts note",
}


def write_project(user, texts):
    (user.root / "macros").mkdir()
    wrapper = CALL.replace("ref('events')", "relation")
    (user.root / "macros/ordered.sql").write_text(f"{{% macro ordered(relation) %}}{wrapper}{{% endmacro %}}")
    user.models(events=EVENTS, **{name: final_config() + text for name, text in texts.items()})


def test_only_a_text_that_surely_loses_rows_is_refused(user):
    wrong = {f"wrong_{index}": text for index, text in enumerate(WRONG)}
    write_project(user, wrong | {f"right_{index}": text for index, text in enumerate(RIGHT)})
    errors = user.errors("run", "--select", "events", *wrong)
    assert [said for name, said in zip(wrong, WRONG.values(), strict=True) if said not in errors[name]] == []
    assert len(user.dbt("compile", "--select", "right_*")) == len(RIGHT)


def test_the_next_run_notices_lost_and_repeated_rows(user):
    write_project(
        user,
        {
            "listed": RIGHT[3],
            "timeless": f"select id, n, load, note, {ADDED} from ({CALL.replace(repr('n'), repr('nullif(n, 3)'))})",
            "filtered": f"{{{{ 'select * from' }}}} ({CALL}) where n < 3",
            "repeated": f"select o.* from ({CALL}) as o cross join range(2)",
        },
    )
    user.dbt("run")
    errors = user.errors("run", "--exclude", "events")
    assert "The macro gave 2 rows in the last run, but repeated has 4" in errors.pop("repeated")
    assert errors == {}
    (warning,) = user.log
    assert "The macro gave 2 rows in the last run, but filtered has 1" in warning
