"""Concurrent random transactions, captured by Debezium. A seed fixes each writer's statements, but not their timing."""

import random
import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from threading import Event

from tests.support.databases import orders
from tests.support.databases.connector import SECOND, Connector, create_control_tables
from tests.support.databases.documented import flattening, printed_columns
from tests.support.databases.samples import SAMPLES

COLUMNS = {"id": "int", "line": "int", "price": "numeric(12,2)", "note": "text"}
KEYS = {"customers": ["id"], "items": ["id", "line"]}
IDS = 300


@dataclass
class Capture:
    stages: list
    """Two stages, each with all events so far and the tables' rows. Only the second has further snapshots, which could hide a fault."""
    flattened: tuple
    """A stage of flattened events. They carry no truncates, so it ends before the first."""
    sample_columns: dict
    """What the manual's query prints for the table `samples`."""


def capture(database, folder, seed):
    draw = random.Random(seed)
    connector, flat = Connector(database, folder), Connector(database, folder / "flattened")
    create_control_tables(database)
    create_tables(database, draw)
    with connector.running({}):
        with flat.running(SECOND | flattening(database.name)):
            with writers(database, draw):
                connector.wait_for('"op":"u"')
                flat.wait_for('"__op":"u"')
                flat.wait_for('"__op":"d"')
                insert_samples(database, 2)
                insert_samples(database, 3)
                database.sql("update shop.samples set touched = 1 where id = 3")
                database.sql("insert into shop.samples (id, touched) values (4, null)")
                connector.catch_up()
            flat.catch_up()
        flattened = flat.events, tables(database)
        database.sql(orders.CHANGES[database.name])
        connector.catch_up()
    return Capture(list(restarts(database, connector, draw)), flattened, printed_columns(database, "samples"))


def restarts(database, connector, draw):
    # This run does not save its progress, so the next one repeats the truncate.
    with connector.running({"offset.flush.interval.ms": 3_600_000}):
        connector.catch_up()
        with writers(database, draw):
            database.sql("truncate table shop.items")
            database.sql(insert(draw, "items", range(2 * IDS, 2 * IDS + 50)))
            connector.catch_up()
            connector.process.kill()
    with connector.running({"heartbeat.interval.ms": 1000, "provide.transaction.metadata": "true"}):
        connector.catch_up()
    yield list(connector.events), tables(database)

    with connector.running({"converter.schemas.enable": "true"}):
        connector.catch_up()
        with writers(database, draw):
            connector.snapshot("blocking", "customers")
            connector.snapshot("incremental", "items")
        connector.catch_up()
    yield list(connector.events), tables(database)


def create_tables(database, draw):
    columns = ", ".join(map(" ".join, COLUMNS.items()))
    database.sql(orders.CREATE[database.name].format(columns=columns) + orders.ROWS)
    for table, key in KEYS.items():
        database.sql(f"create table shop.{table} ({columns}, primary key ({', '.join(key)}))")
        database.sql(insert(draw, table, range(IDS)))
    if database.name == "postgres":
        database.sql("create extension hstore; create extension citext; create extension ltree")
    columns = ", ".join(f"{name} {type_}" for name, (type_, _, _) in SAMPLES[database.name].items())
    database.sql(f"create table shop.samples (id int primary key, touched int default 7, {columns})")
    for name, (_, _, shown) in SAMPLES[database.name].items():
        if len(shown) > 2000:
            database.sql(f"alter table shop.samples alter {name} set storage external")
    insert_samples(database, 1)


def insert_samples(database, number):
    values = ", ".join(literal for _, literal, _ in SAMPLES[database.name].values())
    database.sql(f"insert into shop.samples values ({number}, 0, {values})")


def tables(database):
    function = "json_build_object" if database.name == "postgres" else "json_object"
    row = function + "(" + ", ".join(f"'{name}', {name}" for name in COLUMNS) + ")"
    return {table: database.sql(f"select {row} from shop.{table}") for table in [*KEYS, "orders"]}


def note(draw):
    return draw.choice(["null", "''", "'O''Neil é'", f"'{draw.randbytes(1500).hex()}'"])


def insert(draw, table, ids):
    rows = (f"({id_}, {draw.randrange(3)}, {draw.uniform(-999, 999):.2f}, {note(draw)})" for id_ in ids)
    return f"insert into shop.{table} values {', '.join(rows)}"


def change(draw):
    table, id_ = draw.choice(list(KEYS)), draw.randrange(draw.choice([20, IDS]))
    update, delete = f"update shop.{table} set", f"delete from shop.{table} where id = {id_}"
    return draw.choice(
        [
            f"{update} price = price + 0.01 where id between {id_} and {id_ + 2}",
            f"{update} note = {note(draw)} where id = {id_}; {update} price = -price where id = {id_}",
            f"{update} id = {draw.randrange(2 * IDS)} where id = {id_}",
            delete,
            f"{delete}; {insert(draw, table, [id_])}",
            insert(draw, "items", [id_]),
        ]
    )


@contextmanager
def writers(database, draw):
    stopped = Event()
    pause = "select pg_sleep(0.2)" if database.name == "postgres" else "do sleep(0.2)"

    def write(own):
        while not stopped.is_set():
            end = own.choice(["commit"] * 9 + ["rollback"])
            done = database.attempt(f"begin; {change(own)}; {pause}; {change(own)}; {end};")
            assert done.returncode == 0 or re.search("(?i)duplicate|deadlock", done.stderr), done.stderr

    with ThreadPoolExecutor(4) as pool:
        running = [pool.submit(write, random.Random(draw.random())) for _ in range(4)]
        try:
            time.sleep(1)
            yield
        finally:
            stopped.set()
        for writer in running:
            writer.result()
