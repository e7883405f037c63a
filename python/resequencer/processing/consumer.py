"""The consumer command of a processor. It reads one JSON line per message and answers with one."""

import json
import shlex
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from queue import Empty, SimpleQueue
from threading import Thread
from typing import Any, NamedTuple

from resequencer.processing.errors import ProcessorError

OUTCOMES = ("delivered", "failed")

_END_SECONDS = 10


class Answer(NamedTuple):
    """The outcome of a message."""

    outcome: str
    detail: str | None


class Consumer:
    """A consumer command that runs until its context exits."""

    def __init__(self, command: Sequence[str]) -> None:
        """Start the command.

        Raises:
            ProcessorError: it cannot be started.
        """
        self._name = shlex.join(command)
        try:
            # Use a separate process group, so that Ctrl-C reaches only the processor. The consumer can then
            # finish its current message.
            self._process = subprocess.Popen(
                command,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                encoding="utf-8",
                errors="replace",
                start_new_session=True,
            )
        except OSError as error:
            raise ProcessorError(f"The command {self._name} cannot be started: {error}.") from error
        self._lines: SimpleQueue[str | None] = SimpleQueue()
        Thread(target=self._read, daemon=True).start()

    def __enter__(self) -> Consumer:
        """The consumer itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the command's input, and kill it if it does not exit."""
        assert self._process.stdin is not None
        with suppress(BrokenPipeError):  # it has already exited
            self._process.stdin.close()
        try:
            self._process.wait(_END_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def hand(self, message: dict[str, Any]) -> None:
        """Send a message to the command.

        Raises:
            ProcessorError: the command has exited.
        """
        assert self._process.stdin is not None
        try:
            self._process.stdin.write(f"{json.dumps(message, ensure_ascii=False)}\n")
            self._process.stdin.flush()
        except BrokenPipeError as error:
            raise self._ended() from error

    def answer(self, seconds: float) -> Answer | None:
        """Wait for the command's answer. Return None on timeout.

        Raises:
            ProcessorError: the command has exited, or its answer is invalid.
        """
        try:
            line = self._lines.get(timeout=max(seconds, 0))
        except Empty:
            return None
        if line is None:
            raise self._ended()
        return self._parsed(line)

    def _read(self) -> None:
        assert self._process.stdout is not None
        try:
            for line in self._process.stdout:
                self._lines.put(line)
        finally:
            self._lines.put(None)

    def _ended(self) -> ProcessorError:
        try:
            code: int | str = self._process.wait(_END_SECONDS)
        except subprocess.TimeoutExpired:
            code = "none: it is still running, but has closed its input or output"
        return ProcessorError(
            f"The command {self._name} ended before it answered (exit code {code}).\n"
            "Its message will be delivered again. The command must answer every line and run until its "
            "input ends."
        )

    def _parsed(self, line: str) -> Answer:
        try:
            answer = json.loads(line)
        except ValueError, RecursionError:
            answer = None
        detail = answer.get("detail") if isinstance(answer, dict) else None
        if (
            not isinstance(answer, dict)
            or answer.get("outcome") not in OUTCOMES
            or not isinstance(detail, str | None)
        ):
            raise ProcessorError(
                f"The command {self._name} answered {line.strip()[:200]!r}.\n"
                f'An answer is one line: {{"outcome": "delivered"}} or '
                f'{{"outcome": "failed", "detail": "why"}}.\n'
                "Write all other output to standard error."
            )
        return Answer(answer["outcome"], detail)
