"""Each consumer reads each released row once, or stops."""

import json
import re
from concurrent.futures import ThreadPoolExecutor

from tests.support.manual import blocks, read
from tests.support.user_project import FILE_FORMAT, call, in_file_format, merged_by

MODEL = in_file_format(blocks(read("docs/model/final-verdicts.md"), "sql")[0])
CONSUMER, COUNTS, NAMED = map(in_file_format, blocks(read("docs/model/consumers.md"), "sql"))
CONFIG = CONSUMER.partition("\n")[0]
RELEASES = call("new_releases", "ref('ordered_versions')")
NEWEST = merged_by("order_id") + (
    "select order_id, max(version) as version, max(settled_run) as settled_run, max_by(settled_run_id, settled_run) as settled_run_id"
    f" from ({RELEASES}) group by order_id"
)
# The stored format of accumulate.
PINNED = {"seen": "1", "_state_run": 1, "_state_definition": 109359873}


def seen(step="previous.seen || row.version", relation="ref('ordered_versions')", **more):
    arguments = {
        "sequence": "order_id",
        "initial": {"seen": "''"},
        "step": {"seen": step},
        "store": FILE_FORMAT,
    }
    return call("accumulate", relation, **arguments | more)


def land(user, *rows):
    """The earlier loads expire."""
    table = user.replace("raw", "order_id int, version int, minute int", rows).strip("'")
    user.models(
        order_events=f"select order_id, version, timestamp_seconds(60 * minute) as received_at from {table}"
    )


def run_beside_two_others(user, *names):
    """Each model's write is sent twice at once, just before dbt sends it."""
    commits = []

    def attempt(sql):
        try:
            user.spark.sql(sql)
        except Exception as error:
            if not re.search("CONCURRENT_APPEND|conflicting files|Another run has written", str(error)):
                raise
            return 0
        return 1

    def race(sql):
        if "insert into" in sql or "merge into" in sql:
            with ThreadPoolExecutor(2) as threads:
                commits.append(sum(threads.map(attempt, [sql] * 2)))

    with user.statements(race):
        errors = user.errors("run", "--select", *names)
    assert commits == [1] * len(names)
    assert {name for name, error in errors.items() if "Another run has written" in error} == set(names)


def test_incremental_consumers_read_each_row_once(user):
    orders = user.append("customers", "order_id int, customer string", [(7, "early")]).strip("'")
    user.models(
        ordered_versions=MODEL, consumer=CONSUMER, counts=COUNTS, named_versions=NAMED, orders=f"select * from {orders}",
        seen=seen(), of_seen=CONFIG + call("new_releases", "ref('seen')"),
        newest=NEWEST, of_newest=CONFIG + call("new_releases", "ref('newest')"),
    )  # fmt: skip
    if FILE_FORMAT == "delta":
        user.models(batch=CONSUMER.replace("'delta'", "'parquet'").replace("'append'", "'insert_overwrite'"))
    land(user, (7, 1, 0), (8, 1, 0), (8, 3, 0), (9, 2, 20))
    user.dbt("run")
    (first,) = user.rows("select * from {s}.seen where order_id = 7")
    assert dict(list(first.asDict().items())[-3:]) == PINNED

    user.append("customers", "order_id int, customer string", [(8, "late")])
    land(user, (7, 2, 21), (8, 4, 21), (8, 2, 21))
    user.dbt("run", "--select", "+ordered_versions")
    user.dbt("run", "--select", "seen", "--empty")
    run_beside_two_others(user, "consumer", "seen")
    user.dbt("run", "--exclude", "+ordered_versions")
    for query, rows in {
        "select order_id, version, customer from {s}.named_versions": [(7, 1, "early"), (7, 2, "early"), (8, 1, "late"), (8, 3, "late"), (8, 4, "late")],
        "select order_id, settled_run, new_versions from {s}.counts": [(7, 1, 1), (7, 2, 1), (8, 1, 2), (8, 2, 1)],
        "select order_id, seen from {s}.of_seen": [(7, "1"), (7, "12"), (8, "1"), (8, "13"), (8, "134")],
        "select order_id, version from {s}.of_newest": [(7, 1), (7, 2), (8, 3), (8, 4)],
    }.items():  # fmt: skip
        assert user.rows(f"{query} order by 1, 2") == rows

    if FILE_FORMAT == "delta":
        assert user.rows("select version from {s}.batch order by 1") == [(2,), (4,)]
        (user.root / "models/batch.sql").unlink()

    # The counts combine rows, so their sequence is judged again as a whole. The other readers stop, or stop the operation.
    user.models(plain=f"{CONFIG} select count(*) as n from {{{{ ref('counts') }}}}")
    user.rows(f"create table {{s}}.plain (n bigint) using {FILE_FORMAT}")
    repair = ["run-operation", "resequencer.judge_again", "--args"]
    also = [f"{user.schema}.{name}" for name in ("consumer", "counts")]
    arguments = {"model": "ordered_versions", "sequence": 8, "also": also}
    assert f"would not notice the repair: {user.schema}.plain." in user.refusal(
        *repair, json.dumps(arguments)
    )
    user.dbt(*repair, json.dumps(arguments | {"will_refresh": True}))
    assert sorted(user.log[-1].split("--select ")[1].split()) == ["newest", "of_newest", "of_seen", "plain"]
    errors = user.errors("run", "--select", "ordered_versions+", "--exclude", "plain")
    assert sorted(errors) == ["newest", "of_seen"]
    assert "before judge_again took rows back" in errors["newest"]
    assert user.rows("select new_versions from {s}.counts where order_id = 8") == [(4,)]
    user.dbt("run", "--select", "newest", "of_seen", "--full-refresh")
    assert "--full-refresh" in user.refusal("run", "--select", "of_newest")
    assert user.rows("select seen from {s}.of_seen where order_id = 8 order by 1") == [("1",), ("12",), ("123",), ("1234",)]  # fmt: skip

    user.models(seen=seen("row.version || previous.seen"))
    assert "initial or step of seen has changed" in user.refusal("run", "--select", "seen")
    user.dbt("run", "--select", "seen", "--full-refresh")
    assert "It was rebuilt or restored" in user.refusal("run", "--select", "of_seen")
    user.models(seen=seen("row.version||previous.seen -- newest first"))
    user.dbt("run", "--select", "seen")

    user.rows("delete from {s}.ordered_versions where order_id = 8 and version = 2")
    errors = user.errors("run", "--select", "seen", "consumer", "--full-refresh")
    assert "lacks some of the sequence {8}" in errors["seen"]
    assert "needs released rows that have been deleted" in errors["consumer"]
    assert user.rows("select seen from {s}.seen where version = 4") == [("4321",)]


