"""`resequencer stop`."""

from collections.abc import Sequence

from resequencer.cli.arguments import Parser
from resequencer.cli.project import require_project
from resequencer.server.client import stop
from resequencer.server.discovery import default_home, running_server


def main(arguments: Sequence[str]) -> int:
    """Stop this lake's server. A run that uses it is interrupted, and nothing is lost."""
    Parser("resequencer stop", main.__doc__, "resequencer stop").parse_args(arguments)
    if server := running_server(default_home(), of_any_folder=True):
        stop(server, default_home())
        print("The server has stopped.")
    else:
        require_project()
        print(f"The lake in {default_home()} has no server.")
    return 0
