"""The pinned Java libraries for the supported version of Spark."""

from dataclasses import dataclass
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

SPARK = "4.3"


@dataclass(frozen=True)
class Jar:
    """A Java library that Spark needs and pyspark does not include."""

    coordinate: str
    """Maven coordinate, `group:artifact:version`."""
    sha256: str
    """The expected SHA-256 of the file, in hexadecimal."""

    @property
    def file_name(self) -> str:
        """The file name that Spark's resolver gives the jar. The installed copy keeps it."""
        group, artifact, version = self.coordinate.split(":")
        return f"{group}_{artifact}-{version}.jar"

    def versions_in(self, directory: Path) -> set[Path]:
        """The files of any version of this library in a folder."""
        group, artifact, _ = self.coordinate.split(":")
        return {*directory.glob(f"{group}_{artifact}-[0-9]*.jar"), *directory.glob(f"{artifact}-[0-9]*.jar")}


# The versions of all jars: Delta, and Spark's Kafka, Avro and Protobuf. The list is complete. Their other
# declared dependencies are either in pyspark already, mostly in newer versions (Jackson, Parquet, Avro,
# Hadoop, Log4j, SLF4J, Snappy, RoaringBitmap), or never called (jackson-datatype-jdk8, javax.annotation).
# With two copies of a library on Spark's class path, either one might be loaded.
# Kafka's client and its pool have the versions that Spark is built with.
JARS = (
    Jar(
        "io.delta:delta-kernel-api:4.5.0", "d691474c217718b14bcfcbd9c9dea93fea5f42dff8b660db9a523dcff5c9488f"
    ),
    Jar(
        "io.delta:delta-kernel-defaults:4.5.0",
        "bce0b1bd18f23084608814d0ad899abc1d8665a31e878796d12339a486c05514",
    ),
    Jar(
        "io.delta:delta-kernel-unitycatalog:4.5.0",
        "0ac854e2f09da48419b2852c56cd850fa70d8776fd45693b8174a95eb79f8044",
    ),
    Jar(
        "io.delta:delta-spark_4.3_2.13:4.5.0",
        "2b764b00df8992ed9443aa7bd2a22c8de3ac09678ffa5b64875fa5f7fbbe8f14",
    ),
    Jar("io.delta:delta-storage:4.5.0", "995fb0ddb2b4bcbde287abe5094d75fb460df5b3e343e2a7bb2accd6b838a25e"),
    Jar(
        "io.unitycatalog:unitycatalog-client:0.8.0",
        "c1a4f5b4446807c11be78f2da6ac73d6592d834d25a07f73643922b9dd027724",
    ),
    Jar(
        "io.unitycatalog:unitycatalog-hadoop:0.8.0",
        "a4d1a4198f81023fd9947e7ed021c75ba6a1145d6829ab03cc1b92eba56ded9d",
    ),
    Jar(
        "org.apache.commons:commons-pool2:2.13.1",
        "f77a5060d6936a9144023584232f9de3f2248f1abfe156e9d31795f18770674f",
    ),
    Jar(
        "org.apache.kafka:kafka-clients:3.9.2",
        "014b4ef36884478a932641818b080c36a8f8e2e92dc771e800c9d2694f4f83d8",
    ),
    Jar(
        "org.apache.spark:spark-avro_2.13:4.3.0",
        "ca9809091719f31bce826c729036dc9a5c379951da4e45f6c7239157557f7983",
    ),
    Jar(
        "org.apache.spark:spark-protobuf_2.13:4.3.0",
        "6d3b7d263bf9695b7c2b6fce318f5392bdea730dcde675770153768508df5aa1",
    ),
    Jar(
        "org.apache.spark:spark-sql-kafka-0-10_2.13:4.3.0",
        "3e458fbf575e8bcdb58f2f3b1a6c51b60e47a75c627f242bc6911fb04de6939b",
    ),
    Jar(
        "org.apache.spark:spark-token-provider-kafka-0-10_2.13:4.3.0",
        "e36eeca0a3950518567fa8d744e9948880fdc79a478baadad00e305d145d97c9",
    ),
)


def spark_version() -> str:
    """Return the installed pyspark's version without its patch number, or an empty text."""
    try:
        return ".".join(version("pyspark").split(".")[:2])
    except PackageNotFoundError:
        return ""
