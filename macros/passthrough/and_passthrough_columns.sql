{% macro and_passthrough_columns(of=none) -%}
    {%- for column in passthrough_columns() -%}
        ,
        {{ _passthrough_value(column, (of ~ '.' if of else '') ~ 'passthrough') }} as {{ quoted_name(column.alias) }}
    {%- endfor -%}
{%- endmacro %}
