"""The macros' hashes do not depend on dbt's engine."""

from hashlib import md5


def test_the_hashes_of_release_0_5_are_accepted(user):
    usual = (["id", "größe"], ["op <> 'd'", "a\n rlike '\\d\"'"], None, [])
    unusual = ({"a": True}, "a\tb")
    hashes = user.compiled(
        *(f"{{{{ resequencer.accepted_hashes{one} | join(' ') }}}}" for one in (usual, unusual))
    )
    texts = [repr(usual), repr(usual), repr(unusual), "([['a', True]], 'a\tb')"]
    assert " ".join(hashes).split() == [str(int(md5(text.encode()).hexdigest()[:7], 16)) for text in texts]
