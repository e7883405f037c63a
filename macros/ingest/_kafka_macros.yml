version: 2

macros:
  - name: kafka_check_topics
    docs: {show: false}
    description: >-
      Warns of deleted topics and names the topics that a pattern matches when they change. Before the first read, a missing topic or an
      invalid option stops the run.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: partitions
        type: list[dict[string, any]]
        description: The result of kafka_partitions.
      - name: manifest
        type: dict[string, any]
        description: The result of kafka_manifest.
  - name: kafka_contents
    docs: {show: false}
    description: "The first and last offset, the size and the newest timestamp of the records in ranges, by partition."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: ranges
        type: list[dict[string, any]]
        description: "Ranges of partitions, as new_kafka_ranges returns them."
      - name: options
        type: dict[string, any]
        description: "Options of Spark's Kafka source that replace the landing's."
  - name: kafka_manifest
    docs: {show: false}
    description: "Where reading continues in each partition that a run has seen, and the time of its newest record."
    arguments:
      - name: arrivals
        type: relation
        description: "resequencer__arrivals, or none on the first run."
  - name: kafka_named_topics
    docs: {show: false}
    description: "The topics that subscribe or assign names, with the assigned partitions; none with subscribePattern."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: kafka_offsets
    docs: {show: false}
    description: "Where reading continues in each partition, as {topic: {partition: offset}}."
    arguments:
      - name: arrivals
        type: relation
        description: "resequencer__arrivals, or none on the first run."
  - name: kafka_options
    docs: {show: false}
    description: "The options of a Kafka landing with their defaults, as text and with names in lower case."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: kafka_partitions
    docs: {show: false}
    description: "The partitions of a landing that exist now, with their offsets where the adapter can ask Kafka."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
  - name: kafka_partitions_by_sql
    docs: {show: false}
    description: The partitions of topics as Spark lists them, for targets that cannot query Kafka directly.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: topics
        type: list[string]
        description: "Names of topics, or none for those of subscribePattern."
  - name: kafka_ranges_by_offsets
    docs: {show: false}
    description: The unread range of each partition, from the offsets that Kafka reported. Stops the run if unread offsets were deleted.
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: partitions
        type: list[dict[string, any]]
        description: "The partitions from kafka_partitions, each with start: an offset, -2 for the earliest, or none for startingTimestamp."
  - name: kafka_ranges_by_records
    docs: {show: false}
    description: "The unread range of each partition, from the records that Spark finds, for targets that cannot ask Kafka."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: partitions
        type: list[dict[string, any]]
        description: "The partitions from kafka_partitions, each with start: an offset, -2 for the earliest, or none for startingTimestamp."
  - name: kafka_records
    docs: {show: false}
    description: "The records in ranges of partitions, as a query with the columns of landing_records."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: ranges
        type: list[dict[string, any]]
        description: "Ranges of partitions, as new_kafka_ranges returns them."
  - name: kafka_stretches
    docs: {show: false}
    description: "Creates a temporary view of ranges of partitions and returns its name (kafka_view)."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: ranges
        type: list[dict[string, any]]
        description: "Ranges of partitions, as new_kafka_ranges returns them."
      - name: options
        type: dict[string, any]
        description: "Options of Spark's Kafka source that replace the landing's."
  - name: kafka_view
    docs: {show: false}
    description: "Creates a temporary view of a landing's topics and returns its name. The next call replaces the view."
    arguments:
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
      - name: options
        type: dict[string, any]
        description: "Options of Spark's Kafka source that replace the landing's."
  - name: new_kafka_ranges
    docs: {show: false}
    description: "The partitions that are new or have moved on since they were read, in the form of new_landing_files."
    arguments:
      - name: arrivals
        type: relation
        description: "resequencer__arrivals, or none on the first run."
      - name: landing
        type: dict[string, any]
        description: "The landing place, as _landing_setting returns it."
