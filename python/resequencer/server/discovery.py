"""The file by which processes find the server of a lake."""

import json
import os
import re
import socket
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from tempfile import NamedTemporaryFile
from threading import Lock

from resequencer.server.fingerprint import fingerprint

TOKEN_VARIABLE = "SPARK_CONNECT_AUTHENTICATE_TOKEN"
"""Spark's server and its clients both read the token here, so it appears in no log or process list."""

_FILE = "server.json"
_USERS = "server-users.lock"
_ALIVE = "server.lock"
_START_SECONDS = 180
_SELECTORS = re.compile(r"RESEQUENCER_(SCHEMA|TARGET)|DBT_\w*(TARGET|PROFILE|PROFILES_DIR)")
_asking = Lock()
_held: set[Path] = set()


def default_home() -> Path:
    """The lake's folder in the bundled profile. Reading the profile itself takes seconds."""
    return Path(os.environ.get("RESEQUENCER_HOME", ".resequencer"))


def profile_selection() -> dict[str, str]:
    """The environment variables that choose the target and its schema."""
    return {name: value for name, value in os.environ.items() if _SELECTORS.fullmatch(name)}


@dataclass(frozen=True)
class Server:
    """A Spark Connect server on loopback."""

    pid: int
    port: int
    token: str = field(repr=False)
    folder: str
    """The server's working folder, from which it resolves relative paths."""
    schema: str
    selection: dict[str, str] | None
    """The `profile_selection` that led to this schema. It is None if arguments chose the target."""
    commands: str = ""
    """The path of the socket on which the server takes whole commands."""
    is_automatic: bool = False
    """Whether another command has started it. It then ends when it is idle or outdated."""
    arguments: list[str] = field(default_factory=list)
    profile: str = ""
    fingerprint: str = ""
    settings: str = ""
    """The digest of its Spark settings."""

    def is_outdated(self) -> bool:
        """Whether the profile or the Python code has changed since its start."""
        return self.fingerprint != fingerprint(Path(self.profile))

    def authorize(self, home: Path) -> str:
        """Give this process the token, count it as a user until it ends, and return the server's address."""
        _hold(home.absolute() / _USERS)
        os.environ[TOKEN_VARIABLE] = self.token
        # gRPC would call a proxy even for localhost. It ignores no_proxy once its own variable is set.
        direct = os.environ.get("no_grpc_proxy", os.environ.get("no_proxy", "")).split(",")  # noqa: SIM112
        os.environ.update(no_grpc_proxy=",".join(dict.fromkeys([*filter(None, direct), "localhost"])))
        # pyspark sends a token without TLS only to the name localhost.
        return f"sc://localhost:{self.port}"


def _hold(lock: Path) -> None:
    """Share a lock until this process ends."""
    with suppress(ImportError, OSError):
        import fcntl

        if lock not in _held:
            _held.add(lock)
            fcntl.flock(os.open(lock, os.O_RDONLY | os.O_CREAT, 0o600), fcntl.LOCK_SH)


def _is_held(lock: Path) -> bool:
    try:
        with _asking, lock.open("r+b") as file:
            import fcntl

            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as error:
        return isinstance(error, BlockingIOError)
    return False


def has_users(home: Path) -> bool:
    """Whether a process is connected to the server by Spark Connect."""
    return _is_held(home / _USERS)


def become_server(home: Path) -> None:
    """Make other processes wait for this one whenever it is not announced."""
    _hold(home.absolute() / _ALIVE)


def running_server(home: Path, of_any_folder: bool = False) -> Server | None:
    """The lake's server, if it was started in this folder. This waits while a server starts or ends."""
    alive, deadline = home.absolute() / _ALIVE, time.monotonic() + _START_SECONDS
    while (server := _announced_server(home)) is None:
        if alive in _held or not _is_held(alive) or time.monotonic() > deadline:
            return None
        time.sleep(0.2)
    return server if of_any_folder or server.folder == str(Path.cwd()) else None


def _announced_server(home: Path) -> Server | None:
    """A killed server leaves its file."""
    try:
        fields = json.loads((home / _FILE).read_text(encoding="utf-8"))
        # A copy of a served lake has the file of the original.
        if fields.pop("home", None) != str(home.resolve()):
            return None
        server = Server(**fields)
        os.kill(server.pid, 0)
        socket.create_connection(("127.0.0.1", server.port), timeout=2).close()
    except OSError, ValueError, TypeError, AttributeError:
        return None
    return server


@contextmanager
def announced(home: Path, server: Server) -> Iterator[None]:
    """A context in which the lake has the server's file. Only this user can read it."""
    if (home / _FILE).exists() and not re.match(rb'\{"pid": \d+, "port": ', (home / _FILE).read_bytes()):
        raise FileExistsError(f"{home / _FILE} was not written by resequencer serve. Move it elsewhere.")
    with NamedTemporaryFile("w", encoding="utf-8", dir=home, delete=False) as file:
        json.dump({**asdict(server), "home": str(home.resolve())}, file)
    Path(file.name).replace(home / _FILE)
    try:
        yield
    finally:
        (home / _FILE).unlink(missing_ok=True)
