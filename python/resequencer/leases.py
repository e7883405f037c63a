"""The warning of a storage on which two drivers can hold one lease."""

from resequencer.processing.leases import LeaseStorageWarning

__all__ = ["LeaseStorageWarning"]
