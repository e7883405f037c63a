"""The processor for your own Python code. docs/optional/processors.md has an example."""

from resequencer.processing.errors import ProcessorError
from resequencer.processing.leases import LeaseLostError
from resequencer.processing.messages import Message
from resequencer.processing.processor import Processor

__all__ = ["LeaseLostError", "Message", "Processor", "ProcessorError"]
