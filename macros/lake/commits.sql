{% macro concurrent_write_guard(newest, number) -%}
    {#-
        A filter that fails the write if another run has committed since this one was compiled. The write would otherwise build on old state
        and replace the other run's partitions. `newest` is a query of the highest number in the table, and `number` is the one that this
        run writes. Two overlapping writes conflict anyway, on a partition that both write. A table without a number is empty, or is a
        fixture of a unit test.
    -#}
where
    coalesce(({{ newest }}), {{ number - 1 }}) = {{ number - 1 }}
    or raise_error('Another run wrote to this table meanwhile. This one has changed nothing in it, and nothing is lost: run again.') is null
{%- endmacro %}

{% macro check_overwrite_mode() -%}
    {#-
        Stops a model before its `insert overwrite` unless that replaces only the partitions that it writes. dbt sets this mode in the
        session, where a hook can change it, and the whole table would then be replaced by one batch.

        This is a pre-hook, and the hooks of a project that imports this package run after it. So their text is checked too. The
        sparksession adapter checks again at the statement itself.
    -#}
    {%- if execute -%}
        {%- set name = 'spark.sql.sources.partitionOverwriteMode' -%}
        {%- set hooks = model.config.get('pre-hook', []) | map(attribute='sql') | join('\n') -%}
        {%- if spark_conf(name) | lower != 'dynamic' or modules.re.search('(?i)partitionOverwriteMode\\W+static', hooks) -%}
            {%- do setting_error(
                name, 'is not dynamic, so this run would replace all of ' ~ this ~ ' with one batch',
                'remove the hook that changes this setting. Nothing has been written to the table'
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro set_commit_metadata(batch) -%}
    {#-
        Adds the batch number and the start of its run (microseconds since 1970) to the ledger's next commit in Delta's history. The commit
        time minus that start is the duration of the run. With batch none, later commits are not stamped.
    -#}
    {%- if execute -%}
        {%- set setting = 'spark.databricks.delta.commitInfo.userMetadata' -%}
        {%- if batch is none -%}
            {%- do restore_spark_conf(setting) -%}
        {%- elif not batch.is_idle -%}
            {%- do override_spark_conf(
                setting, 'batch ' ~ batch.number ~ ' of a run since ' ~ (run_started_at.timestamp() * 1000000) | int
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
