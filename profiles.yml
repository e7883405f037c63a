# RESEQUENCER_HOME holds all files of a lake. Each value is a separate lake.
resequencer:
  target: "{{ env_var('RESEQUENCER_TARGET', 'embedded') }}"
  outputs:
    # Spark runs inside the dbt process. This target builds both SQL and Python models.
    embedded: &embedded
      type: sparksession
      method: session
      host: NA
      schema: "{{ env_var('RESEQUENCER_SCHEMA', 'resequencer') }}"
      threads: 4
      server_side_parameters: &spark
        spark.app.name: resequencer
        spark.master: "{{ env_var('RESEQUENCER_SPARK_MASTER', 'local[*]') }}"
        spark.driver.memory: "{{ env_var('RESEQUENCER_DRIVER_MEMORY', '2g') }}"
        # Java's optimizing compiler starts after 20 times the usual number of calls, because only long runs gain from it.
        # RESEQUENCER_JAVA_OPTIONS replaces these tuning options, and an empty value restores Java's defaults.
        # Two options always apply: compiling methods over 8,000 bytes (see codegen below), and a deep stack,
        # because regular expressions recurse on long texts.
        spark.driver.extraJavaOptions: "-Dderby.stream.error.file=/dev/null {{ env_var('RESEQUENCER_JAVA_OPTIONS', '-XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m -Xmn512m -XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=200000 -XX:MetaspaceSize=512m -XX:SweeperThreshold=10 -XX:InitialRAMPercentage=10 -XX:TypeProfileLevel=0 -XX:C1MaxInlineLevel=4 -XX:C1MaxInlineSize=20 -XX:MaxJavaStackTraceDepth=64') }} -XX:-DontCompileHugeMethods -Xss64m -Dlog4j2.configurationFile=python/resequencer/log4j2.properties"
        spark.hadoop.javax.jdo.option.ConnectionURL: "jdbc:derby:;databaseName={{ env_var('RESEQUENCER_HOME', '.resequencer') }}/metastore;create=true"
        # Delta's log holds a table's types. The metastore must not reject a full refresh that changes them.
        spark.hadoop.hive.metastore.disallow.incompatible.col.type.changes: "false"
        # Rows partitioned by sequence need no further shuffle for a join on sequence and epoch.
        spark.sql.requireAllClusterKeysForCoPartition: "false"
        # Propagating column constraints through the chain of steps takes minutes of planning.
        spark.sql.constraintPropagation.enabled: "false"
        # No table is joined on its partition columns, so tracing each join key would only slow planning.
        spark.sql.optimizer.dynamicPartitionPruning.enabled: "false"
        # The last value of a duplicate map key wins. An error would leak the keys into the next record's map.
        spark.sql.mapKeyDedupPolicy: LAST_WIN
        # A stack overflow in a regular expression fails its statement instead of ending Java.
        spark.executor.killOnFatalError.depth: "0"
        spark.sql.warehouse.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/warehouse"
        spark.sql.extensions: io.delta.sql.DeltaSparkSessionExtension
        spark.sql.catalog.spark_catalog: org.apache.spark.sql.delta.catalog.DeltaCatalog
        # Show times in UTC. The macros do not depend on this, but console output and your own expressions do.
        spark.sql.session.timeZone: UTC
        # One task writes a ledger partition and keeps its few files open. That saves a sort of all rows.
        spark.sql.maxConcurrentOutputFileWriters: "64"
        # One task reads a small Delta log faster than the default fifty, and every query of a table reads its log.
        spark.databricks.delta.snapshotPartitions: "1"
        # Spark merges small shuffle partitions. Each large one must fit into memory to be sorted without spilling.
        spark.sql.shuffle.partitions: "{{ env_var('RESEQUENCER_SHUFFLE_PARTITIONS', '64') }}"
        spark.sql.adaptive.advisoryPartitionSizeInBytes: 24m
        # Below a join with a single row, Spark merges partitions only up to this size. Its default of 1 MB makes too many tasks.
        spark.sql.adaptive.coalescePartitions.minPartitionSize: 8m
        spark.shuffle.sort.bypassMergeThreshold: "1"
        # Ledger rows have over a hundred fields. These limits let Spark fuse many steps into one Java method of over 8,000 bytes.
        # That also needs -XX:-DontCompileHugeMethods, which is set above.
        spark.sql.codegen.hugeMethodLimit: "65535"
        spark.sql.codegen.maxFields: "5000"
        # A run uses hundreds of generated classes. The default cache of 100 would recompile them repeatedly.
        spark.sql.codegen.cache.maxEntries: "2000"
        # Store times as 8-byte numbers. The default of 12 bytes is slower to write.
        spark.sql.parquet.outputTimestampType: TIMESTAMP_MICROS
        # Flush the parser's caches when they fill a tenth of the memory. Otherwise long statements fill all of it.
        spark.sql.parser.manageParserCaches: "true"
        spark.sql.parser.parserDfaCacheFlushRatio: "10"
        # Spark would cache every listing of the landing folder, up to 250 MB, and never reuse it. Continuous mode would grow.
        spark.sql.hive.filesourcePartitionFileCacheSize: "0"
        # With many features, the ledger's query is nested deeper than Spark's default limit allows.
        spark.sql.analyzer.maxIterations: "1000"
        # dbt builds a table from a temporary view. Storing the view's plan saves resolving it twice.
        spark.sql.legacy.storeAnalyzedPlanForView: "true"
        # Each run works in a marked folder of its own in here. The next run removes that of a killed run.
        spark.local.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/scratch"
        spark.ui.enabled: "false"
        # The Spark UI is off, so keep few of its query plans and task records.
        spark.sql.ui.explainMode: simple
        spark.sql.ui.retainedExecutions: "10"
        spark.ui.retainedJobs: "10"
        spark.ui.retainedStages: "10"
        spark.ui.retainedTasks: "100"
        spark.ui.showConsoleProgress: "false"
    # The same Spark with the workers of a standalone cluster: RESEQUENCER_SPARK_MASTER=spark://host:7077
    # Every worker needs RESEQUENCER_HOME and the landing folder at the same paths.
    cluster: &cluster
      <<: *embedded
      server_side_parameters:
        <<: *spark
        # Intermediate rows are written here, so that they survive the loss of a worker. The next run removes any leftovers.
        spark.checkpoint.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/scratch/checkpoints"
        spark.cleaner.referenceTracking.cleanCheckpoints: "true"
        spark.executor.memory: "{{ env_var('RESEQUENCER_EXECUTOR_MEMORY', '2g') }}"
        # With Java's own limits, a deep or long XML document would match no path.
        spark.executor.extraJavaOptions: "-XX:-DontCompileHugeMethods -Xss64m -Djdk.xml.maxElementDepth=0 -Djdk.xml.elementAttributeLimit=10000 -Djdk.xml.totalEntitySizeLimit=0 -Djdk.xml.maxGeneralEntitySizeLimit=0"
    # The embedded Spark, for files in S3. With RESEQUENCER_BUCKET, the tables are in that bucket.
    s3:
      <<: *embedded
      server_side_parameters:
        <<: *spark
        spark.sql.warehouse.dir: "{{ 's3a://' ~ env_var('RESEQUENCER_BUCKET') if env_var('RESEQUENCER_BUCKET', '') else env_var('RESEQUENCER_HOME', '.resequencer') }}/warehouse"
        # The version must be that of Spark's Hadoop (docs/ledger/deployment.md).
        spark.jars.packages: "org.apache.hadoop:hadoop-aws:{{ env_var('RESEQUENCER_HADOOP_VERSION', '3.5.0') }}"
        # Reads AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and the optional AWS_SESSION_TOKEN.
        spark.hadoop.fs.s3a.aws.credentials.provider: software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider
        spark.hadoop.fs.s3a.endpoint.region: "{{ env_var('AWS_REGION', 'us-east-1') }}"
        # For stores other than AWS.
        spark.hadoop.fs.s3a.endpoint: "{{ env_var('AWS_ENDPOINT_URL', '') }}"
        spark.hadoop.fs.s3a.path.style.access: "true"
    # The embedded Spark with plain dbt-spark. It runs only SQL.
    plain:
      <<: *embedded
      type: spark
      server_side_parameters:
        <<: *spark
        # Hadoop ignores the umask of the process. The bundled adapter passes that on itself.
        spark.hadoop.fs.permissions.umask-mode: "{{ env_var('RESEQUENCER_UMASK', '077') }}"
        # A local Spark listens on loopback only, with authentication, and reads deep or long XML. The bundled adapter arranges that itself.
        spark.driver.defaultJavaOptions: "-Djdk.xml.maxElementDepth=0 -Djdk.xml.elementAttributeLimit=10000 -Djdk.xml.totalEntitySizeLimit=0 -Djdk.xml.maxGeneralEntitySizeLimit=0 {{ '-Dspark.driver.bindAddress=127.0.0.1 -Dspark.driver.host=127.0.0.1 -Dspark.authenticate=true' if env_var('RESEQUENCER_SPARK_MASTER', 'local').split('[')[0] == 'local' else '' }}"
    # A Thrift server (HiveThriftServer2). It runs only SQL.
    thrift:
      type: sparksession
      method: thrift
      host: "{{ env_var('RESEQUENCER_THRIFT_HOST', 'localhost') }}"
      port: "{{ env_var('RESEQUENCER_THRIFT_PORT', '10000') | int }}"
      user: resequencer
      schema: "{{ env_var('RESEQUENCER_SCHEMA', 'resequencer') }}"
      threads: 4
      server_side_parameters: &session
        spark.sql.requireAllClusterKeysForCoPartition: "false"
        spark.sql.constraintPropagation.enabled: "false"
        spark.sql.optimizer.dynamicPartitionPruning.enabled: "false"
        spark.sql.adaptive.coalescePartitions.minPartitionSize: 8m
        spark.sql.mapKeyDedupPolicy: LAST_WIN
        spark.sql.session.timeZone: UTC
        spark.sql.analyzer.maxIterations: "1000"
    # A Spark Connect server that many dbt processes can share: RESEQUENCER_SPARK_REMOTE=sc://host:15002
    connect:
      <<: *embedded
      server_side_parameters:
        <<: *session
        spark.remote: "{{ env_var('RESEQUENCER_SPARK_REMOTE', 'sc://localhost:15002') }}"
        spark.sql.legacy.storeAnalyzedPlanForView: "true"
