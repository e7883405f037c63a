"""The cost of an incremental `latest_state` model in a user's project."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import count
from pathlib import Path

from bench.lake import ROOT, Lake, seconds
from bench.macro import model_seconds, user_project
from bench.measures import Measure, in_pairs, in_rounds

CHANGES = 10_000
_CONFIG = "{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key='sequence_id') }}"
_OF_RULESET = """{{ resequencer.latest_state('bench', ['body'], deleted_when="message_type = 'd'") }}"""
_OF_RELATION = """
{{ resequencer.latest_state('default.events', ['body'], key='sequence_id', order_by='sequence_number', deleted_when="message_type = 'd'") }}
"""
_NEWEST = """
select newest.* from (
    select max(struct(sequence_number, {columns}, message_type = 'd' as is_deleted)) as newest
    from {rows} = {batch} group by sequence_id
)
"""
_MERGE = """
merge into {table} as old using ({newest}) as new on old.sequence_id = new.sequence_id
when matched and new.sequence_number > old.sequence_number then update set *
when not matched then insert *
"""


def of_ruleset(lake: Lake, keys: int, rounds: int, baseline: Path) -> Iterator[Measure]:
    """state: the model reads the ledger, whose own run is not timed.

    With a baseline, row state-ruleset-baseline compares the model with that checkout's, on the same ledger.
    """
    checkouts = {"of_ruleset": ROOT} | ({"of_ruleset_before": baseline} if baseline != ROOT else {})
    projects = {name: user_project(lake.home / name, _CONFIG + _OF_RULESET, None) for name in checkouts}
    for name, checkout in checkouts.items():
        (projects[name] / "dbt_packages/resequencer").symlink_to(checkout)
        (projects[name] / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    run = partial(
        lake.dbt, "run", "--select", schema="state", rulesets=[{"name": "bench"}],
        arrivals_relation="default.changes", arrivals_cursor="sequence_number",
    )  # fmt: skip
    times: dict[str, list[float]] = {name: [] for name in projects}

    def model(batch: int) -> float:
        _land(lake, "default.changes", keys, batch)
        run("+resequencer__released", project=projects["of_ruleset"])
        for name, project in sorted(projects.items(), reverse=batch % 2 == 0):
            run(name, project=project)
            times[name].append(lake.execution(name, "compile", "execute", project=project))
        return times["of_ruleset"][-1]

    rows = "state.resequencer__released where batch_id"
    pairs = _against_merge(lake, model, "state.of_ruleset", rows, "sequence_id, message_id, body", rounds)
    what = f"{CHANGES:,} changes into {keys:,} keys"
    yield Measure("state", what, "a hand-written merge", pairs)
    if baseline != ROOT:
        pairs = list(zip(times["of_ruleset"], times["of_ruleset_before"], strict=True))[-rounds:]
        yield Measure("state-ruleset-baseline", what, "the baseline", pairs)


def of_relation(lake: Lake, keys: int, rounds: int, baseline: Path) -> Iterator[Measure]:
    """state-relation: the model must find the new rows of a table. The merge is told which they are.

    With a baseline, row state-baseline compares the model with that checkout's, which has its own input.
    """
    project = user_project(lake.home / "of_relation", _CONFIG + _OF_RELATION)
    other = user_project(lake.home / "other", _CONFIG + _OF_RELATION.replace("events", "other"), baseline)
    other_times = []

    def model(batch: int) -> float:
        if baseline != ROOT:
            _land(lake, "default.other", keys, batch)
            other_times.append(model_seconds(lake, other))
        _land(lake, "default.events", keys, batch)
        return model_seconds(lake, project)

    pairs = _against_merge(
        lake, model, "macro.of_relation", "default.events where sequence_number", "sequence_id, body", rounds
    )
    what = f"{CHANGES:,} changes into {keys:,} keys"
    yield Measure("state-relation", what, "a hand-written merge", pairs)
    if other_times:
        pairs = [(own, other) for (own, _), other in zip(pairs, other_times[-rounds:], strict=True)]
        yield Measure("state-baseline", what, "the baseline", pairs)


def after_many_loads(lake: Lake, count: int, rounds: int, baseline: Path) -> Measure:
    """state-loads: a small run with `loaded_at`, after changes in loads of 10,000. The other side is the baseline's model."""

    def side(name: str, checkout: Path) -> Callable[[], float]:
        table, landed = f"default.{name}_changes", 0
        call = _OF_RELATION.replace("default.events", table).replace(
            "deleted_when", "loaded_at='load', deleted_when"
        )
        project = user_project(lake.home / name, _CONFIG + call, checkout)

        def land_and_run(size: int) -> float:
            nonlocal landed
            lake.spark.range(landed, landed + size).selectExpr(
                f"concat('s', id * 7919 % {count // 10}) as sequence_id",
                "id as sequence_number",
                f"{landed} + (id - {landed}) div {CHANGES} as load",
                "if(id % 97 = 0, 'd', 'u') as message_type",
                "rpad(sha2(string(id), 256), 100, '-') as body",
            ).write.format("delta").mode("append").saveAsTable(table)
            landed += size
            return model_seconds(lake, project)

        land_and_run(count)
        return partial(land_and_run, 1000)

    pairs = in_pairs(side("loaded", ROOT), side("loaded_before", baseline), rounds, warm_up=2)
    return Measure("state-loads", f"1,000 changes after {count:,}", "the baseline", pairs)


def _land(lake: Lake, table: str, keys: int, batch: int) -> None:
    lake.spark.range(0, keys, max(keys // CHANGES, 1) if batch > 1 else 1).selectExpr(
        "concat('s', id) as sequence_id",
        f"{batch} as sequence_number",
        "now() as arrived_at",
        "if(id % 97 = 0, 'd', 'u') as message_type",
        f"rpad(sha2(concat(id, '-', {batch}), 256), 100, '-') as body",
    ).write.format("delta").mode("append").saveAsTable(table)


def _against_merge(
    lake: Lake, model: Callable[[int], float], table: str, rows: str, columns: str, rounds: int
) -> list[tuple[float, float]]:
    """Time dbt's compilation and execution of the model, and one bare `merge` of the same batch."""
    newest, by_hand = partial(_NEWEST.format, rows=rows, columns=columns), f"{table}_by_hand"
    model(1)
    lake.spark.sql(f"create table {by_hand} using delta as {newest(batch=1)}")
    models = map(model, count(2))
    merges = (_MERGE.format(table=by_hand, newest=newest(batch=batch)) for batch in count(2))
    sides = {"model": lambda: next(models), "merge": lambda: seconds(partial(lake.spark.sql, next(merges)))}
    pairs = [(one["model"], one["merge"]) for one in in_rounds(sides, rounds)]

    digest = f"select count(*), bit_xor(xxhash64({columns}, is_deleted)) from "
    own, other = (lake.spark.sql(digest + name).head() for name in (table, by_hand))
    if own != other or not own[0]:
        raise SystemExit("The model and the merge gave different tables.")
    return pairs
