"""The pinned Java libraries for each supported version of Spark."""

from __future__ import annotations

from dataclasses import dataclass
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path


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
_FOR_ALL = (
    Jar(
        "io.delta:delta-kernel-api:4.4.0", "ee9b5a14ac3b7efdff4d61a58478fe8eb0e5a3fbca43889dca7290795fe79a11"
    ),
    Jar(
        "io.delta:delta-kernel-defaults:4.4.0",
        "225c975199e4718b38ee5b7e6da7f19e9585024262b2cec2656b32151a856b0b",
    ),
    Jar(
        "io.delta:delta-kernel-unitycatalog:4.4.0",
        "cea22dfb4ac562b3cd27bf652697750e8336009d73fb06631363aaaad5345ffa",
    ),
    Jar("io.delta:delta-storage:4.4.0", "c46735481fa8e326b0957be02b4420cbcab4b325bb08009b7f2045a95133f1cc"),
    Jar(
        "io.unitycatalog:unitycatalog-client:0.6.0",
        "48257499a86b801a3e2372cec55ac226ca1c1c7eabe5c118e7302f29a1fdbc19",
    ),
    Jar(
        "io.unitycatalog:unitycatalog-hadoop:0.6.0",
        "c47b63c961c87102b9e1d63809a0915ba4c86b7652f57c8d39ca3a05b441a150",
    ),
    Jar(
        "org.apache.commons:commons-pool2:2.12.1",
        "5273c8bc8c0dca2211175c0d27efbd7228efae99689aac001a8e1ef8e872e9ef",
    ),
    Jar(
        "org.apache.kafka:kafka-clients:3.9.1",
        "7568b998572d256f0b7bc0afdc1b7a2588b8b08415c62ce314c864a6851ae9d9",
    ),
)
BY_SPARK = {
    "4.0": (
        Jar(
            "io.delta:delta-spark_4.0_2.13:4.4.0",
            "49e899667168b9412f83cbe894ce264107d7b896d6c5e12edca4e216845c1104",
        ),
        Jar(
            "org.apache.spark:spark-avro_2.13:4.0.5",
            "7936142f23e42a00d7179de8a59eadec589b06f6f9010e23772088609d2e43c0",
        ),
        Jar(
            "org.apache.spark:spark-sql-kafka-0-10_2.13:4.0.5",
            "01b7d9f88a3b8c7ea5420c5ef590a63766d46054440049c8cddd07eb9e77255d",
        ),
        Jar(
            "org.apache.spark:spark-token-provider-kafka-0-10_2.13:4.0.5",
            "c3bb84a40564bebb5c21bdcd0d75687fcdfc419ce5aae03bd19e6707b01009a6",
        ),
    ),
    "4.1": (
        Jar(
            "org.apache.spark:spark-protobuf_2.13:4.1.4",
            "925c626148db67042dcdb6f1c11521126594100f287aa23a0648d119053be160",
        ),
        Jar(
            "io.delta:delta-spark_4.1_2.13:4.4.0",
            "75a9400986853c061f5109f012547de2545a5759e5e752e5ef633dabe16a4f10",
        ),
        Jar(
            "org.apache.spark:spark-avro_2.13:4.1.1",
            "6a19d90bc3b6e88d8db0fa36a19273aa10fea2dbd7a62bb60e4cedd73051b32d",
        ),
        Jar(
            "org.apache.spark:spark-sql-kafka-0-10_2.13:4.1.1",
            "9c1ce986f548e6b1dcb0e2dfe2f253a0bc58f2232a32a0c9c6c674dd25a8570c",
        ),
        Jar(
            "org.apache.spark:spark-token-provider-kafka-0-10_2.13:4.1.1",
            "e510adc37b03d01d0a190d0dab472b5538e05eaa77454f7e9477156d7a6820ae",
        ),
    ),
    "4.2": (
        Jar(
            "org.apache.spark:spark-protobuf_2.13:4.2.0",
            "d368564c9d84af4dbff3019467cc11ec301d67466b695e0eca21f7ffcfcac464",
        ),
        Jar(
            "io.delta:delta-spark_4.2_2.13:4.4.0",
            "27d4fd8b1f879535c573ed1c718177d6a27f24d3e626ba02e216369725721ead",
        ),
        Jar(
            "org.apache.spark:spark-avro_2.13:4.2.0",
            "4c186cedc03cbe4ee356a94b32232b347ef48611c3209400b3a77e4fe4abff4f",
        ),
        Jar(
            "org.apache.spark:spark-sql-kafka-0-10_2.13:4.2.0",
            "64539c45e5d39f7ddb747312c239f38f5208d08c1a0ddf7d70beb2fbd9373705",
        ),
        Jar(
            "org.apache.spark:spark-token-provider-kafka-0-10_2.13:4.2.0",
            "641c7947afc8aa1189e433b7c2d305293993c8691bc1c2062d6d4f513b12518c",
        ),
    ),
}


def spark_version() -> str:
    """Return the installed pyspark's version without its patch number, or an empty text."""
    try:
        return ".".join(version("pyspark").split(".")[:2])
    except PackageNotFoundError:
        return ""


JARS = (*BY_SPARK.get(spark_version(), ()), *_FOR_ALL)