def test_delete_old_rows_keeps_the_rows_that_an_incremental_consumer_has_not_read(user):
    def versions_after_deleting():
        arguments = "{model: ordered_versions, older_than: 90d}"
        user.dbt("run-operation", "resequencer.delete_old_rows", "--args", arguments)
        return [row[0] for row in user.rows("select version from {s}.ordered_versions order by 1")]

    def release(*versions):
        land(user, *((7, version, version) for version in versions))
        user.dbt("run", "--select", "+ordered_versions")

    consumer = f"{CONFIG} select version, SETTLED_RUN, settled_run_id from ({RELEASES})"
    user.models(ordered_versions=MODEL, consumer=consumer)
    release(1, 2, 3)
    release(4, 5)
    assert versions_after_deleting() == [1, 2, 3, 4, 5]

    user.dbt("run", "--select", "consumer")
    release(6, 7)
    release(8)
    assert versions_after_deleting() == [1, 4, 5, 6, 7, 8]
    assert f"{user.schema}.consumer has no row after run 2" in user.log[0]
    user.dbt("run", "--select", "consumer")
    assert user.rows("select count(*), sum(version) from {s}.consumer") == [(8, 36)]


def test_a_wrong_incremental_consumer_writes_nothing(user):
    land(user, (7, 1, 0), (8, 1, 0))
    other = call("new_releases", "ref('consumer')")
    wrong = {
        "two_models": (
            f"{CONFIG} select version, settled_run, settled_run_id from ({RELEASES})"
            f" union all select version, settled_run, settled_run_id from ({other})",
            "give each its own consumer",
        ),
        "of_union": (CONFIG + call("new_releases", "ref('united')"), "a view that no consumer reads"),
        "other_type": (seen("row.received_at", initial={"seen": "0L"}), "gives the type timestamp, but initial gives bigint"),
        "rounded": (seen("previous.seen + 0.125", initial={"seen": "cast(0 as decimal(38, 2))"}), "does not fit the type decimal(38,2)"),
        "other_prefix": (seen(prefix="seq_"), "prefix is 'seq_', but it must be ''"),
        "no_model": (CONFIG + call("new_releases", "ref('order_events')"), "or a consumer that stores settled_run"),
        "no_column": (seen("row.versio"), "reads row.versio, which does not exist. The row has: order_id, version,"),
        "bare_column": (seen("previous.seen || version"), "`version` cannot be resolved"),
        "taken_name": (seen(initial={"version": "0"}).replace("'seen':", "'version':").replace(".seen", ".version"), "has the name of a column"),
        "no_type": (seen(initial={"seen": "null"}), "a value with a type"),
        "other_sequence": (seen(sequence=None), "written as in the call of resequence"),
        "mixed_sequences": (seen(relation="ref('consumer')", sequence=None), "gives a release position twice"),
        "no_store": (CONFIG + seen(store=None), "accumulate without store"),
        "filtered": (f"select * from ({seen()}) where version > 1", "A select around the macro has a `where`"),
        "merged": (merged_by("order_id") + seen(), "must keep every row"),
    }  # fmt: skip
    if FILE_FORMAT == "iceberg":
        wrong["appending"] = (
            CONSUMER.replace("'merge'", "'append'"),
            "Iceberg would let two overlapping runs",
        )
    user.models(
        ordered_versions=MODEL, consumer=CONSUMER, **{name: text for name, (text, _) in wrong.items()}
    )
    united = (
        f"select settled_run, settled_run_id from {{{{ ref('{name}') }}}}" for name in ("consumer", "counts")
    )
    user.models(counts=COUNTS, united=" union all ".join(united))
    errors = user.errors("run")
    assert errors.keys() == wrong.keys()
    for name, (_, said) in wrong.items():
        assert said in errors[name][:1000], name
    assert not {row[1] for row in user.rows("show tables in {s}")} & wrong.keys()
