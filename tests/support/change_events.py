"""Compares the results of debezium() with a database's rows."""

import gzip
import json
from datetime import date, datetime
from decimal import Decimal

from tests.support.senders import CAPTURES

# The key and the columns of each table in the capture.
CAPTURED = {
    "customers": (["id"], {
        "id": "int", "name": "text", "email": "text", "balance": "numeric(12,2)", "born": "date", "updated_at": "timestamptz",
        "active": "boolean", "bio": "text", "tier": "text",
    }),
    "order_lines": (["order_id", "line_no"], {
        "order_id": "int", "line_no": "int", "sku": "text", "qty": "int", "price": "numeric(10,2)", "shipped_at": "timestamp",
    }),
    "stock": (["id"], {"id": "int", "qty": "int", "note": "text"}),
}  # fmt: skip
PARSERS = {
    "date": date.fromisoformat,
    "timestamptz": datetime.fromisoformat,
    "timestamp": lambda text: datetime.fromisoformat(text + "Z"),
}


def captured(name):
    return gzip.decompress((CAPTURES / f"debezium/{name}.jsonl.gz").read_bytes()).splitlines()


def debezium(relation, table, key, columns, **more):
    """Jinja for the events of a table. `relation` is Jinja."""
    named = "".join(f", {name}={value!r}" for name, value in more.items())
    return f"resequencer.debezium({relation}, table={table!r}, key={key!r}, columns={columns!r}{named})"


def event(op, place, sent=1, before=None, **row):
    """A made-up event. `place` is an LSN, or fields of the source."""
    source = {"db": "shop", "table": "notes"} | (place if isinstance(place, dict) else {"lsn": place})
    images = {"before": row} if op == "d" else {"before": before, "after": row}
    return json.dumps(images | {"source": source, "op": op, "ts_ms": sent})


def assert_same_table(rows, truth, key, columns, events):
    """`truth` has each of the database's rows as JSON. A cell may be unknown only if a key change has created it as a placeholder."""
    live = [row for row in rows if not row.is_deleted]
    found = {tuple(row[name] for name in key): row for row in live}
    true_rows = [json.loads(line, parse_float=Decimal) for line in truth]
    wanted = {tuple(row[name] for name in key): row for row in true_rows}
    assert found.keys() == wanted.keys()
    assert len(live) == len(truth) > 0
    never_sent = {
        (tuple(map(event["after"].get, key)), name)
        for event in events
        if event and event.get("op") == "c"
        for name, value in event["after"].items()
        if value == "__debezium_unavailable_value"
    }
    for id_, row in found.items():
        assert not row.read_error, row
        assert not row.is_tied, row
        assert {(id_, name) for name in row.unknown_columns} <= never_sent
        for name, type_ in columns.items():
            cell = row[name].astimezone() if isinstance(row[name], datetime) else row[name]
            true = None if name in row.unknown_columns else wanted[id_][name]
            assert cell == (PARSERS[type_](true) if true and type_ in PARSERS else true), (id_, name)
