"""The shared lakes of all five systems on stock dbt-spark, in 2 GB. Over Thrift, the session is in ANSI mode."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from pyspark.sql import SparkSession
from tests.support.messagebox import Box, random_population
from tests.support.process import ProcessProject
from tests.support.scenario_lake import ScenarioLake
from tests.support.small_project import ROOT, run_python
from tests.support.spark_home import spark_settings, thrift_server
from tests.support.tables import stored_differences

pytestmark = pytest.mark.long(part="stock")

# Hundreds of rulesets make a view longer than Derby's default allows. A metastore in another database has room.
WIDEN_METASTORE = """
from dbt.adapters.sparksession.session import make_room_for_long_views, spark_session
spark_session({0}).sql("show tables").collect()
make_room_for_long_views({0})
"""


@pytest.fixture(params=["thrift", "session"])
def mirror(request, lake, tmp_path):
    """Makes a project repeat each run on stock dbt-spark, and compare all stored tables."""
    home = tmp_path / "stock"
    home.mkdir()

    def repeat_runs_of(project, has_long_views=False):
        if has_long_views:
            assert run_python(ROOT, "-c", WIDEN_METASTORE.format(spark_settings(home))).returncode == 0
        output = {}
        if request.param == "thrift":
            port = int(stack.enter_context(thrift_server(home)).address)
            output = {
                "method": "thrift",
                "host": "127.0.0.1",
                "port": port,
                "poll_interval": 1,
                "server_side_parameters": {},
            }
        stock, run = ProcessProject.on_stock(home, project.landing, **output), project.run
        project.variables["python_models"] = False

        def run_both(*arguments, **variables):
            with ThreadPoolExecutor() as pool:
                repeated = pool.submit(stock.run, *arguments, **(project.variables | variables))
                run(*arguments, **variables)
                repeated.result()
            assert (
                stored_differences(
                    SparkSession.active().sql, project.schema, stock.warehouse(), with_places=False
                )
                == []
            )
            assert not list(stock.warehouse().glob("*__step_*"))

        project.run = run_both

    with ExitStack() as stack:
        yield repeat_runs_of


def test_the_scenarios_give_the_same_tables(mirror, request, tmp_path):
    scenarios = [one for one in request.config.all_scenarios if not one.is_alone]
    assert scenarios, "select this test with -k or -m, so that pytest collects the scenarios"
    shared = ScenarioLake(scenarios, tmp_path)
    mirror(shared.project, has_long_views=True)
    shared.run()


def test_the_messagebox_gives_the_same_tables(mirror, project):
    mirror(project)
    Box(project, in_a_file=True).check_runs(random_population(0, 200, (20.0, 40.0)))
