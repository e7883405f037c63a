"""dbt adapter `sparksession`: dbt-spark with Python models in the Spark session dbt itself uses."""

import os

from dbt.adapters.base import AdapterPlugin

from dbt.adapters.sparksession.compiling import take_shortcuts
from dbt.adapters.sparksession.connections import SparksessionConnectionManager, SparksessionCredentials
from dbt.adapters.sparksession.impl import SparksessionAdapter
from dbt.adapters.sparksession.parsing import shorten_parsing
from dbt.include import sparksession

__all__ = ["Plugin", "SparksessionAdapter", "SparksessionConnectionManager", "SparksessionCredentials"]

if os.environ.get("RESEQUENCER_DBT_SHORTCUTS", "").lower() != "false":
    take_shortcuts()
    shorten_parsing()

Plugin = AdapterPlugin(
    adapter=SparksessionAdapter,
    credentials=SparksessionCredentials,
    include_path=sparksession.PACKAGE_PATH,
    dependencies=["spark"],
)
