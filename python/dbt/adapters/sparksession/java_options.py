"""Options of the embedded Java that depend on the machine, so that no profile can state them."""

import os
import re
import sys
from collections.abc import Mapping
from importlib.resources import files
from pathlib import Path

from resequencer.setup import class_archive
from resequencer.setup.environment import spark_default

_JAVA_OPTIONS = "spark.driver.extraJavaOptions"
_LOGGING = re.compile(r"-Dlog4j2\.configurationFile=([^\s\",:]+)(?=\s|$)")
# Large memory pages save a twentieth of Java's time.
_ON_LINUX = "-XX:+UseTransparentHugePages"
# Java would print its warnings into the JSON of a command. Missing large pages and a class archive that
# does not fit need no warning.
_TO_STDERR = (
    "-Xlog:all=off:stdout -Xlog:all=warning,pagesize=error,cds*=off,aot*=off:stderr"
    " -XX:+DisplayVMOutputToStderr"
)
# Java can crash if a profiler or an agent instruments archived classes.
_PROFILER = re.compile(r"FlightRecord|-javaagent|-agentlib|-agentpath")
# With Java's own limits, a deep or long XML document would match no path. The decoders expand no DTD.
_XML_LIMITS = (
    "-Djdk.xml.maxElementDepth=0 -Djdk.xml.elementAttributeLimit=10000"
    " -Djdk.xml.totalEntitySizeLimit=0 -Djdk.xml.maxGeneralEntitySizeLimit=0"
)
# As Java's properties, these are defaults that any setting of the profile replaces.
_PRIVATE = (
    "-Dspark.driver.bindAddress=127.0.0.1 -Dspark.driver.host=127.0.0.1 -Dspark.authenticate=true"
    " -Dspark.ui.enabled=false"
)
_VARIABLES = ("SPARK_SUBMIT_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")


def class_list(scratch: Path) -> Path:
    """The file in which the Java of a lake lists its classes."""
    return scratch / "classes.txt"


def is_local(parameters: Mapping[str, str]) -> bool:
    """Whether all of Spark runs in one Java. That is Spark's default if nothing names a master."""
    named = re.search(r"(?:--|spark[.])master[\s=]+(\S+)", os.environ.get("PYSPARK_SUBMIT_ARGS", ""))
    elsewhere = named[1] if named else spark_default("spark.master")
    master = parameters.get("spark.master") or elsewhere or os.environ.get("MASTER") or "local"
    return master.partition("[")[0] == "local"


def with_java_options(parameters: Mapping[str, str], scratch: Path | None) -> dict[str, str]:
    """The profile's parameters with these options. Java uses the last of two, so the profile's own win."""
    of_profile = parameters.get(_JAVA_OPTIONS, "")
    options = [
        _TO_STDERR,
        _XML_LIMITS,
        _ON_LINUX if sys.platform == "linux" else "",
        _PRIVATE if is_local(parameters) else "",
    ]
    if not any(map(_PROFILER.search, (of_profile, *(os.environ.get(name, "") for name in _VARIABLES)))):
        options.append(class_archive.java_option(class_list(scratch) if scratch else None))
    options.append(of_profile)
    # A profile that was copied into another project names a logging file that does not exist there.
    named = _LOGGING.search(of_profile)
    if named and not Path(named[1]).is_file():
        options.append(f'"-Dlog4j2.configurationFile={files("resequencer") / "log4j2.properties"}"')
    return {**parameters, _JAVA_OPTIONS: " ".join(filter(None, options))}
