"""Hands a command to the lake's server, and starts or stops that server.

A free server greets a connection with one byte, and a busy one closes it. The client then sends its two
output streams and one line of JSON. The server answers with the exit code.
"""

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from resequencer.server.discovery import Server, default_home, running_server
from resequencer.setup.environment import is_ci

GREETING = b"+"
IDLE_MINUTES = 15
LOG = Path("logs/server.log")
_STARTED = (
    f"Starting this lake's server. It ends after {IDLE_MINUTES} idle minutes, or with: resequencer stop"
)
_STOP_SECONDS = 60


def is_in_terminal() -> bool:
    """Whether a person types the command. Its output may go into a pipe."""
    return os.name == "posix" and not is_ci() and os.isatty(0) and (os.isatty(1) or os.isatty(2))


def hand_over(command: Sequence[str], profile_arguments: list[str], may_start: bool) -> int | None:
    """Return the command's exit code, or None if no server has taken it."""
    home = default_home()
    server = running_server(home)
    if server and (server.is_outdated() or server.arguments != profile_arguments):
        if not retire(server, home):
            return None
        server = None
    connection = _connect(server) if server else _start(profile_arguments) if may_start else None
    if connection is None:
        return None
    with connection:
        return _run(connection, command)


def retire(server: Server, home: Path) -> bool:
    """Stop a server with other settings, unless a person has started it or another command uses it."""
    connection = _connect(server) if server.is_automatic else None
    if connection is None:
        if server.is_automatic or server.is_outdated():
            print("The lake's server keeps its earlier settings until: resequencer stop", file=sys.stderr)
        return False
    with connection:
        print("Stopping the lake's server, which has other settings or older code.", file=sys.stderr)
        stop(server, home)
    return True


def stop(server: Server, home: Path) -> None:
    """End a server, and wait until its lake is free."""
    from filelock import FileLock, Timeout

    with suppress(ProcessLookupError):
        os.kill(server.pid, signal.SIGTERM)
    try:
        with FileLock(home / "lake.lock", timeout=_STOP_SECONDS):
            pass
    except Timeout:
        raise TimeoutError(f"The server has not ended. Stop it with: kill -9 {server.pid}") from None


def _connect(server: Server) -> socket.socket | None:
    if not server.commands:
        return None
    connection = socket.socket(socket.AF_UNIX)
    connection.settimeout(5)
    connection.connect_ex(server.commands)
    return _if_greeted(connection)


def _start(profile_arguments: list[str]) -> socket.socket | None:
    """The new server inherits its first connection. So dbt can parse while Spark starts."""
    ours, theirs = socket.socketpair()
    with theirs, suppress(OSError):
        LOG.parent.mkdir(exist_ok=True)
        serve = [
            "-P",
            "-m",
            "resequencer",
            "serve",
            f"--idle={IDLE_MINUTES}m",
            f"--for-connection={theirs.fileno()}",
        ]
        with LOG.open("a") as log:
            subprocess.Popen(
                [sys.executable, *serve, *profile_arguments],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                pass_fds=[theirs.fileno()],
                start_new_session=True,
            )
        print(_STARTED, file=sys.stderr)
    return _if_greeted(ours)


def _if_greeted(connection: socket.socket) -> socket.socket | None:
    with suppress(OSError):
        if connection.recv(1) == GREETING:
            connection.settimeout(None)
            return connection
    connection.close()
    return None


def _run(connection: socket.socket, command: Sequence[str]) -> int:
    request = {"command": command, "environment": dict(os.environ), "encoding": sys.stdout.encoding}
    socket.send_fds(connection, [GREETING], [1, 2])
    connection.sendall(json.dumps(request).encode() + b"\n")
    try:
        answer = connection.recv(1)
    except KeyboardInterrupt:
        # The server interrupts a command when its client falls silent.
        connection.shutdown(socket.SHUT_WR)
        answer = connection.recv(1)
    if not answer:
        raise ConnectionError(
            f"The lake's server has stopped. {LOG} may name the cause. Run the command again."
        )
    return answer[0]
