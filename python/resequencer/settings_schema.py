"""The JSON Schema of the settings, generated from the macro `settings_table` without dbt or Spark.

`python -m resequencer.settings_schema [PROJECT]` prints it.
"""

import argparse
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment, StrictUndefined

Schema = dict[str, Any]
Rule = dict[str, Any]
Section = dict[str, Rule]

PREFIX = "resequencer__"
TABLE = Path("macros/settings/table.sql")
SECTIONS = ("input_sections", "ruleset_sections", "routing_sections", "variable_sections")
# dbt renders a variable that is a string, but not the strings inside a list or mapping.
JINJA = r"\{[{%#]"
BOUNDS = {"least": "minimum", "most": "maximum", "below": "exclusiveMaximum"}


def _any_case(pattern: str) -> str:
    """Make a pattern of words ignore case. JSON Schema has no flag for that."""
    return "".join(f"[{char.upper()}{char}]" if char.isalpha() else char for char in pattern)


# The JSON types of each kind. Any other kind is text.
TYPES = {
    "duration": {"integer", "string"},
    "distance": {"integer", "string"},
    "integer": {"integer", "string"},
    "number": {"number", "string"},
    "boolean": {"boolean", "string"},
    "term": {"boolean", "number", "string"},
    "list": {"array"},
    "mapping": {"object"},
    "input": {"object"},
}
# The strings that each kind accepts, as a pattern and in words. Editors read YAML 1.2, in which `yes` and
# `1_000` are strings. dbt reads them as a boolean and a number.
STRINGS = {
    "template": ("^$|##[^#]+##", "a template such as ##sequence_number##"),
    "duration": (r"^\s*(0|\d{1,12}(ms|s|m|h|d))\s*$", "a duration such as 500ms, 30s, 10m, 2h or 1d"),
    "distance": (r"^\s*\d+(ms|s|m|h|d)?\s*$", "a duration such as 1h, or a whole number"),
    "timestamp": (r"^\s*\d{4,6}-\d\d?-\d\d?", "a timestamp such as 2026-01-31T12:00:00Z"),
    "integer": (r"^\s*-?\d[\d_]*\s*$", "a whole number"),
    "number": (r"^\d[\d_]*(\.\d+)?([eE][+-]?\d+)?$", "a number"),
    "boolean": (_any_case("^(true|false|yes|no|on|off)$"), "true or false"),
}


def read_table(project: Path) -> dict[str, Section]:
    """Return the sections of the macro `settings_table`. A rule's `fields` is one of these sections."""
    files = [project / TABLE, *(project / TABLE.with_suffix("")).glob("*.sql")]
    source = "".join(file.read_text(encoding="utf-8") for file in files)
    macros = Environment(extensions=["jinja2.ext.do"], undefined=StrictUndefined).from_string(source).module
    table: dict[str, Section] = yaml.safe_load("\n".join(getattr(macros, name)() for name in SECTIONS))
    return table


def plain_text(markdown: str) -> str:
    """Return a description without the marks of Markdown."""
    return markdown.replace("`", "")


def _strings(rule: Rule, is_rendered: bool) -> Schema:
    """Return the keywords that restrict strings. The result is empty if any string is accepted."""
    choices = list(rule.get("choices", []))
    forms = [(f"^{word}$", word) for word in choices]
    if rule["kind"] in STRINGS and not rule.get("or_constant"):
        forms.insert(0, STRINGS[rule["kind"]])
    if not forms:
        return {}
    patterns, words = zip(*forms, strict=True)
    return {
        "pattern": "|".join([*patterns, JINJA] if is_rendered else patterns),
        "patternErrorMessage": f"Use {', or '.join(words)}.",
        **({"examples": choices} if choices else {}),
    }


def _numbers(rule: Rule) -> Schema:
    """Return the keywords that restrict numbers."""
    if rule["kind"] == "duration":
        # Only the duration 0 needs no unit.
        return {"minimum": 0, "maximum": 0}
    if rule["kind"] == "distance":
        return {"minimum": 0}
    bounds = {keyword: rule[bound] for bound, keyword in BOUNDS.items() if bound in rule}
    return bounds | ({"exclusiveMinimum": 0} if rule["kind"] == "number" and "least" not in rule else {})


def _only(properties: Schema) -> Schema:
    return {"properties": properties, "additionalProperties": False}


