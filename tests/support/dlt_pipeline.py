"""One load of a dlt pipeline into local Delta tables. It runs in dlt's own environment.

The argument is the destination's folder. The standard input has the rows as JSON.
They are loaded as Python objects into `scans`, as an Arrow table into `arrow_scans`, and as a pandas frame into `pandas_scans`.
"""

import json
import sys
from datetime import datetime

import dlt
import pyarrow as pa

rows = [row | {"received_at": datetime.fromisoformat(row["received_at"])} for row in json.load(sys.stdin)]
table = pa.Table.from_pylist(rows)
forms = {"scans": rows, "arrow_scans": table, "pandas_scans": table.to_pandas()}
pipeline = dlt.pipeline("parcels", destination=dlt.destinations.filesystem(sys.argv[1]), dataset_name="raw")
pipeline.run([dlt.resource([data], name=name, table_format="delta") for name, data in forms.items()])
