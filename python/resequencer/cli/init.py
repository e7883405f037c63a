"""`resequencer init`: writes a small dbt project for a user's files."""

import argparse
import json
import os
import re
from collections.abc import Sequence
from datetime import timedelta
from pathlib import Path
from textwrap import indent
from typing import Any

import yaml

from resequencer.cli.arguments import CommandError, Parser, duration
from resequencer.cli.project import VENDORED, link_package
from resequencer.package import bundled_package
from resequencer.proposing import ProposalError, propose
from resequencer.proposing.formats import FORMATS
from resequencer.settings_schema import schema

DESCRIPTION = """\
Sample your files, and write a dbt project for them into the current folder.
The command proposes the format and any field that you do not give. It overwrites nothing."""

PROJECT = """\
# yaml-language-server: $schema=settings.schema.json
name: ordered_messages
config-version: 2
profile: resequencer

# {package}/docs/reference/settings.md describes every setting.
vars:
{settings}  # {reason}
  resequencer__as_of: {clock}

flags:
  send_anonymous_usage_stats: false
  # Skips the package's tests of models that are not selected.
  indirect_selection: buildable
"""
PACKAGES = f"""\
packages:
  # `resequencer setup` links this path to the installed package. To edit the SQL, put a copy here.
  - local: {VENDORED.as_posix()}
"""
CLOCKS = {
    "now": "The clock is the current time, because a run sees every file whose time has passed.",
    "newest": "The clock is the newest arrival, because files may land long after the times in them."
    " If no more will land, set resequencer__as_of to now, which ends the last waits.",
}
IGNORED = f".resequencer/\n.user.yml\n.venv/\ndbt_packages/\nlogs/\ntarget/\n{VENDORED.as_posix()}\n"
FILES = ("dbt_project.yml", "profiles.yml", "packages.yml", "settings.schema.json")


def main(arguments: Sequence[str]) -> int:
    """Propose settings, print the reasons, and write the project."""
    given = _parser().parse_args(arguments)
    if existing := [name for name in FILES if os.path.lexists(name)]:
        raise CommandError(f"This folder already has {existing[0]}. Run the command in a new folder.")
    if Path.cwd().is_relative_to(Path(given.path).resolve()):
        raise CommandError(
            f"The project would be inside {Path(given.path).resolve()}, so a run would read it as messages."
            " Run the command in another folder."
        )
    try:
        proposal = propose(
            given.path,
            sequence=given.sequence,
            number=given.number,
            arrived_at=given.arrived_at,
            format=given.format,
        )
    except ProposalError as error:
        raise CommandError(str(error)) from error
    rulesets = proposal.rulesets or [{"name": "messages", **proposal.ruleset}]
    if given.bake_time:
        rulesets = [ruleset | {"bake_time": given.bake_time} for ruleset in rulesets]
    # A folder inside the project moves with it.
    landing = {**proposal.landing, "path": proposal.landing["path"].removeprefix(f"{Path.cwd()}/")}
    clock = "now" if proposal.columns.get("arrived_at") == "_file_modified_at" else "newest"
    _write({"lean": True, "landing": landing, "columns": proposal.columns, "rulesets": rulesets}, clock)

    print(*proposal.reasons, CLOCKS[clock], sep="\n")
    if bake_time := rulesets[0].get("bake_time"):
        print(f"A message waits at most {bake_time} for a missing number.")
    else:
        print("A message waits for a missing number forever. A bake_time in the ruleset limits the wait.")
    if landing["path"].startswith("s3a:"):
        print("The target is s3. Its first run downloads about 700 MB of jars.")
        print("The tables are stored in this folder, unless RESEQUENCER_BUCKET names a bucket for them.")
    if ".resequencer" not in Path(".gitignore").read_text(errors="replace"):
        print(f"Add these lines to your .gitignore: {' '.join(IGNORED.split())}")
    print("\nThe settings are in dbt_project.yml. Next: resequencer run")
    return 0


def _parser() -> Parser:
    example = "resequencer init /data/orders --sequence order_id --number version --bake-time 5m"
    parser = Parser("resequencer init", DESCRIPTION, example)
    parser.add_argument(
        "path", metavar="PATH", help="a folder of files or one file, local or as s3://bucket/key"
    )
    add = parser.add_argument
    add("--sequence", metavar="FIELD", help='identifies a sequence; "" orders all messages as one')
    add("--number", metavar="FIELD", help="a message's number within its sequence")
    add("--arrived-at", metavar="FIELD", help='when a message was received; "" uses the time of its file')
    add("--bake-time", metavar="DURATION", type=_duration_text, help="the longest wait for a missing number")
    add("--format", choices=FORMATS, help="the format of the files")
    return parser


def _duration_text(text: str) -> str:
    """A duration as the settings write it. They take only whole numbers."""
    milliseconds, rest = divmod(duration(text), timedelta(milliseconds=1))
    if rest:
        raise argparse.ArgumentTypeError(f"{text!r} is not a whole number of milliseconds")
    return text if re.fullmatch("[0-9]+[a-z]+", text) else f"{milliseconds}ms"


def _write(settings: dict[str, Any], clock: str) -> None:
    package = bundled_package()
    variables = {f"resequencer__{name}": value for name, value in settings.items()}
    listed = yaml.safe_dump(variables, sort_keys=False, allow_unicode=True, width=1000)
    profile = (package / "profiles.yml").read_text(encoding="utf-8")
    texts = (
        PROJECT.format(
            package=VENDORED.as_posix(),
            settings=indent(listed, "  "),
            clock=clock,
            reason=CLOCKS[clock].replace(". ", ".\n  # "),
        ),
        profile.replace("'embedded'", "'s3'", 1)
        if settings["landing"]["path"].startswith("s3a:")
        else profile,
        PACKAGES,
        json.dumps(schema(package), indent=2) + "\n",
    )
    files = dict(zip(FILES, texts, strict=True))
    if not os.path.lexists(".gitignore"):
        files[".gitignore"] = IGNORED
    for name, text in files.items():
        with Path(name).open("x", encoding="utf-8") as file:
            file.write(text)
    link_package()
