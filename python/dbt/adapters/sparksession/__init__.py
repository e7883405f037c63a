"""dbt adapter `sparksession`: dbt-spark with Python models in the Spark session dbt itself uses."""

import os
from importlib.metadata import version

from dbt.adapters.base import AdapterPlugin

from dbt.adapters.sparksession.connections import SparksessionConnectionManager, SparksessionCredentials
from dbt.adapters.sparksession.impl import SparksessionAdapter
from dbt.include import sparksession

__all__ = ["Plugin", "SparksessionAdapter", "SparksessionConnectionManager", "SparksessionCredentials"]

# The patches rely on dbt's internals, so they apply only to the versions that they are tested with.
if (
    version("dbt-core").startswith("1.12.")
    and version("dbt-common").startswith("1.39.")
    and os.environ.get("RESEQUENCER_DBT_SHORTCUTS", "").lower() != "false"
):
    from dbt.adapters.sparksession.compiling import take_shortcuts
    from dbt.adapters.sparksession.parsing import shorten_parsing

    take_shortcuts()
    shorten_parsing()

Plugin = AdapterPlugin(
    adapter=SparksessionAdapter,
    credentials=SparksessionCredentials,
    include_path=sparksession.PACKAGE_PATH,
    dependencies=["spark"],
)
