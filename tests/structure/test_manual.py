"""The manual's links resolve, its make targets exist and its settings are valid. These tests start no Spark."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

import pytest
import yaml
from tests.support.manual import FENCE, NEWCOMER_PATH, ROOT, blocks, read, settings_examples

from resequencer.proposing.protocols import _COLUMNS as RECIPE_FORMATS

FOLDERS = ("bench", "docs", "integration_tests", "lint", "macros", "models", "python", "seeds", "standalone", "tests")  # fmt: skip
GENERATED = {"target", "dbt_packages", "logs", "results"}


def files(*suffixes: str) -> list[Path]:
    found = [*ROOT.iterdir(), *(path for folder in FOLDERS for path in (ROOT / folder).rglob("*"))]
    relative = (path.relative_to(ROOT) for path in found if path.suffix in suffixes and path.is_file())
    return sorted(path for path in relative if not GENERATED & set(path.parts))


def anchors(text: str) -> set[str]:
    """The anchors that GitHub gives to the headings."""
    headings = re.findall(r"^#+ (.+)$", FENCE.sub("", text), re.MULTILINE)
    labels = (re.sub(r"\]\([^)]*\)", "", heading) for heading in headings)
    slugs = Counter(re.sub(r"[^\w -]", "", label.lower()).replace(" ", "-") for label in labels)
    return {f"{slug}-{nth}" if nth else slug for slug, count in slugs.items() for nth in range(count)}


def links(text: str) -> list[str]:
    """The targets of relative links and pictures. `#!` starts a route of dbt's documentation site."""
    prose = re.sub(r"(`+)[^\n]*?\1", "", FENCE.sub("", text))
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", prose) if not re.match(r"\w+:|(\?\w+)?#!", link)]


def resolves(link: str, page: Path) -> bool:
    name, _, anchor = link.partition("#")
    target = ROOT / (page.parent / name if name else page)
    return target.exists() and (not anchor or anchor in anchors(read(target)))


def named_pages(code: str) -> list[str]:
    """The pages that code names by their path or with `manual_page`, each with its anchor."""
    call = r"""manual_page\(['"]([^'"]+)['"]\)"""
    for variable, name in re.findall(rf"(\w+) = (?:\w+\.)?{call}", code):
        code = re.sub(rf"(?<=[~{{]) ?{variable}\b", f"manual_page('{name}')", code)
    # An anchor follows `~` in Jinja, and the closing brace in an f-string.
    built = re.findall(call + r"""(?:(?:\s*~\s*['"]|\})(#[\w-]+))?""", code)
    paths = re.findall(r"(?<![\w/])docs/[\w/{}-]+\.md(?:#[\w-]+)?", code)
    recipes = [path.format(format=name) for path in paths if "{format}" in path for name in RECIPE_FORMATS]
    plain = [path for path in paths if "{" not in path]
    return [*plain, *recipes, *(f"docs/{name}.md{anchor}" for name, anchor in built)]


def make_targets(text: str) -> set[str]:
    commands = [*blocks(text, "sh"), *re.findall(r"`([^`]+)`", FENCE.sub("", text))]
    return set(re.findall(r"^(?:\w+=\S+ )*make ([a-z][a-z-]*)", "\n".join(commands), re.MULTILINE))


def test_anchors_follow_the_rules_of_github() -> None:
    text = "# A `b_c`: d\n## Limits\n```sh\n# comment\n```\n## Limits\n"
    assert anchors(text) == {"a-b_c-d", "limits", "limits-1"}


def test_broken_links_are_found() -> None:
    text = (
        "[`a`](limits.md#record-size) [b](limits.md#none) ![c](none.png) `[d](code)` [e](https://example.org)"
    )
    broken = [link for link in links(text) if not resolves(link, Path("docs/ledger/inputs.md"))]
    assert broken == ["limits.md#none", "none.png"]


def test_every_link_resolves() -> None:
    found = [(page, link) for page in files(".md") for link in links(read(page))]
    assert found
    broken = [f"{page}: {link}" for page, link in found if not resolves(link, page)]
    assert not broken, "\n".join(broken)


@pytest.mark.parametrize(
    ("code", "pages"),
    [
        ("See docs/a.md#b.", {"docs/a.md#b"}),
        ("'See ' ~ manual_page('a/b') ~ '#c)'", {"docs/a/b.md#c"}),
        ("{% set page = manual_page('a') %} {{ '(' ~ page ~ '#b)' }}", {"docs/a.md", "docs/a.md#b"}),
        ("""f"See {manual_page('a')}#b, or {manual_page('c')}." """, {"docs/a.md#b", "docs/c.md"}),
        ('f"See docs/recipes/{format}.md"', {"docs/recipes/hl7.md", "docs/recipes/fix.md"}),
    ],
)
def test_the_pages_in_messages_are_found(code: str, pages: set[str]) -> None:
    assert set(named_pages(code)) == pages


def test_every_page_that_the_code_names_exists() -> None:
    sources = [*files(".sql", ".py", ".yml", ".toml", ".html", ".vars", ".md"), Path("Makefile")]
    # These two name made-up pages.
    sources.remove(Path("tests/structure/test_structure.py"))
    sources.remove(Path("tests/structure/test_manual.py"))
    found = [(source, name) for source in sources for name in named_pages(read(source))]
    assert found
    broken = [f"{source}: {name}" for source, name in found if not resolves(name, Path("README.md"))]
    assert not broken, "\n".join(broken)


def test_the_index_links_to_every_page() -> None:
    """Recipes and decisions have indexes of their own."""
    assert "docs/README.md" in links(read("README.md"))
    linked = {Path("docs", link.partition("#")[0]) for link in links(read("docs/README.md"))}
    pages = {
        page.with_name("README.md") if page.parent.name in ("recipes", "decisions") else page
        for page in files(".md")
        if page.parts[0] == "docs"
    }
    assert pages - linked == {Path("docs/README.md")}


def test_every_make_target_exists() -> None:
    defined = set(re.findall(r"^([a-z-]+):", read("Makefile"), re.MULTILINE))
    named = {(str(page), target) for page in files(".md") for target in make_targets(read(page))}
    assert ("README.md", "example") in named
    assert {(page, target) for page, target in named if target not in defined} == set()


@pytest.mark.parametrize(
    "example",
    [
        pytest.param(example, id=f"{page}-{nth}")
        for page in NEWCOMER_PATH
        for nth, example in enumerate(settings_examples(page), 1)
    ],
)
def test_every_settings_example_is_valid(call_macro, example: str) -> None:
    # This project lacks the reader's models.
    settings = yaml.safe_load(re.sub(r"{{ ref\('(\w+)'\) }}", r"shop.\1", example))
    settings = settings.get("vars", settings)
    assert set(settings) <= set(call_macro("known_settings"))
    assert call_macro("parse_settings", variables=settings)["rulesets"]
