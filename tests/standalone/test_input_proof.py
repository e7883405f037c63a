"""A run proves that the input's old rows are as they were, or else compares them."""

import json

import pytest
from tests.support.user_project import FILE_FORMAT, call

pytestmark = pytest.mark.skipif(FILE_FORMAT != "delta", reason="Only Delta tables give a proof.")

COLUMNS = "id int, n int, second int"
# Each is a view of the tables `one` and `other`.
ROW_BY_ROW = {
    "renamed": "select id, string(n) as n, timestamp_seconds(second) as second from {s}.one",
    "filtered": "select * from {s}.one where id <> 0",
    "united": "with both as (select * from {s}.one union all select * from {s}.other) select * from both",
    "exploded": "select id, explode(array(n, n + 1)) as n, second from {s}.one",
    "wide": f"select *, {', '.join(f'n + {one} as more_{one}' for one in range(40))} from {{s}}.one",
}
WITHOUT_PROOF = {
    "joined": "select one.* from {s}.one left anti join {s}.other using (id)",
    "grouped": "select id, max(n) as n, max(second) as second from {s}.one group by id",
    "ranked": "select id, row_number() over (partition by id order by second) as n, second from {s}.one",
    "looked_up": "select id, n + (select n from {s}.other) as n, second from {s}.one",
    "limited": "select * from {s}.one limit 5",
    "counted": "select id, monotonically_increasing_id() as n, second from {s}.one",
    "of_files": "select id, n, _metadata.file_modification_time as second from {s}.one",
    "earlier": "select * from {s}.one version as of 1",
    "behind_earlier": "select * from {s}.earlier",
    "of_parquet": "select * from {s}.plain",
}
ONLY_GAINS = [
    "insert into {s}.one values (1, 2, 2)",
    "merge into {s}.one using (values (1, 3, 3) as new (id, n, second)) using_new on one.n = using_new.n"
    " when matched then update set * when not matched then insert *",
    "optimize {s}.one",
    "alter table {s}.one set tblproperties ('delta.enableDeletionVectors' = 'true')",
]
CHANGES = [
    "update {s}.one set n = 9 where n = 2",
    "delete from {s}.one where n = 9",
    "merge into {s}.one using (select 3 as old) on n = old when matched then update set n = 4",
    "insert overwrite {s}.one values (1, 1, 1)",
    "restore table {s}.one to version as of 1",
]


def histories(user, proofs):
    """history_of_input for each view and its proof."""
    texts = user.compiled(*(
        f"{{{{ tojson(resequencer.history_of_input('{user.schema}.{view}', ['id', 'n', 'second'], {proof})) if execute }}}}"
        for view, proof in proofs
    ))  # fmt: skip
    return [json.loads(text) for text in texts]


def test_only_a_view_that_treats_each_row_alone_has_a_proof(user):
    def create(name, file_format="delta"):
        user.rows(f"create table {{s}}.{name} ({COLUMNS}) using {file_format}")
        user.rows(f"insert into {{s}}.{name} values (1, 1, 1)")

    def after(*statements, view="united"):
        nonlocal proof
        for statement in statements:
            user.rows(statement)
        (proof,) = histories(user, [(view, proof)])
        return proof["has_only_gained"]

    for name, file_format in {"one": "delta", "other": "delta", "plain": "parquet"}.items():
        create(name, file_format)
    views = (
        ROW_BY_ROW
        | WITHOUT_PROOF
        | {"moving": "select * from {s}.one where timestamp_seconds(second) < now()"}
    )
    for name, query in views.items():
        user.rows(f"create view {{s}}.{name} as {query}")
    proofs = dict(zip(views, histories(user, [(view, None) for view in views]), strict=True))
    assert [name for name, proof in proofs.items() if proof is None] == list(WITHOUT_PROOF)
    again = histories(user, [(view, proofs[view]) for view in [*ROW_BY_ROW, "moving"]])
    assert [one["is_the_same"] for one in again] == [True] * len(ROW_BY_ROW) + [False]

    proof = proofs["united"]
    user.rows("drop table {s}.other")
    create("other")
    assert not after(), "the table has its old version number, but is another one"
    assert after(*ONLY_GAINS, *ONLY_GAINS[:1] * 3)
    for statement in CHANGES:
        assert not after(statement), statement
    assert not after(
        "alter view {s}.united as select * from {s}.one union all select * from {s}.other where n > 0"
    )


def test_runs_read_only_new_loads_until_an_old_row_changes(user):
    def run(*statements):
        """The models that have hashed their whole input."""
        for statement in statements:
            user.rows(statement)
        with user.statements() as sent:
            user.dbt("run", "--exclude", "events")
        return {name for name in ("ordered", "state") for sql in sent if f'.{name}"' in sql and is_scan(sql)}

    def is_scan(sql):
        return "as future_count" in sql and "where true" in sql

    def land(*rows):
        return f"insert into {{s}}.one values {', '.join(map(str, rows))}"

    def stored():
        return user.rows("select id, n, verdict from {s}.ordered where id < 9 order by id, n")

    def version():
        return user.rows("describe history {s}.ordered limit 1")[0].version

    user.rows(f"create table {{s}}.one ({COLUMNS}) using delta")
    user.rows("insert into {s}.one select 9, id + 1, id from range(100)")
    user.rows(land((1, 1, 1000), (2, 2, 999), (0, 1, 5)))
    user.models(
        events=f"select id, n, timestamp_seconds(second) as at from {user.schema}.one where id <> 0",
        ordered=call(
            "resequence", "ref('events')", sequence="id", number="n", arrived_at="at", store="delta"
        ),
        state=call("latest_state", "ref('events')", key="id", order_by="n", loaded_at="at", store="delta"),
    )
    user.dbt("run")
    assert run(land((1, 2, 1001), (0, 2, 6)), "optimize {s}.one") == set()

    before = version()
    assert run() == set()
    assert version() == before
    assert user.counts[0].startswith("ordered: no new rows, 1 pending. The clock is")

    assert run(land((2, 1, 1000))) == {"state"}, "the model finds a late commit among its newest loads"
    assert run(land((3, 1, 7))) == {"ordered", "state"}
    assert run("delete from {s}.one where id = 3", land((4, 1, 7))) == {"ordered", "state"}
    released = [(id_, n, "released") for id_, n in [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1)]]
    assert stored() == [*released, (4, 1, "bypass")], "the row of 3 has moved to 4"
    assert user.rows("select id, n from {s}.state order by id") == [(1, 2), (2, 2), (3, 1), (4, 1), (9, 100)]
