"""Lint the compiled SQL of the models. This also finds faults in macros.

`python -m lint.compiled`, from the project's root; `make lint` calls it, with an empty lake. dbt compiles
the project once for each set of variables in `lint/variables.py`; sqlfluff then lints what is in
`target/lint/<set>/compiled`. (sqlfluff's own templater for dbt skips files of macros.) A finding names the
compiled file and its line; the exit code is 1 if there are findings, and 2 if the project does not compile.
"""

import argparse
import json
import re
import shutil
import sys
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, cast

from sqlfluff.core import FluffConfig, Linter

from lint.sources import RECURSION, share_depths
from lint.variables import variable_sets
from resequencer.cli.docs import without_injected

ROOT = Path(__file__).resolve().parents[1]
# The rules are those of .sqlfluff, except for the ones listed here.
LEFT_OUT = {
    # Whitespace: a macro does not know its indentation level, and Jinja leaves blank lines.
    "layout.spacing": "empty Jinja expressions leave spaces",
    "layout.indent": "as above",
    "layout.newlines": "as above",
    "layout.start_of_file": "as above",
    "layout.end_of_file": "as above",
    "layout.long_lines": "row types are written out",
    "layout.select_targets": "lists of columns are joined by commas",
    "layout.keyword_newline": "a short query may be on one line",
    # As in .sqlfluff.
    "ambiguous.column_count": "every model ends in `select * from final`",
    "structure.column_order": "columns are in the order of the public contract",
    "structure.subquery": "a macro may expand to a whole relation",
    "references.consistent": "a field of a struct looks like a column of another table",
    "references.keywords": "columns are called position, state or message",
    # SQL that is generated from settings.
    "references.quoting": "names of a record's fields are quoted, whatever they are",
    "aliasing.self_alias.column": "`{{ expression }} as name`, where the expression may be the name",
}
# Known violations: the model, its rules and the reason. "*" skips the model. The list should shrink until it
# is empty. An entry that is no longer needed is reported as a finding.
NOT_YET: dict[str, frozenset[str]] = {
    # Columns in a join are unqualified, because the macros that generate them do not know about the join.
    "int_resequencer__resend_requests": frozenset({"AL03", "RF02"}),
    "int_resequencer__routed": frozenset({"RF02"}),
    # The ledger's test one_verdict_per_arrival: sqlfluff mistakes a subquery in a condition for a join.
    "one_verdict_per_arrival_resequencer__ledger": frozenset({"AL04", "RF02"}),
}

# dbt's built-in tests are nearly half of the compiled files, and all have the same text.
DBTS_OWN = re.compile(r"(accepted_values|not_null|relationships|unique(?!_together))_")
# The expression that parses every time format. It has about a hundred nested calls and is always the same.
TIME_IS_READ = re.compile(
    r"case\n *-- The most common formats need no rewriting\.\n *when (?P<time>.+?) rlike ", re.DOTALL
)
CASE_OR_END = re.compile(r"'(?:[^'\\]|\\.)*'|\b(case|end)\b", re.DOTALL)
# A row of literals on its own line. The settings generate one for each ruleset.
LITERAL_ROW = re.compile(r" *\(.*\),?")


@dataclass(frozen=True)
class Finding:
    """A violation at one line of a compiled file."""

    path: Path
    line: int
    code: str
    description: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.code} {self.description}"


class CompileError(Exception):
    """The project does not compile under a set of variables."""


def compile_set(name: str, variables: dict[str, Any], target: Path, arguments: Sequence[str] = ()) -> Path:
    """Compile the project into a target folder, with extra dbt arguments; return the compiled folder.

    The ephemeral models that dbt injects into a model are removed, because each has its own compiled file.
    Repetitive SQL is shortened.
    """
    # Imported late: it takes seconds.
    from dbt.cli.main import dbtRunner

    outcome = dbtRunner().invoke(
        ["--quiet", "compile", "--target-path", str(target), "--vars", json.dumps(variables), *arguments]
    )
    if not outcome.success:
        problems = [str(outcome.exception)] if outcome.exception else []
        for result in getattr(outcome.result, "results", None) or []:
            if result.message and str(result.status) != "success":
                problems.append(f"{result.node.name}: {result.message}")
        raise CompileError(f"{name} does not compile: {'; '.join(problems)}")
    manifest = json.loads((target / "manifest.json").read_text(encoding="utf-8"))
    for node in manifest["nodes"].values():
        injected = [cte["sql"] for cte in node.get("extra_ctes") or []]
        if injected and node.get("compiled_path"):
            path = Path(node["compiled_path"])
            path.write_text(without_injected(path.read_text(encoding="utf-8"), injected), encoding="utf-8")
    for path in compiled_files(target / "compiled"):
        text = path.read_text(encoding="utf-8")
        # Every set parses times, so it is enough to lint that expression in one model.
        shorter = text if path.stem == "stg_resequencer__records" else without_times(text)
        path.write_text(with_few_literals(shorter), encoding="utf-8")
    return target / "compiled"


