"""Recognizes further headers in a CSV file that was joined from several."""

from collections.abc import Sequence

from resequencer.reading.model import plain_name

_NOT_COMPARED = b" \t_-"


class LaterHeaders:
    """Compares rows with the first header, in any spelling and order."""

    def __init__(self, header: Sequence[str]) -> None:
        self._header, self._names = list(header), _plain(header)
        self._distinct = set(self._names) - {""}
        self._has_number = any(map(str.isdigit, self._names))

    def is_header(self, cells: Sequence[str]) -> bool:
        """Whether a row has more than half of the header's names."""
        # Nearly every record has a number, and this test is quick.
        if not self._has_number and any(map(str.isdigit, cells)):
            return False
        if len(self._distinct) < 2:
            return sorted(cells) == sorted(self._header)
        return 2 * len(self._distinct.intersection(_plain(cells))) > len(self._distinct)

    def may_be_in(self, block: bytes) -> bool:
        """False if no line of a block can be a header. This is quicker than a look at each line."""
        text = block.lower().translate(None, _NOT_COMPARED)
        found = (
            not name.isascii() or name.encode().translate(None, _NOT_COMPARED) in text
            for name in self._distinct
        )
        return 2 * sum(found) > len(self._distinct)

    def order_of(self, cells: Sequence[str]) -> list[int] | None:
        """The place in a later header of each column of the first. None if the columns differ."""
        for first, later in ((self._header, cells), (self._names, _plain(cells))):
            if sorted(first) == sorted(later):
                places = {name: [at for at, one in enumerate(later) if one == name] for name in later}
                return [places[name].pop(0) for name in first]
        return None


def _plain(cells: Sequence[str]) -> list[str]:
    return [plain_name(cell.lstrip("#")) for cell in cells]
