"""Turns a Spark exception into one readable dbt error."""

import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager

from dbt_common.exceptions import CompilationError, DbtBaseException, DbtRuntimeError
from py4j.protocol import Py4JNetworkError
from pyspark.errors import AnalysisException, PySparkException

from resequencer.extras import missing_extra
from resequencer.setup.environment import JAVA_REMEDY, java_problem

# Java stack traces, as Spark, Spark Connect and Py4J put them into their messages.
_JAVA_STACK = re.compile(
    r"^JVM stacktrace:\n\S.*\n?|^Driver stacktrace:\n?|^\s+at [\w.$/<>]+\(.*\)\n?|^\s+\.\.\. \d+ more\n?",
    re.MULTILINE,
)
_PY4J_PREFIX = re.compile(r"An error occurred while calling [\w.:$]+\n: ")
_METASTORE_LOCKED = "XSDB6"
_SERVER_GONE = "StatusCode.UNAVAILABLE"
_SESSION_GONE = re.compile(r"\[INVALID_HANDLE\.SESSION_\w+\]")
_OVERTAKEN = re.compile(
    r"\[DELTA_(?:CONCURRENT_\w+|METADATA_CHANGED|PROTOCOL_CHANGED)"
    r"|\[USER_RAISED_EXCEPTION\] Another run wrote to this table"
)
_NO_JAVA = "[JAVA_GATEWAY_EXITED]"
_TOO_LONG_FOR_DERBY = "error was encountered trying to shrink LONG VARCHAR"
_DISK_FULL = re.compile(r"No space left on device|Disk quota exceeded")
_NO_ROOM = 2**20  # bytes
_PATTERN_TOO_DEEP = re.compile(r"StackOverflowError.*?java\.util\.regex", re.DOTALL)
_EXHAUSTED = re.compile(r"java\.lang\.(?:StackOverflowError|OutOfMemoryError).*")
# A query that is wrong, or that stops on purpose.
_OF_QUERY = re.compile(r"SQLSTATE: 42|\[USER_RAISED_EXCEPTION\]")
# The plan after the position of a mistake. It can have hundreds of lines.
_PLAN = re.compile(r"(SQLSTATE: \w+(?:; line \d+ pos \d+)?);\n.*", re.DOTALL)
# The prefix that names the task and its executor.
_TASK_PREFIX = re.compile(r".*?Job aborted due to stage failure: .*? executor [\w-]+\): ", re.DOTALL)


class ComputationError(DbtRuntimeError):
    """Spark accepted a query but failed while running it. A single record may be the cause."""

    @property
    def gist(self) -> str:
        """The error as one line, without the task and executor."""
        return " ".join(_TASK_PREFIX.sub("", self.msg, 1).split())


class ConfigurationError(CompilationError):
    """A setting is invalid. The error omits the macro stack, which does not help the user."""

    @property
    def type(self) -> str:
        """The error type that dbt prints."""
        return "Configuration"

    def process_stack(self) -> list[str]:
        """Return no macro stack, which dbt would print under a compilation error."""
        return []


def lake_in_use() -> DbtRuntimeError:
    """Return the error for an embedded metastore that another process holds."""
    home = os.environ.get("RESEQUENCER_HOME", ".resequencer")
    return DbtRuntimeError(
        f"The lake at RESEQUENCER_HOME ({home}) is in use by another process: an embedded metastore "
        "serves one process at a time.\n"
        "Fix: wait until that process has ended, set RESEQUENCER_HOME to another directory (another lake), "
        "or let both use one server (resequencer serve, or --target connect with RESEQUENCER_SPARK_REMOTE)."
    )


def _address(remote: str) -> str:
    """The host and port of a Spark Connect URL. Any other part may hold a token."""
    found = re.match(r"sc://(?:[^/;@]*@)?([\w.-]+|\[[\w:]+\])(:[0-9]+)?(?=[/;?#]|$)", remote)
    return f"sc://{found[1]}{found[2] or ''}" if found else "spark.remote"


def invalid_remote() -> DbtRuntimeError:
    """Return the error for a wrong Spark Connect URL. pyspark's own message would show its token."""
    return DbtRuntimeError(
        "The Spark Connect URL (spark.remote) is not valid.\n"
        "Fix: write it as sc://host:port/;name=value, and percent-encode special characters in the values."
    )


def server_unreachable(remote: str, reason: object) -> DbtRuntimeError:
    """Return the error for a Spark Connect server that does not answer."""
    return DbtRuntimeError(
        f"The Spark Connect server at {_address(remote)} cannot be reached ({reason}).\n"
        "Fix: start it or correct RESEQUENCER_SPARK_REMOTE (sc://host:port), and run again: nothing is lost."
    )


def view_too_long() -> DbtRuntimeError:
    """Return the error for a view that is too long for a server's metastore."""
    return DbtRuntimeError(
        "A view has more than 32,700 characters, which is the limit of the server's Derby metastore.\n"
        "Fix: use a server whose metastore is in another database, or use fewer or shorter rulesets."
    )


def pattern_too_deep() -> ComputationError:
    """Return the error for a regular expression that recurses too far."""
    return ComputationError(
        "java.lang.StackOverflowError: a regular expression recurses too far for the length of a text.\n"
        "Look in match, key_substitution and resequencer__columns for a group that is repeated. Write\n"
        "(a|b)* as [ab]* or (?:a|b)*+, and (.|\\n)* as (?s).*; or cut the text: left(x, 10000)."
    )


def java_not_started() -> DbtRuntimeError:
    """Return the error for an embedded Spark whose Java did not start."""
    problem = java_problem()
    if problem is not None:
        return DbtRuntimeError(f"{problem}\n{JAVA_REMEDY}")
    return DbtRuntimeError(
        "Spark's Java process exited during startup. Its output is printed above.\n"
        "Fix: correct RESEQUENCER_JAVA_OPTIONS, RESEQUENCER_DRIVER_MEMORY or the profile's Java options."
    )


