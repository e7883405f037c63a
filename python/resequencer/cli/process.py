"""`resequencer process`: runs a processor with a consumer command."""

from collections.abc import Sequence
from pathlib import Path
from threading import Event

from resequencer.cli.arguments import Parser
from resequencer.package import manual_page


def _parser() -> Parser:
    parser = Parser(
        "resequencer process",
        "Deliver released messages to a command. Each session is leased to one processor at a time.\n"
        f"See {manual_page('optional/processors')} for the guarantees of a lease.",
        "resequencer process --deliveries-path /lake/outcomes --once -- ./deliver",
    )
    outcomes = parser.add_mutually_exclusive_group(required=True)
    outcomes.add_argument("--deliveries-path", metavar="FOLDER", help="folder of resequencer__deliveries")
    outcomes.add_argument("--deliveries-relation", metavar="TABLE", help="table of resequencer__deliveries")
    parser.add_argument("--name", help="name in resequencer__leases (default: host, process id, random part)")
    parser.add_argument("--sessions", type=int, default=10, help="sessions to lease (default: %(default)s)")
    parser.add_argument("--seconds", type=float, default=60, help="lease duration (default: %(default)s)")
    parser.add_argument("--poll", type=float, default=5, help="seconds between polls (default: %(default)s)")
    parser.add_argument("--once", action="store_true", help="exit when there is nothing left to lease")
    parser.add_argument("--project-dir", type=Path, default=Path(), help="dbt project (default: this folder)")
    parser.add_argument("--profiles-dir", type=Path, help="folder of profiles.yml (default: the project)")
    parser.add_argument("--target", help="target in the dbt profile")
    parser.add_argument("--schema", help="schema of the project's tables (default: as in dbt)")
    parser.add_argument(
        "command", nargs="+", help="consumer that reads a message per line and writes an outcome per line"
    )
    return parser


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a processor. Return 0 (done or stopped), 1 (failed) or 2 (could not start)."""
    chosen = _parser().parse_args(arguments)

    # Import dbt and pyspark late. They take seconds, which would delay errors about options.
    from dbt_common.exceptions import DbtBaseException

    from resequencer.cli.connecting import profile_arguments
    from resequencer.lake import lake_of_profile, profiles_folder
    from resequencer.processing.consumer import Consumer
    from resequencer.processing.deliveries import Deliveries, Folder, Relation
    from resequencer.processing.errors import ProcessorError
    from resequencer.processing.loop import say, stop_on_signals, work
    from resequencer.processing.processor import Processor
    from resequencer.relations import named_by_dbt

    stop = Event()
    try:
        deliveries: Deliveries = (
            Folder(chosen.deliveries_path) if chosen.deliveries_path else Relation(chosen.deliveries_relation)
        )
        spark, schema = lake_of_profile(chosen.project_dir, chosen.profiles_dir, chosen.target)
        profiles = profiles_folder(chosen.project_dir, chosen.profiles_dir)
        for_dbt = [f"--profiles-dir={profiles}", *profile_arguments(chosen)]
        named = {} if chosen.schema else named_by_dbt(chosen.project_dir, for_dbt)
    except (DbtBaseException, ProcessorError) as problem:
        say(problem)
        return 2
    stop_on_signals(stop)
    try:
        with (
            Processor(
                spark, deliveries, schema=chosen.schema or schema, name=chosen.name, relations=named
            ) as processor,
            Consumer(chosen.command) as consumer,
        ):
            work(
                processor,
                consumer,
                stop,
                sessions=chosen.sessions,
                seconds=chosen.seconds,
                poll=chosen.poll,
                once=chosen.once,
            )
    except ProcessorError as problem:
        say(problem)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0
