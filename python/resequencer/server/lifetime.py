"""Starts Spark and its Connect service for a lake, and decides when the server ends."""

import os
import socket
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread

from pyspark import SparkContext
from pyspark.sql import SparkSession

from dbt.adapters.sparksession import session
from dbt.adapters.sparksession.java_options import class_list
from dbt.adapters.sparksession.locks import claim
from dbt.adapters.sparksession.starting import answering_java
from resequencer.server.discovery import Server, announced, become_server, has_users
from resequencer.server.host import Host
from resequencer.setup import class_archive

READY = """\
Spark is ready on 127.0.0.1:{port}. Stop it with Ctrl-C, or with: resequencer stop
The other commands use it when you call them in this folder.
So does plain dbt, with the same profile and no options: dbt run"""
_PAUSE_SECONDS = 10


def serve(
    server: Server,
    home: Path,
    parameters: Mapping[str, str],
    run: Callable[[Sequence[str]], int],
    first: socket.socket | None,
    longest_idle: timedelta,
) -> None:
    """Serve until a signal arrives, the lake is deleted or the server has been idle for too long."""
    claim(home / "lake.lock")
    become_server(home)
    with ExitStack() as stack:
        # A socket's path must be short. Only this user can enter the folder.
        folder = TemporaryDirectory(prefix="resequencer-")
        address = f"{stack.enter_context(folder)}/commands"
        listener = stack.enter_context(socket.socket(socket.AF_UNIX))
        listener.bind(address)
        listener.listen()
        announcement = stack.enter_context(ExitStack())

        def start() -> SparkSession:
            with answering_java():
                spark = session.spark_session(parameters)
                port = _start_connect(spark, parameters)
            announcement.enter_context(announced(home, replace(server, port=port, commands=address)))
            if first is None:
                print(READY.format(port=port), flush=True)
            return spark

        def run_alone(command: Sequence[str]) -> int:
            code = run(command)
            # The next command must find this server.
            wait([started])
            with suppress(Exception):
                if code == 130:
                    session.cancel_statements()
                started.result().sql("reset")
            session.end_command()
            return code

        host = Host(run_alone, partial(has_users, home))
        started = stack.enter_context(ThreadPoolExecutor()).submit(start)
        stack.callback(class_archive.cancel_build)
        if first:
            host.admit(first)
        Thread(target=host.listen, args=(listener,), daemon=True).start()
        Thread(target=_end_with_lake, args=(home / "lake.lock", folder.cleanup), daemon=True).start()

        has_paused = False
        while not host.is_ending and host.idle_seconds() <= longest_idle.total_seconds():
            host.turn()
            if not started.done():
                continue
            spark = started.result()
            if SparkContext._gateway.proc.poll() is not None or spark._jsc.sc().isStopped():
                raise RuntimeError(
                    "Spark has stopped. If it ran out of memory, raise RESEQUENCER_DRIVER_MEMORY."
                )
            had_paused, has_paused = has_paused, host.idle_seconds() > _PAUSE_SECONDS
            if has_paused and not had_paused:
                _use_pause(spark)


def _start_connect(spark: SparkSession, parameters: Mapping[str, str]) -> int:
    """Start the service for plain dbt and for commands that find the server busy. Return its port."""
    # The metastore creates its own tables on first use. Clients cannot alter them.
    spark.sql("show tables").collect()
    session.make_room_for_long_views(parameters)
    settings = spark._jsc.sc().conf()
    settings.set("spark.connect.grpc.binding.address", "127.0.0.1")
    settings.set("spark.connect.grpc.binding.port", "0")
    service = getattr(
        getattr(spark._jvm, "org.apache.spark.sql.connect.service.SparkConnectService$"), "MODULE$"
    )
    service.start(spark._jsc.sc())
    return int(service.localPort())


def _use_pause(spark: SparkSession) -> None:
    session.collect_garbage()
    if scratch := spark.sparkContext.getConf().get("spark.local.dir"):
        class_archive.keep_class_list(class_list(Path(scratch)))
    class_archive.build_in_background()


def _end_with_lake(lock: Path, clean_up: Callable[[], None]) -> None:
    """End abruptly once the lake is gone. Otherwise Derby would write into a new lake at that path."""
    with suppress(OSError):
        own = lock.stat()
        while os.path.samestat(own, lock.stat()):
            time.sleep(0.3)
    try:
        if SparkContext._gateway:
            SparkContext._gateway.proc.kill()
        class_archive.cancel_build()
        clean_up()
    finally:
        os._exit(0)
