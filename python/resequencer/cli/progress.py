"""Short progress lines in the place of dbt's log."""

import time
from collections.abc import Sequence
from contextlib import suppress
from threading import Lock
from typing import Any

STAGES = {
    "resequencer__arrivals": "Reading new messages",
    "resequencer__inputs": "Reading outcomes and actions",
    "resequencer__messagebox": "Routing to subscriptions",
    "resequencer__ledger": "Ordering",
    "resequencer__released": "Updating the views",
    "py_resequencer__advice": "Computing the advice",
}
"""The model with which each stage starts."""
_STEP = "resequencer, after "


class Progress:
    """Prints one line for each stage, and the notices of macros, from dbt's events."""

    def __init__(self) -> None:
        self.started = time.monotonic()
        self.said: set[str] = set()
        self.lock = Lock()

    def __call__(self, event: Any) -> None:
        """Take one event, from any of dbt's threads."""
        if event.info.name == "LogStartLine" and event.data.node_info.node_name in STAGES:
            self.say(STAGES[event.data.node_info.node_name])
        elif event.info.name == "JinjaLogInfo" and not event.data.msg.startswith(_STEP):
            self.say(event.data.msg.removeprefix("resequencer: ").removeprefix("resequencer, "))

    def say(self, text: str) -> None:
        """Print a line once, with the seconds since the start."""
        # A reader such as `head` may leave early. The run still finishes.
        with self.lock, suppress(BrokenPipeError):
            if text not in self.said:
                self.said.add(text)
                print(f"{time.monotonic() - self.started:4.0f} s  {text}", flush=True)

    def invoke(self, command: Sequence[str], for_dbt: Sequence[str], is_verbose: bool) -> Any:
        """Run a dbt command, and return its outcome. Unless it is verbose, dbt prints only warnings."""
        from dbt.cli.main import dbtRunner

        if is_verbose:
            return dbtRunner().invoke([*command, *for_dbt])
        levels = ["--log-level", "warn", "--log-level-file", "debug"]
        return dbtRunner(callbacks=[self]).invoke([*command, *levels, *for_dbt])
