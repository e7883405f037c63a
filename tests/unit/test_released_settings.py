"""Settings that the newest release accepted give the same values and the same stored hashes today."""

import json

import pytest
from lint.variables import variable_sets
from tests.support.manual import ROOT, read
from tests.support.random_settings import random_settings
from tests.support.recipes import all_recipes
from tests.support.releases import NEWEST, unpack
from tests.support.settings_macros import RefusedError, SettingsMacros


@pytest.fixture(scope="module")
def compare(tmp_path_factory):
    """Compares one set of variables. Returns whether the release accepted it."""
    release = SettingsMacros(unpack(NEWEST, tmp_path_factory.mktemp("release") / NEWEST))
    today = SettingsMacros(ROOT)
    new_settings = set(today.of_project) - set(release.of_project)
    # The default of a new setting would enter the hash of the config.
    today.of_project = release.of_project

    def compared(variables):
        if new_settings & set(variables):
            return False
        try:
            released = release.parsed(variables)
        except (RefusedError, TypeError):
            return False
        parsed = today.parsed(variables)
        # The defaults of these two have changed, and so have their names within the macros.
        assert released.pop("as_of") == (parsed["clock"] or "now")
        del released["arrivals_lookback"]
        if parsed["rulesets"] != released["rulesets"]:
            # A new field changes this hash. Records that were set aside are then tried once more.
            del released["hash_of_records"]
        assert only_keys_of(released, parsed) == released, variables
        return True

    return compared


def only_keys_of(released, today):
    """A later release may add keys."""
    if isinstance(released, dict) and isinstance(today, dict):
        return {key: only_keys_of(released[key], today[key]) for key in released if key in today}
    if isinstance(released, list) and isinstance(today, list) and len(released) == len(today):
        return list(map(only_keys_of, released, today))
    return today


def test_the_settings_of_the_modes_cases_and_recipes(compare, tmp_path):
    cases = [json.loads(read(case))["settings"] for case in (ROOT / "tests/cases").rglob("*.json")]
    recipes = [
        {f"resequencer__{name}": value for name, value in recipe.variables.items()}
        for recipe in all_recipes()
    ]
    accepted = [compare(variables) for variables in [*variable_sets(tmp_path).values(), *cases, *recipes]]
    assert sum(accepted) > 0.9 * len(accepted)


def test_random_settings(compare):
    assert sum(compare(random_settings(seed)) for seed in range(600)) > 150
