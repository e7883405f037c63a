{% macro rows_once(query) -%}
    {#- The rows that a query gave when this invocation first asked it: for what no model of ours changes, such as types. -#}
    {%- do return(remembered('rows', run_query, [query]).rows) -%}
{%- endmacro %}
