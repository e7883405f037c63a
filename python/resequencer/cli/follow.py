"""Continuous mode: start a `dbt run` whenever data arrives or a timer expires.

The project is parsed once, and Spark is started once. The macro `log_new_work` polls the inputs without
reading any file. Ctrl-C and SIGTERM stop the process. After an error it retries with backoff. After a kill,
start it again: the first run completes the remaining work.
"""

import argparse
import json
import os
import signal
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from types import FrameType
from typing import Any

from resequencer.cli.arguments import DbtParser, duration
from resequencer.cli.invoking import common_arguments
from resequencer.cli.project import prepare_project

LOOK_MACRO = "log_new_work"
CONFIGURATION = (Path("dbt_project.yml"), Path("vars.yml"), Path("profiles.yml"))
LONGEST_WAIT_SECONDS = 300.0
RUNS_BETWEEN_COLLECTIONS = 10
# Part of the warning about files that a run left unread (macro warn_of_unread_files).
FILES_LEFT = "tried again in the next run"


class FollowError(Exception):
    """A poll or a run failed. dbt has printed the reason."""


@dataclass(frozen=True)
class News:
    """The result of a poll."""

    marks: Mapping[str, str]
    """For each input, a text that changes when new data lands."""
    is_due: bool
    """A timer has expired, so a run is needed even without new data."""

    def since(self, marks: Mapping[str, str] | None) -> list[str]:
        """List the reasons to run, given the marks at the start of the last run (None before the first)."""
        if marks is None:
            return ["first run"]
        landed = [name for name, mark in self.marks.items() if marks.get(name) != mark]
        return [f"{name} landed" for name in landed] + ["something is due"] * self.is_due


@dataclass
class Follower:
    """The parsed project, and the input marks at the start of the last successful run."""

    arguments: Sequence[str]
    """For `dbt run`."""
    manifest: Any = field(default=None, repr=False)
    configured_at: list[float] = field(default_factory=list)
    marks: Mapping[str, str] | None = None
    runs: int = 0
    warned_of: str = ""
    runs_with_files_left: int = 0
    """The number of consecutive runs that left unreadable files."""
    ran_at: float = 0.0

    def turn(self) -> None:
        """Poll once, and run if anything is new.

        Raises:
            FollowError: the poll or the run failed. The next turn retries.
        """
        self.parse()
        marks: Mapping[str, str] | None
        try:
            news = self.look()
            reasons, marks = news.since(self.marks), news.marks
        except FollowError:
            if self.runs:
                raise
            # A new catalog lacks the tables that record input positions. Only a run registers them.
            reasons, marks = ["first run"], None
        waited = time.monotonic() - self.ran_at
        if self.runs_with_files_left and waited >= wait_after(self.runs_with_files_left, 1.0):
            reasons.append("retrying unread files")
        if reasons:
            started, came_to = time.monotonic(), [", ".join(reasons)]
            left: list[str] = []
            callbacks = [partial(pass_on, came_to.append), partial(keep_files_left, left.append)]
            shown = ("--log-level", "warn", "--log-level-file", "debug", "--no-write-json")
            try:
                self.invoke(*shown, "run", *self.arguments, callbacks=callbacks)
            except FollowError:
                say("; ".join(came_to))  # the failed run may still have committed a batch
                raise
            self.marks, self.ran_at = marks, time.monotonic()
            self.runs_with_files_left = self.runs_with_files_left + 1 if left else 0
            say(f"{'; '.join(came_to)}; done in {time.monotonic() - started:.1f} s")
            self.runs += 1
            if self.runs % RUNS_BETWEEN_COLLECTIONS == 0:
                from dbt.adapters.sparksession.session import collect_garbage

                collect_garbage()

    def parse(self) -> None:
        """Parse the project if its configuration has changed since the last parse.

        Raises:
            FollowError: it cannot be parsed.
        """
        changed_at = [path.stat().st_mtime for path in CONFIGURATION if path.exists()]
        if self.manifest is None or changed_at != self.configured_at:
            self.manifest = None
            self.manifest = self.invoke("--quiet", "parse", *common_arguments(self.arguments))
            self.configured_at = changed_at
            # New settings may change what is due, so force a run.
            self.marks = None

    def look(self) -> News:
        """Poll for new data and expired timers.

        Raises:
            FollowError: an input or the lake cannot be read.
        """
        found: list[News] = []
        with _ending.put_off():
            self.invoke(
                *("--quiet", "--log-level-file", "none", "--no-write-json", "run-operation", LOOK_MACRO),
                *common_arguments(self.arguments),
                callbacks=[partial(keep_news, found.append), self.warn_once],
            )
        return found[0]

    def warn_once(self, event: Any) -> None:
        """Print a warning from dbt's events, unless it repeats the previous warning."""
        if event.info.name == "JinjaLogWarning" and event.data.msg != self.warned_of:
            self.warned_of = event.data.msg
            say(self.warned_of)

    def invoke(self, *arguments: str, callbacks: Sequence[Callable[[Any], None]] = ()) -> Any:
        """Call dbt in this process, and return the command's result.

        Raises:
            FollowError: the command failed.
            KeyboardInterrupt: a signal arrived. dbt itself reports that as an ordinary error.
        """
        from dbt.cli.main import dbtRunner

        if self.manifest is not None:
            forget_compiled(self.manifest)
        done = dbtRunner(manifest=self.manifest, callbacks=list(callbacks)).invoke(list(arguments))
        if _ending.is_asked:
            raise KeyboardInterrupt
        if not done.success:
            if done.exception is not None:
                print(done.exception, file=sys.stderr)
            raise FollowError
        return done.result


