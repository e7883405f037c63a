"""Write the JSON schema, the settings page and the variables of dbt_project.yml from the table of settings.

Run `python -m lint.settings` from the project's root after an edit in `macros/settings/table`.
`tests/structure/test_settings_schema.py` fails if one of the files is outdated.
"""

import json
import re
from pathlib import Path
from typing import Any

import yaml

from resequencer.settings_schema import Rule, Section, plain_text, read_table, schema

ROOT = Path(__file__).resolve().parents[1]
PAGE = Path("docs/reference/settings.md")
# A table of the page lists the rules of a section from the named one up to the next table's first.
TABLE = re.compile(r"(<!-- generated: (\w+) from (\w+) -->\n\n)(?:\|.*\n)+")
KINDS = {
    "integer": "whole number",
    "distance": "duration or whole number",
    "input": "`{format, path, options}` or `{relation}`",
    "relation": "table",
    "ascii_name": "name",
    "words": "text",
    "sql": "SQL",
    "term": "SQL",
    "any": "",
}
# A mapping with more fields than this has a table or a page of its own.
MOST_LISTED_FIELDS = 6


def generated_files(root: Path) -> dict[Path, str]:
    """Return the text that each generated file should have, by its path from `root`."""
    table = read_table(root)
    project = (root / "dbt_project.yml").read_text(encoding="utf-8")
    return {
        Path("docs/settings.schema.json"): json.dumps(schema(root), indent=2) + "\n",
        PAGE: _page(root, table),
        Path("dbt_project.yml"): project[: project.index("\nvars:\n")] + _variables(table["settings"]),
    }


def _variables(rules: Section) -> str:
    lines = ["", "vars:", f"  # {PAGE.as_posix()} describes every setting.", ""]
    for name, rule in rules.items():
        default = rule.get("default")
        value = rule.get("in_project", None if default in ([], {}) else default)
        lines += [f"  # {plain_text(rule['about'])}", f"  {name}: {_as_yaml(value)}"]
    return "\n".join(lines) + "\n"


def _page(root: Path, table: dict[str, Section]) -> str:
    page = (root / PAGE).read_text(encoding="utf-8")
    firsts = {(section, first) for _, section, first in TABLE.findall(page)}
    folders = {file.stem: file.parent.name for file in sorted((root / "docs").glob("*/*.md"), reverse=True)}
    folders |= {file.stem: "ledger" for file in (root / "docs/ledger").glob("*.md")}

    def rows(found: re.Match[str]) -> str:
        marker, section, first = found.groups()
        names = list(table[section])
        lines = ["| name | meaning | value | default |", "|---|---|---|---|"]
        for name in names[names.index(first) :]:
            if name != first and (section, name) in firsts:
                break
            rule = table[section][name]
            cells = [_linked(name, rule, folders), rule["about"], _value(rule), _default(rule)]
            lines.append(f"| {' | '.join(cells)} |")
        return marker + "\n".join(lines) + "\n"

    return TABLE.sub(rows, page)


def _linked(name: str, rule: Rule, folders: dict[str, str]) -> str:
    if "see" not in rule:
        return f"`{name}`"
    page, mark, anchor = rule["see"].partition("#")
    return f"[`{name}`](../{folders[page]}/{page}.md{mark}{anchor})"


def _value(rule: Rule) -> str:
    """Return the forms of a rule's value in words."""
    forms = [_form(rule), *(f"`{choice}`" for choice in rule.get("choices", []))]
    return ", ".join(filter(None, forms)) + ("; shared" if rule.get("shared") else "")


def _form(rule: Rule) -> str:
    kind: str = rule["kind"]
    if kind == "choice":
        return ""
    if kind == "mapping" and 0 < len(rule.get("fields", [])) <= MOST_LISTED_FIELDS:
        return f"`{{{', '.join(rule['fields'])}}}`"
    if rule.get("or_one"):
        return f"{_value(rule['each'])}, or {kind}"
    words = {"least": "from", "most": "to", "below": "below"}
    bounds = [f"{word} {rule[bound]}" for bound, word in words.items() if bound in rule]
    return " ".join([KINDS.get(kind, kind), *bounds])


def _default(rule: Rule) -> str:
    default = rule.get("default", rule.get("in_project"))
    if rule.get("required"):
        return "required"
    if "unset" in rule or default in (None, [], {}):
        return str(rule.get("unset", ""))
    return f"`{default if isinstance(default, str) else _as_yaml(default)}`"


def _as_yaml(value: Any) -> str:
    return yaml.safe_dump(value, default_flow_style=True, sort_keys=False).removesuffix("...\n").strip()


if __name__ == "__main__":
    for path, text in generated_files(ROOT).items():
        (ROOT / path).write_text(text, encoding="utf-8")
