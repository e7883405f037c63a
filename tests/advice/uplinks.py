"""Real LoRaWAN uplinks from CampusIoT/datasets (ODbL-1.0). They are not bundled."""

from __future__ import annotations

import gzip
import json

import pandas as pd
from tests.support.outside import UPLINKS


def uplinks() -> pd.DataFrame:
    """One row per reception: sequence_id (device session), sequence_number (frame counter), arrived_ms."""
    rows = []
    with gzip.open(UPLINKS, "rt", encoding="utf-8") as lines:
        for line in lines:
            uplink = json.loads(line)
            rows.append((f"{uplink['dev_eui']}/{uplink['devaddr']}", uplink["fcnt"], uplink["_timestamp"]))
    return pd.DataFrame(rows, columns=["sequence_id", "sequence_number", "arrived_ms"])
