"""Connects dbt-databricks to a local Spark. The adapter and its materializations stay as they are."""

import re
from contextlib import contextmanager
from datetime import datetime
from types import SimpleNamespace
from unittest.mock import patch
from uuid import uuid4

from databricks.sql.exc import ServerOperationError
from databricks.sql.utils import ParamEscaper
from dbt.adapters.databricks.spog.probe import HostMetadata
from pyspark.errors import PySparkException

TABLE_TYPE = "managed"
TABLE_COLUMNS = ["table_name", "table_type", "file_format", "table_owner", "databricks_table_type"]


@contextmanager
def connected_to(spark):
    def connect(**_):
        session, name = spark.newSession(), uuid4().hex
        connection = SimpleNamespace(get_session_id_hex=lambda: name, close=lambda: None)
        connection.cursor = lambda: Cursor(connection, session)
        return connection

    with (
        patch("databricks.sql.connect", connect),
        patch("dbt.adapters.databricks.spog.probe.probe_host", return_value=HostMetadata(host_type=None)),
    ):
        yield


class Cursor:
    def __init__(self, connection, session):
        self.connection, self.query_id, self.description, self._session = connection, None, None, session

    def execute(self, sql, parameters=None):
        try:
            names, self._rows = self._answer(sql, parameters)
        except PySparkException as error:
            # Open-source Delta refuses `describe ... as json`. With Databricks' name for that error, the adapter falls back.
            text = str(error).replace("NOT_SUPPORTED_COMMAND_FOR_V2_TABLE", "UNSUPPORTED_FEATURE")
            raise ServerOperationError(text) from None
        self.description = [(name, "string", *[None] * 5) for name in names]
        return self

    def _answer(self, sql, parameters):
        """Spark has no information_schema. Its list of tables is made up here, and its other views are empty."""
        if re.search(r"information_schema\W+tables\b", sql):
            return TABLE_COLUMNS, self._tables(re.search(r"table_schema = '(\w+)'", sql)[1])
        if "information_schema" in sql:
            return ["empty"], []
        if parameters:
            escape = ParamEscaper().escape_item
            sql %= tuple(
                f"timestamp '{one}'" if isinstance(one, datetime) else escape(one) for one in parameters
            )
        frame = self._session.sql(sql)
        return frame.columns, [tuple(row) for row in frame.collect()]

    def _tables(self, schema):
        catalog = self._session.catalog
        return [
            (one.name, "view", None, "", None)
            if one.tableType == "VIEW"
            else (one.name, "table", "delta", "", TABLE_TYPE)
            for one in (catalog.listTables(schema) if catalog.databaseExists(schema) else [])
            if not one.isTemporary
        ]

    def fetchall(self):
        return self._rows

    def fetchmany(self, size):
        return self._rows[:size]

    def fetchone(self):
        return next(iter(self._rows), None)

    def close(self):
        self._rows = []
