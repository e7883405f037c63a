"""The lease table: which processor holds which session, and until when.

Every change is one MERGE under `Serializable` isolation. Of two concurrent changes, one commits and the other
is retried on the result. Between Spark drivers, this holds only on storage with atomic commits.
"""

import random
import re
import time
import warnings
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import astuple, dataclass
from typing import NamedTuple
from urllib.parse import urlsplit
from uuid import uuid4

from pyspark.errors import AnalysisException
from pyspark.sql import DataFrame, Row, SparkSession
from pyspark.sql import functions as sf

from resequencer.package import manual_page
from resequencer.processing.errors import ProcessorError

_ATTEMPTS = 12
_LONGEST_PAUSE_SECONDS = 2.0

# Delta's write conflict errors, through both py4j and Spark Connect.
_CONFLICT = re.compile(r"\[DELTA_(?:CONCURRENT_\w+|METADATA_CHANGED|PROTOCOL_CHANGED)")

_FORGET_US = 86_400_000_000

# Storage on which Delta's built-in log stores let only one driver commit a version.
_ATOMIC_SCHEMES = frozenset({"hdfs", "viewfs", "abfs", "abfss", "adl", "wasb", "wasbs", "gs"})

# A renewal applies only to a live lease, and a new lease only if there is no live one.
# A lease that ends at `now` was given back. Only then does renewed_at equal expires_at.
_CHANGE = """
    merge into {leases} as leases
    using {changes} as changes
    on leases.ruleset = changes.ruleset and leases.sequence_id = changes.sequence_id
    when matched
        and leases.token = changes.known_token
        and (leases.expires_at > timestamp_micros(coalesce(changes.free_since_us, {now})))
            = (changes.token = changes.known_token)
    then update set
        processor = changes.processor,
        token = changes.token,
        leased_at = if(changes.token = changes.known_token, leases.leased_at, timestamp_micros({now})),
        renewed_at = if(changes.expires_us >= {now}, timestamp_micros({now}), leases.renewed_at),
        expires_at = timestamp_micros(changes.expires_us)
    when not matched and changes.known_token is null then insert (
        ruleset, sequence_id, processor, token, leased_at, renewed_at, expires_at
    ) values (
        changes.ruleset, changes.sequence_id, changes.processor, changes.token,
        timestamp_micros({now}), timestamp_micros({now}), timestamp_micros(changes.expires_us)
    )
    when not matched by source and leases.expires_at <= timestamp_micros({now} - {forget}) then delete
"""

_CHANGE_TYPES = (
    "ruleset string, sequence_id string, known_token bigint, token bigint, expires_us bigint,"
    " free_since_us bigint, processor string"
)


class LeaseLostError(ProcessorError):
    """Leases were lost, and the outcomes reported under them were not written."""

    def __init__(self, sessions: Iterable[Session]) -> None:
        self.sessions = frozenset(sessions)
        super().__init__(
            f"The lease of {_sessions_text(self.sessions)} has expired or gone to another processor.\n"
            "Its outcomes were not written, so the messages will be delivered again. Use longer leases."
        )


class LeaseStorageWarning(UserWarning):
    """The storage of the leases does not keep two Spark drivers from taking the same session."""


class Session(NamedTuple):
    """The unit of a lease: the messages of one sequence."""

    ruleset: str
    sequence_id: str


@dataclass(frozen=True)
class Change:
    """A change to one session's lease."""

    ruleset: str
    sequence_id: str
    known_token: int | None
    """The token of the newest lease, or None if there has been no lease."""
    token: int
    """Unchanged for an existing lease, higher for a new one."""
    expires_us: int
    free_since_us: int | None = None
    """When the search found the session free. If a lease has lasted beyond that, the search is outdated."""

    @property
    def session(self) -> Session:
        """The session."""
        return Session(self.ruleset, self.sequence_id)


