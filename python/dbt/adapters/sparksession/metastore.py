"""Changes to the embedded Derby metastore for which Spark has no statement."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path, PurePosixPath
from typing import Any

# The columns that hold a location: table, column, and a condition on the row.
_LOCATIONS = (
    ("DBS", "DB_LOCATION_URI", "1 = 1"),
    ("SDS", "LOCATION", "1 = 1"),
    ("SERDE_PARAMS", "PARAM_VALUE", "PARAM_KEY = 'path'"),
)
_LOCAL = re.compile("^file:/+")


@contextmanager
def transaction(jvm: Any, url: str) -> Iterator[Any]:
    """A JDBC connection that commits all or nothing. Derby serves only the JVM that has it open."""
    connection = jvm.java.sql.DriverManager.getConnection(url)
    connection.setAutoCommit(False)
    try:
        yield connection
        connection.commit()
    finally:
        connection.rollback()
        connection.close()


def widen_view_texts(connection: Any) -> None:
    """Makes the columns of a view's text CLOBs. Hive's LONG VARCHAR holds 32,700 characters in Derby."""
    for column in ("VIEW_ORIGINAL_TEXT", "VIEW_EXPANDED_TEXT"):
        (type_,) = _texts(
            connection,
            "select columndatatype from sys.syscolumns join sys.systables on referenceid = tableid"
            f" where tablename = 'TBLS' and columnname = '{column}'",
        )
        if not type_.startswith("CLOB"):
            statement = connection.createStatement()
            statement.executeUpdate("alter table TBLS add column LONGER clob")
            statement.executeUpdate(f"update TBLS set LONGER = cast({column} as clob)")
            statement.executeUpdate(f"alter table TBLS drop column {column}")
            statement.executeUpdate(f"rename column TBLS.LONGER to {column}")


def follow_warehouse(connection: Any, warehouse: Path, home: Path) -> list[str]:
    """Points the catalog of a copied or moved lake to its own warehouse. Returns the former warehouses.

    The metastore stores absolute locations. Those outside a warehouse were chosen by the user, and stay.
    """
    tables = _texts(connection, "select tablename from sys.systables where tabletype = 'T'")
    if "DBS" not in tables:
        return []
    # The schema `default` lies in the warehouse itself, and each other one in a folder of it.
    first = _local_paths(_texts(connection, "select DB_LOCATION_URI from DBS where NAME = 'default'"))
    schemas = _local_paths(_texts(connection, "select DB_LOCATION_URI from DBS where NAME <> 'default'"))
    copied = [path.parent for path in schemas if path.suffix == ".db" and (warehouse / path.name).is_dir()]
    former = {
        path
        for path in first
        if path in copied or (path.name == warehouse.name and warehouse.parent.resolve() == home.resolve())
    }
    former |= {path for path in copied if path.name == warehouse.name}
    former -= {warehouse}
    for table, column, condition in _LOCATIONS if former else ():
        if table not in tables:
            continue
        text = f"cast({column} as varchar(4000))"
        update = connection.prepareStatement(
            f"update {table} set {column} = ? where {condition} and {text} = ?"
        )
        for location in set(_texts(connection, f"select {column} from {table} where {condition}")):
            path = PurePosixPath(_LOCAL.sub("/", location))
            if old := next((one for one in former if path.is_relative_to(one)), None):
                update.setString(1, f"file:{warehouse / path.relative_to(old)}")
                update.setString(2, location)
                update.executeUpdate()
    return sorted(map(str, former))


def _local_paths(locations: list[str]) -> list[PurePosixPath]:
    return [PurePosixPath(_LOCAL.sub("/", location)) for location in locations if _LOCAL.match(location)]


def _texts(connection: Any, query: str) -> list[str]:
    rows, texts = connection.createStatement().executeQuery(query), []
    while rows.next():
        texts.append(rows.getString(1) or "")
    rows.close()
    return texts
