"""Converts between a message's key and the ascending number that it is ordered by."""

from .contract import SECOND_PARTS, Ruleset


class Numbering:
    """An ascending key is its own number. A descending key is negated."""

    def __init__(self, ruleset: Ruleset) -> None:
        self.sign = -1 if ruleset.order == "descending" else 1

    def number_of(self, key: int) -> int:
        """The number of the next message in order of arrival."""
        return self.sign * key

    def published(self, number: int) -> int:
        """A number as the tables show it."""
        return self.sign * number

    def after(self, before: "Numbering") -> "Numbering":
        """The numbering of a new epoch, given that of the previous one. By default it restarts."""
        return self


class TwoPartNumbering(Numbering):
    """Two-part keys whose second part has its own direction."""

    def __init__(self, ruleset: Ruleset) -> None:
        super().__init__(ruleset)
        self.second_sign = -1 if ruleset.second_order == "descending" else 1

    def number_of(self, key: int) -> int:
        first, second = divmod(key, SECOND_PARTS)
        return self.sign * first * SECOND_PARTS + self.second_sign * second

    def published(self, number: int) -> int:
        second = self.second_sign * number % SECOND_PARTS
        return self.sign * (number - self.second_sign * second) + second


class SerialNumbering(Numbering):
    """``wrap_at``: extends a counter that wraps to ``wrap_to`` (RFC 1982, serial number arithmetic).

    Between two arrivals, the counter is assumed to move by less than half its range, forwards or backwards.
    Its initial value is ``start`` or, with ``auto``, the first arrival. A move of exactly half the range
    counts as backwards. Neither RFC 1982 nor the documentation defines that case.
    """

    def __init__(self, ruleset: Ruleset, wrap_at: int) -> None:
        super().__init__(ruleset)
        self.range = wrap_at - ruleset.wrap_to
        self.current = None if ruleset.start == "auto" else ruleset.start

    def number_of(self, key: int) -> int:
        """The extended number of this message."""
        if self.current is None:
            self.current = key
        forwards = (key - self.current) % self.range
        backwards = self.range - forwards
        self.current += forwards if forwards < backwards else -backwards
        return self.current


class ArrivalNumbering(Numbering):
    """``key_type: arrival``: arrivals are numbered 1, 2, 3 … across all epochs, whatever their verdicts."""

    def __init__(self, ruleset: Ruleset) -> None:
        super().__init__(ruleset)
        self.count = 0

    def number_of(self, key: int) -> int:
        """The previous message's number plus one."""
        self.count += 1
        return self.count

    def after(self, before: Numbering) -> Numbering:
        return before


class WindowNumbering(Numbering):
    """Extends a wrapping counter relative to its epoch's highest number, or initially to the expected number.

    A counter may be up to ``backward`` behind or ``forward`` ahead, modulo the range. Outside that window,
    the shorter distance wins. A tie counts as behind (RFC 1982 leaves it undefined).
    """

    def __init__(self, ruleset: Ruleset, wrap_at: int) -> None:
        super().__init__(ruleset)
        self.range = wrap_at - ruleset.wrap_to
        self.backward, self.forward = ruleset.window
        self.current = None if ruleset.start == "auto" else ruleset.start

    def number_of(self, key: int) -> int:
        if self.current is None:
            return key
        assert self.backward is not None
        assert self.forward is not None
        ahead = (key - self.current) % self.range
        behind = self.range - ahead
        if behind <= self.backward:
            return self.current - behind
        if ahead <= self.forward or ahead < behind:
            return self.current + ahead
        return self.current - behind


def numbering_of(ruleset: Ruleset) -> Numbering:
    if ruleset.key_type == "arrival":
        return ArrivalNumbering(ruleset)
    if ruleset.wrap_at is not None:
        return (WindowNumbering if ruleset.compares else SerialNumbering)(ruleset, ruleset.wrap_at)
    return Numbering(ruleset) if ruleset.second_order is None else TwoPartNumbering(ruleset)
