"""The lines at the top of the page, which say what it was made from."""

from datetime import datetime

import pandas as pd

from resequencer.report.tables import Origin, Tables
from resequencer.report.words import duration, text


def made_of(tables: Tables, made_at: datetime, origin: Origin) -> list[str]:
    """Describe the batch that the page shows, and its age."""
    place = f"schema {origin.schema} of target {origin.target}"
    if tables.batch is None or not len(tables.batch):
        return [f"Made {text(made_at)} from {place}. No batch has been committed yet."]
    batch, written_at = tables.batch.iloc[0], tables.written_at()
    if origin.model is not None:
        of_run = f"run {batch['number']} (clock {text(batch['clock'])}) of model {origin.model}"
        return [f"Made {text(made_at)} from {of_run} in {place}."]
    of_batch = f"batch {batch['number']} (clock {text(batch['clock'])})"
    said = [f"Made {text(made_at)} from {of_batch} in {place}."]
    if written_at is None:
        said.append("The batch's commit time is no longer in the table history.")
    else:
        said.append(f"The batch was written {text(written_at)}, {_between(written_at, made_at)} earlier.")
    if tables.advised_at is not None and written_at is not None and tables.advised_at < written_at:
        said.append(
            f"The advice is older: it was computed {text(tables.advised_at)}, "
            f"{_between(tables.advised_at, written_at)} before the batch. Run the report without --no-run "
            "to update it."
        )
    return said


def _between(begin: datetime, end: datetime) -> str:
    """Format the duration between two times. Times without a zone are UTC."""
    moments = [pd.Timestamp(one) for one in (begin, end)]
    first, last = (one.tz_localize("UTC") if one.tz is None else one for one in moments)
    return duration(max((last - first) / pd.Timedelta(milliseconds=1), 0))
