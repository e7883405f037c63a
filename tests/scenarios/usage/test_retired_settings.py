"""Settings of earlier releases that are still accepted."""


def test_part_size_is_accepted_with_one_warning(project, call_macro):
    selected = {"selected_resources": ["model.resequencer.resequencer__ledger"]}
    with call_macro.connected() as logged:
        call_macro("start_run", {"resequencer__part_size": 1000}, selected)
    assert sum("resequencer__part_size has no effect" in line for line in logged) == 1
