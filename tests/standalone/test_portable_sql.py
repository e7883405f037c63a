"""The macros' SQL and hashes do not depend on the adapter or on dbt's engine."""

from hashlib import md5

from tests.support.every_macro import write_models
from tests.support.user_project import merged_by


def test_the_sql_survives_dbt_glue(user):
    """That adapter pastes each statement into a Python literal in triple quotes."""
    write_models(user.root, "'raw.events'", merged_by)
    queries = [one.node.compiled_code for one in user.dbt("compile", "--select", "path:models")]
    assert len(queries) >= 6
    assert [line for query in queries for line in query.splitlines() if "\\" in line or "'''" in line] == []


def test_the_hashes_of_release_0_5_are_accepted(user):
    usual = (["id", "größe"], ["op <> 'd'", "a\n rlike '\\d\"'"], None, [])
    unusual = ({"a": True}, "a\tb")
    hashes = user.compiled(
        *(f"{{{{ resequencer.accepted_hashes{one} | join(' ') }}}}" for one in (usual, unusual))
    )
    texts = [repr(usual), repr(usual), repr(unusual), "([['a', True]], 'a\tb')"]
    assert " ".join(hashes).split() == [str(int(md5(text.encode()).hexdigest()[:7], 16)) for text in texts]
