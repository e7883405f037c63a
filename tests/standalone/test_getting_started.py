"""Follows docs/getting-started.md from its second step, with the page's files, commands and results."""

import re
import shlex

from tests.support.manual import blocks, first_table, read

_, _, FIRST_LOAD, SECOND_LOAD, TESTS, BAKE_TIME, _ = read("docs/getting-started.md").split("\n## ")


def save_files(user, step):
    """Writes each code block to the file that the sentence before it names."""
    for name, text in re.findall(r"`(\w+/\w+\.\w+)`.*:\n\n```\w+\n((?s:.*?))```", step):
        (user.root / name).parent.mkdir(exist_ok=True)
        (user.root / name).write_text(text)


def follow(user, script):
    results = []
    for line in script.splitlines():
        results.append(user.dbt(*shlex.split(line)[1:]))
        assert "Warning" not in str(user.row_warnings + user.log)
    return results


def shown(results):
    table = results[0].agate_table
    rows = [["" if value is None else str(value) for value in row] for row in table.rows]
    return [list(table.column_names), *rows]


def test_getting_started_gives_the_results_that_it_shows(user):
    assert blocks(FIRST_LOAD, "sql") == blocks(read("README.md"), "sql")
    for step in (FIRST_LOAD, SECOND_LOAD):
        save_files(user, step)
        _, verdicts = follow(user, blocks(FIRST_LOAD, "sh")[0])
        assert shown(verdicts) == first_table(step)

    save_files(user, TESTS)
    built, status = follow(user, blocks(TESTS, "sh")[0])
    assert [[one.status for one in built].count(status) for status in ("pass", "warn")] == [3, 1]
    assert shown(status) == first_table(TESTS)

    trade_off, preview = blocks(BAKE_TIME, "sh")
    assert shown(*follow(user, trade_off)) == first_table(BAKE_TIME)
    edit, line = re.findall(r"`(bake_time='\w+'|\|.*\|)`", BAKE_TIME)
    user.models(ordered_scans=blocks(FIRST_LOAD, "sql")[0].replace("bake_time='10m'", edit))
    follow(user, preview)
    assert line in user.log[0].splitlines()
