{% macro rows_once(query) -%}
    {#- The rows of a query whose answer no run changes, such as the types of expressions; asked once an invocation. -#}
    {%- do return(remembered('rows', run_query, [query]).rows) -%}
{%- endmacro %}
