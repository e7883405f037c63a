"""A ruleset's state models continue from releases 0.4.0 and 0.5.0, gain a column, and order tied versions by arrival."""

import json
import random
from collections import Counter, defaultdict

import pytest
from tests.oracle.state import UNCHANGED, history
from tests.support.project import ROOT, Project
from tests.support.releases import RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, unpack
from tests.support.user_project import call, merged_by

KEYS = {"latest_state": ["sequence_id"], "state_history": ["sequence_id", "version_number"]}
A, B = ({name: f"get_json_object(body, '$.{name}')"} for name in "ab")
FIRST = {"columns": A, "deleted_when": "message_type = 'd'", "ignore_nulls": ["a"]}
LATER = FIRST | {"columns": B | A, "unchanged_when": {"b": f"{B['b']} = '{UNCHANGED}'"}}
TRUNCATE = 4


def project_root(root, package, arguments):
    for part in ("models", "dbt_packages"):
        (root / part).mkdir(parents=True)
    (root / "dbt_packages/resequencer").symlink_to(package)
    (root / "packages.yml").write_text("packages: [{local: dbt_packages/resequencer}]")
    (root / "dbt_project.yml").write_text(
        "{name: shop, profile: resequencer, flags: {send_anonymous_usage_stats: false}}"
    )
    for macro, key in KEYS.items():
        for name, on_change, given in (("same", "fail", FIRST), ("wider", "append_new_columns", arguments)):
            model = merged_by(key, on_schema_change=on_change) + call(macro, "ruleset='rows'", **given)
            (root / f"models/{name}_{macro}.sql").write_text(model)
    return root


def draw_versions(run):
    """The first run has no ties, which 0.4.0 ordered wrongly, and no column b."""
    draw = random.Random(run)
    for sequence in range(80):
        for key in (draw.choices if run else draw.sample)([1, 2, 3, 5, 6], k=draw.randint(0, 4)):
            values = {
                "a": draw.choice([None, "x", "y"]),
                "b": draw.choice([None, UNCHANGED, f"b{key}"]) if run else None,
            }
            yield f"s{sequence}", {"epoch": 1, "key": key, "is_deleted": draw.random() < 0.15, **values}


def assert_agrees(project, model, sequences, columns, **more):
    names = [*columns, "is_deleted", *(["unknown_columns"] if "b" in columns else [])]
    is_history, wanted = "history" in model, []
    for sequence, versions in sequences.items():
        rows = list(enumerate(history(versions, columns, ["a"], **more), 1))
        for number, row in rows if is_history else rows[-1:]:
            wanted.append([sequence, *map(row.get, names), *([number, row["key"]] if is_history else [])])
    # A row that no run has touched since the column was added has null.
    shown = ", ".join(names).replace("unknown_columns", "coalesce(unknown_columns, array())")
    found = project.query(
        f"select sequence_id, {shown}{', version_number, valid_from' * is_history} from {{s}}.{model}"
    )
    assert Counter(map(json.dumps, found)) == Counter(map(json.dumps, wanted)), model


@pytest.mark.parametrize("runs", [2, pytest.param(4, marks=pytest.mark.long(part="histories"))])
def test_models_of_the_first_format_continue(lake, tmp_path, runs):
    root = project_root(tmp_path / "new", ROOT, LATER)
    tracked = call("state_history", "'rows'", **LATER, track="a", truncated_when="message_type = 't'")
    (root / "models/tracked_history.sql").write_text(tracked)
    variables = {"rulesets": [{"name": "rows", "key_type": "long", "bake_time": "1m"}]}
    project = Project.in_folder(tmp_path, root=root, has_fixed_files=True, variables=variables)
    built_by = {
        RELEASE_0_4: ["same_latest_state", "wider_state_history"],
        RELEASE_0_5: ["wider_latest_state"],
        RELEASE_0_6: ["same_state_history"],
    }

    sequences = defaultdict(list)
    truncate = ("table", {"epoch": 1, "key": TRUNCATE, "is_deleted": False, "a": None, "b": None})
    for run in range(runs):
        records = []
        for sequence, version in [*draw_versions(run), truncate]:
            sequences[sequence].append(version)
            records.append({
                "sequence_id": sequence, "sequence_number": version["key"], "arrived_at": f"2026-01-01T0{run}:00:00Z",
                "message_type": "t" if sequence == "table" else "ud"[version["is_deleted"]], "body": json.dumps(version),
            })  # fmt: skip
        project.land(f"{run}.json", records)
        project.run(
            "--select",
            "+package:shop" if run else "+resequencer__released",
            as_of=f"2026-01-01T0{run}:30:00Z",
        )
        for release, models in built_by.items() if run == 0 else []:
            old_root = project_root(tmp_path / f"on_{release}", unpack(release, tmp_path / release), FIRST)
            Project(project.schema, project.landing, variables, root=old_root).run("--select", *models)

    for macro in KEYS:
        assert_agrees(project, f"same_{macro}", sequences, ["a"])
        assert_agrees(project, f"wider_{macro}", sequences, ["a", "b"])
    earlier = "filter(_versions, one -> not one.is_deleted and one.own.a is not null)"
    changed = "batch_id = (select max(batch_id) from {s}.same_latest_state)"
    assert not project.query(
        f"select 1 from {{s}}.same_latest_state where is_deleted and {changed} and size({earlier}) > 0"
    )
    del sequences["table"]
    assert_agrees(project, "tracked_history", sequences, ["a", "b"], truncates=[TRUNCATE], track=["a"])
