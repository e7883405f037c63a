"""The records of a workbook's sheet."""

import json
from collections.abc import Collection, Iterable, Iterator

from resequencer.reading.csv_records import csv_records
from resequencer.reading.lines import with_usual_line_ends
from resequencer.reading.model import Record, Settings
from resequencer.reading.workbooks import SheetRow


def sheet_records(rows: Iterable[str], settings: Settings) -> Iterator[Record]:
    """Yield the rows below the header, numbered by row. A line break in a cell begins no row."""
    errors_by_text: dict[str, Collection[str]] = {}

    def noting_errors() -> Iterator[str]:
        for row in rows:
            if isinstance(row, SheetRow) and row.errors:
                errors_by_text[row.removesuffix(settings.option("linesep") or "\n")] = row.errors
            yield row

    breaks = 0
    for record in csv_records(*with_usual_line_ends(noting_errors(), settings), is_sheet=True):
        if errors := errors_by_text.get(record.text):
            record = _without_errors(record, errors, settings)
        yield record._replace(line=record.line and record.line - breaks)
        breaks += record.text.count("\n")


def _without_errors(record: Record, errors: Collection[str], settings: Settings) -> Record:
    """An error fails its row if the column is in use. Otherwise the cell is null."""
    if record.json is None:
        return record
    used = {name.lower() for name in (*settings.unmapped, *settings.mapped, *settings.declared)}
    fields = json.loads(record.json)
    for name, value in fields.items():
        if value in errors and name.lower() in used:
            fault = (
                f"the column {name} has the Excel error {value}"
                f". Fix: correct the cell, or set options.nullValue to '{value}'"
            )
            return record._replace(json=None, fault=fault, is_readable=False)
    sound = {name: value for name, value in fields.items() if value not in errors}
    return record._replace(json=json.dumps(sound, ensure_ascii=False, separators=(",", ":")))
