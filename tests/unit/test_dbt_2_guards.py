"""The guards see a sample and a pre-hook in the forms that dbt 2 gives. These are its values in plain Jinja."""

from types import SimpleNamespace

import pytest
from tests.support.manual import ROOT
from tests.support.settings_macros import RefusedError, SettingsMacros


def macros_with(**names):
    found = SettingsMacros(ROOT)
    defaults = {"dbt_version": "2.0.9", "invocation_args_dict": {}, "env_var": {}.get, "config": {}}
    found.names.update(defaults | names)
    return found.macros


@pytest.mark.parametrize(
    ("command", "is_partial"),
    [("dbt run --sample=3d", True), ("dbt build --empty", True), ("dbt run -s sample --no-empty", False)],
)
def test_a_sample_shows_in_the_command_line(command, is_partial):
    assert macros_with(flags={"INVOCATION_COMMAND": command})["is_partial_run"]() is is_partial


def test_a_run_without_a_command_line_is_refused():
    with pytest.raises(RefusedError, match="does not say whether this run has --sample"):
        macros_with(flags={})["is_partial_run"]()


@pytest.mark.parametrize("hook", ["CREATE view a", ["CREATE view a"], [{"sql": "CREATE view a"}]])
def test_a_pre_hook_is_found_under_its_new_name(hook):
    macros = macros_with(model=SimpleNamespace(config={"pre_hook": hook}))
    assert (macros["has_pre_hook"](), macros["creating_hooks"]()) == (True, "create view a")
