{% macro row_of(row) -%}
    {#- A new row of a type (row_fields), as SQL: the fields that are given by name, null elsewhere. -#}
    {%- set fields = [] -%}
    {%- for field in row_fields()[row] -%}{%- do fields.append("'" ~ field ~ "', " ~ kwargs.get(field, 'null')) -%}{%- endfor -%}
    {{- 'cast(named_struct(' ~ fields | join(', ') ~ ') as ' ~ row_type(row) ~ ')' -}}
{%- endmacro %}
