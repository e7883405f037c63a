{% macro writing_tasks() -%}
    {#-
        The maximum number of tasks that write a MessageBox batch: one per 30,000 new messages and reports, and at least one per core,
        because carried and rerouted rows are not counted. Without a limit, each kind of row would get its own tasks, and each task reads
        the whole plan.
    -#}
    {%- set cores = run_query(
        'select max(task) + 1 from (select spark_partition_id() as task from range(10000))'
    ).rows[0][0] | int if execute else 1 -%}
    {{- [graph.get('_resequencer_row_count', 0) // 30000 + 1, cores] | max -}}
{%- endmacro %}
