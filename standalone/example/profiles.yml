# Stock dbt-spark with a local Spark. It stores the tables in the folder in which you call dbt.
example:
  target: local
  outputs:
    local:
      type: spark
      method: session
      host: NA
      schema: example
      server_side_parameters:
        spark.driver.memory: 2g
        spark.sql.session.timeZone: UTC
        # These four keep Spark off the network.
        spark.driver.bindAddress: 127.0.0.1
        spark.driver.host: 127.0.0.1
        spark.authenticate: "true"
        spark.ui.enabled: "false"
        # Hadoop ignores the umask of the process. `make example` passes it on.
        spark.hadoop.fs.permissions.umask-mode: "{{ env_var('RESEQUENCER_UMASK', '077') }}"
        # These four suit small tables in a terminal.
        spark.sql.shuffle.partitions: "4"
        spark.databricks.delta.snapshotPartitions: "1"
        spark.ui.showConsoleProgress: "false"
        spark.driver.extraJavaOptions: -Dlog4j2.configurationFile=log4j2.properties
        # Delta Lake. Without the first line, the metastore logs an error whenever dbt replaces a Delta table.
        spark.hadoop.hive.metastore.disallow.incompatible.col.type.changes: "false"
        spark.sql.extensions: io.delta.sql.DeltaSparkSessionExtension
        spark.sql.catalog.spark_catalog: org.apache.spark.sql.delta.catalog.DeltaCatalog
        # The Spark in the repository's .venv has Delta's jars. For another Spark, add the line of its version.
        # spark.jars.packages: io.delta:delta-spark_4.3_2.13:4.5.0    # Spark 4.3
        # spark.jars.packages: io.delta:delta-spark_4.1_2.13:4.4.0    # Spark 4.1
        # spark.jars.packages: io.delta:delta-spark_2.12:3.3.3        # Spark 3.5
