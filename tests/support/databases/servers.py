"""PostgreSQL and MySQL from conda-forge, on loopback. Each has a schema `shop`."""

import getpass
import os
import shutil
import signal
import subprocess
import time
from contextlib import contextmanager
from dataclasses import dataclass
from tempfile import TemporaryDirectory

from filelock import FileLock
from tests.support.environments import ROOT
from tests.support.spark_home import free_port


@dataclass
class Database:
    name: str
    client: list
    connector: dict
    """Debezium's settings for this server."""

    def attempt(self, script):
        """Runs statements up to the first error."""
        return subprocess.run(self.client, input=script, capture_output=True, encoding="utf-8", timeout=120)

    def sql(self, script):
        done = self.attempt(script)
        assert done.returncode == 0, done.stderr
        return done.stdout.splitlines()


def wait_until(condition, process, log):
    deadline = time.monotonic() + 180
    while not condition():
        assert process.poll() is None, log.read_text()[-4000:]
        assert time.monotonic() < deadline, log.read_text()[-4000:]
        time.sleep(0.3)


def program(name):
    folder = ROOT / "target/environments/databases"
    folder.parent.mkdir(parents=True, exist_ok=True)
    with FileLock(f"{folder}.lock"):
        if not (folder / "bin" / name).exists():
            packages = ["postgresql", "mysql-server", "mysql-client"]
            subprocess.run(
                ["micromamba", "create", "-yq", "-p", folder, "-c", "conda-forge", *packages], check=True
            )
    return folder / "bin" / name


@contextmanager
def serving(database, command, log, **options):
    with (
        log.open("w") as output,
        subprocess.Popen(command, stdout=output, stderr=output, **options) as server,
    ):
        try:
            wait_until(lambda: database.attempt("create schema shop").returncode == 0, server, log)
            yield database
        finally:
            server.send_signal(signal.SIGQUIT)


@contextmanager
def postgres(folder):
    port = free_port()
    address = f"postgresql://test@127.0.0.1:{port}/postgres?client_encoding=utf8"
    database = Database("postgres", [program("psql"), "-XqAt", "-vON_ERROR_STOP=1", address], {
        "connector.class": "io.debezium.connector.postgresql.PostgresConnector", "plugin.name": "pgoutput",
        "database.port": port, "database.user": "test", "database.dbname": "postgres",
    })  # fmt: skip
    # PostgreSQL does not run as root, and no other user can enter pytest's folders.
    user = "nobody" if os.getuid() == 0 else None
    with TemporaryDirectory() as data:
        shutil.chown(data, user or os.getuid())
        create = [program("initdb"), "-Utest", "-Atrust", "-EUTF8", "--no-locale", "--no-sync", data]
        subprocess.run(create, user=user, cwd=data, check=True)
        command = [
            program("postgres"), "-D", data, "-k", data, "-h127.0.0.1", f"-p{port}", "-F", "--wal_level=logical", "--timezone=UTC",
        ]  # fmt: skip
        with serving(database, command, folder / "server.log", user=user, cwd=data):
            yield database


@contextmanager
def mysql(folder):
    port = free_port()
    client = [program("mysql"), "--no-defaults", "-h127.0.0.1", f"-P{port}", "-uroot", "-BNr"]
    database = Database("mysql", [*client, "--default-character-set=utf8mb4"], {
        "connector.class": "io.debezium.connector.mysql.MySqlConnector",
        "database.port": port, "database.user": "root", "database.server.id": 2,
        "schema.history.internal": "io.debezium.storage.file.history.FileSchemaHistory",
        "schema.history.internal.file.filename": "schemas",
    })  # fmt: skip
    with TemporaryDirectory() as data:
        command = [program("mysqld"), "--no-defaults", f"--datadir={data}", f"--user={getpass.getuser()}"]
        subprocess.run([*command, "--initialize-insecure"], check=True)
        # With small log files, positions restart often.
        command += [
            "--bind-address=127.0.0.1", f"--port={port}", f"--socket={data}/socket", "--loose-mysqlx=off",
            "--default-time-zone=+00:00", "--max-binlog-size=200K",
        ]  # fmt: skip
        with serving(database, command, folder / "server.log"):
            yield database
