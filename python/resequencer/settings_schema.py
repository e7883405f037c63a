"""The JSON Schema of the settings, generated from the macro `settings_table` without dbt or Spark.

`python -m resequencer.settings_schema [PROJECT]` prints it.
"""

from __future__ import annotations

import argparse
import json
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from jinja2 import Environment, StrictUndefined

Schema = dict[str, Any]
Entry = dict[str, Any]

PREFIX = "resequencer__"
TABLE = Path("macros/settings/table.sql")
# dbt renders a variable that is a string, but not the strings inside a list or mapping.
JINJA = r"\{[{%#]"
BOUNDS = {"least": "minimum", "most": "maximum", "below": "exclusiveMaximum"}


def _any_case(pattern: str) -> str:
    """Make a pattern of words ignore case. JSON Schema has no flag for that."""
    return "".join(f"[{char.upper()}{char}]" if char.isalpha() else char for char in pattern)


# The JSON type of each kind, apart from strings.
TYPES = {
    "duration": "integer",
    "integer": "integer",
    "number": "number",
    "boolean": "boolean",
    "list": "array",
    "mapping": "object",
    "input": "object",
}
# The strings that each kind accepts, as a pattern and in words. Editors read YAML 1.2, in which `yes` and
# `1_000` are strings. dbt reads them as a boolean and a number.
STRINGS = {
    "template": ("^$|##[^#]+##", "a template such as ##sequence_number##"),
    "duration": (r"^\s*(0|\d{1,12}(ms|s|m|h|d))\s*$", "a duration such as 500ms, 30s, 10m, 2h or 1d"),
    "timestamp": (r"^\s*\d{4,6}-\d\d?-\d\d?", "a timestamp such as 2026-01-31T12:00:00Z"),
    "integer": (r"^\s*-?\d[\d_]*\s*$", "a whole number"),
    "number": (r"^\d[\d_]*(\.\d+)?([eE][+-]?\d+)?$", "a number above 0"),
    "boolean": (_any_case("^(true|false|yes|no|on|off)$"), "true or false"),
}


def _evaluate(project: Path, macro: str) -> Any:
    """Return the result of a settings macro that has no arguments and one `return`."""
    texts = "".join(file.read_text(encoding="utf-8") for file in (project / TABLE).parent.glob("*.sql"))
    (source,) = re.findall(rf"{{% macro {macro}\(.*?endmacro %}}", texts, re.DOTALL)
    template = Environment(extensions=["jinja2.ext.do"], undefined=StrictUndefined).from_string(source)
    results: list[Any] = []
    # With subscriptions, canonical_columns lists every column.
    module = template.make_module({"return": results.append, "has_subscriptions": lambda: True})
    getattr(module, macro)()
    return results[0]


def _strings(kinds: list[str], choices: list[str], is_rendered: bool) -> Schema:
    """Return the keywords that restrict strings. The result is empty if no kind has a pattern."""
    forms = [STRINGS[kind] for kind in kinds if kind in STRINGS] + [(f"^{word}$", word) for word in choices]
    if not forms:
        return {}
    patterns, words = zip(*forms, strict=True)
    return {
        "pattern": "|".join([*patterns, JINJA] if is_rendered else patterns),
        "patternErrorMessage": f"Use {', or '.join(words)}.",
        **({"examples": choices} if choices else {}),
    }


def _numbers(kinds: list[str], entry: Entry) -> Schema:
    """Return the keywords that restrict numbers."""
    if "duration" in kinds:
        # Only the duration 0 needs no unit.
        return {"minimum": 0} if "integer" in kinds else {"minimum": 0, "maximum": 0}
    bounds = {keyword: entry[bound] for bound, keyword in BOUNDS.items() if bound in entry}
    return bounds | ({"exclusiveMinimum": 0} if "number" in kinds else {})


def _only(properties: Schema) -> Schema:
    return {"properties": properties, "additionalProperties": False}


