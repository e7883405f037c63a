{% macro writing_tasks() -%}
    {#-
        How many tasks write a batch of the MessageBox at most: one for each 2,000 new messages and reports, and at least one for each
        core, as what is carried or routed again is not counted. Each kind of row would have tasks of its own, and each of these reads the
        plan of all.
    -#}
    {%- set cores = run_query(
        'select max(task) + 1 from (select spark_partition_id() as task from range(10000))'
    ).rows[0][0] | int if execute else 1 -%}
    {{- [graph.get('_resequencer_row_count', 0) // 2000 + 1, cores] | max -}}
{%- endmacro %}
