"""The query for a consumer of your own."""

from resequencer.processing.handover import NEXT

__all__ = ["NEXT"]
