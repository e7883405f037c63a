{% macro _replace_ledger(ledger, query) -%}
    {#-
        Replaces the rows and columns of the ledger in one commit, and gives it the format number. Its properties, comment and history
        stay.
    -#}
    {%- set properties = [] -%}
    {%- for name, value in dict(table_properties(ledger), **{'resequencer.format': stored_format() | string}).items() -%}
        {%- do properties.append(sql_text(name) ~ ' = ' ~ sql_text(value)) -%}
    {%- endfor -%}
    {%- set comment = run_query('describe detail ' ~ ledger).rows[0]['description'] -%}
    {%- do run_query(
        'create or replace table ' ~ ledger ~ ' using delta partitioned by (disposition, batch_group)'
        ~ (' comment ' ~ sql_text(comment) if comment) ~ ' tblproperties (' ~ properties | join(', ') ~ ') as ' ~ query
    ) -%}
{%- endmacro %}
