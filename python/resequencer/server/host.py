"""Runs the commands of clients in this process, one at a time. client.py describes the protocol."""

import json
import os
import signal
import socket
import sys
import time
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from multiprocessing import resource_tracker
from queue import Empty, SimpleQueue
from threading import Lock, Thread, main_thread
from types import FrameType
from typing import TextIO

from resequencer.server.client import GREETING
from resequencer.server.discovery import TOKEN_VARIABLE

_OF_JAVA = (
    TOKEN_VARIABLE,
    "SPARK_HOME",
    "SPARK_DIST_CLASSPATH",
    "SPARK_LOCAL_IP",
    "PYSPARK_PYTHON",
    "LC_ALL",
)


class Host:
    """Gives each command the environment and the output streams of its client."""

    def __init__(self, run: Callable[[Sequence[str]], int], has_other_users: Callable[[], bool]) -> None:
        self._run, self._has_other_users = run, has_other_users
        self._waiting: SimpleQueue[socket.socket] = SimpleQueue()
        self._busy = Lock()
        self._used_at = time.monotonic()
        self._current: socket.socket | None = None
        # These copies stay open, because dbt's loggers outlive a command. Java inherits only 1 and 2.
        self._outputs = [os.dup(1), os.dup(2)]
        # dbt would start this helper process during a command, and it would keep that client's pipe open.
        resource_tracker.ensure_running()
        self.is_ending = False
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGUSR1):
            signal.signal(number, self._interrupt)

    def listen(self, listener: socket.socket) -> None:
        """Accept clients until the socket is closed. This needs a thread of its own."""
        with suppress(OSError):
            while True:
                self.admit(listener.accept()[0])

    def admit(self, connection: socket.socket) -> None:
        """Queue a client, if nobody else is here. Its Ctrl-C would cancel the jobs of the others."""
        if not self._has_other_users() and self._busy.acquire(blocking=False):
            self._waiting.put(connection)
        else:
            connection.close()

    def idle_seconds(self) -> float:
        """The time since anyone has used the server."""
        if self._busy.locked() or self._has_other_users():
            self._used_at = time.monotonic()
        return time.monotonic() - self._used_at

    def turn(self) -> None:
        """Wait a moment for a client, and run its command. Only the main thread can be interrupted."""
        with suppress(Empty, OSError, ValueError), self._waiting.get(timeout=0.5) as connection:
            try:
                code = self._serve(connection)
            finally:
                self._used_at = time.monotonic()
                self._busy.release()
            connection.sendall(bytes([code]))

    def _serve(self, connection: socket.socket) -> int:
        connection.sendall(GREETING)
        _, outputs, _, _ = socket.recv_fds(connection, 1, 2)
        with ExitStack() as stack:
            for output in outputs:
                stack.callback(os.close, output)
            request = json.loads(stack.enter_context(connection.makefile("rb")).readline())
            out, errors = (
                stack.enter_context(_lent(own, output, request["encoding"]))
                for own, output in zip(self._outputs, outputs, strict=True)
            )
            stack.enter_context(redirect_stdout(out))
            stack.enter_context(redirect_stderr(errors))
            _adopt(request["environment"])
            try:
                self._current = connection
                Thread(target=self._watch, args=(connection,), daemon=True).start()
                return self._run(request["command"])
            except KeyboardInterrupt:
                return 130
            except SystemExit as ended:
                return ended.code if isinstance(ended.code, int) else 1
            except Exception:
                traceback.print_exc(file=sys.stderr)
                return 1
            finally:
                self._current = None

    def _watch(self, connection: socket.socket) -> None:
        with suppress(OSError):
            connection.recv(1)
        if self._current is connection:
            signal.pthread_kill(main_thread().ident or 0, signal.SIGUSR1)

    def _interrupt(self, number: int, frame: FrameType | None) -> None:
        """SIGUSR1 ends the command. The other signals end the server, too."""
        if not self.is_ending and (number != signal.SIGUSR1 or self._current):
            self.is_ending = number != signal.SIGUSR1
            raise KeyboardInterrupt


@contextmanager
def _lent(own: int, output: int, encoding: str) -> Iterator[TextIO]:
    """A stream on the descriptor `own`, which leads to a client's output for the time of the context."""
    os.dup2(output, own, inheritable=False)
    stream = os.fdopen(own, "w", 1, encoding, "backslashreplace", closefd=False)
    try:
        yield stream
    finally:
        # Text that the client refuses goes to the server's log, and not to the next client.
        for _ in range(2):
            with suppress(OSError):
                stream.flush()
            os.dup2(2, own, inheritable=False)


def _adopt(environment: Mapping[str, str]) -> None:
    """Take over a client's variables. Those that the server has set for its Java stay."""
    for name in {*os.environ, *environment}:
        if name in os.environ and name in _OF_JAVA:
            continue
        if name in environment:
            os.environ[name] = environment[name]
        else:
            del os.environ[name]
