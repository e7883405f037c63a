"""Convert the rows that Spark passes to a worker into arrays."""

from collections.abc import Mapping
from typing import Any

import numpy as np
import pyarrow as pa

from resequencer.advice.history import Integers


def array(table: pa.Table, name: str) -> Any:
    """A numeric or boolean column without nulls."""
    return table[name].to_numpy()


def coded(table: pa.Table, name: str) -> tuple[Integers, list[Any]]:
    """Dictionary-encode a column. Return the codes and the distinct values."""
    encoded = table[name].combine_chunks().dictionary_encode()
    codes = encoded.indices.to_numpy(zero_copy_only=False).astype(np.int64)
    return codes, encoded.dictionary.to_pylist()


def remembered(part: Mapping[str, Any]) -> dict[str, Any]:
    """Restart each truncated sequence at its first retained released number.

    A sequence is truncated if retention has deleted its earliest messages.

    Args:
        part: columns, including `sequence`, `number`, `release_position` (0 if not released) and
            `is_stand_in`. The optional `has_left` and `left_number` give the highest number released before
            all these rows. The sequence then continues from that number.

    Returns:
        The columns without stand-ins and without rows below the restart number. `is_resumed` marks the rows
        that have this number.
    """
    sequence = np.unique(part["sequence"], return_inverse=True)[1]
    position, number = part["release_position"], part["number"]
    released = np.flatnonzero(position > 0)
    by_position = released[np.argsort(position[released], kind="stable")]
    is_cut = np.zeros(sequence.max(initial=-1) + 1, dtype=np.bool_)
    oldest = _first_of_each(by_position, sequence)
    is_cut[sequence[oldest]] = position[oldest] > 1
    if "has_left" in part:
        is_cut[sequence[part["has_left"]]] = False
    begins = np.full(len(is_cut), np.iinfo(np.int64).min)
    oldest = _first_of_each(by_position[~part["is_stand_in"][by_position]], sequence)
    cut = oldest[is_cut[sequence[oldest]]]
    begins[sequence[cut]] = number[cut]
    resumed = {**part, "is_resumed": is_cut[sequence] & (number == begins[sequence])}
    is_left = ~part["is_stand_in"] & (number >= begins[sequence])
    return {name: values[is_left] for name, values in resumed.items() if name != "is_stand_in"}


def _first_of_each(rows: Integers, sequence: Integers) -> Integers:
    return rows[np.unique(sequence[rows], return_index=True)[1]]
