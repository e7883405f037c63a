"""The public names of a processor's consumer command."""

from resequencer.processing.consumer import OUTCOMES, Answer, Consumer

__all__ = ["OUTCOMES", "Answer", "Consumer"]
