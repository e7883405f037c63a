"""The places to which a processor writes its outcomes."""

from resequencer.processing.deliveries import Folder, Relation

__all__ = ["Folder", "Relation"]
