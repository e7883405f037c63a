"""Let Spark's workers import this package. The advice runs on them."""

import os
import sys
from typing import Any

from pyspark.sql import SparkSession

from resequencer.shipping import archive_for_workers


def prepare_workers(session: SparkSession, credentials: Any) -> None:
    """Give local workers this process's Python, and send the package to any others."""
    parameters = credentials.server_side_parameters
    if credentials.type == "sparksession":
        from dbt.adapters.sparksession.session import ship_package

        ship_package(parameters)
    elif "spark.remote" not in parameters and session.sparkContext.master.startswith("local"):
        # Spark would take the first Python on the PATH, which may lack this package.
        session.sparkContext.pythonExec = os.environ.get("PYSPARK_PYTHON", sys.executable)
    else:
        session.addArtifacts(archive_for_workers(), pyfile=True)
