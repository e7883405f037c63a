{% macro updated_extras() -%}
    {#- The column `extras` with some fields changed. The body of the call block lists them, as for `updated`. -#}
    {{- extras_with(**fields_of_select(caller(), row_fields().extras)) -}}
{%- endmacro %}