def java_ended() -> DbtRuntimeError:
    """Return the error for an embedded Spark that exited during a run."""
    return DbtRuntimeError(
        "Spark's Java process exited in the middle of the run: it was killed, or had too little memory.\n"
        "Fix: run again. Nothing is lost. If it happens again, raise RESEQUENCER_DRIVER_MEMORY."
    )


def _has_no_room() -> bool:
    """Whether the lake's disk is full. Few of the metastore's errors name that cause."""
    try:
        return shutil.disk_usage(os.environ.get("RESEQUENCER_HOME", ".resequencer")).free < _NO_ROOM
    except OSError:
        return False


def disk_full(remote: str | None) -> DbtRuntimeError:
    """Return the error for a full disk."""
    home = os.environ.get("RESEQUENCER_HOME", ".resequencer")
    place = f"Spark Connect server at {_address(remote)}" if remote else f"lake at RESEQUENCER_HOME ({home})"
    return DbtRuntimeError(
        f"The disk is full: the {place} could not write any more.\n"
        "Fix: free some space or raise the quota, and run again: nothing is lost."
    )


def interrupted() -> DbtRuntimeError:
    """Return the error for an interrupted run."""
    return DbtRuntimeError(
        "The run was interrupted (Ctrl-C or SIGTERM).\n"
        "Its commits are kept, and nothing is lost. Fix: run again to finish the work."
    )


def overtaken() -> DbtRuntimeError:
    """Return the error for a table to which another run committed first."""
    return DbtRuntimeError(
        "Another run wrote to this table at the same time and committed first. This run has not changed\n"
        "the table, and nothing is lost. Fix: run again to process whatever the other run left."
    )


def not_in_catalog(folder: str) -> DbtRuntimeError:
    """Return the error for a table that is in a model's folder but not in the catalog."""
    return DbtRuntimeError(
        f"The catalog does not list this table, but its folder {folder} holds a Delta table.\n"
        "The table has not been replaced. Fix: restore the catalog (the metastore), or register the table:\n"
        f"create table <schema>.<name> using delta location '{folder}'. To start again, delete the folder."
    )


def without_java_stack(text: str) -> str:
    """The text of an error without the Java stack traces in it."""
    return _JAVA_STACK.sub("", text).strip()


def _is_of_an_interrupt(error: BaseException | None) -> bool:
    """Whether the error followed a Ctrl-C, which can break pyspark's connection to Java."""
    while error is not None and not isinstance(error, KeyboardInterrupt):
        error = error.__context__
    return error is not None


def as_dbt_error(error: Exception, remote: str | None = None) -> DbtBaseException:
    """Return the dbt error for a Spark exception. A dbt error is returned unchanged.

    dbt-spark converts only AnalysisException. dbt would show any other exception as an internal error with a
    stack trace.
    """
    if isinstance(error, ComputationError | ConfigurationError):
        return error
    raised = error.__cause__ if isinstance(error.__cause__, PySparkException) else error
    # Some causes appear only in the Java stack trace, at the end of a long chain of causes.
    everything = f"{raised}{getattr(raised, '_stackTrace', '')}"
    if "[INVALID_CONNECT_URL]" in everything:
        return invalid_remote()
    if line := missing_extra(raised):
        return ConfigurationError(line)
    if _METASTORE_LOCKED in everything:
        return lake_in_use()
    if _DISK_FULL.search(everything) or (not remote and _has_no_room()):
        return disk_full(remote)
    if _PATTERN_TOO_DEEP.search(everything):
        return pattern_too_deep()
    if _TOO_LONG_FOR_DERBY in everything:
        return view_too_long()
    if _NO_JAVA in everything:
        return java_not_started()
    if _is_of_an_interrupt(error):
        return interrupted()
    if isinstance(raised, ConnectionError | Py4JNetworkError):
        return java_ended()
    if _OVERTAKEN.search(str(raised)):
        return overtaken()
    # The plan in the error of an invalid query may quote the error of a record that was set aside.
    is_of_query = isinstance(raised, AnalysisException) or _OF_QUERY.search(str(raised))
    if not is_of_query and (exhausted := _EXHAUSTED.search(everything)):
        return ComputationError(exhausted.group())
    if isinstance(raised, DbtBaseException):
        return raised
    if remote and _SERVER_GONE in str(raised):
        return server_unreachable(remote, "it went away")
    if remote and _SESSION_GONE.search(str(raised)):
        return server_unreachable(remote, "it was restarted, or has ended this run's session")
    message = _PY4J_PREFIX.sub("", _PLAN.sub(r"\1", without_java_stack(str(raised))))
    kind = DbtRuntimeError if is_of_query else ComputationError
    return kind(message or type(raised).__name__)


@contextmanager
def dbt_errors(remote: str | None = None) -> Iterator[None]:
    """Convert any exception in the block to a dbt error.

    Raises:
        DbtRuntimeError: for every exception that is not dbt's own.
    """
    try:
        yield
    except Exception as error:
        converted = as_dbt_error(error, remote)
        if converted is error:
            raise
        raise converted from error


@contextmanager
def blaming(model: str) -> Iterator[None]:
    """Name a model in the error of a wrong query. Positions are left out, because they are not its file's."""
    try:
        yield
    except DbtRuntimeError as error:
        message, is_wrong, _ = error.msg.partition(" SQLSTATE: 42")
        if not is_wrong or isinstance(error, ComputationError | ConfigurationError):
            raise
        raise DbtRuntimeError(f"Spark refuses the SQL of {model}: {message}") from None
