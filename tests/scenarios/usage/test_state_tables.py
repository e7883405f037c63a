"""latest_state, state_history and assembled_sequences in another project, compared with a model in Python."""

import json
import random
from collections import defaultdict
from datetime import datetime, timedelta

import pytest
from tests.oracle.state import history
from tests.support.manifests import Edit
from tests.support.project import ROOT, Project, failure_text

BEGIN = datetime(2026, 1, 1)
RULESETS = {
    "numbers": {},
    "times": {"key_type": "time"},
    "pairs": {"key_type": "long", "key": ["##first##", "##second##"], "order": ["ascending", "descending"]},
}
FILLED = {"numbers": ["a", "b"], "times": ["a"], "pairs": []}
KEYS = {
    "latest_state": ["sequence_id"],
    "state_history": ["sequence_id", "version_number"],
    "assembled_sequences": ["sequence_id", "epoch"],
}
COLUMNS = {"a": "get_json_object(body, '$.a')", "b": "b"}
SHOWN = ("sequence_id", "a", "b", "is_deleted", "has_gaps", "message_id")
LAST = 12


def valid_from(ruleset, key):
    return {
        "numbers": key,
        "times": str(BEGIN + timedelta(days=key)),
        "pairs": f"{8 + key // 4}/{11 - key % 4}",
    }[ruleset]


