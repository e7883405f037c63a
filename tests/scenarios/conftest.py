"""The fixtures of scenarios (scenario.py)."""

import pytest
from tests.support.scenario_lake import ScenarioLake, changed_by_the_rebuild


def scenario_of(test):
    mark = test.get_closest_marker("scenario")
    return mark and mark.args[0]


@pytest.fixture(scope="session")
def shared_lake(request, lake, tmp_path_factory):
    """The lake with the scenarios of all selected tests. So `-k` selects what lands, too."""
    scenarios = dict.fromkeys(filter(None, map(scenario_of, request.session.items)))
    shared = ScenarioLake(
        [one for one in scenarios if not one.is_alone], tmp_path_factory.mktemp("scenarios")
    )
    shared.run()
    return shared


@pytest.fixture
def seen(request, lake, tmp_path):
    """What became of the test's scenario. A rebuild must give the same."""
    scenario = scenario_of(request.node)
    if scenario.is_alone:
        its_lake = ScenarioLake([scenario], tmp_path)
        its_lake.run()
    else:
        its_lake = request.getfixturevalue("shared_lake")
    found = its_lake.seen_by(scenario)
    yield found
    assert not (scenario.survives_a_rebuild and changed_by_the_rebuild(found))
