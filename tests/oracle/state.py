"""The history of a sequence from its versions: the rules of latest_state and state_history."""


def history(versions, columns, filled, start=None):
    """Each version has `epoch`, `key`, `message_id`, `is_deleted` and the columns. `start` is given for consecutive keys."""
    distinct = {(one["epoch"], one["key"], one["message_id"]): one for one in versions}
    rows, known = [], {}
    for (epoch, key, _), version in sorted(distinct.items()):
        if version["is_deleted"]:
            known = {}
        state = {
            name: known.get(name) if name in filled and version[name] is None else version[name]
            for name in columns
        }
        known = {} if version["is_deleted"] else state
        present = {other[1] for other in distinct if other[0] == epoch}
        rows.append(
            version | state | {"has_gaps": None if start is None else not present >= set(range(start, key))}
        )
    return rows
