{% macro delta_table_clauses(node, replaced=none) -%}
    {#-
        The clauses of `create table` for a model that holds state. The adapters' own macros for them differ in their arguments.
        A `replaced` table stays in its folder.
    -#}
    {%- set root = location_root_of(node) if replaced is none or lies_in_root(replaced, node) else none -%}
    {%- set properties = dict(own_config(node).get('tblproperties', {}), **(node.config.get('tblproperties') or {})) -%}
    using delta
    {{ 'partitioned by (' ~ node.config.partition_by | join(', ') ~ ')' if node.config.get('partition_by') }}
    {{ 'location ' ~ sql_text(root ~ '/' ~ node.alias) if root }}
    {{ 'comment ' ~ sql_text(node.description) if node.config.persist_docs.get('relation') }}
    {{ _properties_clause(properties.items()) if properties }}
{%- endmacro %}

{% macro add_missing_properties(table, node) -%}
    {#- Repairs a table that an earlier release has created with the project's tblproperties instead of the package's. -#}
    {%- set configured = node.config.get('tblproperties') or {} -%}
    {%- set replaced = own_config(node).get('tblproperties', {}).items() | rejectattr(0, 'in', configured) | list -%}
    {%- set missing = replaced | rejectattr(0, 'in', table_properties(table)) | list if replaced else [] -%}
    {%- do run_query('alter table ' ~ table ~ ' set ' ~ _properties_clause(missing)) if missing -%}
{%- endmacro %}

{% macro store_column_comments(table, node) -%}
    {#- Stores the descriptions that differ from the table's comments. dbt's persist_docs would make a commit for every column. -#}
    {%- set changes = [] -%}
    {#- The partition columns are listed twice. -#}
    {%- for row in run_query('describe ' ~ table).rows | selectattr(0, 'in', node.columns) | unique(attribute=0) -%}
        {%- set text = node.columns[row[0]].description -%}
        {%- do changes.append(quoted_name(row[0]) ~ ' comment ' ~ sql_text(text)) if text | trim != (row[2] or '') | trim -%}
    {%- endfor -%}
    {%- do run_query('alter table ' ~ table ~ ' alter column ' ~ changes | join(', ')) if changes -%}
{%- endmacro %}

{% macro _properties_clause(pairs) -%}
    {%- set properties = [] -%}
    {%- for name, value in pairs -%}
        {%- do properties.append(sql_text(name) ~ ' = ' ~ sql_text(value)) -%}
    {%- endfor -%}
    {%- do return('tblproperties (' ~ properties | join(', ') ~ ')') -%}
{%- endmacro %}
