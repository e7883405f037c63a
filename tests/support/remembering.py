"""A test process has dbt parse the same project some dozen times, whenever settings differ: what texts give is kept.

The tree of a macro depends on its text and on nothing else; so does whether an entry of YAML fits dbt's schema. Tests that start
a process of their own run dbt without this.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from dbt_common.behavior_flags import BehaviorFlagRendered
from dbt_common.clients.jinja import MacroFuzzEnvironment
from dbt_common.dataclass_schema import dbtClassMixin
from dbt_common.events.base_types import EventLevel
from dbt_common.events.event_manager import EventManager
from dbt_common.tests import enable_test_caching


def remember_what_texts_give() -> None:
    """From now on, in this process."""
    enable_test_caching()  # as for dbt's own tests: the blocks of a file, and what a macro calls
    # For each command dbt finds out which module has named each of its flags, by looking through all modules for every frame.
    BehaviorFlagRendered._default_source = staticmethod(lambda: "dbt")  # type: ignore[method-assign]
    parse = MacroFuzzEnvironment._parse
    trees: dict[Any, Any] = {}

    def parse_once(self: MacroFuzzEnvironment, source: str, name: str | None, filename: str | None) -> Any:
        key = type(self), source, name, filename
        if key not in trees:
            trees[key] = parse(self, source, name, filename)
        return trees[key]

    MacroFuzzEnvironment._parse = parse_once  # type: ignore[method-assign]

    validate = vars(dbtClassMixin)["validate"].__func__
    valid: set[tuple[type, str]] = set()

    def validate_once(cls: type, data: Any) -> None:
        key = cls, repr(data)
        if key not in valid:
            validate(cls, data)
            valid.add(key)

    dbtClassMixin.validate = classmethod(validate_once)  # type: ignore[method-assign, assignment]


@contextmanager
def without_debug_events() -> Iterator[None]:
    """dbt would format some thousand debug lines a run, each with its SQL, and then write none."""
    fire = EventManager.fire_event

    def fire_others(self: Any, event: Any, level: Any = None, *more: Any, **named: Any) -> None:
        if (level or event.level_tag()) != EventLevel.DEBUG:
            fire(self, event, level, *more, **named)

    with patch.object(EventManager, "fire_event", fire_others):
        yield
