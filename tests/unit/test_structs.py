"""The struct builders, and the comparison of a stored type with the project's."""

import pytest
from dbt_common.exceptions import CompilationError


@pytest.mark.parametrize(
    ("macro", "arguments"),
    [
        ("row_of", {"row": "claim", "is_clam": "true"}),
        ("row_of", {"row": "box_place", "values": {"is_clam": "true"}}),
        ("row_with", {"of": "old", "row": "claim", "values": "true as is_clam"}),
        ("ledger_row", {"values": {"is_clam": "true"}}),
    ],
)
def test_an_unknown_field_is_rejected(call_macro, macro, arguments):
    with pytest.raises(CompilationError, match="Unknown field is_clam"):
        call_macro(macro, **arguments)


@pytest.mark.parametrize(
    ("wanted", "added", "changed"),
    [
        ("struct<a: int, s: array<struct<`by`: decimal(9, 2)>>>", [], []),
        ("struct<z: date, a: int, s: array<struct<by: decimal(9, 2), c: int>>>", ["`z` date first", "`s`.element.`c` int after `by`"], []),
        ("struct<a: int, s: array<struct<by: string>>>", [], ["s.element.by"]),
        ("struct<s: array<struct<by: decimal(9, 2)>>>", [], ["a"]),
        ("struct<s: array<struct<by: decimal(9, 2)>>, a: int>", [], ["a", "s"]),
    ],
)  # fmt: skip
def test_only_new_fields_can_be_added_to_a_stored_type(call_macro, wanted, added, changed):
    found = call_macro(
        "_compare_types", stored="struct<a:int,s:array<struct<by:decimal(9,2)>>>", wanted=wanted
    )
    assert found == {"added": added, "changed": changed}
