{% macro mute_false_warnings() -%}
    {#- Raises the level of Spark's loggers that warn of healthy statements, until `restore_loggers`. Errors are still logged. -#}
    {%- if adapter.type() == 'spark' -%}
        {%- do run_cache().update(has_muted_loggers=true) -%}
        {%- do _set_noisy_loggers("'ERROR'") -%}
    {%- endif -%}
{%- endmacro %}

{% macro restore_loggers() -%}
    {#-
        Gives the muted loggers the root logger's level, which they have by default. SQL cannot read a logger's own level, because
        java_method chooses between getLogger(String) and getLogger(Object) by chance.
        Call it before restore_spark_conf, which turns SQL scripts off again in Spark 4.0.
    -#}
    {%- if run_cache().pop('has_muted_loggers', false) -%}
        {%- do _set_noisy_loggers("regexp_extract(java_method('org.apache.logging.log4j.LogManager', 'getRootLogger'), ':([A-Z]+)')") -%}
    {%- endif -%}
{%- endmacro %}

{% macro _set_noisy_loggers(level) -%}
    {#-
        `level` is SQL. This affects only a Spark that Python has started, whose log is part of dbt's output.
        FileStreamSink prints a stack trace for every glob. The setting that avoids this would let users' models read uncommitted files.
        Hive warns of each new Delta table, each table read by its path, and each thread. SparkStringUtils warns of any wide plan.
    -#}
    {%- set loggers = [
        'org.apache.spark.sql.execution.streaming.FileStreamSink',
        'org.apache.spark.sql.execution.streaming.sinks.FileStreamSink',
        'org.apache.spark.sql.hive.HiveExternalCatalog',
        'org.apache.hadoop.hive.metastore.ObjectStore',
        'org.apache.hadoop.hive.conf.HiveConf',
        'org.apache.spark.util.SparkStringUtils',
        'org.apache.spark.sql.catalyst.util.SparkStringUtils',
    ] -%}
    {%- set query -%}
        select java_method('org.apache.logging.log4j.core.config.Configurator', 'setLevel', logger, {{ level }}) as done
        from values ('{{ loggers | join("'), ('") }}') as loggers (logger)
        where endswith(java_method('java.lang.System', 'getProperty', 'sun.java.command'), 'pyspark-shell')
    {%- endset -%}
    {%- do query_or_none(query) -%}
{%- endmacro %}
