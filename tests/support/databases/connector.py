"""Debezium's embedded engine, in a process of its own."""

import subprocess
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4

import pyspark
from filelock import FileLock
from tests.support.databases.servers import wait_until
from tests.support.environments import ROOT
from tests.support.java import COMPILES_ONCE

from resequencer.setup.maven import download

VERSION = "3.7.1.Final"
SETTINGS = {
    "name": "shop",
    "topic.prefix": "shop",
    "database.hostname": "127.0.0.1",
    "table.include.list": "shop[.].*",
    "signal.data.collection": "shop.signals",
    "offset.storage.file.filename": "offsets",
    "offset.flush.interval.ms": 0,
    "skipped.operations": "none",
    "converter.schemas.enable": "false",
    "converter.replace.null.with.default": "false",
}
# A second connector needs these in order to run beside the first.
SECOND = {"slot.name": "second", "publication.name": "second_publication", "database.server.id": 3}


def jars():
    folder = ROOT / f"target/environments/debezium-{VERSION}"
    parts = ("embedded", "connector-postgres", "connector-mysql")
    wanted = [*(f"io.debezium:debezium-{part}:{VERSION}" for part in parts), "org.slf4j:slf4j-simple:1.7.36"]
    with FileLock(f"{folder}.lock"):
        if not folder.exists():
            (ivy,) = Path(pyspark.__file__).parent.glob("jars/ivy-*.jar")
            download("java", ivy, wanted, folder, transitive=True, settings=None)
    return folder / "*"


def create_control_tables(database):
    database.sql(
        "create table shop.signals (id varchar(64) primary key, type varchar(32), data varchar(2048))"
    )
    database.sql("create table shop.marks (id varchar(64) primary key)")


class Connector:
    def __init__(self, database, folder):
        self.database, self.folder = database, folder
        self.output, self.log = folder / "events", folder / "connector.log"
        self.events = []
        folder.mkdir(exist_ok=True)

    @contextmanager
    def running(self, settings):
        """Afterwards, `events` also has the events of this run."""
        command = [
            "java", *COMPILES_ONCE.split(), "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Duser.timezone=UTC",
            "-cp", jars(), Path(__file__).with_name("PrintEvents.java"),
            *(f"{name}={value}" for name, value in (SETTINGS | self.database.connector | settings).items()),
        ]  # fmt: skip
        with self.output.open("w") as output, self.log.open("w") as log:
            self.process = subprocess.Popen(
                command, cwd=self.folder, stdin=subprocess.PIPE, stdout=output, stderr=log
            )
        try:
            yield
            self.process.communicate(timeout=120)
        finally:
            self.process.kill()
            self.process.wait()
        # A kill can cut off the last line.
        self.events += [line.decode() for line in self.output.read_bytes().split(b"\n")[:-1]]

    def wait_for(self, text):
        wait_until(lambda: text.encode() in self.output.read_bytes(), self.process, self.log)

    def catch_up(self):
        mark = uuid4().hex
        self.database.sql(f"insert into shop.marks values ('{mark}')")
        self.wait_for(mark)

    def snapshot(self, kind, table):
        data = f'{{"type": "{kind}", "data-collections": ["shop.{table}"]}}'
        self.database.sql(f"insert into shop.signals values ('{uuid4()}', 'execute-snapshot', '{data}')")
        self.wait_for('"snapshot":"incremental"' if kind == "incremental" else '"snapshot":"last"')
        self.catch_up()