class _Translator:
    """Translates the rules of a table into schemas."""

    def __init__(self, table: dict[str, Section]) -> None:
        self.table = table
        self.names = {id(section): name for name, section in table.items()}

    def section(self, name: str) -> Schema:
        rules = self.table[name]
        properties = {field: self.field(rule, name == "settings") for field, rule in rules.items()}
        if name == "policy":
            untried = [field for field, rule in self.table["ruleset"].items() if "tried" not in rule]
            properties |= self.references(self.table["ruleset"], untried)
        if name != "settings":
            required = [field for field, rule in rules.items() if rule.get("required")]
            return {"type": "object", **_only(properties), **({"required": required} if required else {})}
        # As in check_variable_names, other variables are free unless they look like a setting.
        endings = "|".join(setting.removeprefix(PREFIX) for setting in rules)
        similar = f"^{_any_case('resequencer')}(__|[_.-]*({endings})$)"
        return {
            "properties": properties,
            "propertyNames": {"if": {"pattern": similar}, "then": {"enum": list(rules)}},
        }

    def field(self, rule: Rule, is_rendered: bool) -> Schema:
        # A null in a ruleset cancels a default, so it can be valid for any optional field.
        form = self.value(rule, is_rendered, or_null=not rule.get("required"))
        if rule.get("or_empty"):
            form = {"anyOf": [form, {"enum": [False, 0, "", [], {}], "doNotSuggest": True}]}
        return {"description": plain_text(rule["about"]), **form}

    def value(self, rule: Rule, is_rendered: bool = False, or_null: bool = False) -> Schema:
        """Return one schema for all forms, because `anyOf` would hide which nested field is wrong."""
        if rule["kind"] == "any":
            return _strings(rule, is_rendered)
        if rule["kind"] == "choice" and not is_rendered:
            return {"enum": [*rule["choices"], *[None] * or_null]}
        strings = _strings(rule, is_rendered)
        types = TYPES.get(rule["kind"], {"string"}) | ({"string"} if strings else set())
        form = strings | _numbers(rule) | self.contents(rule)
        if rule.get("or_one"):
            one = self.value(rule["each"])
            if "enum" in one:
                one = {"type": ["string"], **_strings(rule["each"], is_rendered)}
            types, form = types | set(one["type"]), one | form
        if rule.get("or_input"):
            types, form = types | {"object"}, form | self.contents({"kind": "input"})
        return form | {"type": sorted(types | ({"null"} if or_null or "if_null" in rule else set()))}

    def contents(self, rule: Rule) -> Schema:
        """Return the keywords that restrict the items of a list or mapping."""
        if rule["kind"] == "input":
            landing = self.table["landing"]
            without = [name for name, field in landing.items() if field.get("messages_only")]
            relation = {"description": "A table or view to read instead of files.", "type": "string"}
            return _only(self.references(landing, without) | {"relation": relation})
        if "fields" in rule and rule["kind"] == "mapping":
            return _only(self.references(rule["fields"], list(rule.get("without", {}))))
        if "fields" in rule:
            item = {"$ref": f"#/definitions/{self.names[id(rule['fields'])]}"}
            return {"items": {"if": {"type": "string"}, "else": item} if rule.get("or_name") else item}
        if "each" not in rule:
            return {}
        item = self.value(rule["each"])
        if isinstance(rule.get("names"), list):
            return _only(dict.fromkeys(rule["names"], item))
        return {"items" if rule["kind"] == "list" else "additionalProperties": item}

    def references(self, section: Section, without: list[str]) -> Schema:
        place = f"#/definitions/{self.names[id(section)]}/properties"
        return {name: {"$ref": f"{place}/{name}"} for name in section if name not in without}


def schema(project: Path) -> dict[str, Any]:
    """Return a draft-07 schema for dbt_project.yml and --vars files, from the macros under `project`."""
    translator = _Translator(read_table(project))
    settings = {"$ref": "#/definitions/settings"}
    return {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "$comment": "Generated from macros/settings/table. Do not edit.",
        "title": "Resequencer settings",
        "type": ["object", "null"],
        "allOf": [settings],
        "properties": {"vars": {"allOf": [settings], "properties": {"resequencer": settings}}},
        "definitions": {name: translator.section(name) for name in translator.table if name != "key_types"},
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
