"""`dbt build` of the bundled sample, in a Spark that is already warm. `make build` starts one of its own."""

from tests.support.project import ROOT, failure_text


def test_all_features_build_and_pass_their_tests(project):
    sample = {"format": "json", "path": str(ROOT / "seeds/landing")}
    built = project.invoke("build", all_features=True, landing=sample)
    assert built.success, failure_text(built)
    assert {one.node.resource_type for one in built.result if one.status == "pass"} == {"test", "unit_test"}
    assert project.query("select count(*) from {s}.resequencer__released") == [(1151,)]
