"""Reads the manual's Markdown, for the tests that check its links and run its examples."""

from __future__ import annotations

import re
from pathlib import Path
from textwrap import dedent

ROOT = Path(__file__).resolve().parents[2]
PATH_PAGES = ("getting-started", "how-it-works", "troubleshooting", "customizing", "operations", "limits")
NEWCOMER_PATH = ("README.md", "docs/getting-started.md", *(f"docs/ledger/{name}.md" for name in PATH_PAGES))
FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)


def read(page: str | Path) -> str:
    return (ROOT / page).read_text(encoding="utf-8")


def blocks(text: str, language: str) -> list[str]:
    """The fenced code blocks of one language."""
    return [dedent(code) for found, code in FENCE.findall(text) if found == language]


def first_table(text: str) -> list[list[str]]:
    """The cells of the first table, header included, without backticks."""
    header, _, *rows = re.findall(r"(?:^\|.*\n)+", text, re.MULTILINE)[0].splitlines()
    return [[cell.strip(" `") for cell in row.split("|")[1:-1]] for row in (header, *rows)]


def settings_examples(page: str) -> list[str]:
    """A page's YAML blocks, except those for packages, models and data tests, and its inline values of --vars."""
    found = [
        text for text in blocks(read(page), "yaml") if not re.search("^packages:|^models:|data_tests:", text)
    ]
    return [*found, *re.findall(r"--vars '(\{.*?\})'", read(page))]


def python_imports() -> str:
    """The lines with which the manual imports from the package."""
    pages = "".join(map(read, sorted((ROOT / "docs").rglob("*.md"))))
    return "".join(re.findall(r"^from resequencer\..*\n", pages, re.MULTILINE))
