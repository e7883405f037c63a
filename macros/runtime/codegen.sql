{% macro set_codegen_for_rows(row_count) -%}
    {#-
        Makes Spark interpret queries instead of compiling them to Java if the batch has fewer than resequencer__compile_from rows.
        Compiling a ledger query takes seconds, which is more than it saves on a small batch. Applies to the session until
        `restore_codegen`.
    -#}
    {%- if execute -%}{%- do run_cache().update(row_count=row_count) -%}{%- endif -%}
    {%- if row_count >= settings().compile_from -%}
        {%- do restore_codegen() -%}
    {%- elif execute -%}
        {%- do override_spark_conf('spark.sql.codegen.wholeStage', 'false') -%}
        {%- do override_spark_conf('spark.sql.codegen.factoryMode', 'NO_CODEGEN') -%}
    {%- endif -%}
{%- endmacro %}

{% macro restore_codegen() -%}
    {#- Restores the session's own setting for compiling queries. -#}
    {%- if execute and settings().compile_from > 0 -%}
        {%- do restore_spark_conf('spark.sql.codegen.wholeStage') -%}
        {%- do restore_spark_conf('spark.sql.codegen.factoryMode') -%}
    {%- endif -%}
{%- endmacro %}

{% macro set_codegen_for_lake() -%}
    {#-
        Applies `set_codegen_for_rows` to queries that read all history: the data tests and the summary. With subscriptions, the ledger does
        not tell the lake's size.
    -#}
    {%- if execute and not has_subscriptions() -%}
        {%- set ledger = graph.nodes['model.resequencer.resequencer__ledger'].relation_name -%}
        {%- do set_codegen_for_rows(run_query('select count(*) from ' ~ ledger).rows[0][0] | int) -%}
    {%- endif -%}
{%- endmacro %}

{% macro builds_only_package() -%}
    {#- Whether this is a dbt build without a user's own models and tests. A session setting then affects only the package. -#}
    {%- set others = [] -%}
    {%- for resource in selected_resources if resource.split('.')[1] != 'resequencer' -%}{%- do others.append(resource) -%}{%- endfor -%}
    {%- do return(execute and flags.WHICH == 'build' and not others) -%}
{%- endmacro %}

{% macro batch_partition_count() -%}
    {#-
        The number of partitions for a step of this batch: about 60,000 rows each, so that a task needs little memory. It is 16 if a step
        runs alone, without a batch.
    -#}
    {{- run_cache().get('row_count', 900000) // 60000 + 1 -}}
{%- endmacro %}

{% macro tune_spark_for_ledger(begins=true) -%}
    {#-
        Keeps a message's contents (`message_struct`) in one column until the ledger's last step. Otherwise Spark would split the struct
        into columns and copy each through a sort and two windows. Also stops Spark from pruning columns of steps that are read several
        times, because Spark 4.1 miscounts them with consecutive fences (deliveries). Also keeps the aggregate per sequence from sorting all
        messages once a task has 128 sequences. A call with begins=false undoes these settings.
    -#}
    {%- if execute -%}
        {%- for name, value in {
            'spark.sql.optimizer.nestedSchemaPruning.enabled': 'false',
            'spark.sql.optimizer.expression.nestedPruning.enabled': 'false',
            'spark.sql.objectHashAggregate.sortBased.fallbackThreshold': '4096',
            'spark.sql.optimizer.excludedRules': 'org.apache.spark.sql.catalyst.optimizer.PushdownPredicatesAndPruneColumnsForCTEDef'
            if has_mode('delivers'),
        }.items() if value -%}
            {%- do override_spark_conf(name, value, adds=name.endswith('Rules')) if begins else restore_spark_conf(name) -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}
