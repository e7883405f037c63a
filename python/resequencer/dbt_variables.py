"""The options that dbt takes from environment variables."""

import os
from typing import Literal


def from_environment(option: Literal["target", "profile", "profiles_dir"]) -> str | None:
    """The value that dbt would take for an option that the command line lacks."""
    # Importing dbt takes seconds, so it is asked only if a variable could be meant.
    if not any(name.startswith("DBT_") and name.endswith(option.upper()) for name in os.environ):
        return None
    import click
    from dbt.cli import params

    command = getattr(params, option)(click.Command(option))
    value: str | None = command.params[0].resolve_envvar_value(click.Context(command))
    return value
