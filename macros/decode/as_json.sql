{% macro as_json(struct) -%}
    {#- A struct as the text of a JSON object; times whole, and in UTC whatever the session's time zone is. -#}
    to_json({{ struct }}, {{ row_options() }})
{%- endmacro %}
