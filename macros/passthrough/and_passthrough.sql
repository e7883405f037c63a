{% macro and_passthrough(item='passthrough') -%}
    {%- do return(',\n        ' ~ item if passthrough_columns() else '') -%}
{%- endmacro %}
