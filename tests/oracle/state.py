"""The history of one key from its versions: the rules of latest_state and state_history."""

UNCHANGED = "unchanged"
"""The value of a column that keeps its earlier value."""


def versions_of_loads(loads, has_load_times):
    """The distinct versions of one key that an incremental model has read. The winner of a tie comes last.

    A later load wins a tie. Without load times, a new version replaces those with its order values instead.
    A load that only repeats known versions changes nothing then, because their ties may have expired.
    Within a load, a delete wins. A hash decides the remaining ties, and the oracle does not model it.
    """
    versions = []
    for load in loads:
        if not has_load_times:
            replaced = {one["key"] for one in load if one not in versions}
            versions = [one for one in versions if one["key"] not in replaced]
            load = [one for one in load if one["key"] in replaced]
        for version in sorted(load, key=lambda one: one["is_deleted"]):
            versions = [*(one for one in versions if one != version), version]
    return versions


def history(versions, columns, filled=(), start=None, truncates=(), track=None):
    """Returns one row per period. The last row is the latest state.

    The versions are in order of arrival. Each has `epoch`, `key`, `is_deleted`, the columns, and a `message_id`
    if its sender gave one. `start` is given for consecutive keys. `truncates` has the keys of the truncates.
    """
    rows, known = [], {}
    for version in _with_truncates(_in_order(versions, columns), columns, truncates):
        if version["is_deleted"]:
            known = {}
        unchanged = [name for name in columns if version[name] == UNCHANGED]
        skipped = [*unchanged, *(name for name in filled if version[name] is None)]
        known |= {name: version[name] for name in columns if name not in skipped}
        present = {one["key"] for one in versions if one["epoch"] == version["epoch"]}
        row = version | {name: known.get(name) for name in columns}
        row["unknown_columns"] = [name for name in unchanged if name not in known and not row["is_deleted"]]
        row["has_gaps"] = None if start is None else not present >= set(range(start, version["key"]))
        if version["is_deleted"]:
            known = {}
        # A period keeps its start, and takes the newest values of the columns that are not tracked.
        if track and rows and _are_equal(rows[-1], row, ["is_deleted", *track]):
            row["key"] = rows.pop()["key"]
        rows.append(row)
    return rows


def _in_order(versions, columns):
    """Message ids break ties between versions. Without ids, arrival order does. Duplicates are removed."""
    ordered = []
    for version in sorted(versions, key=lambda one: (one["epoch"], one["key"], one.get("message_id") or "")):
        identity = ["message_id"] if version.get("message_id") else ["is_deleted", *columns]
        if not (ordered and _are_equal(ordered[-1], version, ["epoch", "key", *identity])):
            ordered.append(version)
    return ordered


def _with_truncates(versions, columns, truncates):
    """A truncate deletes an existing key. It comes before the versions with its own order values."""
    waiting, events = sorted(truncates), []
    for version in [*versions, None]:
        while waiting and (version is None or waiting[0] <= version["key"]):
            key = waiting.pop(0)
            if events and not events[-1]["is_deleted"]:
                events.append(events[-1] | dict.fromkeys(columns) | {"key": key, "is_deleted": True})
        events.append(version)
    return events[:-1]


def _are_equal(one, other, names):
    return all(one.get(name) == other.get(name) for name in names)