def pass_on(keep: Callable[[str], None], event: Any) -> None:
    """From dbt's events, print progress lines and keep the batch summary."""
    if event.info.name == "JinjaLogInfo" and event.data.msg.startswith("resequencer: "):
        keep(event.data.msg.removeprefix("resequencer: "))
    elif event.info.name == "JinjaLogInfo" and event.data.msg.startswith("resequencer, "):
        say(event.data.msg.removeprefix("resequencer, "))


def keep_files_left(keep: Callable[[str], None], event: Any) -> None:
    """From dbt's events, keep the warnings about files that a run left unread."""
    if event.info.name == "JinjaLogWarning" and FILES_LEFT in event.data.msg:
        keep(event.data.msg)


def keep_news(keep: Callable[[News], None], event: Any) -> None:
    """From dbt's events, keep the output of the macro `log_new_work`."""
    if event.info.name == "JinjaLogInfo" and event.data.msg.startswith("{"):
        keep(News(**json.loads(event.data.msg)))


def forget_compiled(manifest: Any) -> None:
    """Clear the compiled SQL of ephemeral models from a manifest. It belongs to the previous run."""
    for node in manifest.nodes.values():
        if node.resource_type != "seed":
            node.compiled, node.compiled_code = False, None
            node.extra_ctes, node.extra_ctes_injected = [], False


def wait_after(failures: int, every: float) -> float:
    """Seconds until the next try. The wait doubles with each consecutive failure, up to five minutes."""
    return max(every, min(every * 2.0 ** min(failures, 30), LONGEST_WAIT_SECONDS))


def spark_answers() -> bool:
    """Whether this process's Spark session still works. True if none has been started."""
    from pyspark.sql import SparkSession

    try:
        session = SparkSession.getActiveSession()
        return session is None or session.sql("select 1").count() == 1
    except Exception:
        return False


def say(text: str) -> None:
    """Print a line with the time of day, at once."""
    print(f"{time.strftime('%H:%M:%S')}  {text}", flush=True)


@dataclass
class Ending:
    """The handler for Ctrl-C and SIGTERM."""

    is_asked: bool = False
    is_put_off: bool = False

    def __call__(self, number: int, frame: FrameType | None) -> None:
        """Interrupt the work, but only once: a second signal would disturb dbt's cleanup."""
        is_first, self.is_asked = not self.is_asked, True
        if is_first and not self.is_put_off:
            raise KeyboardInterrupt

    @contextmanager
    def put_off(self) -> Iterator[None]:
        """Defer signals during a poll. dbt would log an interrupted operation as an error."""
        self.is_put_off = True
        try:
            yield
        finally:
            self.is_put_off = False
            if self.is_asked:
                raise KeyboardInterrupt


_ending = Ending()


def follow(follower: Follower, every: float) -> None:
    """Poll and run until a signal raises KeyboardInterrupt."""
    # pyspark notes a server in the environment. A restart must not inherit that.
    environment = dict(os.environ)
    failures = 0
    while True:
        try:
            follower.turn()
            failures = 0
        except FollowError:
            failures += 1
            seconds = wait_after(failures, every)
            say(f"failed ({failures} in a row), and nothing is lost: retrying in {seconds:g} s")
        time.sleep(wait_after(failures, every))
        if failures and not spark_answers():
            say("Spark has stopped: restarting")
            # Keep the process id, so that a supervisor sees no exit.
            os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], environment)


def seconds_of(text: str) -> float:
    """The polling interval in seconds, for argparse.

    Raises:
        argparse.ArgumentTypeError: it is invalid, or shorter than 100ms.
    """
    seconds = duration(text).total_seconds()
    if seconds < 0.1:
        raise argparse.ArgumentTypeError(f"{text!r} is not a duration of at least 100ms, such as 10s or 2m")
    return seconds


def main(arguments: Sequence[str]) -> int:
    """Run whenever data arrives or a timer expires, until Ctrl-C or SIGTERM."""
    parser = DbtParser(
        "resequencer follow", main.__doc__, "resequencer follow --every 30s", allow_abbrev=True
    )
    parser.add_argument("--every", type=seconds_of, default="10s", help="polling interval (default: 10s)")
    given, for_dbt = parser.split(arguments)
    if {"--full-refresh", "-f"} & set(for_dbt):
        parser.error("--full-refresh would reprocess everything in each run: use it once, with dbt run")
    prepare_project(for_dbt)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, _ending)
    follower = Follower(for_dbt)
    try:
        follower.parse()
        say(f"following, polling every {given.every:g} s; stop with Ctrl-C or SIGTERM")
        follow(follower, given.every)
    except FollowError:
        return 2
    except KeyboardInterrupt:
        say("ended; committed batches are kept, and the next run continues from there")
    return 0