class _Translator:
    """Translates the entries of a project's table into schemas."""

    def __init__(self, project: Path) -> None:
        self.project = project
        self.table: dict[str, dict[str, Entry]] = _evaluate(project, "settings_table")

    def section(self, name: str) -> Schema:
        entries = self.table[name]
        properties = {field: self.value(entry, name == "settings") for field, entry in entries.items()}
        if name != "settings":
            required = [field for field, entry in entries.items() if entry.get("required")]
            return {"type": "object", **_only(properties), **({"required": required} if required else {})}
        # As in check_variable_names, other variables are free unless they look like a setting.
        endings = "|".join(setting.removeprefix(PREFIX) for setting in entries)
        similar = f"^{_any_case('resequencer')}(__|[_.-]*({endings})$)"
        return {
            "properties": properties,
            "propertyNames": {"if": {"pattern": similar}, "then": {"enum": list(entries)}},
        }

    def value(self, entry: Entry, is_rendered: bool) -> Schema:
        kinds = [entry["kind"]] if isinstance(entry["kind"], str) else entry["kind"]
        if "any" in kinds:
            forms: list[Schema] = [{}]
        elif "choice" in kinds:
            choices = entry.get("choices") or self.names(entry)
            forms = [{"enum": [*choices, None]}]
            if "list" in kinds:
                forms.append({"type": "array", "items": {"enum": choices}})
            if is_rendered:
                forms.append({"type": "string", "pattern": JINJA})
        else:
            forms = [self.typed(kinds, entry, is_rendered)]
        if entry.get("or_empty"):
            forms.append({"enum": [False, 0, "", [], {}], "doNotSuggest": True})
        return {"description": entry["about"], **(forms[0] if len(forms) == 1 else {"anyOf": forms})}

    def typed(self, kinds: list[str], entry: Entry, is_rendered: bool) -> Schema:
        """Return one schema for all kinds, because `anyOf` would hide which nested field is wrong."""
        strings = _strings(kinds, entry.get("choices", []), is_rendered)
        types = {TYPES[kind] for kind in kinds if kind in TYPES}
        if strings or "text" in kinds:
            types.add("string")
        # A null in a ruleset cancels a default, so it can be valid for any optional field.
        if not entry.get("required"):
            types.add("null")
        items = {"items": {"$ref": f"#/definitions/{entry['each']}"}} if "each" in entry else {}
        return {"type": sorted(types)} | strings | _numbers(kinds, entry) | items | self.keys(kinds, entry)

    def keys(self, kinds: list[str], entry: Entry) -> Schema:
        """Return the keywords that restrict mappings."""
        if "input" in kinds:
            without = [name for name, field in self.table["landing"].items() if field.get("messages_only")]
            relation = {"description": "A table or view to read instead of files.", "type": "string"}
            return _only(self.references("landing", without) | {"relation": relation})
        if "fields" in entry:
            return _only(self.references(entry["fields"], list(entry.get("without", {}))))
        names = self.names(entry)
        return _only({name: _numbers(kinds, entry) for name in names}) if names else {}

    def names(self, entry: Entry) -> list[str]:
        if "names_from" in entry:
            return list(_evaluate(self.project, entry["names_from"]))
        return list(entry.get("names", []))

    def references(self, section: str, without: list[str]) -> Schema:
        return {
            name: {"$ref": f"#/definitions/{section}/properties/{name}"}
            for name in self.table[section]
            if name not in without
        }


def schema(project: Path) -> dict[str, Any]:
    """Return a draft-07 schema for dbt_project.yml and --vars files, from the macros under `project`."""
    translator = _Translator(project)
    settings = {"$ref": "#/definitions/settings"}
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "$comment": "Generated by python -m resequencer.settings_schema. Do not edit.",
        "title": "Resequencer settings",
        "type": ["object", "null"],
        "allOf": [settings],
        "properties": {"vars": {"allOf": [settings], "properties": {"resequencer": settings}}},
        "definitions": {name: translator.section(name) for name in translator.table},
    }


def main(arguments: Sequence[str] | None = None) -> int:
    """Print the schema; return the exit code."""
    parser = argparse.ArgumentParser(
        prog="python -m resequencer.settings_schema", description="Print the JSON Schema of the settings."
    )
    parser.add_argument(
        "project", nargs="?", type=Path, default=Path(), help="the folder of the dbt package; default: ."
    )
    project = parser.parse_args(arguments).project
    if not (project / TABLE).is_file():
        parser.error(f"{project / TABLE} does not exist. Name the folder of the Resequencer dbt package.")
    print(json.dumps(schema(project), indent=2))
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
