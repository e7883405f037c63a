{% macro with_finding(findings, message, ready_at='null', reason='null', settles='0', was_held='false') -%}
    {#- In the fold of int_resequencer__linked: its findings, with one more about a message (row finding), as SQL. -#}
    array_append({{ findings }}, cast(struct({{ message }}.came_at, {{ ready_at }}, {{ reason }}, {{ settles }}, {{ was_held }}) as {{ row_type('finding') }}))
{%- endmacro %}