def project_with(rulesets, folder):
    root = folder / "shop"
    for part in ("models", "dbt_packages"):
        (root / part).mkdir(parents=True)
    (root / "dbt_packages/resequencer").symlink_to(ROOT)
    (root / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    (root / "dbt_project.yml").write_text(
        "{name: shop, profile: resequencer, flags: {send_anonymous_usage_stats: false}}"
    )
    (root / "models/tests.yml").write_text(
        "models: [{name: numbers_state_history, data_tests: [resequencer.contiguous_periods]}]"
    )
    for ruleset in rulesets:
        for macro, key in KEYS.items():
            more = (
                ""
                if macro == "assembled_sequences"
                else f", {COLUMNS}, \"message_type = 'd'\", {FILLED[ruleset]}"
            )
            call = f"{{{{ resequencer.{macro}('{ruleset}'{more}) }}}}"
            config = f"{{{{ config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key={key}) }}}}"
            (root / f"models/{ruleset}_{macro}.sql").write_text(config + call)
            (root / f"models/{ruleset}_{macro}_view.sql").write_text(call)
    listed = [
        {"name": name, "match": {"properties": [{"rule": name}]}, "bake_time": "1m", **RULESETS[name]}
        for name in rulesets
    ]
    return Project.in_folder(
        folder, root=root, has_fixed_files=True, variables={"rulesets": listed, "passthrough_columns": ["b"]}
    )


def random_changes(rulesets, runs):
    """Yields each version with the runs in which it lands: none if it is lost, and two if it has a duplicate."""
    draw = random.Random(runs)
    for ruleset in rulesets:
        for sequence in range(60):
            for key in range(1, LAST + 1):
                values = {name: draw.choice([None, None, f"{name}{key}"]) for name in "ab"}
                version = {
                    "sequence_id": f"s{sequence}",
                    "epoch": 1,
                    "key": key,
                    "message_id": f"m{draw.random()}",
                    **values,
                }
                usual = (key - 1) * runs // LAST
                lands = [
                    draw.choice([usual, draw.randrange(runs)])
                    for _ in range(draw.choices([0, 1, 2], [1, 12, 2])[0])
                ]
                yield ruleset, version | {"is_deleted": draw.random() < 0.15}, lands


def record(ruleset, version, run):
    number = valid_from(ruleset, version["key"])
    return {
        **version, "sequence_number": number, "arrived_at": str(BEGIN + timedelta(hours=run)), "body": body(version),
        "message_type": "d" if version["is_deleted"] else "u", "is_last": version["key"] == LAST,
        "properties": dict(zip(("first", "second"), str(number).split("/"), strict=False), rule=ruleset),
    }  # fmt: skip


def body(version):
    return json.dumps({"a": version["a"], "key": version["key"]})


def check(project, ruleset, sequences, suffix, has_all_bodies):
    histories = [
        history(versions, "ab", FILLED[ruleset], 1 if ruleset == "numbers" else None)
        for _, versions in sorted(sequences.items())
    ]

    def rows(macro, columns):
        return project.query(
            f"select {', '.join(columns)} from {{s}}.{ruleset}_{macro}{suffix} order by {', '.join(KEYS[macro])}"
        )

    assert rows("latest_state", SHOWN) == [tuple(map(one[-1].get, SHOWN)) for one in histories]
    assert rows("state_history", (*SHOWN, "string(valid_from)", "string(valid_to)", "is_current")) == [
        (
            *map(row.get, SHOWN),
            str(valid_from(ruleset, row["key"])),
            later and str(valid_from(ruleset, later["key"])),
            not later,
        )
        for one in histories
        for row, later in zip(one, [*one[1:], None], strict=True)
    ]
    closed = [one for one in histories if one[-1]["key"] == LAST and has_all_bodies(one[0]["sequence_id"])]
    assembled = rows(
        "assembled_sequences",
        (
            "sequence_id",
            "transform(bodies, one -> int(get_json_object(one, '$.key')))",
            "message_count",
            "is_complete",
        ),
    )
    assert closed
    assert [row for row in assembled if has_all_bodies(row[0])] == [
        (
            one[0]["sequence_id"],
            [row["key"] for row in one],
            len(one),
            len(one) == LAST if ruleset == "numbers" else None,
        )
        for one in closed
    ]


@pytest.mark.parametrize(
    ("rulesets", "runs"),
    [(["numbers"], 2), pytest.param(list(RULESETS), 4, marks=pytest.mark.long(part="histories"))],
)
def test_incremental_models_and_views_agree_with_the_oracle(lake, tmp_path, rulesets, runs):
    project, changes = project_with(rulesets, tmp_path), list(random_changes(rulesets, runs))
    for run in range(runs):
        is_last = run == runs - 1
        project.land(
            f"{run}.json",
            [record(ruleset, one, run) for ruleset, one, lands in changes for at in lands if at == run],
        )
        # In the last run, retention deletes all earlier messages before the models are built.
        retention = {"retain": "10m", "tidy_every": runs} if is_last else {}
        project.run(
            "--select", "+package:shop", as_of=str(BEGIN + timedelta(hours=run, minutes=30)), **retention
        )
        if run == 0:
            project.run("--full-refresh", "--select", *(f"numbers_{macro}" for macro in KEYS))
        for ruleset in rulesets:
            sequences, closed_before = defaultdict(list), set()
            for _, version, lands in (
                one for one in changes if one[0] == ruleset and min(one[2], default=runs) <= run
            ):
                sequences[version["sequence_id"]].append(version)
                if version["key"] == LAST and min(lands) < runs - 1:
                    closed_before.add(version["sequence_id"])
            for suffix in ("",) if is_last else ("", "_view"):
                check(project, ruleset, sequences, suffix, closed_before.__contains__)
    assert project.query("select distinct batch_id from {s}.resequencer__released") == [(runs,)]
    refused = project.refusal("--full-refresh", "--select", *(f"numbers_{macro}" for macro in KEYS))
    assert refused.count("would lose stored rows, because its input lacks") == len(KEYS)

    project.test("--select", "numbers_state_history")
    project.query("delete from {s}.numbers_state_history where version_number = 2")
    assert "Got 60 results" in failure_text(project.invoke("test", "--select", "numbers_state_history"))
    for model, old, new, said in (
        ("_view", "'numbers'", "'typo'", "ruleset is typo"), ("_view", "(body", "(bdy", "a cannot be computed"),
        ("", "latest_state", "state_history", "does not merge by sequence_id and version_number"), ("", "'d'", "'x'", "was built with other arguments"),
    ):  # fmt: skip
        project.edits = [Edit(f"models/numbers_latest_state{model}.sql", old, new)]
        assert said in project.refusal("--select", f"numbers_latest_state{model}")
