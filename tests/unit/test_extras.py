"""A plain install lacks the libraries of the extras."""

import re
import subprocess
import sys
import tomllib
from importlib.metadata import packages_distributions

import pytest
from tests.support.manual import ROOT, python_imports

from dbt.adapters.sparksession.errors import as_dbt_error
from resequencer.extras import EXTRA_OF_MODULE
from resequencer.shipping import archive_for_workers

WITHOUT_EXTRAS = f"import sys; sys.modules.update(dict.fromkeys({list(EXTRA_OF_MODULE)}))\n"


def test_each_library_of_an_extra_names_that_extra():
    extras = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]
    installs = {re.match(r"[\w-]+", one)[0]: extra for extra, wanted in extras.items() for one in wanted}
    names = packages_distributions()
    named = {names[module][0].replace("_", "-"): extra for module, extra in EXTRA_OF_MODULE.items()}
    assert installs.items() <= named.items()


def test_the_main_job_imports_no_extra():
    modules = "dbt.adapters.sparksession, resequencer.reading.on_spark, resequencer.proposing.proposal"
    commands = (
        "from resequencer.cli import main; [__import__(f'resequencer.cli.{one}') for one in main.COMMANDS]"
    )
    subprocess.run([sys.executable, "-c", f"{WITHOUT_EXTRAS}import {modules}\n{commands}"], check=True)


@pytest.mark.parametrize(
    ("module", "extra"), [("openpyxl", "excel"), ("confluent_kafka.schema_registry", "kafka")]
)
def test_the_error_of_a_worker_becomes_one_line(module, extra):
    error = RuntimeError(
        f"Traceback (most recent call last):\nModuleNotFoundError: No module named '{module}'"
    )
    library = module.partition(".")[0]
    assert (
        as_dbt_error(error).msg
        == f"The library {library} is missing. Fix: pip install 'resequencer[{extra}]'"
    )


def test_the_archive_for_workers_has_all_that_the_readers_import():
    """The manual requires pandas and pyarrow on the workers."""
    code = """
import sys, pandas, pyarrow.json, pyarrow.parquet, pyspark.sql.pandas.types
sys.path = [sys.argv[1], *(one for one in sys.path if "site-packages" not in one)]
import resequencer.reading.on_spark, fastavro.read
assert resequencer.__file__.startswith(sys.argv[1])
"""
    subprocess.run([sys.executable, "-c", code, archive_for_workers()], check=True)


def test_the_manual_s_imports_work_and_have_types():
    assert python_imports().count("\n") >= 3
    exec(python_imports(), {})
    assert (ROOT / "python/resequencer/py.typed").exists()
