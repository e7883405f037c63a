"""The settings macros of a checkout in plain Jinja. That is quick enough for thousands of calls."""

from __future__ import annotations

import copy
import hashlib
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import yaml
from jinja2 import Environment

FILES = (
    "macros/settings/**/*.sql",
    "macros/utils/*.sql",
    "macros/hooks/set_aside.sql",
    "standalone/macros/**/*.sql",
)


class RefusedError(Exception):
    """The macros have stopped the run."""


class _ReturnedError(Exception):
    pass


def _raising(error: type[Exception]):
    def stop(value):
        raise error(value)

    return stop


def _returning(macro):
    def call(*arguments, **keywords):
        try:
            return macro(*arguments, **keywords)
        except _ReturnedError as returned:
            return returned.args[0]

    return call


class SettingsMacros:
    def __init__(self, root: Path):
        self.of_project = yaml.safe_load((root / "dbt_project.yml").read_text())["vars"]
        self.variables: dict[str, Any] = {}
        self.context: dict[str, Any] = {"ref": None, "source": None}
        self.graph: dict[str, Any] = {}
        self.config: dict[str, Any] = {}

        def var(name, default=None):
            return self.variables.get(name, default)

        var.has_var = lambda name: name in self.variables
        self.macros: dict[str, Any] = {}
        self.names = {
            "return": _raising(_ReturnedError),
            "exceptions": SimpleNamespace(raise_compiler_error=_raising(RefusedError)),
            "adapter": SimpleNamespace(stop_for_configuration=_raising(RefusedError)),
            "target": SimpleNamespace(type="sparksession"),
            "model": SimpleNamespace(unique_id="test", resource_type="model"),
            "modules": SimpleNamespace(re=re),
            "local_md5": lambda text: hashlib.md5(text.encode()).hexdigest(),
            "render": lambda text: f"rendered_{len(text)}",
            "config": lambda **settings: self.config.update(settings),
            "fromyaml": lambda text: yaml.load(text, yaml.CSafeLoader),
            "execute": _Switch(),
            "var": var, "zip": zip, "context": self.context, "graph": self.graph, "resequencer": self.macros,
            "project_name": "resequencer", "invocation_id": "one",
        }  # fmt: skip
        environment = Environment(extensions=["jinja2.ext.do"])
        for file in (file for pattern in FILES for file in root.glob(pattern)):
            for source, name in re.findall(r"(?s)({%-? macro (\w+).*?endmacro -?%})", file.read_text()):
                self.names[name] = self.macros[name] = self._macro(environment, source, name)

    def _macro(self, environment, source, name):
        compiled = []

        def call(*arguments, **keywords):
            if not compiled:
                template = environment.from_string(source.replace(f"macro {name}", "macro it", 1))
                compiled.append(_returning(template.make_module(self.names, shared=False).it))
            return compiled[0](*arguments, **keywords)

        return call

    def parsed(self, variables: dict[str, Any]) -> dict[str, Any]:
        """The checked settings, and the two hashes of them that are stored."""
        self.variables = copy.deepcopy(self.of_project | variables)
        self.context.pop("_resequencer_settings", None)
        self.macros["run_cache"]().pop("results", None)
        self.names["execute"].is_on = False
        self.macros["config_with_settings"]()
        self.names["execute"].is_on = True
        return {
            **self.macros["settings"](),
            "version_retention": self.macros["version_retention"](),
            "hash_of_records": self.macros["_record_settings_hash"](),
            "hash_of_config": self.config["options"],
        }


class _Switch:
    """dbt's `execute`, which a compiled macro keeps."""

    is_on = True

    def __bool__(self):
        return self.is_on
