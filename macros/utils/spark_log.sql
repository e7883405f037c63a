{% macro mute_false_warnings() -%}
    {#-
        Raises the level of Spark's loggers that warn of healthy statements, until `restore_loggers`. It affects only a Spark that
        Python has started, whose log is part of dbt's output. Errors are still logged.
        The original levels are saved in Java's system properties, so they survive a failed run. A logger's text has its level.
    -#}
    {%- set query -%}
        select
            java_method('java.lang.System', 'setProperty', property, java_method(
                'java.lang.System', 'getProperty', property,
                regexp_extract(java_method('org.apache.logging.log4j.LogManager', 'getLogger', logger), ':([A-Z]+)')
            )) as saved,
            java_method('org.apache.logging.log4j.core.config.Configurator', 'setLevel', logger, 'ERROR') as muted
        from {{ _noisy_loggers() }}
        where endswith(java_method('java.lang.System', 'getProperty', 'sun.java.command'), 'pyspark-shell')
    {%- endset -%}
    {%- do query_or_none(query) if adapter.type() == 'spark' -%}
{%- endmacro %}

{% macro restore_loggers() -%}
    {#- Gives the loggers the levels that they had before `mute_false_warnings`. -#}
    {%- set query -%}
        select java_method(
            'org.apache.logging.log4j.core.config.Configurator', 'setLevel', logger,
            java_method('java.lang.System', 'clearProperty', property)
        ) as restored
        from {{ _noisy_loggers() }}
        where java_method('java.lang.System', 'getProperty', property, '') <> ''
    {%- endset -%}
    {%- do query_or_none(query) if adapter.type() == 'spark' -%}
{%- endmacro %}

{% macro _noisy_loggers() -%}
    {#-
        A relation of each logger to mute, and the property that saves its level.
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
    (
        select logger, 'resequencer.level.' || logger as property
        from values ('{{ loggers | join("'), ('") }}') as loggers (logger)
    )
{%- endmacro %}