class Leases:
    """The leases, as one processor sees and changes them."""

    def __init__(self, spark: SparkSession, table: str, processor: str) -> None:
        self._spark = spark
        self._table = table
        self._processor = processor
        self._is_storage_checked = False

    def rows(self) -> DataFrame:
        """All leases.

        Raises:
            ProcessorError: there is no such table.
        """
        return table(self._spark, self._table)

    def change(self, changes: Collection[Change], now_us: int) -> dict[Session, int]:
        """Apply the changes that are still valid, and return the leases now held.

        Raises:
            ProcessorError: every try conflicted with another processor.
        """
        if not changes:
            return {}
        if not self._is_storage_checked:
            detail = self._spark.sql(f"describe detail {self._table}").select("location").collect()
            warn_unless_exclusive(detail[0]["location"], lambda name: self._spark.conf.get(name, None))
            self._is_storage_checked = True
        view = f"resequencer_changes_{uuid4().hex}"
        rows = [(*astuple(change), self._processor) for change in changes]
        self._spark.createDataFrame(rows, _CHANGE_TYPES).createTempView(view)
        try:
            done = self._committed(
                _CHANGE.format(leases=self._table, changes=view, now=now_us, forget=_FORGET_US)
            )
        finally:
            self._spark.catalog.dropTempView(view)
        wanted = {change.session: change.token for change in changes if change.expires_us > now_us}
        # The commit reports only a count. If some changes were not applied, look up which.
        is_all = done["num_updated_rows"] + done["num_inserted_rows"] == len(changes)
        return wanted if is_all else self.living(wanted)

    def living(self, tokens: Mapping[Session, int]) -> dict[Session, int]:
        """Filter this processor's lease tokens to those that have not expired or been taken over."""
        if not tokens:
            return {}
        rows = (
            self.rows()
            .where(
                (sf.col("processor") == self._processor)
                & sf.col("token").isin(sorted(set(tokens.values())))
                & (sf.col("expires_at") > sf.current_timestamp())
            )
            .select("ruleset", "sequence_id", "token")
            .collect()
        )
        found = {Session(row["ruleset"], row["sequence_id"]): row["token"] for row in rows}
        return {session: token for session, token in found.items() if token == tokens.get(session)}

    def _committed(self, statement: str) -> Row:
        """Run a statement, and retry on write conflicts. Its conditions are checked again on each try."""
        for attempt in range(_ATTEMPTS):
            try:
                return self._spark.sql(statement).collect()[0]
            except Exception as error:
                if not _CONFLICT.search(str(error)):
                    raise
                # Add jitter, so that the same writers do not collide again.
                time.sleep(random.uniform(0, min(_LONGEST_PAUSE_SECONDS, 0.1 * 2**attempt)))
        raise ProcessorError(
            f"Lease updates conflicted with other processors {_ATTEMPTS} times in a row.\n"
            "Use fewer processors with more sessions each, or longer leases, which are renewed less often."
        )


def warn_unless_exclusive(location: str, setting: Callable[[str], str | None]) -> None:
    """Warns if processors with a Spark driver each could both get a lease from the table at `location`.

    Args:
        location: the table's folder, as a URL.
        setting: gives the value of a Spark setting, or None.
    """
    scheme = urlsplit(location).scheme or "file"
    log_store = setting(f"spark.delta.logStore.{scheme}.impl") or setting("spark.delta.logStore.class") or ""
    if scheme not in _ATOMIC_SCHEMES and not log_store.endswith("S3DynamoDBLogStore"):
        warnings.warn(
            f"The leases are stored at {location}. On {scheme}: storage a lease is exclusive only among"
            " processors that share one Spark driver, such as one Spark Connect server."
            f" See {manual_page('optional/processors')}, Storage.",
            LeaseStorageWarning,
            stacklevel=2,
        )


def table(spark: SparkSession, name: str) -> DataFrame:
    """Return a table or view.

    Raises:
        ProcessorError: it does not exist.
    """
    try:
        frame = spark.table(name)
        # Spark Connect resolves the table lazily.
        _ = frame.columns
    except AnalysisException as error:
        raise ProcessorError(
            f"{name} cannot be read ({_first_line(error)}).\n"
            "Run dbt first (dbt run), or name the schema it writes to."
        ) from error
    return frame


def _sessions_text(sessions: Iterable[Session]) -> str:
    """Format sessions for an error message."""
    named = [f"{session.ruleset}/{session.sequence_id}" for session in sorted(sessions)]
    return ", ".join(named[:5]) + (f" and {len(named) - 5} more" if len(named) > 5 else "")


def _first_line(error: Exception) -> str:
    return str(error).strip().partition("\n")[0]
