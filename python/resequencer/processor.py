"""The public names of the processor. `python -m resequencer.processor` is `resequencer process`."""

from resequencer.cli.process import main
from resequencer.lake import lake_of_profile
from resequencer.processing.errors import ProcessorError
from resequencer.processing.leases import LeaseLostError
from resequencer.processing.loop import stop_on_signals, work
from resequencer.processing.messages import Message
from resequencer.processing.processor import Processor

__all__ = [
    "LeaseLostError",
    "Message",
    "Processor",
    "ProcessorError",
    "lake_of_profile",
    "stop_on_signals",
    "work",
]

if __name__ == "__main__":
    raise SystemExit(main())
