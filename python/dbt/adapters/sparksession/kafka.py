"""Asks Kafka for partitions and their offsets, with the Admin client in Spark's JVM."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any, TypedDict

from py4j.java_gateway import JavaClass
from py4j.protocol import Py4JJavaError
from pyspark.errors import PySparkException

_CLIENT_PREFIX = "kafka."
_UNKNOWN_TOPIC = "org.apache.kafka.common.errors.UnknownTopicOrPartitionException"


class KafkaError(Exception):
    """Kafka did not answer, or refused the options."""


class Partition(TypedDict):
    """A partition and its offsets.

    Attributes:
        topic: Its topic.
        topic_id: The id that tells the topic from an earlier one with its name. Old brokers have none.
        partition: Its number.
        begin: The earliest offset that Kafka still has.
        end: The offset after the last readable record. With `read_committed`, the last stable offset.
        high: The offset after the last record, including open transactions.
        since: The first offset with a timestamp at or after `startingTimestamp`, if there is one.
    """

    topic: str
    topic_id: str | None
    partition: int
    begin: int
    end: int
    high: int
    since: int | None


def has_client(jvm: Any) -> bool:
    """Whether Kafka's classes can be reached from Python."""
    return isinstance(jvm.org.apache.kafka.clients.admin.AdminClient, JavaClass)


def list_partitions(jvm: Any, options: Mapping[str, str], topics: Sequence[str] | None) -> list[Partition]:
    """The partitions of the topics that exist.

    Args:
        jvm: Spark's JVM.
        options: Options of Spark's Kafka source, with names in lower case (macro kafka_options).
        topics: Topic names, or None for the topics that match `subscribePattern`.

    Raises:
        KafkaError: with Kafka's own message.
    """
    try:
        admin = _admin(jvm, options)
        try:
            names = _matching(jvm, admin, options["subscribepattern"]) if topics is None else topics
            return _with_offsets(jvm, admin, options, *_described(jvm, admin, names))
        finally:
            admin.close(jvm.java.time.Duration.ZERO)
    except Py4JJavaError as error:
        raise KafkaError(_without_secrets(_root_cause(error))) from None
    except PySparkException as error:  # pyspark converts some of Java's exceptions
        raise KafkaError(str(error)) from error


def _admin(jvm: Any, options: Mapping[str, str]) -> Any:
    """A client that is set up as Spark sets up its own, so delegation tokens apply."""
    given = {
        name.removeprefix(_CLIENT_PREFIX): value
        for name, value in options.items()
        if name.startswith(_CLIENT_PREFIX)
    }
    updater = jvm.org.apache.spark.kafka010.KafkaConfigUpdater("source", jvm.PythonUtils.toScalaMap(given))
    return jvm.org.apache.kafka.clients.admin.AdminClient.create(
        updater.setAuthenticationConfigIfNeeded().build()
    )


def _matching(jvm: Any, admin: Any, pattern: str) -> list[str]:
    """Topics in whose names Java finds the pattern, which is how Spark matches."""
    compiled = jvm.java.util.regex.Pattern.compile(pattern)
    return [name for name in admin.listTopics().names().get().toArray() if compiled.matcher(name).find()]


def _described(
    jvm: Any, admin: Any, topics: Collection[str]
) -> tuple[dict[tuple[str, int], Any], dict[str, str]]:
    """Java's TopicPartition by topic and number, and the topics' ids, without unknown or internal topics."""
    answers = admin.describeTopics(jvm.java.util.HashSet(list(topics))).topicNameValues()
    partitions, ids = {}, {}
    for topic in topics:
        try:
            description = answers[topic].get()
        except Py4JJavaError as error:
            if _root_cause(error).getClass().getName() == _UNKNOWN_TOPIC:
                continue
            raise
        if not description.topicId().equals(jvm.org.apache.kafka.common.Uuid.ZERO_UUID):
            ids[topic] = description.topicId().toString()
        for number in range(0 if description.isInternal() else description.partitions().size()):
            partitions[topic, number] = jvm.org.apache.kafka.common.TopicPartition(topic, number)
    return partitions, ids


def _with_offsets(
    jvm: Any,
    admin: Any,
    options: Mapping[str, str],
    partitions: Mapping[tuple[str, int], Any],
    ids: Mapping[str, str],
) -> list[Partition]:
    clients = jvm.org.apache.kafka.clients.admin

    def offsets(spec: Any, level: str = options["kafka.isolation.level"]) -> dict[tuple[str, int], int]:
        asked = jvm.java.util.HashMap()
        for partition in partitions.values():
            asked.put(partition, spec)
        isolation = jvm.org.apache.kafka.common.IsolationLevel.valueOf(level.upper())
        answers = admin.listOffsets(asked, clients.ListOffsetsOptions(isolation)).all().get()
        return {key: answers.get(partition).offset() for key, partition in partitions.items()}

    # Offsets only grow, so asking in this order gives begin <= end <= high.
    begin = offsets(clients.OffsetSpec.earliest())
    time = options.get("startingtimestamp")
    since = {} if time is None else offsets(clients.OffsetSpec.forTimestamp(int(time)))
    end = offsets(clients.OffsetSpec.latest())
    high = offsets(clients.OffsetSpec.latest(), "read_uncommitted")
    return [
        Partition(
            topic=key[0],
            topic_id=ids.get(key[0]),
            partition=key[1],
            begin=begin[key],
            end=end[key],
            high=high[key],
            since=since[key] if since.get(key, -1) >= 0 else None,
        )
        for key in partitions
    ]


def _without_secrets(cause: Any) -> str:
    """A Java exception as text. The parser of JAAS settings quotes parts of a password that it misreads."""
    if any(frame.getClassName().endswith(".JaasConfig") for frame in cause.getStackTrace()):
        return (
            "kafka.sasl.jaas.config is not valid. Put values in double quotes, write a backslash before"
            " each quote or backslash in them, and end with a semicolon"
        )
    return str(cause.toString())


def _root_cause(error: Py4JJavaError) -> Any:
    cause = error.java_exception
    while cause.getCause() is not None:
        cause = cause.getCause()
    return cause
