"""The hash by which state:modified sees a changed setting."""

import pytest


def landing(password="hush", login="me:hush", topic="orders"):
    options = {"subscribe": topic, "kafka.sasl.jaas.config": password}
    return {
        "format": "kafka",
        "options": options,
        "value": {"registry": {"url": f"https://{login}@registry"}},
    }


@pytest.mark.parametrize(
    ("setting", "value", "is_modified"),
    [
        ("rulesets", [{"name": "orders", "bake_time": "30m"}], True),
        ("columns", {"sequence_id": "token"}, True),
        ("landing", landing(topic="payments"), True),
        ("landing", landing(password="other"), False),
        ("landing", landing(login="you:other"), False),
        ("as_of", "2026-01-01T00:00:00Z", False),
    ],
)
def test_a_setting_changes_the_hash_but_a_clock_or_a_secret_does_not(call_macro, setting, value, is_modified):
    configs = []
    context = {"execute": False, "config": lambda **given: configs.append(given)}
    for changed in ({}, {f"resequencer__{setting}": value}):
        call_macro("config_with_settings", {"resequencer__landing": landing()} | changed, context)
    assert (configs[0] != configs[1]) is is_modified
