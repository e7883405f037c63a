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
    {%- if not node -%}{%- do return(none) -%}{%- endif -%}
    {%- set relation = api.Relation.create(database=node.database, schema=node.schema, identifier=node.alias) -%}
    {%- set schema = relation.without_identifier() -%}
    {%- do return(relation if schema_exists(schema) and run_query('show tables in ' ~ schema ~ ' like ' ~ sql_text(node.alias)).rows else none) -%}
{%- endmacro %}

{% macro readable_relation(name) -%}
    {#- Like model_relation, but with --defer it is the relation that ref() reads. Never write to it. Other projects' models call it too. -#}
    {%- set node = graph.nodes.get('model.resequencer.' ~ name) if execute else none -%}
    {%- if node and resequencer.is_deferred(node) -%}
        {%- do return(adapter.get_relation(node.defer_relation.database, node.defer_relation.schema, node.defer_relation.alias)) -%}
    {%- endif -%}
    {%- do return(resequencer.model_relation(name)) -%}
{%- endmacro %}

{% macro is_deferred(node) -%}
    {#- Whether dbt reads a node from the other schema of --defer. -#}
    {%- do return(
        invocation_args_dict.get('defer') and node.get('defer_relation') and node.unique_id not in selected_resources
        and (invocation_args_dict.get('favor_state') or adapter.get_relation(node.database, node.schema, node.alias) is none)
    ) -%}
{%- endmacro %}

{% macro is_retry() -%}
    {#- dbt retry does not tell which nodes it has selected. -#}
    {%- do return(flags.WHICH in ['run', 'build'] and not selected_resources) -%}
{%- endmacro %}

{% macro is_empty_run() -%}
    {#- Whether dbt runs with --empty or --sample. The input then lacks rows, so the run writes none. -#}
    {%- do return(resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro schema_exists(schema) -%}
    {#- Whether a schema exists. It is given as a relation without identifier, and may have a catalog. -#}
    {%- set catalog, _, name = (schema | string).rpartition('.') -%}
    {%- do return(run_query('show schemas' ~ (' in ' ~ catalog if catalog) ~ ' like ' ~ sql_text(name.strip('`'))).rows | length > 0) -%}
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

{% macro max_partition_value(relation, column, where=none) -%}
    {#- The highest value of a partition column, or none. Without a condition it reads only the table's log. -#}
    {%- if not execute or relation is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set newest = run_query('select cast(max(' ~ column ~ ') as string) from ' ~ relation ~ (' where ' ~ where if where)).rows[0][0] -%}
    {%- do return(newest | int if newest is not none else none) -%}
{%- endmacro %}
