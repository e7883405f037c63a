{% macro plan_write(number, replaces=none, is_rebuild=false) -%}
    {#-
        Tells the materialization resequencer_state to commit this model's rows. Their last partition column has the value `number`.
        `replaces` is a condition on further partitions that the rows replace; the query must then have a row. A rebuild replaces the table.
    -#}
    {%- do run_cache().update({'write of ' ~ model.unique_id: {'number': number, 'replaces': replaces, 'is_rebuild': is_rebuild}}) if execute -%}
{%- endmacro %}

{% macro planned_write() -%}
    {#- The arguments of this model's `plan_write`, or none if it has nothing to write. -#}
    {%- do return(run_cache().get('write of ' ~ model.unique_id)) -%}
{%- endmacro %}

{% macro batch_column() -%}
    {#- The partition column that numbers the writes of this model. -#}
    {%- do return(config.get('partition_by')[-1]) -%}
{%- endmacro %}

{% macro guarded_rows(query, number) -%}
    {#- The rows of a query. They fail if this model's table has the batch `number` already, or a later one. -#}
    select * from ({{ query }}
    )
    {{ concurrent_write_guard('select max(' ~ batch_column() ~ ') from ' ~ this ~ ' where ' ~ batch_column() ~ ' >= ' ~ number, number) }}
{%- endmacro %}

{% macro concurrent_write_guard(newest, number) -%}
    {#-
        A filter that fails the write if another run has committed since this one was compiled. The write would otherwise build on old state
        and replace the other run's partitions. `newest` is a query of the highest number in the table, and `number` is the one that this
        run writes. Two overlapping writes conflict anyway, on a partition that both write. A table without a number is empty, or is a
        fixture of a unit test. With `or` instead of `if`, Spark would move the error in front of two such filters.
    -#}
where if(
    coalesce(({{ newest }}), {{ number - 1 }}) = {{ number - 1 }},
    true,
    raise_error('Another run wrote to this table meanwhile. This one has changed nothing in it, and nothing is lost: run again.')
)
{%- endmacro %}

{% macro set_commit_metadata(batch) -%}
    {#-
        Adds the batch number and the start of its run (microseconds since 1970) to the ledger's next commit in Delta's history. The commit
        time minus that start is the duration of the run. With batch none, later commits are not stamped.
    -#}
    {%- if execute -%}
        {%- set setting = 'spark.databricks.delta.commitInfo.userMetadata' -%}
        {%- if batch is none -%}
            {%- do restore_spark_conf([setting]) -%}
        {%- elif not batch.is_idle -%}
            {%- do override_spark_conf(
                {setting: 'batch ' ~ batch.number ~ ' of a run since ' ~ (run_started_at.timestamp() * 1000000) | int}
            ) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
