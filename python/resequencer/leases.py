"""The public names of leases."""

from resequencer.processing.errors import ProcessorError
from resequencer.processing.leases import LeaseStorageWarning, Session

__all__ = ["LeaseStorageWarning", "ProcessorError", "Session"]
