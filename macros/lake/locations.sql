{% macro stored_nodes() -%}
    {#- The package's models that hold state. -#}
    {%- do return(graph.nodes.values() | selectattr('package_name', 'eq', 'resequencer')
        | selectattr('config.materialized', 'eq', 'resequencer_state') | list) -%}
{%- endmacro %}

{% macro table_in_root(node) -%}
    {#- The Delta table in a model's folder of location_root, as SQL, or none. -#}
    {%- set root = node.config.get('location_root') -%}
    {%- set table = 'delta.' ~ quoted_name(root ~ '/' ~ node.alias) if root else none -%}
    {%- do return(table if root and query_error('select 1 from ' ~ table) is none else none) -%}
{%- endmacro %}

{% macro lies_in_root(table, node) -%}
    {#- dbt clone ignores location_root, so an existing table may lie elsewhere. -#}
    {%- set folder = table_in_root(node) -%}
    {%- do return(folder is not none and table_location(folder) == table_location(table)) -%}
{%- endmacro %}

{% macro table_url(table) -%}
    {#- The folder of a Delta table, as Spark spells it. -#}
    {%- do return(cached_rows('describe detail ' ~ table)[0]['location']) -%}
{%- endmacro %}

{% macro table_location(table) -%}
    {%- do return(plain_location(table_url(table))) -%}
{%- endmacro %}

{% macro plain_location(location) -%}
    {#- A location without its scheme and port. One folder may have several, such as s3 and s3a. -#}
    {%- do return(modules.re.sub('^\\w+:(?://([^/:]*)(?::[0-9]+)?)?', '\\1', location).rstrip('/')) -%}
{%- endmacro %}
