# Stock dbt-spark with a profile that only enables Delta. If Spark lacks Delta's jars, add the last line.
resequencer:
  target: stock
  outputs:
    stock:
      type: spark
      method: session
      host: NA
      schema: "{{ env_var('RESEQUENCER_SCHEMA', 'shop') }}"
      threads: 4
      server_side_parameters:
        spark.driver.memory: 2g
        # These four keep a local Spark off the network. Remove them on a cluster, whose workers must reach the driver.
        spark.driver.bindAddress: 127.0.0.1
        spark.driver.host: 127.0.0.1
        spark.authenticate: "true"
        spark.ui.enabled: "false"
        spark.ui.showConsoleProgress: "false"
        # Delta Lake. Without the first line, the metastore logs an error whenever dbt replaces a Delta table.
        spark.hadoop.hive.metastore.disallow.incompatible.col.type.changes: "false"
        spark.sql.extensions: io.delta.sql.DeltaSparkSessionExtension
        spark.sql.catalog.spark_catalog: org.apache.spark.sql.delta.catalog.DeltaCatalog
        # spark.jars.packages: io.delta:delta-spark_4.3_2.13:4.5.0