def without_times(text: str) -> str:
    """Return a compiled query with each time-parsing expression replaced by its input."""
    while found := TIME_IS_READ.search(text):
        depth = 0
        for word in CASE_OR_END.finditer(text, found.start()):
            depth += {"case": 1, "end": -1}.get(word[1], 0)
            if word[1] and depth == 0:
                text = text[: found.start()] + found["time"] + text[word.end() :]
                break
        else:
            raise ValueError("a time-parsing `case` expression has no `end`")
    return text


def with_few_literals(text: str, most: int = 3) -> str:
    """Return a compiled query with only the first few rows, and the last, of a long list of literals."""
    lines = text.split("\n")
    is_row = [LITERAL_ROW.fullmatch(line) is not None for line in lines]
    kept = []
    before = 0
    for number, line in enumerate(lines):
        before = before + 1 if is_row[number] else 0
        is_last = not (number + 1 < len(lines) and is_row[number + 1])
        if before <= most or is_last:
            kept.append(line)
    return "\n".join(kept)


def compiled_files(folder: Path) -> list[Path]:
    """Return the compiled SQL files under a folder, except dbt's built-in tests."""
    return sorted(path for path in folder.rglob("*.sql") if path.is_file() and not DBTS_OWN.match(path.name))


def lint_files(paths: Sequence[Path], left_out: Iterable[str] = LEFT_OUT) -> Iterator[Finding]:
    """Lint compiled files and yield sqlfluff's findings, file by file."""
    config = FluffConfig.from_root(
        extra_config_path=str(ROOT / ".sqlfluff"),
        ignore_local_config=True,
        overrides={"templater": "raw", "exclude_rules": ",".join(left_out)},
    )
    # target/ is in .sqlfluffignore, for the models' own lint.
    sys.setrecursionlimit(RECURSION)
    share_depths()
    result = Linter(config).lint_paths(tuple(map(str, paths)), ignore_files=False)
    for record in result.as_records():
        for violation in record["violations"]:
            yield Finding(
                Path(record["filepath"]),
                cast(int, violation["start_line_no"]),
                str(violation["code"]),
                str(violation["description"]),
            )


def new_files(folder: Path, seen: set[tuple[Path, str]]) -> list[Path]:
    """Return the files of a set that are not identical to a file of an earlier set."""
    new = []
    for path in compiled_files(folder):
        key = (path.relative_to(folder), path.read_text(encoding="utf-8"))
        if key not in seen:
            seen.add(key)
            new.append(path)
    return new


def without_need(findings: Sequence[Finding], linted: Sequence[Path]) -> Iterator[Finding]:
    """Return the unneeded entries of `NOT_YET`: missing models, and rules that are not broken."""
    here = Path(__file__).relative_to(ROOT)
    found = {(finding.path.stem, finding.code) for finding in findings}
    stems = {path.stem for path in linted}
    for model, codes in NOT_YET.items():
        if model not in stems:
            yield Finding(here, 1, "NOT_YET", f"there is no {model}: remove it from the list")
        for code in sorted(codes - {"*"}):
            if model in stems and (model, code) not in found:
                yield Finding(here, 1, "NOT_YET", f"{model} does not break {code}: remove it from the list")


def is_put_off(finding: Finding) -> bool:
    """Return whether a finding is one of those in `NOT_YET`."""
    return finding.code in NOT_YET.get(finding.path.stem, ())


def main(arguments: Sequence[str] | None = None) -> int:
    """Compile and lint the sets; return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m lint.compiled", description=__doc__)
    parser.add_argument("--target", type=Path, default=Path("target/lint"), help="default: target/lint")
    parser.add_argument("--set", dest="sets", nargs="+", metavar="NAME", help="default: every set")
    parser.add_argument("--select", nargs="+", metavar="MODEL", help="models to compile; default: all")
    parser.add_argument("--project-dir", type=Path, help="default: this project")
    given = parser.parse_args(arguments)
    for_dbt = ["--select", *given.select] if given.select else []
    if given.project_dir:
        for_dbt += ["--project-dir", str(given.project_dir), "--profiles-dir", str(ROOT)]
    seen: set[tuple[Path, str]] = set()
    files: list[Path] = []
    for name, variables in variable_sets(given.target / "read").items():
        if name not in (given.sets or [name]):
            continue
        # Files from an earlier compile may be stale.
        shutil.rmtree(given.target / name / "compiled", ignore_errors=True)
        try:
            folder = compile_set(name, variables, given.target / name, for_dbt)
        except CompileError as error:
            print(error, file=sys.stderr)
            return 2
        files += new_files(folder, seen)
    all_findings = list(lint_files([path for path in files if "*" not in NOT_YET.get(path.stem, ())]))
    findings = [finding for finding in all_findings if not is_put_off(finding)]
    put_off = len(all_findings) - len(findings)
    if not given.sets and not given.select:
        findings += without_need(all_findings, files)
    for finding in findings:
        print(finding)
    print(f"{len(files)} compiled files: {len(findings)} findings, {put_off} put off (lint/compiled.py)")
    return 1 if findings else 0


if __name__ == "__main__":
    raise SystemExit(main())
