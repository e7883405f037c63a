"""Starts and ends the embedded Java."""

import gc
import os
import subprocess
import sys
from collections.abc import Mapping
from contextlib import suppress
from threading import Thread

from pyspark import SparkConf, SparkContext
from pyspark.java_gateway import launch_gateway

_JAVA_END_SECONDS = 20
# Every Spark prints these lines. No option turns off the first two.
_NOTICES = (
    b"WARNING: Using incubator modules",
    b"WARNING: package sun.security.action",
    b"Setting default log level",
    b"To adjust logging level",
)


def start_java(parameters: Mapping[str, str]) -> None:
    """Starts Java as pyspark would, but without the notices of every start."""
    if SparkContext._gateway is not None:
        return
    reader, writer = os.pipe()
    Thread(target=_print_errors, args=(reader,), daemon=True).start()
    try:
        gateway = launch_gateway(SparkConf().setAll(list(parameters.items())), {"stderr": writer})
    finally:
        os.close(writer)
    SparkContext._ensure_initialized(gateway=gateway)


def _print_errors(reader: int) -> None:
    with os.fdopen(reader, "rb") as lines:
        for line in lines:
            if not line.startswith(_NOTICES):
                with suppress(OSError, ValueError):
                    sys.stderr.write(line.decode(errors="replace"))


def end_java() -> None:
    """Stops the embedded Spark and waits for it. The lake is in use until its JVM has exited."""
    java: subprocess.Popen[bytes] | None = SparkContext._gateway.proc
    if java is None or java.stdin is None:
        return  # the JVM was started before dbt, so it keeps running
    context = SparkContext._active_spark_context
    if context is not None:
        # Once a Python worker has run, this server waits for accumulator updates from Java. It would print
        # the closed connection as an error.
        context._accumulatorServer.handle_error = lambda *_: None
    java.stdin.close()  # this tells the JVM to exit
    # Python would search all of dbt's objects for garbage before it ends.
    gc.freeze()
    try:
        java.wait(_JAVA_END_SECONDS)
    except subprocess.TimeoutExpired:
        java.kill()
        java.wait()
