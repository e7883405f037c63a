{% macro extras_with() -%}
    {#- What an entry brings along (row extras) with other fields in place of its own, given by name. -#}
    {{- 'cast(' ~ row_with('extras', row_fields().extras, **kwargs) ~ ' as ' ~ row_type('extras') ~ ')' -}}
{%- endmacro %}
