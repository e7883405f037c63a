# Everything a lake needs is under RESEQUENCER_HOME: two values are two separate lakes.
resequencer:
  target: "{{ env_var('RESEQUENCER_TARGET', 'embedded') }}"
  outputs:
    # A Spark of its own inside the dbt process, Delta tables, SQL and Python models.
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
        # A short run ends before Java's second compiler has paid for itself, a long one needs it: what has run 20 times
        # as often as is usual is compiled by it. Another value replaces all of this, an empty one is Java as it is; but
        # that it compiles methods of more than 8000 bytes, too, is needed (codegen, below), and so is a deep stack: regular
        # expressions recurse, with long texts far.
        spark.driver.extraJavaOptions: "-Dderby.stream.error.file=/dev/null {{ env_var('RESEQUENCER_JAVA_OPTIONS', '-XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m -Xmn512m -XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=200000') }} -XX:-DontCompileHugeMethods -Xss64m -Dlog4j2.configurationFile=python/resequencer/log4j2.properties"
        spark.hadoop.javax.jdo.option.ConnectionURL: "jdbc:derby:;databaseName={{ env_var('RESEQUENCER_HOME', '.resequencer') }}/metastore;create=true"
        # A table's types are in Delta's log. That they change with a full refresh is none of the metastore's business.
        spark.hadoop.hive.metastore.disallow.incompatible.col.type.changes: "false"
        # What is spread by sequence is not spread again to be joined by sequence and epoch.
        spark.sql.requireAllClusterKeysForCoPartition: "false"
        # What is known of columns is not followed through every step: with a chain of steps that alone took minutes to plan.
        spark.sql.constraintPropagation.enabled: "false"
        # No table is joined by what it is partitioned by; where each key comes from was sought through every step, too.
        spark.sql.optimizer.dynamicPartitionPruning.enabled: "false"
        # Of a key that a map has twice the last counts; an error would leave what Spark builds maps in half full.
        spark.sql.mapKeyDedupPolicy: LAST_WIN
        # A regular expression that is too deep for a text fails its statement; it need not end Java.
        spark.executor.killOnFatalError.depth: "0"
        spark.sql.warehouse.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/warehouse"
        spark.sql.extensions: io.delta.sql.DeltaSparkSessionExtension
        spark.sql.catalog.spark_catalog: org.apache.spark.sql.delta.catalog.DeltaCatalog
        # All published times are UTC; the macros do not rely on it, what you see in a console does.
        spark.sql.session.timeZone: UTC
        # A ledger partition is written by one task that keeps its few files open: saves a sort of every row.
        spark.sql.maxConcurrentOutputFileWriters: "64"
        # Small tables: one task reads a Delta log faster than fifty, and each query of a table asks it.
        spark.databricks.delta.snapshotPartitions: "1"
        # Spark joins partitions that turn out small; of large ones each has to fit into memory to be sorted there.
        spark.sql.shuffle.partitions: "{{ env_var('RESEQUENCER_SHUFFLE_PARTITIONS', '64') }}"
        spark.sql.adaptive.advisoryPartitionSizeInBytes: 24m
        # Below a join with one row (such as the batch's) it joins them up to this size only: with its 1 MB most of the time goes by tasks.
        spark.sql.adaptive.coalescePartitions.minPartitionSize: 8m
        spark.shuffle.sort.bypassMergeThreshold: "1"
        # The ledger's rows have some hundred fields, and methods of more than 8000 bytes: so Spark makes one piece of Java of many
        # steps, and does not take each row through each step by itself. Java's option for it stands above.
        spark.sql.codegen.hugeMethodLimit: "65535"
        spark.sql.codegen.maxFields: "5000"
        # A run compiles some hundred classes, and each task asks for them: with room for 100 they would be compiled again.
        spark.sql.codegen.cache.maxEntries: "2000"
        # Times as numbers, not as 12 bytes each: a quarter of the time of writing a ledger.
        spark.sql.parquet.outputTimestampType: TIMESTAMP_MICROS
        # What the parser learns of long statements it forgets when that fills a tenth of the memory; else it fills all of it.
        spark.sql.parser.manageParserCaches: "true"
        spark.sql.parser.parserDfaCacheFlushRatio: "10"
        # Spark would keep each listing of the landing folder, up to 250 MB, and never ask for it again: a run that stays would grow.
        spark.sql.hive.filesourcePartitionFileCacheSize: "0"
        # With many modes at once the ledger is nested deeper than Spark resolves by itself.
        spark.sql.analyzer.maxIterations: "1000"
        # dbt builds a table from a temporary view: what Spark resolved once it need not resolve again.
        spark.sql.legacy.storeAnalyzedPlanForView: "true"
        # What a killed run leaves here the next one removes.
        spark.local.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/scratch"
        spark.ui.enabled: "false"
        # What is kept for that page nobody sees: every query's plan as text, and what each of its tasks did.
        spark.sql.ui.explainMode: simple
        spark.sql.ui.retainedExecutions: "10"
        spark.ui.retainedJobs: "10"
        spark.ui.retainedStages: "10"
        spark.ui.retainedTasks: "100"
        spark.ui.showConsoleProgress: "false"
    # The same Spark with the workers of a standalone cluster: RESEQUENCER_SPARK_MASTER=spark://host:7077. All of them reach
    # RESEQUENCER_HOME and what lands, by the same paths.
    cluster: &cluster
      <<: *embedded
      server_side_parameters:
        <<: *spark
        # The rows that a worker keeps are lost with it, so they are written here; the next run removes what a killed one leaves.
        spark.checkpoint.dir: "{{ env_var('RESEQUENCER_HOME', '.resequencer') }}/scratch/checkpoints"
        spark.cleaner.referenceTracking.cleanCheckpoints: "true"
        spark.executor.memory: "{{ env_var('RESEQUENCER_EXECUTOR_MEMORY', '2g') }}"
        spark.executor.extraJavaOptions: "-XX:-DontCompileHugeMethods -Xss64m"
    # The same on plain dbt-spark: all the SQL, no Python models (set resequencer__python_models: false).
    plain:
      <<: *embedded
      type: spark
    # A Thrift server (HiveThriftServer2): all the SQL, no Python models (set resequencer__python_models: false).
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
    # A warm server shared by many dbt processes: RESEQUENCER_SPARK_REMOTE=sc://host:15002
    connect:
      <<: *embedded
      server_side_parameters:
        <<: *session
        spark.remote: "{{ env_var('RESEQUENCER_SPARK_REMOTE', 'sc://localhost:15002') }}"
        spark.sql.legacy.storeAnalyzedPlanForView: "true"
