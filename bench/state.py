"""The cost of an incremental `latest_state` model in a user's project."""

from __future__ import annotations

from bench.lake import ROOT, Lake, seconds
from bench.measures import Measure, in_rounds

CHANGES = 10_000
_MODEL = """
{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='sequence_id') }}
{{ resequencer.latest_state('bench', ['body'], deleted_when="message_type = 'd'") }}
"""
_NEWEST = """
select newest.* from (
    select max(struct(sequence_number, sequence_id, message_id, body, message_type = 'd' as is_deleted)) as newest
    from state.resequencer__released where batch_id = {batch} group by sequence_id
)
"""
_MERGE = f"""
merge into state.by_hand as old using ({_NEWEST}) as new on old.sequence_id = new.sequence_id
when matched and new.sequence_number > old.sequence_number then update set *
when not matched then insert *
"""


def against_merge(lake: Lake, keys: int, rounds: int) -> Measure:
    """state: dbt's compilation and execution of the model, and one bare `merge` of the same changes."""
    project, batch = lake.home / "user", 0
    for folder in ("models", "dbt_packages"):
        (project / folder).mkdir(parents=True)
    (project / "dbt_packages" / "resequencer").symlink_to(ROOT)
    (project / "dbt_project.yml").write_text("{name: user, profile: resequencer}")
    (project / "models" / "latest.sql").write_text(_MODEL)

    def model() -> float:
        nonlocal batch
        batch += 1
        lake.spark.range(0, keys, max(keys // CHANGES, 1) if batch > 1 else 1).selectExpr(
            "concat('s', id) as sequence_id",
            f"{batch} as sequence_number",
            "now() as arrived_at",
            "if(id % 97 = 0, 'd', 'u') as message_type",
            f"rpad(sha2(concat(id, '-', {batch}), 256), 100, '-') as body",
        ).write.format("delta").mode("append").saveAsTable("default.changes")
        lake.dbt(
            "run", "--select", "+latest", schema="state", project=project, rulesets=[{"name": "bench"}],
            arrivals_relation="default.changes", arrivals_cursor="sequence_number",
        )  # fmt: skip
        return lake.execution("latest", "compile", "execute", project=project)

    model()
    lake.spark.sql(f"create table state.by_hand using delta as {_NEWEST.format(batch=1)}")
    sides = {"model": model, "merge": lambda: seconds(lambda: lake.spark.sql(_MERGE.format(batch=batch)))}
    pairs = [(one["model"], one["merge"]) for one in in_rounds(sides, rounds)]
    digest = "select count(*), bit_xor(xxhash64(sequence_id, message_id, body, is_deleted)) from state."
    own, other = (lake.spark.sql(digest + table).head() for table in ("latest", "by_hand"))
    if own != other or own[0] != keys:
        raise SystemExit("The model and the merge gave different tables.")
    return Measure("state", f"{CHANGES:,} changes into {keys:,} keys", "a hand-written merge", 2.0, pairs)
