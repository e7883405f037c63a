"""The public names of the places that a processor writes outcomes to."""

from resequencer.processing.deliveries import Deliveries, Delivery, Folder, Relation

__all__ = ["Deliveries", "Delivery", "Folder", "Relation"]
