"""`resequencer report`: runs dbt with advice, unless --no-run is given, and writes the HTML report."""

import argparse
import re
import sys
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from resequencer.cli.arguments import CommandError, DbtParser
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.invoking import common_arguments, told_failure, with_variables
from resequencer.cli.model import add_model_option, is_about_model, model_hint, opened_model
from resequencer.cli.progress import Progress
from resequencer.cli.project import prepare_project
from resequencer.cli.show import cell_text
from resequencer.package import manual_page

OUTPUT = Path("target/report.html")

NOTHING_BUILT = (
    "There is nothing to report: this run built none of the tables that the report needs. Remove --select "
    "and --exclude, or select one of them, such as +resequencer__bake_time_advice."
)
NOTHING_THERE = (
    "The lake has none of the tables that the report needs, so the page is empty. Run the command "
    "without --no-run to build them."
)
# dbt takes --model for --select, and a report of the ledger passes such a selection on.
_SELECTOR = re.compile(r"resequencer__|[+:*@,/ ]")
ONLY_SQL = (
    "This connection accepts only SQL, so the page has the trade-off but no advice. The advice needs a "
    "target with method: session."
)

PREFIX = "resequencer__"

_PLACES = ("landing", "deliveries", "actions")
"""Settings that name a location. Their other options may contain secrets."""


def with_advice(arguments: Sequence[str]) -> list[str]:
    """Return arguments for dbt with `resequencer__advice: true` among their variables."""
    return with_variables(arguments, lambda given: given | {"resequencer__advice": True})


def settings_of(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the dbt variables that are settings and have a value, without their prefix.

    Args:
        variables: values by name. Package-scoped variables are nested under the package's name.
    """
    own = variables.get("resequencer")
    flat = {**variables, **own} if isinstance(own, Mapping) else dict(variables)
    found = {
        name.removeprefix(PREFIX): value
        for name, value in flat.items()
        if name.startswith(PREFIX) and value is not None and name != "resequencer__advice"
    }
    for name in _PLACES:
        if isinstance(found.get(name), Mapping):
            found[name] = {
                key: value for key, value in found[name].items() if key in ("format", "path", "relation")
            }
    return found


def main(arguments: Sequence[str]) -> int:
    """Run dbt with advice, and write the HTML report. With --model, only read that model."""
    parser = DbtParser("resequencer report", main.__doc__, "resequencer report --output advice.html")
    parser.add_argument("--output", type=Path, default=OUTPUT, help=f"file to write (default: {OUTPUT})")
    parser.add_argument(
        "--no-run", action="store_true", help="use the existing tables instead of running dbt"
    )
    parser.add_argument("--verbose", action="store_true", help="print dbt's own log")
    add_model_option(parser)
    add_server_option(parser)
    given, for_dbt = parser.split(arguments)
    if (code := run_in_server(["report", *arguments], given, for_dbt)) is not None:
        return code
    if given.model is not None and _SELECTOR.search(given.model):
        given.model, for_dbt = None, [*for_dbt, "--select", given.model]
    if is_about_model(given, for_dbt):
        return _report_model(given, for_dbt)
    prepare_project(for_dbt)
    progress = Progress()
    progress.say("Reading the project")
    # Import these late. They take seconds, which would delay the messages above.
    from dbt.adapters.factory import FACTORY
    from dbt_common.exceptions import DbtBaseException
    from pyspark.sql import SparkSession

    from resequencer.report.page import page
    from resequencer.report.tables import MODELS, Origin, read

    hint = model_hint(with_advice(for_dbt))
    if hint and not given.no_run and not _has_input(next(iter(FACTORY.adapters.values()))):
        raise CommandError(f"The ledger has no input, so there is nothing to report.{hint}")
    if given.no_run:
        done = progress.invoke(["parse"], with_advice(common_arguments(for_dbt)), given.verbose)
    else:
        done = progress.invoke(["run"], with_advice(for_dbt), given.verbose)
    if not done.success:
        return told_failure(done)
    adapter: Any = next(iter(FACTORY.adapters.values()))
    if given.no_run:
        try:
            with adapter.connection_named("report"):
                adapter.execute("select 1")
        except DbtBaseException as error:
            print(f"\n{error}", file=sys.stderr)
            return 1
        catalog = SparkSession.active().catalog
        nodes = [node for node in done.result.nodes.values() if node.name in MODELS.values()]
        relations = {
            node.name: node.relation_name for node in nodes if catalog.tableExists(node.relation_name)
        }
    else:
        relations = {result.node.name: result.node.relation_name for result in done.result.results}
    progress.say("Writing the report")
    tables = read(relations, SparkSession.active())
    if tables.is_nothing() and not given.no_run:
        print(f"\n{NOTHING_BUILT}{hint}", file=sys.stderr)
        return 1
    if hint and (tables.is_nothing() or (tables.outcomes is not None and tables.outcomes.empty)):
        raise CommandError(f"The ledger has no messages, so there is nothing to report.{hint}")
    config = adapter.config
    origin = Origin(
        target=config.target_name,
        schema=config.credentials.schema,
        settings=_settings(adapter),
        is_of_run=not given.no_run,
    )
    _write(given.output, page(tables, datetime.now(tz=UTC), origin))
    if tables.is_nothing():
        print(f"\n{NOTHING_THERE}")
    elif left_out := tables.not_built():
        where = "the lake does not have them" if given.no_run else "this run did not build them"
        print(f"\nNot in the report, because {where}: {', '.join(left_out)}.")
        print(f"See {manual_page('optional/advice')} for the settings that they need.")
    print(f"\nOpen this file in a browser: {given.output}")
    return 0


def _settings(adapter: Any) -> dict[str, Any]:
    return settings_of({**adapter.config.vars.vars, **adapter.config.cli_vars})


def _has_input(adapter: Any) -> bool:
    """Whether the project names an input for the ledger, or has the default landing folder."""
    is_named = _settings(adapter).keys() & {"landing", "arrivals_relation"}
    return bool(is_named) or Path(adapter.config.project_root, "seeds/landing").exists()


def _report_model(given: argparse.Namespace, for_dbt: Sequence[str]) -> int:
    progress = Progress()
    if given.model is not None:
        progress.say("Reading the project")
    with opened_model(given.model, for_dbt) as model:
        from resequencer.report.of_model import origin_of, read_model, session_of
        from resequencer.report.page import page

        session = session_of(model)
        progress.say("Computing the trade-off" if session is None else "Computing the advice")
        tables = read_model(model, session)
    if tables.is_nothing():
        raise CommandError(f"{cell_text(model.name)} has no rows yet, so there is nothing to report.")
    progress.say("Writing the report")
    _write(given.output, page(tables, datetime.now(tz=UTC), origin_of(model)))
    if session is None:
        print(f"\n{ONLY_SQL}")
    print(f"\nOpen this file in a browser: {given.output}")
    return 0


def _write(output: Path, written: str) -> None:
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text(written, encoding="utf-8")
