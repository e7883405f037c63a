"""`resequencer why`: prints the output of the macro `why` or `explain_message`, and writes nothing."""

import argparse
import re
import sys
from collections.abc import Sequence
from contextlib import redirect_stdout
from io import StringIO

from resequencer.cli.arguments import DbtParser
from resequencer.cli.delegating import add_server_option, run_in_server
from resequencer.cli.invoking import as_argument, common_arguments, exit_code, reject_usage_error
from resequencer.cli.model import add_model_option, is_about_model, model_hint, model_node
from resequencer.cli.project import prepare_project

# The macro's own error, between dbt's heading and the macro stack.
_REFUSAL = re.compile(r"Compilation Error in macro \w+ [^\n]*\n(.*?)(?:\n\s*> in macro|\Z)", re.DOTALL)


def _parse(arguments: Sequence[str]) -> tuple[argparse.Namespace, list[str]]:
    example = "resequencer why --sequence order-7 3"
    parser = DbtParser("resequencer why", main.__doc__, example, allow_abbrev=True)
    # An optional MESSAGE would take the value of one of dbt's options.
    if not any(argument.partition("=")[0] == "--number" for argument in arguments):
        parser.add_argument(
            "message_id",
            metavar="MESSAGE",
            help="the message's id; with --sequence or --model, its number or sort key",
        )
    parser.set_defaults(message_id=None)
    parser.add_argument("--number", help="instead of MESSAGE: a number or sort key, never an id")
    parser.add_argument("--ruleset", help="the ruleset, if several have such a message")
    parser.add_argument(
        "--sequence", action="append", help="the sequence; with --model, once for each of its columns"
    )
    add_model_option(parser)
    add_server_option(parser)
    given, for_dbt = parser.split(arguments)
    if given.model is not None and given.ruleset is not None:
        parser.error("a model has no rulesets, so leave out --ruleset")
    has_id = bool(given.message_id) or any(not word.startswith("-") for word in for_dbt[:1])
    if has_id == bool(given.number):
        parser.error("give either a message id, such as order-7-3, or --sequence and a number")
    return given, for_dbt


def operation_of(arguments: Sequence[str]) -> list[str]:
    """Translate this command's arguments into dbt arguments. Raises SystemExit without a message."""
    given, for_dbt = _parse(arguments)
    values = given.sequence or [None]
    if given.model is None:
        macro = "why"
        asked = {"message_id": given.message_id, "ruleset": given.ruleset, "sequence": values[-1]}
        asked["number"] = given.number
    else:
        sequence = values if len(values) > 1 else values[0]
        macro = "resequencer.explain_message"
        asked = {"model": given.model, "sequence": sequence, "number": given.number or given.message_id}
    asked = {name: value for name, value in asked.items() if value is not None}
    return ["--quiet", "run-operation", macro, "--args", as_argument(asked), *for_dbt]


def refusal_in(output: str) -> str | None:
    """The macro's message about an unknown or ambiguous message, if dbt's output has one."""
    found = _REFUSAL.search(output)
    return found[1].strip() if found else None


def main(arguments: Sequence[str]) -> int:
    """Explain where one message is, and why."""
    given, for_dbt = _parse(arguments)
    if (code := run_in_server(["why", *arguments], given, for_dbt)) is not None:
        return code
    manifest = None
    if is_about_model(given, for_dbt):
        manifest, _ = model_node(given.model, common_arguments(for_dbt))
    operation = operation_of(arguments)
    prepare_project(operation)
    # Import dbt late. It takes seconds, which would delay the messages above.
    from dbt.cli.main import dbtRunner

    with redirect_stdout(StringIO()) as printed:
        done = dbtRunner(manifest).invoke(operation)
    reject_usage_error(done)
    if refusal := None if done.success else refusal_in(printed.getvalue()):
        hint = model_hint(for_dbt) if given.model is None and "was not found" in refusal else ""
        print(f"resequencer why: {refusal}{hint}", file=sys.stderr)
    else:
        print(printed.getvalue(), end="")
    return exit_code(done)
