{% macro writing_tasks(run) -%}
    {#-
        How many tasks write a batch of the MessageBox at most: one for each 2,000 messages and reports. Each kind of row would have tasks of its
        own, and each of these reads the plan of all. How much `reroute` and `backfill` bring is not known: then as many as Spark spreads rows over.
    -#}
    {%- set tasks = graph.get('_resequencer_row_count', 0) // 2000 + 1 -%}
    {%- set spread = run_query('set spark.sql.shuffle.partitions').rows[0][1] | int(200) if run.asks_again else 1 -%}
    {{- [tasks, spread] | max -}}
{%- endmacro %}
