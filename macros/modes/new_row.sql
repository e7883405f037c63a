{% macro new_row(row) -%}
    {#- A new struct of a type in row_fields. The body of the call block lists its fields, as for `updated`. The others are null. -#}
    {{- row_of(row, **fields_of_select(caller(), row_fields()[row])) -}}
{%- endmacro %}
