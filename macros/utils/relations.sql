{% macro model_relation(name) -%}
    {#- The table or view of a model, or none if it does not exist. It uses the graph, because hooks cannot ref() a model. -#}
    {%- if not execute -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set node = graph.nodes.values() | selectattr('name', 'equalto', name) | first -%}
    {%- do return(adapter.get_relation(database=node.database, schema=node.schema, identifier=node.alias) if node else none) -%}
{%- endmacro %}

{% macro uncached_model_relation(name) -%}
    {#-
        Like model_relation, but it queries only this relation. The adapter's cache describes every relation of the schema. That pays off in
        a run, but would take half the time of a check for new data (log_new_work).
    -#}
    {%- set node = graph.nodes.values() | selectattr('name', 'equalto', name) | first -%}
    {%- if not node or not run_query('show schemas like ' ~ sql_text(node.schema)).rows
        or not run_query('show tables in ' ~ node.schema ~ ' like ' ~ sql_text(node.alias)).rows -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- do return(api.Relation.create(database=node.database, schema=node.schema, identifier=node.alias)) -%}
{%- endmacro %}

{% macro table_properties(relation) -%}
    {#- The properties of a table: {name: value}. -#}
    {%- set properties = {} -%}
    {%- for row in run_query('show tblproperties ' ~ relation).rows -%}{%- do properties.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(properties) -%}
{%- endmacro %}

{% macro table_version(relation) -%}
    {#- The number of the newest commit of a Delta table. None for any other table or view. -#}
    {%- set described = run_query('describe extended ' ~ relation).rows -%}
    {%- if described | selectattr(0, 'equalto', 'Provider') | selectattr(1, 'equalto', 'delta') | list -%}
        {%- do return(run_query('describe history ' ~ relation ~ ' limit 1').columns['version'].values()[0] | int) -%}
    {%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro max_partition_value(relation, column) -%}
    {#- The highest value of a partition column, or none. It reads only the table's log. -#}
    {%- if not execute or relation is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set newest = run_query('select cast(max(' ~ column ~ ') as string) from ' ~ relation).rows[0][0] -%}
    {%- do return(newest | int if newest is not none else none) -%}
{%- endmacro %}
